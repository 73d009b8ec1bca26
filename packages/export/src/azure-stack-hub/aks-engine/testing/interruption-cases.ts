/** A script invocation and its expected result. */
export interface Run {
  /** Description for the reference page. */
  readonly what: string;
  readonly script: string;
  readonly args?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  /** Edit to apply to the fleet file before the run. */
  readonly edit?: readonly [from: string, to: string];
  readonly code: number;
  /** Text that the output must contain. */
  readonly says?: string;
}

interface Case {
  readonly script: string;
  /** Whether the cluster was built before. */
  readonly isBuilt: boolean;
  readonly happens: Omit<Run, "script" | "says"> & { readonly says: string };
  readonly then: readonly Run[];
}

const upgraded = ["1.34.4", "1.35.0"] as const;
const resized = (count: number) => ["name: workers, count: 3", `name: workers, count: ${count}`] as const;
const smaller = ["vmSize: Standard_D4_v2", "vmSize: Standard_D3_v2"] as const;
const stopped = (step: string) => ({ STOP_AT: step });
const failed = (step: string, message: string) => ({ FAIL_AT: step, FAILS_WITH: message });

/** Interruptions of each script in aks-engine/, with the recovery steps. */
export const interruptionCases: readonly Case[] = [
  {
    script: "deploy.sh",
    isBuilt: false,
    happens: {
      what: "Ctrl-C before AKS Engine starts",
      environment: { AZ_STOPS_AT: "vm image list" },
      code: 130,
      says: "interrupted",
    },
    then: [{ what: "`deploy.sh` builds the cluster", script: "deploy.sh", code: 0 }],
  },
  {
    script: "deploy.sh",
    isBuilt: false,
    happens: {
      what: "AKS Engine rejects the model",
      environment: { ENGINE_VALIDATES: "no" },
      code: 1,
      says: "validating API model: no such thing\n  Fix the cause, then run deploy.sh again",
    },
    then: [{ what: "`deploy.sh` accepts the corrected fleet file", script: "deploy.sh", edit: smaller, code: 0 }],
  },
  {
    script: "deploy.sh",
    isBuilt: false,
    happens: {
      what: "The Hub rejects the request before creating a machine (quota, VM size)",
      environment: failed("prepared", "QuotaExceeded"),
      code: 1,
      says: "run deploy.sh again",
    },
    then: [
      { what: "`scale.sh` refuses: there is no cluster yet", script: "scale.sh", code: 2, says: "run deploy.sh" },
      {
        what: "`deploy.sh` accepts the corrected fleet file",
        script: "deploy.sh",
        edit: smaller,
        code: 0,
        says: "starting again with this one",
      },
    ],
  },
  {
    script: "deploy.sh",
    isBuilt: false,
    happens: {
      what: "Ctrl-C while the Hub is creating machines",
      environment: stopped("changing"),
      code: 130,
      says: "interrupted",
    },
    then: [
      {
        what: "`deploy.sh` refuses while the deployment is still running on the Hub",
        script: "deploy.sh",
        environment: { AZ_RUNNING_DEPLOYMENTS: "ratings-seattle-k8s-1" },
        code: 2,
        says: "az deployment group cancel",
      },
      {
        what: "`deploy.sh` refuses another fleet file, and names the machines to delete first",
        script: "deploy.sh",
        edit: smaller,
        code: 2,
        says: "k8s-master-1-0",
      },
      {
        what: "`deploy.sh` with the first fleet file continues, with the same keys",
        script: "deploy.sh",
        edit: [smaller[1], smaller[0]],
        code: 0,
        says: "with the existing keys",
      },
    ],
  },
  {
    script: "attach-network.sh",
    isBuilt: true,
    happens: {
      what: "Ctrl-C before anything is attached",
      environment: { AZ_STOPS_AT: "network nsg list" },
      code: 130,
      says: "interrupted",
    },
    then: [{ what: "`attach-network.sh` attaches it", script: "attach-network.sh", code: 0 }],
  },
  {
    script: "scale.sh",
    isBuilt: true,
    happens: {
      what: "The Hub rejects the request before creating a machine",
      edit: resized(5),
      environment: failed("prepared", "QuotaExceeded"),
      code: 1,
      says: "You can run any script",
    },
    then: [{ what: "any script can run, for example `upgrade-os-image.sh`", script: "upgrade-os-image.sh", code: 0 }],
  },
  {
    script: "scale.sh",
    isBuilt: true,
    happens: {
      what: "The Hub fails after creating some of the machines",
      edit: resized(5),
      environment: failed("changing", "QuotaExceeded"),
      code: 1,
      says: "run scale.sh again",
    },
    then: [
      { what: "`upgrade.sh` refuses", script: "upgrade.sh", code: 2, says: "isn't complete" },
      {
        what: "`scale.sh` continues, even with the old count",
        script: "scale.sh",
        edit: ["count: 5", "count: 3"],
        code: 0,
      },
    ],
  },
  {
    script: "scale.sh",
    isBuilt: true,
    happens: {
      what: "Ctrl-C after the Hub has finished, before the worker count is saved",
      edit: resized(5),
      environment: stopped("changed"),
      code: 130,
      says: "interrupted",
    },
    then: [
      { what: "`scale.sh` saves the count", script: "scale.sh", code: 0 },
      { what: "any script can run, for example `upgrade.sh`", script: "upgrade.sh", edit: upgraded, code: 0 },
    ],
  },
  {
    script: "upgrade.sh",
    isBuilt: true,
    happens: {
      what: "AKS Engine rejects the version",
      edit: ["1.34.4", "1.33.10"],
      code: 1,
      says: "You can run any script",
    },
    then: [{ what: "any script can run, for example `scale.sh`", script: "scale.sh", edit: resized(4), code: 0 }],
  },
  {
    script: "upgrade.sh",
    isBuilt: true,
    happens: {
      what: "Ctrl-C while machines are replaced",
      edit: upgraded,
      environment: stopped("changing"),
      code: 130,
      says: "interrupted",
    },
    then: [
      { what: "`scale.sh` refuses", script: "scale.sh", edit: resized(4), code: 2, says: "run upgrade.sh again" },
      { what: "`upgrade.sh` continues with the machines that have the old version", script: "upgrade.sh", code: 0 },
      { what: "`scale.sh` runs", script: "scale.sh", code: 0 },
    ],
  },
  {
    script: "upgrade.sh",
    isBuilt: true,
    happens: {
      what: "Ctrl-C when the last machine is replaced and the version is saved",
      edit: upgraded,
      environment: stopped("saved"),
      code: 130,
      says: "interrupted",
    },
    then: [
      { what: "`upgrade.sh` has nothing to do", script: "upgrade.sh", code: 0, says: "already has Kubernetes 1.35.0" },
    ],
  },
  {
    script: "upgrade.sh",
    isBuilt: true,
    happens: {
      what: "Replacing a machine fails on every retry",
      edit: upgraded,
      environment: failed("changing", "the node does not become ready"),
      code: 1,
      says: "run upgrade.sh again to continue",
    },
    then: [
      { what: "`unlock.sh` shows the incomplete operation", script: "unlock.sh", code: 2, says: "unlock.sh upgrade" },
      { what: "`unlock.sh upgrade` marks it as complete", script: "unlock.sh", args: ["upgrade"], code: 0 },
      { what: "any script can run, for example `scale.sh`", script: "scale.sh", edit: resized(4), code: 0 },
    ],
  },
  {
    script: "upgrade-os-image.sh",
    isBuilt: true,
    happens: {
      what: "Ctrl-C while machines are replaced",
      environment: stopped("changing"),
      code: 130,
      says: "interrupted",
    },
    then: [
      { what: "`upgrade-os-image.sh` starts over with the first machine", script: "upgrade-os-image.sh", code: 0 },
    ],
  },
  {
    script: "rotate-certs.sh",
    isBuilt: true,
    happens: {
      what: "AKS Engine can't reach the nodes over SSH",
      environment: { SSH_ANSWERS: "no" },
      code: 1,
      says: "You can run any script",
    },
    then: [{ what: "any script can run, for example `scale.sh`", script: "scale.sh", edit: resized(4), code: 0 }],
  },
  {
    script: "rotate-certs.sh",
    isBuilt: true,
    happens: {
      what: "Ctrl-C while nodes get certificates",
      environment: stopped("changing"),
      code: 130,
      says: "interrupted",
    },
    then: [
      { what: "`scale.sh` refuses", script: "scale.sh", edit: resized(4), code: 2, says: "run rotate-certs.sh again" },
      {
        what: "`rotate-certs.sh` continues with the same certificates",
        script: "rotate-certs.sh",
        code: 0,
        says: "with the existing new certificates",
      },
    ],
  },
];

const ENDS: Readonly<Record<number, string>> = { 0: "done", 1: "1, failed", 2: "2, refused", 130: "130, interrupted" };

/** Renders the cases as docs/reference/aks-engine-interruptions.md. */
export function interruptionPage(): string {
  const rows = interruptionCases.map(({ script, happens, then }) =>
    [`\`${script}\``, happens.what, ENDS[happens.code] ?? "", then.map(({ what }) => what).join("; then ")].join(" | "),
  );
  return `# When a script of aks-engine/ is interrupted or refused

This page shows how to recover at each step of each script. A test runs every row with fakes of AKS Engine and the Hub, and writes this page.
After \`kill -9\` you recover as after Ctrl-C: the next script first stores the output that was left in memory. After a power failure the
last stored output is used. Output is stored every few seconds while AKS Engine runs.

| script | what happens | exit code | what next |
| --- | --- | --- | --- |
${rows.map((row) => `| ${row} |`).join("\n")}

If an interrupted upgrade has left a control plane machine deleted, \`upgrade.sh\` creates that one first and then replaces the others, including
those that already have the new version.

According to its source, AKS Engine 0.85.0 allows 20 minutes for all workers together, and then fails with "context deadline exceeded". Run
\`upgrade.sh\` again until it succeeds. \`upgrade-os-image.sh\` begins again each time, so it can't finish if the workers need longer. In that case,
run \`unlock.sh\`. The remaining workers get the new image with the next Kubernetes upgrade.

If an operation can't finish because AKS Engine keeps failing, repair the cluster manually and run \`unlock.sh\`. It shows the incomplete operation and
what to check before you run other scripts.
`;
}
