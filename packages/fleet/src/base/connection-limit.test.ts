import { expect, it } from "vitest";
import { ConnectionLimit } from "./connection-limit.ts";

/** Opens a connection for each address, touches those that are named, and returns which ones are still open. */
function connect(limits: { total: number; perClient: number }, ...addresses: string[]): string {
  const limit = new ConnectionLimit(limits);
  const open = new Set<string>();
  for (const [index, remoteAddress] of addresses.entries()) {
    const name = `${remoteAddress}${index}`;
    open.add(name);
    const connection = { remoteAddress, destroy: () => open.delete(name), on: () => undefined };
    limit.admit(connection);
    if (remoteAddress === "busy") queries.push(() => limit.touch(connection));
    for (const query of queries) query();
  }
  queries.length = 0;
  return [...open].join(" ");
}
const queries: (() => void)[] = [];

it("lets a new client in where one client holds all connections", () => {
  expect(connect({ total: 4, perClient: 9 }, "a", "a", "a", "a", "b")).toBe("a1 a2 a3 b4");
});

it("takes a client's own connection when it has more than its share", () => {
  expect(connect({ total: 9, perClient: 2 }, "b", "a", "a", "a", "a")).toBe("b0 a3 a4");
});

it("keeps the connections that are used", () => {
  expect(connect({ total: 3, perClient: 3 }, "busy", "a", "a", "a", "a")).toBe("busy0 a3 a4");
});
