/** Handles one request synchronously, from the current state. See adapters/http-server. */
export type RequestHandler = (path: string) => HttpAnswer | undefined;

export interface HttpAnswer {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
}
