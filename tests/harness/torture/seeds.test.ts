import { expect, it } from "vitest";
import { parseSeeds } from "./seeds.ts";

it("parses a seed or a range of seeds", () => {
  expect(parseSeeds("ci")).toEqual(["ci"]);
  expect(parseSeeds("9-11")).toEqual(["9", "10", "11"]);
  expect(() => parseSeeds("3-1")).toThrow("put the lower number first");
});
