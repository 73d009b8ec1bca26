/** Reads the state of a MongoDB server, without a login. */
export interface MongodbReader {
  /** Rejects if the server doesn't respond in time. */
  hello(host: string, port: number, signal: AbortSignal): Promise<MongodbHello>;
}

/** The fields of MongoDB's response to `hello` that holdfast uses. https://www.mongodb.com/docs/manual/reference/command/hello/ */
export interface MongodbHello {
  readonly isWritablePrimary?: boolean;
  readonly secondary?: boolean;
  readonly arbiterOnly?: boolean;
}
