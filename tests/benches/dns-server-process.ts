import { serveDns } from "@holdfast/controller/dns/server";
import { slowAnswer } from "../../packages/controller/src/dns/server/slow-answer.ts";
import { serveUdp } from "../../packages/controller/src/dns/server/udp.ts";
import { zone } from "./dns-zone.ts";

/** `table` is the production server. `naive` decodes, searches and encodes for each query, with the same socket code. */
export type BenchServer = "table" | "naive";

const address = "127.0.0.1";
const start: Readonly<Record<BenchServer, () => Promise<number>>> = {
  table: async () => {
    const server = await serveDns({ address, port: 0, random: { next: () => 0 }, responsesPerSecondMax: Infinity });
    server.publish(zone);
    return server.port;
  },
  naive: async () => {
    // Index the sets by name. Otherwise the comparison would mostly measure a linear search.
    const byName = new Map(zone.sets.map((set) => [set.name, { ...zone, sets: [set] }]));
    const answer = (query: Buffer, out: Buffer) => {
      const name = questionOf(query);
      const bytes = slowAnswer(byName.get(name) ?? { ...zone, sets: [] }, query, "udp", () => 0) ?? new Uint8Array();
      out.set(bytes);
      return bytes.length;
    };
    const { port } = await serveUdp({
      address,
      port: 0,
      answer,
      onError: () => undefined,
      responsesPerSecondMax: Infinity,
    });
    return port;
  },
};

/** Returns the queried name in the format of the map's keys. */
function questionOf(query: Buffer): string {
  const labels: string[] = [];
  for (let at = 12; (query[at] ?? 0) > 0; at += 1 + (query[at] ?? 0)) {
    labels.push(query.toString("latin1", at + 1, at + 1 + (query[at] ?? 0)).toLowerCase());
  }
  return labels.join(".");
}

const port = await start[process.argv[2] === "naive" ? "naive" : "table"]();
process.on("message", () => {
  const { user, system } = process.cpuUsage();
  process.send?.({ cpuUs: user + system });
});
process.on("disconnect", () => process.exit(0));
process.send?.({ port });
