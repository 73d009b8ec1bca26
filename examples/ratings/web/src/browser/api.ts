/** An item shown on the page. */
export interface Item {
  readonly _id: string;
  readonly name: string;
  readonly img: string;
}

/** A leaderboard row from the API. */
export interface Standing {
  readonly name: string;
  readonly img: string;
  readonly stars: number;
  readonly votes: number;
  readonly average: number;
}

export interface Page {
  readonly title: string;
  readonly subtitle: string;
}

/** Result of a request. `site` is the site that responded, even with an error. It is undefined if there was no response. */
export type Reply<T> =
  | { readonly kind: "ok"; readonly site: string | null; readonly value: T }
  | {
      readonly kind: "refused";
      readonly site: string | null;
      readonly status: number;
      readonly message: string;
      /** A refused write may still have been stored. */
      readonly inDoubt: boolean;
    }
  | { readonly kind: "no-answer" };

/** Longer than the servers' timeouts, so that their response arrives first. */
const timeoutMs = 5000;

/** Client of the ratings API. Never throws: each call returns a Reply. */
export const api = {
  site: (code: string): Promise<Reply<{ readonly name: string; readonly pages: { readonly Home: Page } }>> =>
    call(`/api/sites/${code}`),
  items: (): Promise<Reply<readonly Item[]>> => call("/api/items"),
  standings: (): Promise<Reply<readonly Standing[]>> => call("/api/items/rated"),
  /** A repeated key is only counted once, regardless of the first attempt's result. */
  rate: (itemId: string, rating: number, key: string): Promise<Reply<unknown>> =>
    call("/api/rate", {
      method: "POST",
      headers: { "Content-Type": "application/json", "Idempotency-Key": key },
      body: JSON.stringify({ ratings: [{ id: itemId, rating }] }),
    }),
};

async function call<T>(path: string, init: RequestInit = {}): Promise<Reply<T>> {
  try {
    const response = await fetch(path, { ...init, cache: "no-store", signal: AbortSignal.timeout(timeoutMs) });
    const site = response.headers.get("X-Served-By-Site");
    const body = parseEnvelope(await response.text());
    if (response.ok && body !== undefined) return { kind: "ok", site, value: body.payload as T };
    const message = body?.message ?? `the server responded with status ${response.status}`;
    return {
      kind: "refused",
      site,
      status: response.status,
      message,
      inDoubt: isInDoubt(response.status, body?.payload),
    };
  } catch {
    // fetch reports a failed connection as TypeError, and a timeout as TimeoutError.
    return { kind: "no-answer" };
  }
}

/** The API reports the outcome in its payload. If that is missing, a server error means that the outcome is unknown. */
function isInDoubt(status: number, payload: unknown): boolean {
  const outcome = typeof payload === "object" && payload !== null && "outcome" in payload ? payload.outcome : undefined;
  return outcome === undefined ? status >= 500 : outcome === "unknown";
}

/** A proxy between the page and the API may return other content. */
function parseEnvelope(text: string): { readonly message: string; readonly payload: unknown } | undefined {
  try {
    const body: unknown = JSON.parse(text);
    if (typeof body !== "object" || body === null || !("message" in body) || !("payload" in body)) return undefined;
    return { message: String(body.message), payload: body.payload };
  } catch {
    return undefined;
  }
}

/** A key of 128 random bits. `crypto.randomUUID` would need HTTPS. */
export function randomKey(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
