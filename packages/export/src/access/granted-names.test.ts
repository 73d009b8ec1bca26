import { expect, it } from "vitest";
import { requestConfigMap, statusConfigMap } from "@holdfast/fleet/stored-formats";
import { STATUS_CONFIG_MAP, requestName } from "./index.ts";

it("has the names that the rendered roles grant", () => {
  expect(requestName("db")).toBe(requestConfigMap("db").name);
  expect(STATUS_CONFIG_MAP).toBe(statusConfigMap.name);
});
