import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach, beforeEach, expect, it } from "vitest";
import { createApplication } from "./application.ts";
import type { Store } from "./store.ts";

const sites: string[] = [];
let reads = 0;
const data: Store = {
  name: "data",
  read: () => {
    reads += 1;
    const lastSite = sites.at(-1);
    return Promise.resolve({ count: sites.length, ...(lastSite === undefined ? {} : { lastSite }) });
  },
  write: (site) => Promise.resolve(void sites.push(site)),
};
const lost = (): Promise<never> => Promise.reject(new Error("connection refused"));
const configuration = { component: "<web>", site: "north", ports: [], probePaths: ["/healthz"], stores: [] };

let url = "";
const server = createServer((request, response) =>
  createApplication(configuration, request.url === "/lost" ? [{ name: "old", read: lost, write: lost }] : [data])(
    request,
    response,
  ),
);
beforeEach(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterEach(() => server.close());

const ask = async (path: string, options: RequestInit = {}): Promise<string> => {
  const response = await fetch(url + path, options);
  return `${response.status} ${await response.text()}`;
};

it("shows the site and what the stores hold, and writes to them", async () => {
  expect(await ask("/any")).toBe("200 <web> at site north\ndata: 0 entries\n");
  expect(await ask("/", { method: "POST" })).toBe("200 written\n");
  expect(await ask("/")).toContain("data: 1 entry, the last written at site north");
  const page = await ask("/", { headers: { accept: "text/html" } });
  expect(page).toContain("<h1>&#60;web&#62; at site north</h1>");
});

it("answers probes without a query", async () => {
  reads = 0;
  expect([await ask("/healthz?from=dns"), reads]).toEqual(["200 ok\n", 0]);
});

it("says why a store can't be used", async () => {
  expect(await ask("/lost")).toBe("200 <web> at site north\nold: not available: connection refused\n");
  expect(await ask("/lost", { method: "POST" })).toBe("503 not written: connection refused\n");
});
