import { createHash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { parseFleetDocument } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import { revisionSource } from "@holdfast/fleet/stored-formats";
import { editText } from "@holdfast/fleet/testing/edit-text";
import { releasedFleetFile } from "@holdfast/fleet/testing/released-config";
import { sourceFor } from "./revisions.ts";

// Without DocumentDB, because the image of its gateway puts holdfast's version into the parsed fleet.
const text = editText(releasedFleetFile, [["engine: documentdb", "engine: postgresql"]]);
const parsed = unwrap(parseFleetDocument(text, "holdfast.yaml"));
/** What commit 3a9455eb recorded for this file. If a change of `Fleet` fails the test, make `sourceFor` compute this value again. */
const released = "89303d55349b932b6d13ec75e07586782d3a3c26fe4662becd2839e13b33edaf";

describe("the source of a new revision", () => {
  it("is the digest of the file's own data", () => {
    const digest = createHash("sha256").update(revisionSource(parsed)).digest("hex");
    expect(sourceFor(parsed, [])).toBe(digest);
    expect(sourceFor(parsed, [{ source: "another file" }, {}])).toBe(digest);
  });

  it("stays what the release recorded for the same file, so that a rollback goes to the file before it", () => {
    expect(sourceFor(parsed, [{ source: "another file" }, { source: released }])).toBe(released);
  });

  it("is a new one after that file has changed", () => {
    const changed = unwrap(parseFleetDocument(editText(text, [["web:1.0.0", "web:1.0.1"]]), "holdfast.yaml"));
    expect(sourceFor(changed, [{ source: released }])).toBe(sourceFor(changed, []));
  });
});
