/** How to handle a UDP response. "truncated" makes a real resolver retry over TCP, where the source address can't be forged. */
export type RateVerdict = "whole" | "truncated" | "dropped";

/** Must be a power of two. Networks in the same slot share a limit, so forged addresses can't increase memory use. */
const SLOTS = 4096;

/**
 * Limits responses per /24 network and second, as BIND and NSD do. Otherwise queries with forged source addresses could flood a third party.
 * https://www.isc.org/docs/DNS-RRL.pdf
 */
export class ResponseRate {
  readonly #perSecondMax: number;
  readonly #counts = new Uint32Array(SLOTS);
  #second = -1;

  constructor(perSecondMax: number) {
    this.#perSecondMax = perSecondMax;
  }

  classify(address: string, nowMs: number): RateVerdict {
    const second = Math.floor(nowMs / 1000);
    if (second !== this.#second) {
      this.#second = second;
      this.#counts.fill(0);
    }
    const slot = slotOf(address);
    const count = (this.#counts[slot] ?? 0) + 1;
    this.#counts[slot] = count;
    if (count <= this.#perSecondMax) return "whole";
    return count % 2 === 0 ? "truncated" : "dropped";
  }
}

/** Hashes the network part of the address with FNV-1a. */
function slotOf(address: string): number {
  const end = address.lastIndexOf(".");
  let hash = 0x811c9dc5;
  for (let i = 0; i < end; i++) hash = Math.imul(hash ^ address.charCodeAt(i), 0x01000193);
  return (hash >>> 0) % SLOTS;
}
