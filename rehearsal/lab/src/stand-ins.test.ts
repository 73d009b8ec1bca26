import { expect, it } from "vitest";
import { renderSite } from "@holdfast/deploy/manifests";
import { membersOf, parseFleetDocument } from "@holdfast/fleet";
import { editText } from "@holdfast/fleet/testing/edit-text";
import { exampleText } from "@holdfast/fleet/testing/examples";
import { fleetSeenFrom } from "./lab-fleet.ts";
import { planNetwork } from "./network-plan.ts";
import { makeRunnable } from "./stand-ins.ts";

const program = { command: ["node"] };
const images = { "ratings-web": program, "ratings-api": program };

function runnable(text: string, mongod = false) {
  const parsed = parseFleetDocument(text, "holdfast.yaml");
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const { fleet, notices } = makeRunnable(parsed.value.fleet, { images, mongod });
  const plan = planNetwork(fleet, 20);
  // What no site can render doesn't start.
  const manifests = membersOf(fleet).map(({ name }) => renderSite(fleetSeenFrom(fleet, plan, name), name));
  return { fleet, notices, manifests };
}

it("leaves a fleet alone whose programs are all here", () => {
  const { fleet, notices } = runnable(exampleText("ratings"));
  expect(notices).toEqual([]);
  expect(fleet.application.components.map(({ image }) => image)).toEqual([
    "holdfast.example/ratings-web:0.1.0",
    "holdfast.example/ratings-api:0.1.0",
  ]);
});

it("runs a page for an image without a program, on a port that any user may open and with access to its stores", () => {
  const text = editText(exampleText("ratings"), [
    ["image: holdfast.example/ratings-api:0.1.0", "image: registry.example/shop@sha256:abc"],
    ["ports: [{ name: http, port: 3000 }]", "ports: [{ name: http, port: 443 }]"],
  ]);
  const { fleet, notices, manifests } = runnable(text);
  const [web, api] = fleet.application.components;
  expect(web?.image).toBe("holdfast.example/ratings-web:0.1.0");
  expect(api).toMatchObject({
    image: "holdfast-stand-in",
    ports: [{ name: "http", containerPort: 8443, servicePort: 443 }],
  });
  expect(JSON.stringify(manifests[1])).toContain(String.raw`\"site\":\"portland\",\"ports\":[8443]`);
  expect(JSON.parse(api?.configuration["STAND_IN"] ?? "")).toMatchObject({
    probePaths: ["/healthz", "/healthz", "/livez"],
    stores: [{ name: "ratings-db", engine: "postgresql", variable: "STAND_IN_STORE_0" }],
  });
  expect(api?.secrets).toEqual([{ env: "STAND_IN_STORE_0", secret: "ratings-db-app", key: "uri" }]);
  expect(notices).toEqual([expect.stringContaining("a placeholder page runs for ratings-api,")]);
});

it("lets a stand-in use a store with MongoDB's API through its gateway", () => {
  const text = editText(exampleText("ratings"), [
    ["image: holdfast.example/ratings-api:0.1.0", "image: registry.example/shop:1"],
    ["engine: postgresql", "engine: documentdb"],
  ]);
  const { fleet } = runnable(text);
  const api = fleet.application.components.find(({ name }) => name === "ratings-api");
  expect(JSON.parse(api?.configuration["STAND_IN"] ?? "")).toMatchObject({
    stores: [{ name: "ratings-db", engine: "mongodb", variable: "STAND_IN_STORE_0" }],
  });
});

it("starts the rest of a fleet whose MongoDB can't run, and says what is missing", () => {
  const { fleet, notices, manifests } = runnable(exampleText("ratings-azure-stack-hub"));
  expect([fleet.stores, fleet.backups]).toEqual([[], []]);
  expect(fleet.application.components.map(({ image }) => image)).toEqual([
    "ratingscontoso.azurecr.io/ratings-web:1.0.0",
    "holdfast-stand-in",
  ]);
  expect(JSON.stringify(manifests)).not.toContain("ratings-mongodb-app");
  expect(notices[0]).toMatch(
    /^ratings-mongodb doesn't run, because there is no mongod on the PATH; to include it, install /,
  );
});

it("runs one MongoDB server if there is a mongod", () => {
  const { fleet, notices, manifests } = runnable(exampleText("ratings-azure-stack-hub"), true);
  expect(fleet.stores).toMatchObject([{ name: "ratings-mongodb", members: [{ site: "seattle", role: "data" }] }]);
  expect(notices).toEqual([expect.stringContaining("a single mongod"), expect.stringContaining("add-ons")]);
  // Each site reaches it by an address of its own: the second through the link.
  expect(JSON.stringify(manifests[0])).toContain('"MONGODB_URI":"mongodb://127.21.0.2:27017/ratingsdb"');
  expect(JSON.stringify(manifests[1])).toContain('"MONGODB_URI":"mongodb://127.22.9.21:27017/ratingsdb"');
});
