import { expect, it } from "vitest";
import { parseFleet } from "./index.ts";
import { exampleText, type Edit } from "./testing/examples.ts";

function problemsAfter(edit: Edit) {
  const parsed = parseFleet(exampleText("ratings", [edit]), "holdfast.yaml");
  return parsed.ok ? [] : parsed.error;
}

it("doesn't take a mistyped address for a DNS name", () => {
  expect(problemsAfter(["dataHost: 10.10.0.12", "dataHost: 10.10.0.312"])).toMatchObject([
    { message: expect.stringContaining("four numbers up to 255") },
  ]);
});

it("suggests documentdb if a store's engine was only changed to mongodb", () => {
  expect(problemsAfter(["engine: postgresql", "engine: mongodb"])).toContainEqual(
    expect.objectContaining({ hint: expect.stringContaining("engine: documentdb") }),
  );
});
