import { quantityBytes } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";

const GIB = 2 ** 30;
/** A quarter of the volume retains WAL for a disconnected standby: here 1 GiB, or 17 minutes at 1 MiB/s. */
const SIZE_MIN = 4 * GIB;

export const volumeSize: DesignRule = {
  id: "volume-size",
  severity: "warning",
  requirements: ["R82"],
  asks: "The volume of a PostgreSQL store is at least 4 GiB, to leave enough space for the write-ahead log.",
  why: "The primary uses up to a quarter of its volume to keep WAL for a disconnected standby. If that isn't enough, the standby must copy all data again, and the store is short of one replica until it finishes.",
  example: { broken: "storage: { size: 1Gi }", fixed: "storage: { size: 10Gi }" },
  *check(fleet) {
    for (const [index, store] of fleet.stores.entries()) {
      if (store.engine !== "postgresql" || store.sites.length < 2) continue;
      const bytes = quantityBytes(store.storage.size);
      if (bytes >= SIZE_MIN) continue;
      const keptMib = Math.floor(bytes / 4 / 2 ** 20);
      yield {
        path: ["stores", index, "storage", "size"],
        message: `${store.name} can keep only ${keptMib} MiB of changes for a disconnected standby, because its volume is only ${store.storage.size}; after that, the standby must copy all data again`,
        hint: "Use at least 4Gi, and twice the size of the data.",
      };
    }
  },
};
