import { lookup } from "node:dns/promises";
import { isIPv4 } from "node:net";
import type { AddressLookup } from "../../ports/index.ts";

/** Uses the system resolver, so that /etc/hosts and the cluster's search domains apply. */
export const addressLookup: AddressLookup = {
  lookup: async (host, signal) => {
    if (isIPv4(host)) return host;
    const { address } = await lookup(host, { family: 4 });
    signal.throwIfAborted();
    return address;
  },
};
