import { hubSitesOf } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule } from "../rule.ts";

export const engineState: DesignRule = {
  id: "engine-state",
  severity: "error",
  requirements: ["R93", "R94"],
  asks: "The output of AKS Engine is encrypted for at least two people.",
  why: "The output contains all keys of the cluster, and is needed to scale or upgrade it. If only one person can decrypt it and loses the key, the cluster must be rebuilt.",
  *check(fleet) {
    const [first] = hubSitesOf(fleet);
    if (first === undefined) return;
    const recipients = new Set(fleet.access.stateRecipients);
    const path = ["access", "stateRecipients"];
    if (recipients.size === 0) {
      yield {
        path,
        message: `the cluster of ${first.site.name} can't be deployed: the scripts need at least one public key to encrypt the output of AKS Engine`,
        hint: "Set access.stateRecipients to the public keys (age1...) of at least two operators. age-keygen creates a key pair.",
      };
    } else if (recipients.size === 1) {
      yield {
        path,
        severity: "advice",
        message:
          "only one key can decrypt the output of AKS Engine: if it is lost, clusters can't be scaled or upgraded",
        hint: "Add the public key of a second person.",
      };
    }
  },
};
