import { pino, type Logger } from "pino";

export type Log = Logger;

/** Logs each event as a JSON line on stdout. Writes synchronously, so that the last lines of a killed agent aren't lost in a buffer. */
export function createLog(site: string): Log {
  return pino({ base: { component: "postgres-agent", site } }, pino.destination({ dest: 1, sync: true }));
}

/** A repeated server message is logged only once in this many milliseconds. */
const QUIET_MS = 60_000;
const RECENT_MESSAGES_MAX = 32;

/**
 * Messages that explain why the whole server exited. Sessions and WAL receivers also log FATAL errors, but these don't stop the server, and they contain
 * names of users, databases and hosts.
 */
const EXIT_REASON =
  /^(could not (?!connect|receive|send|accept|translate|start WAL)|required WAL|requested|recovery |WAL |hot standby |data directory|database files|configuration file|lock file|pre-existing shared)/;
const EXIT_REASON_LENGTH_MAX = 120;

/** PostgreSQL reports a wrong setting with the severity LOG. The FATAL error that follows doesn't name the setting. */
const WRONG_SETTING =
  /^(invalid value for parameter|unrecognized configuration parameter|could not open directory|.* is outside the valid range for parameter)/;

/** Until the server has read `log_line_prefix`, its lines start with the time and the process ID. */
const LINE = /^(?:\d{4}-[^[]* \[\d+\] )?([A-Z]+\d?):\s+(.*)$/;

/**
 * Converts PostgreSQL's messages ("LOG:  database system was shut down at ...") to lines of this log. Ignores continuation lines, which start with a tab.
 * Limits repeated messages to one per minute, because a standby without its upstream logs an error ten times a second.
 */
export class ServerLog {
  readonly #log: Log;
  readonly #loggedAt = new Map<string, number>();
  #exitReason = "";

  constructor(log: Log) {
    this.#log = log;
  }

  take(line: string, now: number): void {
    const [, severity, message] = LINE.exec(line) ?? [];
    if (severity === undefined || message === undefined) return;
    if (severity === "PANIC" || (severity === "FATAL" && EXIT_REASON.test(message))) this.#exitReason = message;
    const last = this.#loggedAt.get(message);
    if (last !== undefined && now - last < QUIET_MS) return;
    this.#loggedAt.set(message, now);
    const [oldest] = this.#loggedAt.keys();
    if (this.#loggedAt.size > RECENT_MESSAGES_MAX && oldest !== undefined) this.#loggedAt.delete(oldest);

    const fields = { source: "postgresql", severity };
    const isRoutine = severity === "LOG" && !WRONG_SETTING.test(message);
    // Our own connections are refused while the server starts. The reported state shows that already.
    if (isRoutine || message.startsWith("the database system is")) this.#log.debug(fields, message);
    else if (severity === "PANIC") this.#log.error(fields, message);
    else this.#log.warn(fields, message);
  }

  /** Returns the server's last message about why it exited, without any names in it. Empty if there was none. */
  takeExitReason(): string {
    const reason = this.#exitReason.replace(/"[^"]*"/g, '"…"').slice(0, EXIT_REASON_LENGTH_MAX);
    this.#exitReason = "";
    return reason;
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message || error.name : String(error);
}
