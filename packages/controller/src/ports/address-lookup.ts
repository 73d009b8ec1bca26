/** Resolves host names. */
export interface AddressLookup {
  /** Returns the first IPv4 address, or the input if it is an address. Rejects if there is none. */
  lookup(host: string, signal: AbortSignal): Promise<string>;
}
