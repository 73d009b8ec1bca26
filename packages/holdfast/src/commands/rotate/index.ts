import { randomBytes } from "node:crypto";
import { setMaxListeners } from "node:events";
import { Option } from "commander";
import { rotateSecrets } from "@holdfast/deploy/secrets";
import type { Fleet, PostgresqlStore } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import { realClock } from "@holdfast/fleet/system";
import { chooseServerName } from "@holdfast/kubernetes/client";
import type { Register } from "../command.ts";
import { connectSites } from "../../deployment/fleet-secrets.ts";
import { contextOption, findDeploymentTargets } from "../../fleet/site-clusters.ts";
import type { Contexts } from "../../fleet/site-clusters.ts";

interface Options {
  readonly store?: string;
  readonly only?: "passwords" | "tokens" | "logins";
  readonly context: Contexts;
}

/** The kubelet may take two minutes to update a changed Secret in its pods, and a rolling restart takes a few more. */
const STEP_TIMEOUT_MS = 600_000;

export const register: Register = (command, terminal) => {
  command
    .argument("[file]", "fleet file (default: holdfast.yaml, or that of the running lab)")
    .option("--store <store>", "renew only the passwords, certificates and tokens of this store")
    .addOption(
      new Option(
        "--only <part>",
        "renew only database passwords and certificates, agent tokens, or the logins between sites",
      ).choices(["passwords", "tokens", "logins"]),
    )
    .addOption(contextOption())
    .addHelpText(
      "after",
      "\nThe application's pods restart a few at a time. If the command is interrupted, run it again to complete the rotation.",
    )
    .action(async (file: string | undefined, { store, only, context }: Options) => {
      const { fleet, places } = await findDeploymentTargets(file, context, (found) => storesToRotate(found, store));
      const stores = storesToRotate(fleet, store);
      const sites = await connectSites(places);
      const began = performance.now();
      const { signal } = new AbortController();
      // Dozens of requests listen to this signal.
      setMaxListeners(0, signal);
      for (const { name, engine } of fleet.stores) {
        if (engine === "mongodb" && only !== "logins" && (store === undefined || store === name))
          terminal.err(`  ${name}: this command doesn't renew MongoDB passwords; see the runbook\n`);
      }
      await rotateSecrets(sites, {
        clock: realClock,
        signal,
        chooseServerName,
        random: () => randomBytes(32).toString("base64url"),
        stores: only === "logins" ? [] : stores,
        scope: only === "passwords" || only === "tokens" ? only : "all",
        logins: only === "logins" || (only === undefined && store === undefined),
        stepTimeoutMs: STEP_TIMEOUT_MS,
        logProgress: (text) => terminal.err(`  ${text}\n`),
      });
      terminal.out(`Renewed in ${((performance.now() - began) / 1000).toFixed(1)} s.\n`);
    });
};

function storesToRotate({ stores }: Fleet, name: string | undefined): readonly PostgresqlStore[] {
  const known = stores.filter((store): store is PostgresqlStore => store.engine === "postgresql");
  if (name === undefined) return known;
  const named = known.filter((store) => store.name === name);
  if (named.length > 0) return named;
  const hint =
    known.length === 0 ? "It has none." : `Its PostgreSQL stores are ${known.map((each) => each.name).join(", ")}.`;
  throw new HoldfastError([{ code: "store-unknown", message: `the fleet has no PostgreSQL store "${name}"`, hint }]);
}
