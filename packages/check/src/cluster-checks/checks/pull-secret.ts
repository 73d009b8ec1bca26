import { SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import type { ClusterCheck } from "../cluster-check.ts";

export const pullSecret: ClusterCheck = {
  id: "pull-secret",
  severity: "error",
  asks: "The Secret for pulling images exists in every namespace that needs it.",
  why: "Pods can't start if their image can't be pulled.",
  *evaluate({ manifests, objects, kubectl }, { application, registry }) {
    const { pullSecret: name } = registry;
    const { secrets } = objects;
    if (name === undefined || secrets === undefined) return;
    const wanted = manifests.flatMap(({ kind, metadata }) => (kind === "Namespace" ? metadata.name : []));
    const used = wanted.filter((namespace) => [SYSTEM_NAMESPACE, application.namespace].includes(namespace));
    const missing = used.filter(
      (namespace) => !secrets.some(({ metadata }) => metadata.name === name && metadata.namespace === namespace),
    );
    if (missing.length === 0) return;
    const [first = ""] = missing;
    yield {
      path: ["registry", "pullSecret"],
      message: `images can't be pulled, because the Secret "${name}" is missing in ${missing.join(" and ")}`,
      hint: `Create it in each namespace: ${kubectl} create secret docker-registry ${name} --namespace ${first} --from-file .dockerconfigjson="$HOME/.docker/config.json"`,
    };
  },
};
