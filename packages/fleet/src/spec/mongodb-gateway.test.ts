import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parseFleet } from "./parse-fleet.ts";

const text = readFileSync(new URL("../../../../examples/ratings-mongodb/holdfast.yaml", import.meta.url), "utf8");

it("puts a gateway between a store with MongoDB's API and its clients", () => {
  const parsed = parseFleet(text, "holdfast.yaml");
  const { application, stores } = parsed.ok ? parsed.value : expect.fail(JSON.stringify(parsed.error));
  expect(stores[0]).toMatchObject({ engine: "postgresql", mongodbGateway: "ratings-db-mongodb" });
  const connections = application.components.map(({ name, connectsTo }) => [name, connectsTo]);
  expect(connections).toEqual([
    ["ratings-web", ["ratings-api"]],
    ["ratings-api", ["ratings-db-mongodb"]],
    ["ratings-db-mongodb", ["ratings-db"]],
  ]);
});

it("refuses a component that has the gateway's name", () => {
  const parsed = parseFleet(text.replaceAll("ratings-api", "ratings-db-mongodb"), "holdfast.yaml");
  expect(parsed).toMatchObject({ ok: false, error: [{ code: "contradiction", path: "stores[0].name" }] });
});
