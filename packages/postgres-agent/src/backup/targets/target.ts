/** Storage for backups: a volume, a bucket or a container. It has named objects that are written atomically. */
export interface BackupTarget {
  /**
   * Stores an object durably. If the object exists, either the old or the new content may remain, because the same name always has the same data. The
   * only exceptions are names for which `isReplaced` is true.
   */
  put(name: string, content: Uint8Array, signal: AbortSignal): Promise<void>;
  /** Returns undefined if the object doesn't exist. */
  get(name: string, signal: AbortSignal): Promise<Buffer | undefined>;
  /** Returns the objects whose names start with the prefix, sorted by name. */
  list(prefix: string, signal: AbortSignal): Promise<readonly StoredObject[]>;
  /** Deletes an object if it exists. Absent if only the target itself may delete objects. */
  readonly remove?: (name: string, signal: AbortSignal) => Promise<void>;
}

export interface StoredObject {
  readonly name: string;
  readonly bytes: number;
  /** Time on the target's clock. */
  readonly modifiedAt: Date;
}

/** Folders and files of letters, digits, dots, underscores and hyphens, none of which begins with a dot. */
const NAME = /^(?:[A-Za-z0-9_-][A-Za-z0-9._-]{0,127}\/){0,8}[A-Za-z0-9_-][A-Za-z0-9._-]{0,127}$/;

export function isObjectName(name: string): boolean {
  return NAME.test(name);
}

/** True for the newest WAL segment while it isn't full. It is overwritten when there is more WAL. */
export function isReplaced(name: string): boolean {
  return /\.partial(\.[a-z]+)*$/.test(name);
}

/** Location and credentials of an object store. */
export interface RemoteLocation {
  /** URL of the storage. Default: the public service of Amazon or Azure. */
  readonly endpoint?: string;
  /** A bucket (S3) or a container (Azure). */
  readonly container: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  readonly account: string;
  readonly key: string;
  /** Certificate authorities of the endpoint, in PEM. Default: the public authorities. */
  readonly authority?: string;
  /** Number of days for which S3 Object Lock protects each object. */
  readonly lockDays?: number;
  /** Timeout for one object. */
  readonly timeoutMs: number;
}
