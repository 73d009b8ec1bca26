import { randomBytes } from "node:crypto";
import { supplySecrets } from "@holdfast/deploy/secrets";
import type { SecretsSite } from "@holdfast/deploy/secrets";
import { HoldfastError } from "@holdfast/fleet/base";
import { realClock } from "@holdfast/fleet/system";
import { chooseServerName } from "@holdfast/kubernetes/client";

/** Creates Secrets like `holdfast apply`, but also generates values that a user would supply, because a lab must not contain real credentials. */
export async function makeLabSecrets(sites: readonly SecretsSite[], signal: AbortSignal): Promise<void> {
  const random = (): string => randomBytes(32).toString("base64url");
  const { problems, unreachable } = await supplySecrets(sites, {
    clock: realClock,
    signal,
    chooseServerName,
    random,
    given: (_, key) => {
      if (key === "age-identity") return undefined;
      return key === ".dockerconfigjson" ? '{"auths":{}}' : random();
    },
  });
  const failures = [
    ...problems.map(({ message }) => message),
    ...unreachable.map(({ site, reason }) => `${site}: ${reason}`),
  ];
  if (failures.length > 0) throw new HoldfastError([{ code: "lab-site-failed", message: failures.join("; ") }]);
}
