import { once } from "node:events";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { createSecureContext, TLSSocket, type SecureContext, type SecureContextOptions } from "node:tls";
import { serialize } from "bson";
import type { Logger } from "pino";
import type { Backend } from "./backend.ts";
import { CommandError, describeError } from "./errors.ts";
import { encodeReply, MessageSplitter, parseRequest, ProtocolError, type Request } from "./messages.ts";
import { Session } from "./session.ts";

interface Options {
  readonly connectionsMax: number;
  readonly log: Logger;
  readonly onCommand: (name: string, codeName: string, seconds: number) => void;
  /** Whether clients without TLS are rejected. */
  readonly requiresTls?: boolean;
}

/** How long running commands may take when the gateway stops. */
const GRACE_MS = 5_000;
/** How long a client may take for the TLS handshake and its first command. */
const FIRST_COMMAND_MS = 10_000;
/** How long it may take for each further command until it logs in. Drivers' monitoring connections never log in, and send `hello` every 10 s by default. */
const NEXT_COMMAND_MS = 120_000;
/** Limits the memory that clients without a password can use. */
const ANONYMOUS_MAX = 1_000;

/** Accepts connections of MongoDB clients. */
export class Gateway {
  readonly #backend: Backend;
  readonly #options: Options;
  readonly #server: Server;
  /** Whether a command is running, by connection. */
  readonly #sockets = new Map<Socket, boolean>();
  /** Deadlines of the connections that haven't logged in, longest silence first. */
  readonly #anonymous = new Map<Socket, NodeJS.Timeout>();
  #certificate: SecureContext | undefined;
  #closing = false;

  constructor(backend: Backend, options: Options) {
    this.#backend = backend;
    this.#options = options;
    this.#server = createServer({ noDelay: true, keepAlive: true }, (socket) => void this.#accept(socket));
  }

  /** Applies to new connections. */
  useCertificate(certificate: SecureContextOptions): void {
    this.#certificate = createSecureContext(certificate);
  }

  get connections(): number {
    return this.#sockets.size;
  }

  /** Returns the port. */
  async listen(port: number, host: string): Promise<number> {
    this.#server.listen(port, host);
    await once(this.#server, "listening");
    return (this.#server.address() as AddressInfo).port;
  }

  /** Accepts no more commands, and waits for running ones. */
  async close(): Promise<void> {
    this.#closing = true;
    const closed = new Promise((resolve) => this.#server.close(resolve));
    for (const [socket, isBusy] of this.#sockets) if (!isBusy) socket.destroy();
    const late = setTimeout(() => {
      for (const socket of this.#sockets.keys()) socket.destroy();
    }, GRACE_MS);
    await closed;
    clearTimeout(late);
  }

  async #accept(socket: Socket): Promise<void> {
    // Errors end the loop below. This listener catches those that occur outside it.
    socket.on("error", () => undefined);
    if (this.#sockets.size >= this.#options.connectionsMax || this.#anonymous.size >= ANONYMOUS_MAX) {
      // Otherwise clients without a password could lock out all others. If all have logged in, the new one is refused.
      const [evicted = socket] = this.#anonymous.keys();
      this.#drop(evicted);
      if (evicted === socket) return;
    }
    this.#sockets.set(socket, false);
    this.#setDeadline(socket, FIRST_COMMAND_MS);
    const session = new Session(this.#backend);
    let stream = socket;
    try {
      const isEncrypted = await startsTls(socket);
      if (isEncrypted === undefined) return;
      if (isEncrypted && this.#certificate !== undefined)
        stream = new TLSSocket(socket, { isServer: true, secureContext: this.#certificate });
      else if (isEncrypted || this.#options.requiresTls === true)
        throw new ProtocolError(`the client must connect ${isEncrypted ? "without" : "with"} TLS`);
      // The loop doesn't notice a disconnect while a command runs.
      stream.once("close", () => session.close());
      await this.#serve(session, stream, socket);
    } catch (error) {
      // Any other error means that the client has disconnected.
      if (error instanceof ProtocolError || isTlsError(error))
        this.#options.log.warn({ reason: (error as Error).message }, "closed a connection");
    } finally {
      session.close();
      stream.destroy();
      this.#drop(socket);
    }
  }

  #drop(socket: Socket): void {
    this.#setDeadline(socket, undefined);
    this.#sockets.delete(socket);
    // Only an error ends the wait for the first byte.
    socket.destroy(new Error("closed by the gateway"));
  }

  #setDeadline(socket: Socket, ms: number | undefined): void {
    clearTimeout(this.#anonymous.get(socket));
    this.#anonymous.delete(socket);
    if (ms !== undefined)
      this.#anonymous.set(
        socket,
        setTimeout(() => this.#drop(socket), ms),
      );
  }

  async #serve(session: Session, stream: Socket, socket: Socket): Promise<void> {
    const splitter = new MessageSplitter();
    for await (const chunk of stream) {
      for (const message of splitter.push(chunk as Buffer, session.messageBytesMax)) {
        this.#sockets.set(socket, true);
        const request = parseRequest(message);
        // The first command may be a login that waits for a primary.
        if (!session.isLoggedIn) this.#setDeadline(socket, NEXT_COMMAND_MS);
        const answer = await this.#answer(session, request);
        // An evicted connection must not be counted again.
        if (!this.#sockets.has(socket)) return;
        this.#setDeadline(socket, session.isLoggedIn ? undefined : NEXT_COMMAND_MS);
        if (request.wantsReply) await send(stream, encodeReply(request, answer));
        this.#sockets.set(socket, false);
        if (this.#closing) return;
      }
    }
  }

  async #answer(session: Session, request: Request): Promise<Uint8Array> {
    const start = performance.now();
    const done = (codeName: string): void =>
      this.#options.onCommand(request.name, codeName, (performance.now() - start) / 1000);
    try {
      const answer = await session.run(request);
      done("OK");
      return answer;
    } catch (error) {
      const known = error instanceof CommandError ? error : new CommandError("InternalError", "internal error");
      // Doesn't log the message, which may contain users' data.
      if (known !== error) this.#options.log.error({ error: (error as Error).stack }, "a command failed");
      done(known.codeName);
      return serialize(describeError(known));
    }
  }
}

/** Rejects if the client has disconnected. A wait for "drain" would never end then, and the client's transaction would stay open. */
function send(stream: Socket, [header, body]: readonly [Buffer, Uint8Array]): Promise<void> {
  return new Promise((resolve, reject) => {
    stream.cork();
    stream.write(header);
    stream.write(body, (error) => (error ? reject(error) : resolve()));
    stream.uncork();
  });
}

/**
 * Clients with and without TLS use the same port, as with MongoDB. A TLS handshake begins with 22, 3 and a version; a MongoDB message with its length,
 * whose third byte is 0 before the login. Returns undefined if the client disconnects without data, as a TCP probe does.
 */
async function startsTls(socket: Socket): Promise<boolean | undefined> {
  await once(socket, "readable");
  const first = socket.read() as Buffer | null;
  if (first === null) return undefined;
  socket.unshift(first);
  return first[0] === 22 && first[1] === 3 && first[2] !== 0;
}

function isTlsError(error: unknown): boolean {
  return String((error as { code?: unknown }).code).startsWith("ERR_SSL");
}
