import { createServer } from "node:http";
import { createApplication } from "./application.ts";
import type { Configuration } from "./configuration.ts";
import { openStore } from "./store.ts";

const configuration = JSON.parse(process.env["STAND_IN"] ?? "") as Configuration;
const application = createApplication(configuration, configuration.stores.map(openStore));
const servers = configuration.ports.map((port) => createServer(application).listen(port, process.env["POD_IP"]));
// Without a port, nothing else keeps the process running.
const idle = setInterval(() => undefined, 2 ** 30);

process.once("SIGTERM", () => {
  clearInterval(idle);
  for (const server of servers) {
    server.close();
    server.closeIdleConnections();
  }
});
