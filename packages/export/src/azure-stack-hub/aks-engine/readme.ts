import type { Fleet } from "@holdfast/fleet";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import { markdownText } from "../../syntax/index.ts";
import { PLACEHOLDERS, subscriptionId } from "./site-facts.ts";

/** docs/topics/azure-stack.md: 12 to 15 minutes per VM. */
const UPGRADE_MINUTES_PER_NODE = { min: 12, max: 15 };

export function describeCluster(fleet: Fleet, site: HubSite, hasProxy: boolean): string {
  const { platform, cluster } = site;
  const nodes = cluster.workerPools.reduce((sum, { count }) => sum + count, cluster.controlPlane.count);
  const { min, max } = UPGRADE_MINUTES_PER_NODE;
  return `${[
    `# ${site.name}: the cluster on its Azure Stack Hub`,
    "Rendered by holdfast. Don't edit this file: change the fleet file and render it again. These files contain no secrets.",
    [
      "| file | purpose |",
      "| --- | --- |",
      `| \`apimodel.json\` | cluster definition for AKS Engine ${platform.engine.version} |`,
      "| `cluster.sh`, `common.sh` | settings of this site, and functions that the scripts share |",
      "| `helper-vm/install-engine.sh` | installs AKS Engine on the helper machine |",
      ...(hasProxy
        ? [
            "| `helper-vm/environment` | proxy settings for `/etc/environment` of that machine |",
            "| `node-proxy.yaml` | proxy settings for every node; nodes must be able to pull its image (busybox) without the proxy |",
          ]
        : []),
      "| `deploy.sh` | builds the cluster |",
      "| `attach-network.sh` | attaches the cluster's routes and security group to the nodes' subnet |",
      "| `scale.sh` | scales the workers to the number in the fleet file |",
      "| `upgrade.sh` | upgrades Kubernetes to the version in the fleet file, using AKS Engine's base image |",
      "| `upgrade-os-image.sh` | rebuilds the nodes from the latest base image, without upgrading Kubernetes |",
      "| `rotate-certs.sh` | renews the cluster's certificates; the Kubernetes API is unavailable during the rotation |",
      "| `get-logs.sh` | collects the nodes' logs and encrypts them |",
      "| `unlock.sh` | shows an unfinished operation, and can mark it as finished so that others can run |",
    ].join("\n"),
    [
      "## Steps",
      "",
      `1. Use the helper machine from \`arm/${site.name}\`, which has all the tools. You can use another VM if it can reach the nodes' subnet: in that case, first run \`helper-vm/install-engine.sh\`. Keep the VM, because scaling and upgrades must run there.`,
      `2. Run \`./deploy.sh\` (half an hour or more), then \`./attach-network.sh\`${
        cluster.networkPlugin === "kubenet"
          ? ", which attaches routes: without them, pods can only reach pods on the same node"
          : ", which attaches the cluster's security group to the nodes' subnet"
      }. Both are safe to rerun.`,
      ...(hasProxy ? ["3. Run `kubectl apply -f node-proxy.yaml`. Nodes then pull images through the proxy."] : []),
    ].join("\n"),
    [
      "## Environment variables",
      "",
      "| variable | value |",
      "| --- | --- |",
      ...(subscriptionId(site) === undefined
        ? [
            `| \`AZURE_SUBSCRIPTION_ID\` | ID of the subscription ${markdownText(platform.subscription)}, which replaces \`${PLACEHOLDERS.subscription}\` in the model |`,
          ]
        : []),
      ...(platform.servicePrincipal.clientId === undefined
        ? ["| `AZURE_CLIENT_ID` | application ID of the service principal |"]
        : []),
      ...(platform.authentication === "client-secret"
        ? ["| `AZURE_CLIENT_SECRET` or `AZURE_CLIENT_SECRET_FILE` | its secret, or a file (also `/dev/fd/N`) with it |"]
        : [
            "| `AZURE_CLIENT_CERTIFICATE_PATH`, `AZURE_CLIENT_PRIVATE_KEY_PATH` | its certificate and private key, as files |",
          ]),
      `| \`AZURE_TENANT_ID\` | its directory${platform.identity === "adfs" ? "; default `adfs`" : ""} |`,
      "| `HOLDFAST_AGE_IDENTITY` | file with the age identity that decrypts the stored output; `deploy.sh` needs it only to continue after an interruption |",
      "| `HOLDFAST_SSH_KEY` | file with the nodes' private SSH key, for `rotate-certs.sh` and `get-logs.sh` |",
      "| `HOLDFAST_STATE_DIR` | folder for the encrypted output; default `~/.local/state/holdfast/aks-engine` |",
      "| `REQUESTS_CA_BUNDLE` | CA bundle for az; default: the system trust store, which AKS Engine also uses. If the Hub uses a private CA, add it to the trust store |",
      "| `HOLDFAST_WORK_DIR` | a memory-backed folder (tmpfs); default `$XDG_RUNTIME_DIR` or `/dev/shm` |",
    ].join("\n"),
    [
      "## AKS Engine's output contains all of the cluster's private keys",
      "",
      "The scripts store it encrypted, with a new file for every change, and decrypt it only in memory while a command runs (disable or encrypt swap on the VM).",
      "Copy `HOLDFAST_STATE_DIR` to a place outside this Hub after each command, because it is required to scale or upgrade the cluster.",
      ...(platform.authentication === "client-secret"
        ? [
            "AKS Engine needs the client secret as a command-line argument, which other users of the machine could see. Don't let others use the helper VM.",
          ]
        : []),
    ].join("\n"),
    [
      "## Durations",
      "",
      `An upgrade takes ${min} to ${max} minutes per node, one at a time: ${nodes * min} to ${nodes * max} minutes for ${nodes} nodes. The number of`,
      "control-plane nodes can't be changed, and changing a worker's VM size means rebuilding the cluster.",
      "Exit codes of the scripts: 0 done, 1 a tool failed, 2 refused without any change, 130 or 143 interrupted.",
      "After an interruption, run the same script again: it continues, or explains what to do. Other operations are blocked until this one completes. If it can't complete, see `unlock.sh`.",
    ].join("\n"),
    ...(fleet.access.stateRecipients.length > 0
      ? []
      : [
          "**The fleet file has no `access.stateRecipients`. The scripts refuse to build a cluster until it has at least one.**",
        ]),
  ].join("\n\n")}\n`;
}

export function describeRefusal(site: HubSite, reasons: readonly string[]): string {
  return `${[
    `# ${site.name}: the cluster can't be built`,
    `AKS Engine ${site.platform.engine.version} would reject the cluster in the fleet file, so no model was written:`,
    reasons.map((reason) => `- ${reason}`).join("\n"),
  ].join("\n\n")}\n`;
}
