import * as z from "zod";
import { isIpv4, parseIpv4Range } from "../addresses.ts";
import { isSchedule, isTimeZone } from "../schedule.ts";
import type { SiteName } from "../fleet.ts";
import * as units from "../units.ts";

// Disables zod's compiled validators, which take longer to create than they save for a small file. Must be set before the first schema is created.
z.config({ jitless: true });

/**
 * Scalar types of the file. Each error starts with "expected ..."; `IssueTranslator` adds the actual type. Patterns are
 * part of the JSON Schema, so editors report the same errors.
 */
function text(expected: string, pattern: RegExp, maxLength: number) {
  const error = `expected ${expected}`;
  return z.string({ error }).max(maxLength, { error }).regex(pattern, { error });
}

const DNS_LABEL = /^[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/;
const DNS_NAME = /^(?:[a-z0-9](?:[a-z0-9-]*[a-z0-9])?\.)*[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/i;

/** Schemas are immutable, and creating them takes much of the program's start time, so keys of the same type share one. */
function shared<Schema>(build: () => Schema): () => Schema {
  let built: Schema | undefined;
  return () => (built ??= build());
}

/**
 * An RFC 1123 label, for names that become DNS labels or Kubernetes object names. `constructor` is excluded, because
 * every JavaScript object has a member of that name.
 */
export const label = shared(() =>
  text("a name of at most 63 lowercase letters, digits and hyphens", DNS_LABEL, 63).regex(/^(?!constructor$)/, {
    error: "expected another name, because constructor is reserved",
  }),
);

export const siteName = shared(() => label().transform((name) => name as SiteName));

export const dnsName = shared(() =>
  text("a DNS name such as ratings.example", DNS_NAME, 253).transform((name) => name.toLowerCase()),
);

/**
 * Control characters, which terminals may interpret, and characters that change the text direction. Because no value contains them, renderers and
 * messages don't need to remove them.
 */
const HIDDEN = String.raw`\u0000-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069`;
const LINE = new RegExp(`^[^${HIDDEN}]*[^${HIDDEN}\\s][^${HIDDEN}]*$`);

export const line = (expected = "text on a single line") => text(expected, LINE, 1_000);

/** Like `HIDDEN`, but allows line breaks and tabs, for configuration files and arguments. */
export const lines = (maxLength: number) =>
  text(
    "text without control characters",
    /^(?:[\t\n\r]|[^\u0000-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069])*$/,
    maxLength,
  );

/** Text without characters that have a meaning in shells, templates or terminals. */
export const code = (expected: string, pattern: RegExp) => text(expected, pattern, 1_000);

export const mail = shared(() =>
  text("an email address", /^[\w.%+-]+@[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?$/, 254),
);

/** A Kubernetes name that may contain dots (RFC 1123 subdomain), for example of a Secret. */
export const objectName = shared(() =>
  text("the name of a Kubernetes object", /^[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?$/, 253),
);

export const duration = shared(() =>
  text("a duration such as 250ms, 2s, 5m or 1h30m", units.DURATION, 40).transform(
    (value) => units.parseDurationMs(value) ?? 0,
  ),
);

/** DNS and Kubernetes use whole seconds. */
export const wholeSeconds = (min: number, max: number) => {
  const error = `expected whole seconds between ${min}s and ${max}s`;
  return duration()
    .refine((ms) => ms % 1_000 === 0 && ms >= min * 1_000 && ms <= max * 1_000, { error })
    .transform((ms) => ms / 1_000);
};

export const bandwidth = shared(() =>
  text("a bandwidth such as 200Mbps or 1Gbps", units.BANDWIDTH, 20).transform(
    (value) => units.parseBandwidthMbps(value) ?? 0,
  ),
);

export const integer = (min: number, max: number, expected = `a whole number between ${min} and ${max}`) => {
  const error = `expected ${expected}`;
  return z.int({ error }).min(min, { error }).max(max, { error });
};

export const tcpPort = shared(() => integer(1, 65_535));

export const percent = shared(() => {
  const error = "expected a percentage such as 99.95%";
  return z
    .union([z.number().min(0).max(100), z.string().regex(/^\d{1,3}(?:\.\d{1,9})?%$/)], { error })
    .transform((value) => (typeof value === "number" ? value : Number(value.slice(0, -1))))
    .refine((value) => value <= 100, { error });
});

export const cpu = shared(() => {
  const error = "expected an amount of CPU such as 250m or 1.5";
  return z.union([z.number().min(0).max(1_000), z.string().regex(units.CPU_QUANTITY)], { error }).transform(String);
});

export const bytes = shared(() => text("an amount of memory or disk such as 64Mi or 10Gi", units.BYTE_QUANTITY, 24));

export const ipv4 = shared(() => text("an IPv4 address", z.regexes.ipv4, 15));

export const ipv4Range = shared(() =>
  text("an IPv4 range such as 10.1.0.0/16", z.regexes.cidrv4, 18).refine(
    (value) => !z.regexes.cidrv4.test(value) || parseIpv4Range(value) !== undefined,
    {
      error: "expected an IPv4 range whose address has no bits set after the prefix, such as 10.1.0.0/16",
    },
  ),
);

/** A mistyped address, such as 10.0.0.312, would otherwise pass as a DNS name. */
const isNameOrIpv4 = (host: string): boolean => !/^[\d.]+$/.test(host) || isIpv4(host);
const WRONG_IPV4 = { error: "expected an IPv4 address with four numbers up to 255" };

const HOST_PORT = /^[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?(?::\d{1,5})?$/;

/** `host` or `host:port`; the default port depends on the service. */
export const hostPort = shared(() =>
  text("an address such as 192.0.2.10, 192.0.2.10:8080 or api.example:6443", HOST_PORT, 260)
    .refine((value) => isNameOrIpv4(value.split(":")[0] ?? ""), WRONG_IPV4)
    .refine((value) => Number(value.split(":")[1] ?? 1) >= 1 && Number(value.split(":")[1] ?? 1) <= 65_535, {
      error: "expected a port between 1 and 65535",
    })
    .transform((value) => {
      const [host = "", port] = value.split(":");
      return { host: host.toLowerCase(), ...(port === undefined ? {} : { port: Number(port) }) };
    }),
);

export const host = shared(() => text("an IPv4 address or a DNS name", DNS_NAME, 253).refine(isNameOrIpv4, WRONG_IPV4));

/** Path characters of RFC 3986, except that characters with a meaning in shells or pipelines must be written as %XX. */
const PATH = String.raw`[\w.~%+,=:@/-]`;

export const url = (schemes: string) =>
  text(
    `a URL that starts with ${schemes.split("|").join(":// or ")}://`,
    new RegExp(`^(?:${schemes})://(?:${PATH}|[?#[\\]])+$`),
    2_000,
  );

export const httpPath = shared(() =>
  text("a path that starts with /, with special characters as %XX", new RegExp(`^/${PATH}*$`), 1_000),
);

/** A path as in an HTTP request line, with an optional query. */
export const requestPath = shared(() =>
  text("a path that starts with /, with special characters as %XX", new RegExp(`^/(?:${PATH}|[?&])*$`), 2_000),
);

/** Excludes names of months and days, which some cron daemons don't support. */
const CRON = /^[\d*\/,-]+(?: [\d*\/,-]+){4}$/;
export const cron = shared(() => {
  const expected = 'a cron schedule of five fields, such as "0 2 * * *"';
  return text(expected, CRON, 200).refine((value) => !CRON.test(value) || isSchedule(value), {
    error: `expected ${expected}`,
  });
});

const TIME_ZONE = /^[A-Za-z][A-Za-z0-9]*(?:[/_+-][A-Za-z0-9]+)*$/;
export const timeZone = shared(() => {
  const expected = "a time zone such as Europe/Berlin";
  return text(expected, TIME_ZONE, 60).refine((value) => !TIME_ZONE.test(value) || isTimeZone(value), {
    error: `expected ${expected}`,
  });
});

/** A calendar date; YAML reads it as a string. */
export const isoDate = shared(() =>
  text("a date such as 2027-03-31", /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])$/, 10).refine(isCalendarDay, {
    error: "expected a valid calendar date",
  }),
);

export const choice = <const Values extends readonly [string, ...string[]]>(values: Values) =>
  z.enum(values, { error: `expected ${list(values)}` });

export const flag = shared(() => z.boolean({ error: "expected true or false" }));

function isCalendarDay(date: string): boolean {
  const [year = 0, month = 0, day = 0] = date.split("-").map(Number);
  const leap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  const days = [31, leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  return day <= (days[month - 1] ?? 31);
}

function list(values: readonly string[]): string {
  return values.length === 1 ? String(values[0]) : `${values.slice(0, -1).join(", ")} or ${String(values.at(-1))}`;
}
