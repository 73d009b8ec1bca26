import { expect, it } from "vitest";
import { rolloutOrder } from "./rollout-order.ts";
import type { OrderedSite } from "./rollout-order.ts";

const site = (name: string, more: Partial<OrderedSite> = {}): OrderedSite => ({
  ...{ name, role: "site", isDeployed: true, primaryOf: [] },
  ...more,
});

it.each([
  [
    "the witness first and the primary's site last",
    [site("a", { primaryOf: ["db"] }), site("b"), site("w", { role: "witness" })],
    [["w"], ["b"], ["a"]],
  ],
  [
    "new sites together: none of them becomes ready alone",
    [site("a", { isDeployed: false }), site("b", { isDeployed: false })],
    [["a", "b"]],
  ],
  ["a new site after those that have to let it in", [site("new", { isDeployed: false }), site("a")], [["a"], ["new"]]],
  ["nothing where there is nothing", [], []],
])("changes %s", (_, sites, order) => {
  expect(rolloutOrder(sites)).toEqual(order);
});
