import { execSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import pg from "pg";
import { afterAll, beforeAll, expect, it } from "vitest";
import { makeTlsFiles } from "@holdfast/postgres-agent/testing/tls-files";
import { AgentFleet, SECRETS, type AgentProcess } from "../harness/postgres-agents.ts";

/** Tests an attacker who connects to a server's port or impersonates the server. */
let fleet: AgentFleet;
let seattle: AgentProcess;

beforeAll(async () => {
  fleet = new AgentFleet();
  seattle = await fleet.add("seattle", { TLS_DIR: fleet.folder });
  await seattle.become("primary", 1, { standbys: ["portland", "boise", "denver"] });
});
afterAll(() => fleet.close());

it("refuses every login without TLS, also with the right password", async () => {
  const logins = [
    { user: "ratings", password: SECRETS.OWNER_PASSWORD, database: "ratings" },
    { user: "replicator", password: SECRETS.REPLICATION_PASSWORD, database: "postgres" },
  ];
  for (const login of logins) {
    const logIn = async (more: object): Promise<void> => {
      const client = new pg.Client({ host: seattle.address, ...login, ...more });
      await client.connect();
      await client.end();
    };
    await logIn({ ssl: seattle.ssl });
    await expect(logIn({})).rejects.toThrow(/no encryption/);
  }
});

it("gives no password to a server that can't prove to be the upstream's site", async () => {
  const portland = await fleet.add("portland");
  const name = "boise.ratings-db.holdfast.internal";
  await portland.setDesired("standby", 1, { upstream: { ...seattle.upstream, name } });
  await portland.until("it refuses the name", ({ reason }) => reason.includes("does not match certificate"));
  await portland.become("standby", 1, { upstream: seattle.upstream });

  const boise = await fleet.add("boise", { TLS_AUTHORITIES: makeTlsFiles().authorities });
  await boise.setDesired("standby", 1, { upstream: seattle.upstream });
  await boise.until("it refuses the authority", ({ reason }) => /certificate/.test(reason));
  expect((await seattle.state()).replicas.map((replica) => replica.name)).toEqual(["portland"]);
  await boise.stop();
});

it("serves a renewed certificate in cert-manager's format without a restart: RSA, no subject, an intermediate", async () => {
  const postmaster = seattle.postmaster();
  const issue = "openssl req -x509 -newkey rsa:2048 -nodes";
  execSync(
    `${issue} -subj /CN=root -keyout root.key -out root.crt &&
    ${issue} -subj /CN=issuer -CA root.crt -CAkey root.key -keyout issuer.key -out issuer.crt &&
    ${issue} -subj / -addext subjectAltName=critical,DNS:seattle.test -CA issuer.crt -CAkey issuer.key -keyout leaf.key -out leaf.crt &&
    openssl rsa -traditional -in leaf.key -out tls.key && cat leaf.crt issuer.crt > tls.crt`,
    { cwd: fleet.folder, stdio: "pipe" },
  );
  const salem = await fleet.add("salem", { TLS_AUTHORITIES: readFileSync(join(fleet.folder, "root.crt"), "utf8") });
  await salem.become("standby", 1, { upstream: { ...seattle.upstream, name: "seattle.test" } });
  expect(seattle.postmaster()).toBe(postmaster);
  await salem.stop();
});

it("follows a primary that has no TLS yet only where the fleet file allows it", async () => {
  // Simulate a primary from an earlier version, without TLS.
  const file = join(seattle.dataFolder, "data/postgresql.conf");
  writeFileSync(file, readFileSync(file, "utf8").replace("ssl = 'on'", "ssl = 'off'"));
  const access = join(seattle.dataFolder, "data/pg_hba.conf");
  writeFileSync(access, readFileSync(access, "utf8").replaceAll("hostssl", "host"));
  process.kill(seattle.postmaster(), "SIGHUP");

  const denver = await fleet.add("denver", { TLS_MODE: "allow" });
  await denver.become("standby", 1, { upstream: seattle.upstream });
  await denver.stop();
  const strict = await fleet.add("denver");
  await strict.setDesired("standby", 1, { upstream: seattle.upstream });
  await strict.until("it refuses", ({ reason }) => reason.includes("does not support SSL"));
});
