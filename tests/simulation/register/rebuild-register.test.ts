import { expect, it } from "vitest";
import { rebuildRegister } from "@holdfast/controller";
import { ClusterError } from "@holdfast/kubernetes";
import { PORTLAND, STORE, THREE, Voters } from "./voters.ts";

it("rebuilds the register although controllers keep writing to one voter", async () => {
  const peers = new Voters();
  const conflict = (): never => {
    peers.before(PORTLAND, "replace", conflict);
    throw new ClusterError("conflict", "the object has been modified");
  };
  peers.before(PORTLAND, "replace", conflict);
  const value = { text: "rebuilt" };
  const options = { proposer: "operator", voters: THREE, store: STORE };
  const rebuilding = rebuildRegister(options, peers, () => value, new AbortController().signal);
  expect((await peers.during(rebuilding)).outcome).toEqual({ kind: "rebuilt", value });
});
