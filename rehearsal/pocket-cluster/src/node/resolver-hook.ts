/**
 * Preloaded into every Node.js program in a pod. Patches `dns.lookup` to resolve cluster names from the node's hosts
 * file (`POCKET_CLUSTER_HOSTS`). Keep it small, because it adds to each program's startup time.
 */
import dns from "node:dns";
import { readFileSync, statSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";

const file = process.env["POCKET_CLUSTER_HOSTS"] ?? "";
const CLUSTER_NAME = /\.(svc|svc\.cluster\.local)$/;
/** Minimum interval between checks of the file, to avoid a stat per request. */
const RECHECK_MS = 20;

let hosts = new Map<string, string[]>();
let version = "";
let checkedAt = -Infinity;

function addressesOf(name: string): readonly string[] | undefined {
  const now = performance.now();
  if (now - checkedAt > RECHECK_MS) {
    checkedAt = now;
    reread();
  }
  return hosts.get(name);
}

function reread(): void {
  const found = statSync(file, { throwIfNoEntry: false });
  // Compare the inode too, because mtime is coarse and each update creates a new file.
  const current = found === undefined ? "" : `${found.mtimeMs} ${found.ino}`;
  if (current === version) return;
  version = current;
  hosts = new Map();
  if (found === undefined) return;
  for (const line of readFileSync(file, "utf8").split("\n")) {
    const [address = "", ...names] = line.split(" ");
    for (const name of names) hosts.set(name, [...(hosts.get(name) ?? []), address]);
  }
}

interface LookupOptions {
  readonly all?: boolean;
  readonly family?: number | string;
}
type Callback = (error: NodeJS.ErrnoException | null, address?: unknown, family?: number) => void;

/** Returns undefined for names outside the cluster, and an empty list for cluster names without an address. */
function find(hostname: string): readonly string[] | undefined {
  const name = (hostname.endsWith(".") ? hostname.slice(0, -1) : hostname).toLowerCase();
  return addressesOf(name) ?? (CLUSTER_NAME.test(name) ? [] : undefined);
}

function notFound(hostname: string): NodeJS.ErrnoException {
  return Object.assign(new Error(`getaddrinfo ENOTFOUND ${hostname}`), {
    code: "ENOTFOUND",
    errno: -3008,
    syscall: "getaddrinfo",
    hostname,
  });
}

/** Rotate the addresses of headless Services, like a DNS server. */
let turn = 0;
function rotated(addresses: readonly string[]): readonly string[] {
  turn = (turn + 1) % 65_536;
  const start = turn % addresses.length;
  return [...addresses.slice(start), ...addresses.slice(0, start)];
}

const systemLookup = dns.lookup as (...parameters: unknown[]) => unknown;
function lookup(hostname: string, second: LookupOptions | number | Callback, third?: Callback): unknown {
  const addresses = typeof hostname === "string" && hostname !== "" ? find(hostname) : undefined;
  if (addresses === undefined)
    return third === undefined ? systemLookup(hostname, second) : systemLookup(hostname, second, third);
  const callback = third ?? (second as Callback);
  const options: LookupOptions =
    typeof second === "object" ? second : { ...(typeof second === "number" && { family: second }) };
  process.nextTick(() => {
    const [first] = addresses;
    if (first === undefined || options.family === 6 || options.family === "IPv6") callback(notFound(hostname));
    else if (options.all === true)
      callback(
        null,
        rotated(addresses).map((address) => ({ address, family: 4 })),
      );
    else callback(null, rotated(addresses)[0], 4);
  });
  return {};
}

const systemPromise = dns.promises.lookup as (hostname: string, options?: LookupOptions | number) => Promise<unknown>;
async function lookupPromise(hostname: string, options?: LookupOptions | number): Promise<unknown> {
  if (find(hostname) === undefined) return systemPromise(hostname, options);
  const all = typeof options === "object" && options.all === true;
  return new Promise((resolve, reject) => {
    lookup(hostname, options ?? {}, (error, address, family) => {
      if (error) reject(error);
      else resolve(all ? address : { address, family });
    });
  });
}

if (file !== "") {
  // As in Node.js, `util.promisify(dns.lookup)` must behave like `dns.promises.lookup`.
  Object.assign(dns, {
    lookup: Object.assign(lookup, { [Symbol.for("nodejs.util.promisify.custom")]: lookupPromise }),
  });
  Object.assign(dns.promises, { lookup: lookupPromise });
  syncBuiltinESMExports();
}
