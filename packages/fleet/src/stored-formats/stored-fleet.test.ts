import { expect, it } from "vitest";
import { unwrap } from "../base/index.ts";
import { parseFleet } from "../spec/index.ts";
import { storedFleet } from "./stored-fleet.ts";
import { releasedFleetFile } from "./testing/released-config.ts";

const fleet = unwrap(parseFleet(releasedFleetFile, "holdfast.yaml"));

/** Adds a field to every object, except to those whose keys are names of sites. */
function withNewField<T>(value: T): T {
  return JSON.parse(JSON.stringify(value), (_key, each: unknown) =>
    typeof each === "object" && each !== null && !Array.isArray(each) && !("north" in each)
      ? { ...each, added: true }
      : each,
  ) as T;
}

it("stores no field that the format doesn't have", () => {
  expect(storedFleet(withNewField(fleet))).toStrictEqual(storedFleet(fleet));
});

it.each([
  { kind: "none" },
  { kind: "secret", secret: "shop-tls" },
  { kind: "cert-manager", issuer: "own" },
  { kind: "cert-manager", issuer: "own", solver: { kind: "private-ca", secret: "ca" } },
  {
    kind: "cert-manager",
    issuer: "acme",
    solver: { kind: "http-01", email: "a@b.example", server: "https://b.example" },
  },
] as const)("stores the TLS settings %j", (tls) => {
  const stored = storedFleet({ ...fleet, traffic: { ...fleet.traffic, tls: withNewField(tls) } });
  expect(stored.traffic.tls).toStrictEqual(tls);
});
