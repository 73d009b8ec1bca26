// Who may import whom: one map, read top to bottom. A line names only rooms above it.
const rooms = {
  base: [],
  "dns-wire": ["base"],
  core: ["base"],
  "api-contract": ["base", "core"],
  ports: ["base", "core", "dns-wire"],
  adapters: ["base", "core", "dns-wire", "ports"],
  simulator: ["base", "core", "dns-wire", "ports"],
  controller: ["base", "core", "api-contract", "ports"],
  "container-images": ["base"],
  "site-secrets": ["base", "core", "api-contract", "ports"],
  rollout: ["base", "core", "api-contract", "ports", "site-secrets"],
  lab: ["base", "core", "api-contract", "ports", "adapters", "site-secrets", "rollout"],
  cli: [
    "base",
    "core",
    "api-contract",
    "ports",
    "adapters",
    "simulator",
    "controller",
    "container-images",
    "site-secrets",
    "rollout",
    "lab",
  ],
};
const coreRooms = {
  "cluster-objects": [],
  spec: ["cluster-objects"],
  "azure-stack-hub": ["spec"],
  "stored-formats": ["spec"],
  render: ["cluster-objects", "spec", "stored-formats", "azure-stack-hub"],
  rollout: ["cluster-objects", "spec"],
  health: ["spec"],
  traffic: ["spec", "health"],
  quorum: [],
  failover: ["spec", "stored-formats", "health", "quorum"],
  workflows: ["spec", "traffic", "failover"],
  "fault-analysis": ["spec", "azure-stack-hub", "traffic", "failover"],
  "design-rules": ["cluster-objects", "spec", "azure-stack-hub", "fault-analysis"],
  contacts: ["spec"],
  "cluster-checks": ["contacts", "cluster-objects", "spec", "render", "design-rules"],
  "change-check": ["spec", "fault-analysis", "design-rules"],
  "check-report": ["spec", "fault-analysis", "design-rules", "change-check"],
};
/** The families of core/render, and two rooms that they share. A family imports another only to refer to what that one renders. */
const renderRooms = {
  formats: [],
  kubernetes: ["formats"],
  "secret-storage": ["formats", "kubernetes"],
  "aks-engine": ["formats"],
  helm: ["formats", "kubernetes", "aks-engine"],
  databases: ["formats", "kubernetes", "helm"],
  arm: ["formats", "kubernetes", "secret-storage", "helm"],
  access: ["formats", "kubernetes", "secret-storage", "helm", "arm"],
  pipelines: ["formats", "kubernetes", "secret-storage", "helm", "databases", "arm", "access"],
  runbook: ["formats", "kubernetes", "helm", "arm", "access", "pipelines"],
};
/** What a room of the product may use from the workspace's other packages. */
const otherPackages = {
  base: ["packages/holdfast/package.json"],
  core: ["packages/postgres-agent/src/contract.ts", "packages/postgres-agent/src/fencing-rules.ts"],
  ports: ["packages/postgres-agent/src/contract.ts", "packages/postgres-agent/src/backup/contract.ts"],
  adapters: ["packages/postgres-agent/src/testing/"],
  simulator: [
    "packages/pocket-cluster/src/store/index.ts",
    "packages/postgres-agent/src/fencing-rules.ts",
    "packages/postgres-agent/src/newest-writes.ts",
    "packages/postgres-agent/src/plan.ts",
  ],
  lab: ["packages/pocket-cluster/src/index.ts"],
  "site-secrets": ["packages/pocket-cluster/src/api/pki/certificate.ts", "packages/postgres-agent/src/tls.ts"],
  cli: ["packages/postgres-agent/src/backup/contract.ts", "packages/pocket-cluster/src/api/pki/certificate.ts"],
};
/** Failover decisions read the state that the agent reports. The model that proves them runs the agent's own fencing rules. */
const rulesOfOthers = {
  failover: ["packages/postgres-agent/src/contract.ts", "packages/postgres-agent/src/fencing-rules.ts"],
};
const pocketRooms = {
  store: [],
  persistence: ["store"],
  objects: ["store"],
  api: ["store", "objects"],
  controllers: ["store", "objects"],
  node: ["store", "objects"],
};

const product = "packages/holdfast/src";
const render = `${product}/core/render`;
const escape = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
const anyOf = (paths) => `^(${paths.map(escape).join("|")})`;

function roomRules(root, map, extra = {}) {
  return Object.entries(map).map(([room, allowed]) => ({
    name: `${root.split("/").slice(-2).join("/")}/${room} imports only what its line in the map names`,
    severity: "error",
    from: { path: `^${escape(root)}/${room}/` },
    to: {
      path: "^(packages|apps)/",
      pathNot: anyOf([...[room, ...allowed].map((name) => `${root}/${name}/`), ...(extra[room] ?? [])]),
    },
  }));
}

export default {
  forbidden: [
    ...roomRules(product, rooms, otherPackages),
    ...roomRules(
      `${product}/core`,
      coreRooms,
      Object.fromEntries(Object.keys(coreRooms).map((r) => [r, [`${product}/base/`, ...(rulesOfOthers[r] ?? [])]])),
    ),
    ...Object.entries(renderRooms).map(([room, allowed]) => ({
      name: `core/render/${room} imports only the index.ts of the rooms that its line in the map names`,
      severity: "error",
      from: { path: `^${render}/${room}/`, pathNot: "\\.test\\.ts$|/testing/" },
      to: {
        path: `^${render}/`,
        pathNot: anyOf(
          [`${room}/`, "rendered-file.ts", ...allowed.map((name) => `${name}/index.ts`)].map(
            (path) => `${render}/${path}`,
          ),
        ),
      },
    })),
    {
      name: "every folder of core/render has a line in the map",
      severity: "error",
      from: { path: `^${render}/[^/]+/`, pathNot: `^${render}/(testing|${Object.keys(renderRooms).join("|")})/` },
      to: {},
    },
    ...roomRules("packages/pocket-cluster/src", pocketRooms),
    {
      name: "what runs in a cluster does without the renderer",
      severity: "error",
      from: {
        path: `^${escape(product)}/(ports|adapters|simulator|controller)/`,
        pathNot: "\\.test\\.ts$|/testing/",
      },
      to: { path: `^${escape(product)}/core/render/` },
    },
    {
      name: "one adapter folder never imports another",
      severity: "error",
      from: { path: `^${escape(product)}/adapters/([^/]+)/` },
      to: { path: `^${escape(product)}/adapters/`, pathNot: `^${escape(product)}/adapters/$1/` },
    },
    {
      name: "pocket-cluster, the agent, the gateway and the apps import nothing of the product",
      severity: "error",
      from: { path: "^(packages/(pocket-cluster|postgres-agent|mongodb-gateway)|apps)/" },
      to: { path: `^${escape(product)}/` },
    },
    {
      name: "another room is entered through its index.ts",
      severity: "error",
      from: { path: `^${escape(product)}/([^/]+)/`, pathNot: "\\.test\\.ts$|/testing/" },
      to: {
        path: `^${escape(product)}/(base|dns-wire|controller|container-images|lab|api-contract|ports|rollout|site-secrets)/`,
        pathNot: [`^${escape(product)}/$1/`, "/index\\.ts$"],
      },
    },
    {
      name: "another core room is entered through its index.ts",
      severity: "error",
      from: { path: `^${escape(product)}/(?:core/)?([^/]+)/`, pathNot: "\\.test\\.ts$|/testing/" },
      to: {
        path: `^${escape(product)}/core/`,
        pathNot: [
          `^${escape(product)}/core/$1/`,
          "/index\\.ts$",
          `^${escape(product)}/core/render/kubernetes/index\\.ts$`,
        ],
      },
    },
    {
      name: "pure rooms use no Node built-ins",
      severity: "error",
      from: {
        path: [
          `^${escape(product)}/(base|core|dns-wire|api-contract|ports|controller|simulator)/`,
          "^packages/pocket-cluster/src/(store|objects|controllers)/",
        ],
        pathNot: "\\.test\\.ts$|/testing/",
      },
      to: { dependencyTypes: ["core"] },
    },
    { name: "no cycles", severity: "error", from: {}, to: { circular: true } },
    { name: "nothing imports tests", severity: "error", from: { pathNot: "^tests/" }, to: { path: "^tests/" } },
  ],
  options: {
    tsPreCompilationDeps: true,
    tsConfig: { fileName: "tsconfig.json" },
    doNotFollow: { path: "node_modules" },
    exclude: { path: "(^|/)(dist|node_modules)/" },
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "types", "node", "default"] },
  },
};
