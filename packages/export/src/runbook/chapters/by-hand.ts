import { requiredSecrets } from "@holdfast/deploy/manifests";
import { membersOf } from "@holdfast/fleet";
import type { Member } from "@holdfast/fleet";
import { platformSecrets } from "../../access/index.ts";
import { step } from "../blocks.ts";
import type { Step } from "../blocks.ts";
import type { Facts } from "../facts.ts";

/** Instructions without a pipeline: create the clusters one by one, then deploy everything with one command. */
export function manualSetupSteps(facts: Facts): readonly Step[] {
  return [
    ...membersOf(facts.fleet).flatMap((member) => setupStepsAt(facts, member)),
    step(
      "Make sure that all clusters exist, and that your kubeconfig has a context for each, named after its site. This command creates Secrets and logins, deploys to all sites, and waits until they are healthy.",
      applyCommand(),
    ),
  ];
}

function setupStepsAt({ fleet, hubs }: Facts, member: Member): readonly Step[] {
  const { name } = member;
  const scripts = [
    ...(platformSecrets(fleet, member).length === 0 ? [] : [`rendered/access/${name}/fill-platform-secrets.sh`]),
  ];
  return [
    ...(hubs.some((hub) => hub.name === name)
      ? [
          step(
            `${name}: create the network as described in \`rendered/arm/${name}/README.md\`, then the cluster.`,
            `rendered/aks-engine/${name}/deploy.sh`,
            `rendered/aks-engine/${name}/attach-network.sh`,
          ),
        ]
      : []),
    ...(scripts.length === 0
      ? []
      : [
          step(
            `${name}: as administrator of the cluster, create the Secrets for the add-ons that holdfast installs.`,
            `kubectl config use-context ${name}`,
            ...scripts,
          ),
        ]),
    ...(fleet.access.secrets.kind === "kubernetes" || requiredSecrets(fleet, name).length === 0
      ? []
      : [
          step(
            `${name}: create its Secrets from the vault. The logins to other voters don't exist yet, which is expected.`,
            `kubectl --context ${name} apply --server-side --field-manager holdfast --filename rendered/kubernetes/${name}/00-namespaces.yaml`,
            `kubectl config use-context ${name} && rendered/access/${name}/fill-secrets.sh`,
          ),
        ]),
  ];
}

/** Shows the changes and asks for confirmation. `site`: changes only this site. */
export function applyCommand(site?: string): string {
  return `holdfast apply holdfast.yaml${site === undefined ? "" : ` --site ${site}`}`;
}
