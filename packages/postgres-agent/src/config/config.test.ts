import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { followSecrets, parseConfig } from "./config.ts";
import { makeTlsFiles, tlsEnvironment } from "../testing/tls-files.ts";

const environment = {
  DATA_DIR: "/data",
  NODE_NAME: "seattle",
  LISTEN_ADDRESS: "10.0.0.5",
  DATABASE: "ratings",
  OWNER: "ratings",
  OWNER_PASSWORD: "p1",
  SUPERUSER_PASSWORD: "p2",
  REPLICATION_PASSWORD: "p3",
  AGENT_TOKEN: "t",
  ...tlsEnvironment(makeTlsFiles()),
};

describe("parseConfig", () => {
  it("fills in the defaults", () => {
    expect(parseConfig(environment)).toMatchObject({
      ok: true,
      config: { postgresPort: 5432, agentPort: 8432, dataFolder: "/data" },
    });
  });

  it("reports all missing variables at once", () => {
    const parsed = parseConfig({});
    const missing = Object.keys(environment).map((name) => `${name} is not set`);
    expect(parsed.ok ? [] : [...parsed.problems].sort()).toEqual(missing.sort());
  });

  it.each([
    [{ PGPORT: "0" }, "PGPORT is not a port: 0"],
    [{ NODE_NAME: "Seattle" }, "NODE_NAME is not a DNS label: Seattle"],
    [{ LISTEN_ADDRESS: "localhost" }, "LISTEN_ADDRESS is not an IP address: localhost"],
    [{ OWNER: "postgres" }, "OWNER is a reserved role: postgres"],
    [{ DATABASE: `x"; drop` }, `DATABASE is not a valid PostgreSQL identifier: x"; drop`],
    [{ DATABASE_OPTIONS: "lots" }, "DATABASE_OPTIONS has an invalid format"],
    [{ TEMPLATE_CACHE_DIR: "cache" }, "TEMPLATE_CACHE_DIR is not an absolute path: cache"],
    [{ TLS_MODE: "off" }, "TLS_MODE is not require, prefer, allow: off"],
    [{ TLS_KEY: makeTlsFiles().key }, "the server's certificate doesn't match its key"],
    [{ TLS_KEY: "hunter2" }, "the server's certificate, its key or the certificate authority is not in PEM format"],
    [{ OWNER_PASSWORD: "pässword" }, "the password of the owner must contain only printable ASCII characters"],
  ])("rejects %j", (change, problem) => {
    expect(parseConfig({ ...environment, ...change })).toEqual({ ok: false, problems: [problem] });
  });
});

it("keeps the last secrets while the mounted ones can't be read", () => {
  const folder = mkdtempSync(join(tmpdir(), "secrets-"));
  const file = join(folder, "password");
  writeFileSync(file, "first");
  const followed = followSecrets({ ...environment, APPLICATION_LOGIN_DIR: folder });
  rmSync(file);
  mkdirSync(file);
  expect(followed.refresh()).toBe(false);
  rmSync(file, { recursive: true });
  writeFileSync(file, "second");
  expect(followed.refresh()).toBe(true);
  expect(followed).toMatchObject({ ok: true, config: { passwords: { owner: "second" } } });
  rmSync(folder, { recursive: true });
});
