import type { DesignRule } from "../rule.ts";

export const databasePort: DesignRule = {
  id: "database-port",
  severity: "warning",
  requirements: ["R64"],
  asks: "Each site of a replicated store lists its address ranges, so that the database's port is closed to all others.",
  why: "Without the ranges of a site, the network policies at the other sites must accept any address. Only TLS and passwords then protect the database.",
  example: {
    broken: "network: { addressSpaces: [] }",
    fixed: "network: { addressSpaces: [10.10.0.0/16] }",
  },
  *check({ sites, stores }) {
    const replicated = stores.flatMap((store) => {
      const members = new Set<string>(
        store.engine === "postgresql" ? store.sites : store.members.map(({ site }) => site),
      );
      return members.size > 1 ? [{ store, members }] : [];
    });
    for (const [index, { name, network }] of sites.entries()) {
      const open = replicated.find(({ members }) => members.has(name));
      if (open === undefined || network.addressSpaces.length > 0) continue;
      yield {
        path: ["sites", index],
        message: `${open.store.name} accepts connections from any address, because the address ranges of ${name} are unknown`,
        hint: "Add network: { addressSpaces: [...] } with the ranges that this site's connections come from, usually those of its nodes.",
      };
    }
  },
};
