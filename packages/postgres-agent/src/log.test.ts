import { pino } from "pino";
import { describe, expect, it } from "vitest";
import { ServerLog } from "./log.ts";

function capture(): { log: ServerLog; lines: () => readonly string[] } {
  const written: string[] = [];
  const log = new ServerLog(pino({ level: "info" }, { write: (line: string) => written.push(line) }));
  return { log, lines: () => written.map((line) => (JSON.parse(line) as { msg: string }).msg) };
}

describe("ServerLog", () => {
  it("logs relevant messages, at most once a minute", () => {
    const { log, lines } = capture();
    log.take("LOG:  starting PostgreSQL", 0);
    log.take("FATAL:  could not connect to the primary server", 0);
    log.take("\tIs the server running?", 0);
    log.take("FATAL:  could not connect to the primary server", 59_000);
    log.take("PANIC:  disk full", 59_500);
    log.take("FATAL:  could not connect to the primary server", 60_000);
    expect(lines()).toEqual([
      "could not connect to the primary server",
      "disk full",
      "could not connect to the primary server",
    ]);
  });

  it("names the setting that keeps the server from starting", () => {
    const { log, lines } = capture();
    log.take('2026-12-26 02:36:17.990 GMT [391] LOG:  could not open directory "/usr/share/zoneinfo": No such file', 0);
    log.take('2026-12-26 02:36:17.990 GMT [391] LOG:  invalid value for parameter "TimeZone": "UTC"', 0);
    log.take('2026-12-26 02:36:17.991 GMT [391] FATAL:  configuration file "postgresql.conf" contains errors', 0);
    expect(lines()).toEqual([
      'could not open directory "/usr/share/zoneinfo": No such file',
      'invalid value for parameter "TimeZone": "UTC"',
      'configuration file "postgresql.conf" contains errors',
    ]);
    expect(log.takeExitReason()).toBe('configuration file "…" contains errors');
  });

  it("returns the server's last message without names, and ignores messages of sessions", () => {
    const { log } = capture();
    expect(log.takeExitReason()).toBe("");
    log.take('PANIC:  could not write to file "pg_wal/xlogtemp.7": No space left on device', 0);
    log.take('FATAL:  password authentication failed for user "ann"', 0);
    log.take('FATAL:  could not connect to the primary server: connection to server at "h" failed', 0);
    log.take("FATAL:  the database system is in recovery mode", 0);
    log.take("LOG:  terminating any other active server processes", 0);
    expect(log.takeExitReason()).toBe('could not write to file "…": No space left on device');
    expect(log.takeExitReason()).toBe("");
    log.take('FATAL:  required WAL directory "pg_wal" does not exist', 1);
    expect(log.takeExitReason()).toBe('required WAL directory "…" does not exist');
    log.take(`PANIC:  ${"x".repeat(500)}`, 2);
    expect(log.takeExitReason()).toHaveLength(120);
  });

  it("limits the number of remembered messages", () => {
    const { log, lines } = capture();
    for (let n = 0; n < 100; n += 1) log.take(`ERROR:  number ${n}`, 0);
    log.take("ERROR:  number 0", 1);
    expect(lines()).toHaveLength(101);
  });
});
