import { describe, expect, it } from "vitest";
import { unwrap } from "../base/index.ts";
import { parseFleetDocument } from "../spec/index.ts";
import type { Package, ParsedFleet } from "../spec/index.ts";
import { editText } from "../spec/testing/edit-text.ts";
import { revisionSource } from "./revision.ts";
import { releasedFleetFile } from "./testing/released-config.ts";

const parsed = unwrap(parseFleetDocument(releasedFleetFile, "holdfast.yaml"));
const sourceWith = (from: string, to: string) =>
  revisionSource(unwrap(parseFleetDocument(editText(releasedFleetFile, [[from, to]]), "other.yaml")));

function withPackage(data: Readonly<Record<string, string>>): ParsedFleet {
  const objects = { north: [{ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "own" }, data }] };
  const own = { kind: "manifests", name: "own", folder: "own", connectsTo: [], objects } as Package;
  return { ...parsed, fleet: { ...parsed.fleet, application: { ...parsed.fleet.application, packages: [own] } } };
}

describe("the source of a revision", () => {
  it("is the file's data and the packages' objects, with sorted keys and without anything of the parsed fleet", () => {
    const { fleet, document } = withPackage({ b: "1", a: "2" });
    const data = { metadata: { name: "shop" }, kind: "Fleet" };
    expect(revisionSource({ fleet, document: Object.create(document, { data: { value: data } }) })).toBe(
      '{"file":{"kind":"Fleet","metadata":{"name":"shop"}},"packages":[{"north":[{"apiVersion":"v1","data":{"a":"2","b":"1"},"kind":"ConfigMap","metadata":{"name":"own"}}]}]}',
    );
  });

  it.each([
    ["a comment", "sites:\n", "# The sites.\nsites:\n"],
    ["layout", "metadata: { name: shop }", "metadata:\n  name: 'shop'"],
    ["the order of keys", "rto: 30s, rpo: 0s", "rpo: 0s, rto: 30s"],
  ])("doesn't depend on %s", (_, from, to) => {
    expect(sourceWith(from, to)).toBe(revisionSource(parsed));
  });

  it("changes with a value of the file, and with an object of a package", () => {
    expect(sourceWith("web:1.0.0", "web:1.0.1")).not.toBe(revisionSource(parsed));
    expect(revisionSource(withPackage({ a: "1" }))).not.toBe(revisionSource(withPackage({ a: "2" })));
  });
});
