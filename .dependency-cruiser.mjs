// Each package.json says what its package exports and depends on. These rules cover what npm doesn't enforce.
import { readFileSync } from "node:fs";

// Who may import whom inside a package: read top to bottom. A line names only rooms above it.
const rooms = {
  "packages/fleet": {
    base: [],
    system: ["base"],
    "cluster-objects": ["base"],
    spec: ["base", "cluster-objects"],
    "azure-stack-hub": ["base", "spec"],
    contacts: ["base", "spec"],
    "stored-formats": ["base", "cluster-objects", "spec"],
  },
  "packages/failover": { quorum: [], health: [], lease: ["quorum", "health"], steering: ["health"] },
  "packages/kubernetes": { port: [], client: ["port"] },
  "packages/controller": {
    ports: [],
    loops: ["ports"],
    probes: ["ports"],
    "dns/wire": [],
    "dns/server": ["ports", "dns/wire"],
    "adapters/http-server": ["ports"],
    "adapters/mongodb": ["ports"],
    "adapters/postgresql": ["ports"],
    "adapters/system": ["ports"],
  },
  "packages/check": {
    "fault-analysis": [],
    "design-rules": ["fault-analysis"],
    "cluster-checks": ["design-rules"],
    "change-check": ["fault-analysis", "design-rules"],
    "check-report": ["fault-analysis", "design-rules", "change-check"],
  },
  "packages/deploy": {
    images: [],
    packages: [],
    x509: [],
    manifests: [],
    "add-ons": ["manifests"],
    "rollout/decisions": [],
    secrets: ["x509", "manifests", "rollout/decisions"],
    rollout: ["secrets"],
  },
  // A family imports another only to refer to what that one renders.
  "packages/export": {
    syntax: [],
    kubernetes: ["syntax"],
    "secret-storage": ["syntax"],
    "azure-stack-hub/aks-engine": ["syntax"],
    helm: ["syntax", "azure-stack-hub/aks-engine"],
    operators: ["syntax", "helm"],
    "azure-stack-hub/arm": ["syntax", "secret-storage", "helm"],
    access: ["syntax", "secret-storage", "azure-stack-hub/arm"],
    pipelines: ["syntax", "secret-storage", "operators", "azure-stack-hub/arm", "access"],
    runbook: ["syntax", "helm", "azure-stack-hub/arm", "access", "pipelines"],
  },
  "rehearsal/pocket-cluster": {
    store: [],
    persistence: ["store"],
    objects: ["store"],
    api: ["store", "objects"],
    controllers: ["store", "objects"],
    node: ["store", "objects"],
  },
};

const tests = "\\.(test|conformance)\\.ts$|/testing/";
const rule = (name, from, to) => ({ name, severity: "error", from, to });

const roomRules = Object.entries(rooms).flatMap(([folder, map]) => [
  ...Object.entries(map).map(([room, allowed]) =>
    rule(
      `${folder}/src/${room} imports only the index.ts or contract.ts of the rooms that its line in the map names`,
      { path: `^${folder}/src/${room}/`, pathNot: tests },
      {
        path: `^${folder}/src/[^/]+/`,
        pathNot: [`${room}/`, ...allowed.map((name) => `${name}/(index|contract)\\.ts$`)].map(
          (path) => `^${folder}/src/${path}`,
        ),
      },
    ),
  ),
  rule(
    `every folder of ${folder}/src has a line in the map`,
    { path: `^${folder}/src/[^/]+/`, pathNot: [tests, `^${folder}/src/(${Object.keys(map).join("|")})/`] },
    {},
  ),
]);

const effects = [
  "fleet/src/system",
  "kubernetes/src/client",
  "controller/src/(adapters|probes|dns/server)",
  "deploy/src/(images|packages|secrets|rollout(?!/decisions/))",
];

const { packages } = JSON.parse(readFileSync(new URL("package-lock.json", import.meta.url), "utf8"));
const workspaces = Object.keys(packages).filter((folder) => folder !== "" && !folder.includes("node_modules/"));
const anyWorkspace = `^(${workspaces.join("|")})/`;

// npm lets every workspace load every other. The published package bundles its dependencies, so it lists them as devDependencies.
const dependencyRules = workspaces.map((folder) => {
  const declared = packages[folder][folder === "packages/holdfast" ? "devDependencies" : "dependencies"] ?? {};
  const allowed = Object.keys(declared)
    .map((name) => packages[`node_modules/${name}`])
    .flatMap((installed) => (installed?.link ? installed.resolved : []));
  return rule(
    `${folder} imports only the workspaces that it depends on, except in its tests`,
    { path: `^${folder}/`, pathNot: tests },
    { path: anyWorkspace, pathNot: `^(${[folder, ...allowed].join("|")})/` },
  );
});

export default {
  forbidden: [
    rule(
      "another package is imported by its name, not by a relative path",
      { path: anyWorkspace },
      { dependencyTypes: ["local"], pathNot: "^$1/" },
    ),
    rule(
      "only the command line and tests import packages/export or rehearsal",
      { path: "^(packages/(?!holdfast/)[^/]+|examples|rehearsal)/", pathNot: tests },
      { path: "^(packages/export|rehearsal)/", pathNot: "^$1/" },
    ),
    rule(
      "only the command line, the lab and the controller's entry point import another package's effects",
      {
        path: anyWorkspace,
        pathNot: [tests, "^(packages/holdfast/|rehearsal/lab/|packages/controller/src/main\\.ts$)"],
      },
      { path: effects.map((path) => `^packages/${path}/`), pathNot: "^$1/" },
    ),
    ...dependencyRules,
    ...roomRules,
    rule("no cycles", {}, { circular: true }),
    rule("nothing imports tests", { pathNot: "^(tests/|scripts/bench\\.ts$)" }, { path: "^tests/" }),
  ],
  options: {
    tsPreCompilationDeps: true,
    tsConfig: { fileName: "tsconfig.json" },
    doNotFollow: { path: "node_modules" },
    exclude: { path: "(^|/)(dist|node_modules)/" },
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "types", "node", "default"] },
  },
};
