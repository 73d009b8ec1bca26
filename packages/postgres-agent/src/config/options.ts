const MB = 1024 * 1024;

/** Database options from the fleet file, as JSON in the environment variable DATABASE_OPTIONS. */
export interface DatabaseOptions {
  /** Memory limit of the container. PostgreSQL's memory settings are derived from it. */
  readonly memoryBytes: number;
  /** Maximum number of connections from the application. */
  readonly connections: number;
  readonly parameters: Readonly<Record<string, string>>;
  readonly extensions: readonly string[];
  /** Logins besides the owner. `replication`: the role may use logical replication. */
  readonly roles?: Readonly<Record<string, { readonly replication: boolean }>>;
  /** ICU locale for sorting. By default, text is sorted by code point. */
  readonly locale?: string;
  /** Set if the database executes MongoDB commands. */
  readonly documentdb?: true;
}

const MEMORY_BYTES = 512 * MB;
const NAME = /^[a-z][a-z0-9_-]{0,62}(\.[a-z][a-z0-9_]{0,62})?$/;

/** Returns undefined if the text isn't valid. */
export function parseOptions(text = "{}"): DatabaseOptions | undefined {
  try {
    const parsed = JSON.parse(text) as Partial<DatabaseOptions>;
    const { memoryBytes = MEMORY_BYTES, parameters = {}, extensions = [], roles, locale, documentdb } = parsed;
    const { connections = connectionsFor(memoryBytes) } = parsed;
    const good =
      [memoryBytes, connections].every((value) => Number.isSafeInteger(value) && value > 0) &&
      [...Object.keys(parameters), ...Object.keys(roles ?? {}), ...extensions].every((name) => NAME.test(name)) &&
      Object.values(parameters).every((value) => /^[^\0\r\n]*$/.test(value)) &&
      (documentdb === undefined || (documentdb as unknown) === true) &&
      (locale === undefined || /^[A-Za-z-]{2,20}$/.test(locale));
    if (!good) return undefined;
    return {
      ...{ memoryBytes, connections, parameters, extensions },
      ...(roles === undefined ? {} : { roles }),
      ...(locale === undefined ? {} : { locale }),
      ...(documentdb === undefined ? {} : { documentdb }),
    };
  } catch {
    return undefined;
  }
}

/** A session needs about 10 MB, including memory for sorts and hashes. */
function connectionsFor(memoryBytes: number): number {
  return Math.min(200, Math.max(20, Math.floor(memoryBytes / (10 * MB))));
}

/** Default memory settings. `parameters` in the fleet file can override them. */
export function memorySettings({ memoryBytes, connections }: DatabaseOptions): Readonly<Record<string, string>> {
  const megabytes = (part: number, least: number, most = Infinity): string =>
    `${Math.floor(Math.min(most, Math.max(least, (memoryBytes * part) / MB)))}MB`;
  return {
    shared_buffers: megabytes(1 / 4, 32),
    effective_cache_size: megabytes(5 / 8, 64),
    maintenance_work_mem: megabytes(1 / 16, 16, 1024),
    // Each sort or hash in each session may use this much.
    work_mem: megabytes(1 / 4 / connections, 2, 64),
  };
}
