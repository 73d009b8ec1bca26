import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { createLog } from "../log.ts";
import { ownEndpoints } from "./own-endpoints.ts";
import { makeTlsFiles } from "../testing/tls-files.ts";

const root = mkdtempSync(join(tmpdir(), "own-endpoints-"));
afterAll(() => rmSync(root, { recursive: true }));

it("deletes the service's EndpointSlice if it names this server, and only in the version that it read", async () => {
  const metadata = { uid: "u-1", resourceVersion: "7" };
  let endpoints: readonly object[] = [{ addresses: ["10.0.0.1"] }];
  const requests = await withdrawFrom(3, (method) => {
    if (method === "DELETE") endpoints = [];
    return JSON.stringify({ metadata, endpoints });
  });
  const options = { apiVersion: "v1", kind: "DeleteOptions", preconditions: metadata };
  expect(requests).toEqual(["GET ", `DELETE ${JSON.stringify(options)}`, "GET "]);
});

it("tries again if the answer isn't JSON", async () => {
  const answers = ["<html>a proxy's page</html>", JSON.stringify({ endpoints: [] })];
  expect(await withdrawFrom(2, () => answers.shift() ?? "")).toEqual(["GET ", "GET "]);
});

/** Withdraws the endpoints of 10.0.0.1 at an API server that gives these answers. Returns the requests that it received. */
async function withdrawFrom(
  requestCount: number,
  answer: (method: string | undefined) => string,
): Promise<readonly string[]> {
  const tls = makeTlsFiles(["127.0.0.1"]);
  const account = join(root, "var/run/secrets/kubernetes.io/serviceaccount");
  mkdirSync(account, { recursive: true });
  writeFileSync(join(account, "ca.crt"), tls.authorities);
  writeFileSync(join(account, "token"), "token\n");
  const requests: string[] = [];
  const api = createServer({ cert: tls.certificate, key: tls.key }, (request, response) => {
    void text(request).then((body) => {
      requests.push(`${request.method} ${body}`);
      response.end(answer(request.method));
    });
  }).listen(0, "127.0.0.1");
  await once(api, "listening");
  const environment = {
    CONTAINER_ROOT: root,
    ENDPOINT_SLICE: "/slice",
    KUBERNETES_SERVICE_HOST: "127.0.0.1",
    KUBERNETES_SERVICE_PORT: String((api.address() as AddressInfo).port),
  };
  const endpoints = ownEndpoints(environment, "10.0.0.1", createLog(""));
  expect(endpoints.isWithdrawn).toBe(false);
  await endpoints.withdraw();
  await expect.poll(() => endpoints.isWithdrawn).toBe(true);
  expect(requests).toHaveLength(requestCount);
  endpoints.allow();
  expect(endpoints.isWithdrawn).toBe(false);
  api.close();
  return requests;
}
