import { createServer } from "node:http";
import { pino } from "pino";
import manifest from "../package.json" with { type: "json" };
import { parseConfiguration } from "./configuration.ts";
import { DatabaseSeeder } from "./database-seeder.ts";
import { HealthCheck } from "./health.ts";
import { createApplication } from "./http/application.ts";
import { createMetrics } from "./metrics.ts";
import { openRepository } from "./repository/open.ts";

const parsed = parseConfiguration(process.env);
if (!parsed.ok) {
  for (const problem of parsed.problems) process.stderr.write(`ratings-api: ${problem}\n`);
  process.exit(2);
}
const { configuration } = parsed;
const { site, database } = configuration;
const log = pino({ level: configuration.logLevel, base: { app: "ratings-api", ...(site === "" ? {} : { site }) } });
const repository = await openRepository(database, log);
if (process.argv[2] === "migrate") {
  const migrated = await repository.prepare().then(
    () => true,
    (error: unknown) => log.fatal({ reason: String(error) }, "the database is not set up"),
  );
  await repository.close();
  process.exit(migrated === true ? 0 : 1);
}
const seeder = new DatabaseSeeder(repository, log);
const health = new HealthCheck(repository, {
  onChange: (now) =>
    now.ok ? log.info("ready to serve reads") : log.warn({ reason: now.reason }, "can't serve reads"),
});
let stopping = false;
const application = createApplication({
  repository,
  checkHealth: () => health.check(),
  onSchemaMissing: () => void seeder.start(),
  metrics: createMetrics({ version: manifest.version, site }, () => repository.pools()),
  log,
  site,
  stopping: () => stopping,
});

const server = createServer(
  // Longer than proxies keep idle connections, so that the server never closes one while a request arrives.
  { keepAliveTimeout: 65_000, headersTimeout: 10_000, requestTimeout: 15_000, noDelay: true },
  (request, response) => void application(request, response),
);
server.on("error", (error) => {
  log.fatal({ message: error.message }, "cannot listen");
  process.exit(1);
});
server.listen(configuration.port, configuration.host, () => {
  log.info({ address: server.address(), database: database.engine }, "listening");
});
void seeder.start();

async function shutDown(signal: NodeJS.Signals): Promise<void> {
  if (stopping) return;
  stopping = true;
  log.info({ signal }, "shutting down: finishing open requests");
  seeder.stop();
  const grace = setTimeout(() => server.closeAllConnections(), configuration.shutdownGraceMs);
  await new Promise((resolve) => {
    server.close(resolve);
    server.closeIdleConnections();
  });
  clearTimeout(grace);
  // Exits even if a connection doesn't close in time.
  const pools = setTimeout(() => process.exit(0), 1000);
  await repository.close();
  clearTimeout(pools);
  log.info("stopped");
  process.exit(0);
}
process.on("SIGTERM", (signal) => void shutDown(signal));
process.on("SIGINT", (signal) => void shutDown(signal));
