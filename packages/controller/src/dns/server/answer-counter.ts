import { rcode } from "../wire/index.ts";
import type { AnswerCount } from "../../ports/index.ts";
import type { Transport } from "./respond.ts";

const names = new Map<number, string>(Object.entries(rcode).map(([name, code]) => [code, name]));
/** Index for queries that got no response. */
const DROPPED = 16;

/** Counts responses by transport and rcode. It uses plain arrays, because it runs for every query. */
export class AnswerCounter {
  readonly #counts: Readonly<Record<Transport, Float64Array>> = {
    udp: new Float64Array(17),
    tcp: new Float64Array(17),
  };

  /** `answer` is absent for a dropped query. An extended rcode is counted by its lower bits. */
  count(transport: Transport, answer: Buffer | undefined): void {
    const at = answer === undefined ? DROPPED : (answer[3] ?? 0) & 0xf;
    this.#counts[transport][at] = (this.#counts[transport][at] ?? 0) + 1;
  }

  counts(): readonly AnswerCount[] {
    return (["udp", "tcp"] as const).flatMap((transport) =>
      Array.from(this.#counts[transport], (count, at) => ({
        transport,
        rcode: at === DROPPED ? "dropped" : (names.get(at) ?? String(at)),
        count,
      })).filter(({ count }) => count > 0),
    );
  }
}
