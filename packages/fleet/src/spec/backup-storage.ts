import type { PostgresqlStore } from "./stores.ts";
import type { Backup } from "./operations.ts";
import { quantityBytes } from "./units.ts";

/** Size of the volume for backups at each site. It stores backups of other sites and, temporarily, restored databases. */
export function backupStorage(
  { storage }: Pick<PostgresqlStore, "storage">,
  backup: Pick<Backup, "storage">,
): PostgresqlStore["storage"] {
  if (backup.storage !== undefined) return backup.storage;
  const gibibytes = Math.ceil((4 * quantityBytes(storage.size)) / 2 ** 30);
  return { ...storage, size: `${gibibytes}Gi` };
}
