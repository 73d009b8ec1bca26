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

/** Accepts connections of MongoDB clients. */
export class Gateway {
  readonly #backend: Backend;
  readonly #options: Options;
  readonly #server: Server;
  /** Whether a command is running, by connection. */
  readonly #sockets = new Map<Socket, boolean>();
  #certificate: SecureContext | undefined;
  #closing = false;

  constructor(backend: Backend, options: Options) {
    this.#backend = backend;
    this.#options = options;
    this.#server = createServer({ noDelay: true, keepAlive: true }, (socket) => void this.#accept(socket));
    this.#server.maxConnections = options.connectionsMax;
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
    this.#sockets.set(socket, false);
    // Errors end the loop below. This listener catches those that occur outside it.
    socket.on("error", () => undefined);
    const session = new Session(this.#backend);
    let stream = socket;
    try {
      const isEncrypted = await startsTls(socket);
      if (isEncrypted === undefined) return;
      if (isEncrypted && this.#certificate !== undefined)
        stream = new TLSSocket(socket, { isServer: true, secureContext: this.#certificate });
      else if (isEncrypted || this.#options.requiresTls === true)
        throw new ProtocolError(`the client must connect ${isEncrypted ? "without" : "with"} TLS`);
      await this.#serve(session, stream, socket);
    } catch (error) {
      // Any other error means that the client has disconnected.
      if (error instanceof ProtocolError || isTlsError(error))
        this.#options.log.warn({ reason: (error as Error).message }, "closed a connection");
    } finally {
      session.close();
      stream.destroy();
      socket.destroy();
      this.#sockets.delete(socket);
    }
  }

  async #serve(session: Session, stream: Socket, socket: Socket): Promise<void> {
    const splitter = new MessageSplitter();
    for await (const chunk of stream) {
      for (const message of splitter.push(chunk as Buffer, session.messageBytesMax)) {
        this.#sockets.set(socket, true);
        const request = parseRequest(message);
        const answer = await this.#answer(session, request);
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
function send(stream: Socket, reply: Uint8Array): Promise<void> {
  return new Promise((resolve, reject) => stream.write(reply, (error) => (error ? reject(error) : resolve())));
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
