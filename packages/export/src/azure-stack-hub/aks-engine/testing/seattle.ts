import { cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { textOf } from "./fleets.ts";
import { CLIENT_SECRET, PRIVATE_KEY, Sandbox, ids } from "./sandbox.ts";

/** The script tests all use one site of one example. They share their setup, because running the scripts is slow. */
export const fleetText = textOf("ratings-azure-stack-hub");
export const STATE = "ratings-hubs/seattle";

/** Returns the folder that holds AKS Engine's output while a command runs. */
export const outputIn = (sandbox: Sandbox): string =>
  join(sandbox.memory, `holdfast-aks-engine-${process.getuid?.() ?? 0}-ratings-hubs-seattle/_output/ratings`);

/** True if a generation was both stored and recorded. If a command is killed between these steps, an operator must compare the two. */
export function hasStored(sandbox: Sandbox): boolean {
  const note = join(outputIn(sandbox), "../../generation");
  return existsSync(note) && readFileSync(note, "utf8") === "1\n";
}

export const authentication = [
  ...["--azure-env", "AzureStackCloud", "--subscription-id", ids.subscription, "--identity-system", "azure_ad"],
  ...["--auth-method", "client_secret", "--client-id", ids.client, "--client-secret", CLIENT_SECRET],
];

export const place = ["--location", "seattle", "--resource-group", "ratings-seattle-k8s"];

let stored: Promise<Sandbox> | undefined;

/** Puts the sandbox into the state after a successful deployment. */
export async function deployed(sandbox: Sandbox): Promise<void> {
  stored ??= deployOnce();
  const first = await stored;
  cpSync(first.state, sandbox.state, { recursive: true });
  sandbox.machines = first.machines;
}

/** Removes the shared setup. Call it in `afterAll`. */
export async function forgetDeployed(): Promise<void> {
  const first = stored;
  // Test files in the same worker share this module.
  stored = undefined;
  (await first)?.close();
}

async function deployOnce(): Promise<Sandbox> {
  const first = new Sandbox(fleetText);
  expect(await first.run("seattle/deploy.sh")).toMatchObject({ code: 0 });
  return first;
}

export function expectNothingPlain(sandbox: Sandbox): void {
  expect(sandbox.leftovers()).toEqual([]);
  expect(sandbox.filesWith(PRIVATE_KEY)).toEqual([]);
  expect(sandbox.filesWith(CLIENT_SECRET)).toEqual([]);
}
