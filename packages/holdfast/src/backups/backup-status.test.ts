import { expect, it } from "vitest";
import { sendBackupRequest } from "./backup-status.ts";
import { SimulatedPlaces } from "../testing/simulated-places.ts";

async function ask(timeoutMs: number) {
  const places = new SimulatedPlaces();
  await places.backsUp("seattle", {});
  const reference = { apiVersion: "v1", kind: "ConfigMap", namespace: "ratings", name: "ratings-db-backups" };
  const stored = async () =>
    ((await places.cluster("seattle").get(reference))?.["data"] as Record<string, string>)["request.json"];
  const failure = sendBackupRequest(
    places.places[0]!,
    "ratings-db",
    { kind: "restore", inPlace: true },
    timeoutMs,
  ).catch(String);
  return { stored, failure };
}

it("withdraws a request after the timeout", async () => {
  const { stored, failure } = await ask(1);
  expect(await failure).toContain("its backup program doesn't respond");
  expect(await stored()).toBe("");
});

it("limits a request to ten minutes on the cluster's clock, and withdraws it after Ctrl-C", async () => {
  const others = process.listeners("SIGINT");
  const { stored, failure } = await ask(60_000);
  await expect.poll(stored).toContain('"startBy":"2026-01-01T00:15:');
  process.listeners("SIGINT").find((listener) => !others.includes(listener))?.("SIGINT");
  expect(await failure).toContain("interrupted");
  expect(await stored()).toBe("");
});
