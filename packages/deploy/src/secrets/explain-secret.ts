import type { SiteName } from "@holdfast/fleet";
import type { Problem } from "@holdfast/fleet/base";
import type { SecretKey } from "../manifests/index.ts";
import { dataOf } from "./held-secret.ts";
import type { Holder, Known, SecretNeed } from "./held-secret.ts";
import { rotationOf } from "./rotation/rotation-state.ts";

/** A problem that the user must fix before these sites can run. */
export interface SecretProblem extends Problem {
  readonly sites: readonly SiteName[];
}

/** Context for the command that a message suggests. */
export interface HintContext {
  /** With "kubernetes", holdfast generates random values. Otherwise all values come from the vault. */
  readonly store: "kubernetes" | "azure-key-vault" | "hashicorp-vault";
  /** A site's context in the user's kubeconfig. */
  readonly contextOf: (site: SiteName) => string;
}

/** Reports the keys that the user must supply, with the command to run. */
export function explainMissing(
  needs: readonly Known[],
  missing: readonly SecretKey[],
  { store, contextOf }: HintContext,
): SecretProblem {
  const sites = needs.map(({ site }) => site);
  const [first] = needs;
  const { namespace = "", name = "", type = "Opaque" } = first?.secret ?? {};
  const keys = missing.map(({ key, purpose }) => `${key} (${purpose})`).join(", ");
  const kubectl = `kubectl --context ${first === undefined ? "SITE" : contextOf(first.site)} --namespace ${namespace}`;
  const once = needs.length > 1 ? " Run it once: the other sites get a copy." : "";
  return {
    code: "secret-missing",
    sites,
    message: `${list(sites)}: the Secret ${namespace}/${name} needs a value for ${keys}`,
    hint:
      store === "kubernetes"
        ? `Supply it with: ${createCommand(kubectl, name, type, missing, first?.held !== undefined)}${once}`
        : `Copy it from your vault with access/${first?.site ?? "SITE"}/fill-secrets.sh (see \`holdfast render\`).`,
  };
}

function createCommand(
  kubectl: string,
  name: string,
  type: string,
  missing: readonly SecretKey[],
  exists: boolean,
): string {
  if (type === "kubernetes.io/tls" && !exists) return `${kubectl} create secret tls ${name} --cert=FILE --key=FILE`;
  const files = missing.map(({ key }) => `--from-file=${key}=FILE`).join(" ");
  const create = `create secret generic ${name}${type === "Opaque" ? "" : ` --type=${type}`} ${files}`;
  // `create` can't add a key to an existing Secret.
  return exists
    ? `${kubectl} ${create} --dry-run=client --output yaml | ${kubectl} apply --server-side --filename -`
    : `${kubectl} ${create}`;
}

/** An unreachable site may already have a value. Generating another one would lock the other sites out of its database. */
export function explainUnreachable(needs: readonly SecretNeed[]): SecretProblem {
  const waiting = needs.flatMap(({ site, held }) => (held === "unknown" ? [] : [site]));
  const unread = needs.filter(({ held }) => held === "unknown");
  const unknown = list(unread.map(({ site }) => site));
  const { namespace = "", name = "" } = needs[0]?.secret ?? {};
  const reasons = unread.map(({ site, problem = "no answer" }) => `${site}: ${problem}`).join("; ");
  return {
    code: "secret-site-unreachable",
    sites: waiting,
    message: `${list(waiting)}: the Secret ${namespace}/${name} doesn't exist here, and ${unknown} may have it, but is unreachable (${reasons})`,
    hint: `Run this again when ${unknown} is reachable. The first deployment of a database needs all of its sites.`,
  };
}

/** Reports two sites with different values. The Secrets don't show which is correct. */
export function explainDifference(holders: readonly Holder[], { contextOf }: HintContext): readonly SecretProblem[] {
  const [first, ...others] = holders;
  if (first === undefined) return [];
  const { namespace, name, keys } = first.secret;
  return others.flatMap((other): readonly SecretProblem[] => {
    const [one, two] = [dataOf(first.held), dataOf(other.held)];
    const differing = keys.filter(
      ({ key, source }) =>
        source.kind !== "template" && one[key] !== undefined && two[key] !== undefined && one[key] !== two[key],
    );
    if (differing.length === 0) return [];
    const isRotating = rotationOf(one) !== rotationOf(two);
    const command = (site: SiteName) =>
      `kubectl --context ${contextOf(site)} --namespace ${namespace} delete secret ${name}`;
    return [
      {
        code: "secret-differs",
        sites: [first.site, other.site],
        message: `${first.site} and ${other.site} have different values for ${differing.map(({ key }) => key).join(", ")} in the Secret ${namespace}/${name}`,
        hint: isRotating
          ? "A rotation is in progress or was interrupted. Run `holdfast rotate` to complete it."
          : `Keep the Secret of the working site (for a database: the primary's), delete the other, and run this again. At ${other.site}: ${command(other.site)}`,
      },
    ];
  });
}

function list(sites: readonly SiteName[]): string {
  return sites.join(", ");
}
