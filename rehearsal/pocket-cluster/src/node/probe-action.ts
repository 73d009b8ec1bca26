import { request as httpRequest } from "node:http";
import type { IncomingMessage, RequestOptions } from "node:http";
import { request as httpsRequest } from "node:https";
import { connect as connectHttp2 } from "node:http2";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Container, HttpGet, ProbeAction } from "../objects/index.ts";

export interface ActionOutcome {
  readonly ok: boolean;
  /** Message for the Unhealthy event. */
  readonly output: string;
}

/** The container that a probe or hook runs against. */
export interface ActionTarget {
  readonly container: Container;
  readonly address: string;
  /** Runs a command in the container's environment. */
  readonly execute: (
    command: readonly string[],
    timeoutMs: number,
  ) => Promise<{ readonly exitCode: number; readonly output: string }>;
}

/** Runs a probe or lifecycle hook once. Never rejects. */
export async function performAction(
  action: ProbeAction,
  target: ActionTarget,
  timeoutMs: number,
): Promise<ActionOutcome> {
  if (action.httpGet) return httpGet(action.httpGet, target, timeoutMs);
  if (action.tcpSocket) {
    const port = portOf(action.tcpSocket.port, target.container);
    return port === undefined
      ? unknownPort(action.tcpSocket.port)
      : tcpConnect(action.tcpSocket.host ?? target.address, port, timeoutMs);
  }
  if (action.grpc) return grpcHealth(action.grpc, target.address, timeoutMs);
  if (action.exec) {
    const { exitCode, output } = await target.execute(action.exec.command ?? [], timeoutMs);
    return { ok: exitCode === 0, output };
  }
  if (action.sleep) await sleep(Math.min(action.sleep.seconds * 1000, timeoutMs));
  return { ok: true, output: "" };
}

/** Use a new connection for each probe, as the kubelet does. An old one may work although the server accepts no new ones. */
async function httpGet(
  { path = "/", port: wanted, host, scheme, httpHeaders }: HttpGet,
  target: ActionTarget,
  timeoutMs: number,
): Promise<ActionOutcome> {
  const port = portOf(wanted, target.container);
  if (port === undefined) return unknownPort(wanted);
  const address = host ?? target.address;
  const secure = scheme?.toUpperCase() === "HTTPS";
  const headers: Record<string, string> = { "user-agent": "kube-probe/1.34", accept: "*/*", connection: "close" };
  for (const { name, value } of httpHeaders ?? []) headers[name.toLowerCase()] = value;
  const options: RequestOptions & { rejectUnauthorized?: boolean } = {
    host: address,
    port,
    path,
    headers,
    agent: false,
    ...(secure && { rejectUnauthorized: false }),
  };
  const url = `${secure ? "https" : "http"}://${address}:${port}${path}`;

  return new Promise((resolve) => {
    const answered = (response: IncomingMessage): void => {
      const status = response.statusCode ?? 0;
      response.on("error", () => undefined).resume();
      settle(
        status >= 200 && status < 400
          ? { ok: true, output: "" }
          : failed(`HTTP probe failed with statuscode: ${status}`),
      );
    };
    const request = secure ? httpsRequest(options, answered) : httpRequest(options, answered);
    const timer = setTimeout(() => {
      settle(failed(`Get "${url}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`));
      request.destroy();
    }, timeoutMs);
    const settle = (outcome: ActionOutcome): void => {
      clearTimeout(timer);
      resolve(outcome);
    };
    request.on("error", (error) => settle(failed(`Get "${url}": ${describe(error, address, port)}`)));
    request.end();
  });
}

const SERVING = 1;

/** Calls the standard health service directly, without a gRPC library. https://grpc.io/docs/guides/health-checking/ */
async function grpcHealth(
  { port, service = "" }: { readonly port: number; readonly service?: string | null },
  address: string,
  timeoutMs: number,
): Promise<ActionOutcome> {
  return new Promise((resolve) => {
    const session = connectHttp2(`http://${address}:${port}`);
    const settle = (outcome: ActionOutcome): void => {
      clearTimeout(timer);
      session.destroy();
      resolve(outcome);
    };
    const timer = setTimeout(
      () => settle(failed(`timeout: failed to connect service "${address}:${port}" within ${timeoutMs}ms`)),
      timeoutMs,
    );
    const refused = (error: Error): void => settle(failed(describe(error, address, port)));
    session.once("error", refused);
    const stream = session.request({
      ":method": "POST",
      ":path": "/grpc.health.v1.Health/Check",
      "content-type": "application/grpc",
      te: "trailers",
    });
    const chunks: Buffer[] = [];
    stream.once("error", refused).on("data", (chunk: Buffer) => chunks.push(chunk));
    stream.once("end", () => {
      // A gRPC frame has a 1-byte flag, a 4-byte length and the message. Field 1 is the status.
      const [, , , , , field, status] = Buffer.concat(chunks);
      const isServing = field === 0x08 && status === SERVING;
      settle(isServing ? { ok: true, output: "" } : failed('service unhealthy (responded with "NOT_SERVING")'));
    });
    stream.end(healthRequest(service ?? ""));
  });
}

/** Encodes a health check request. Field 1 is the service name. Without it, the check covers the whole server. */
function healthRequest(service: string): Buffer {
  const name = Buffer.from(service);
  const message = name.length === 0 ? name : Buffer.concat([Buffer.from([0x0a, name.length]), name]);
  const length = Buffer.alloc(5);
  length.writeUInt32BE(message.length, 1);
  return Buffer.concat([length, message]);
}

async function tcpConnect(host: string, port: number, timeoutMs: number): Promise<ActionOutcome> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    const settle = (outcome: ActionOutcome): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(outcome);
    };
    const timer = setTimeout(() => settle(failed(`dial tcp ${host}:${port}: i/o timeout`)), timeoutMs);
    socket.once("connect", () => settle({ ok: true, output: "" }));
    socket.once("error", (error) => settle(failed(describe(error, host, port))));
  });
}

function portOf(port: number | string, container: Container): number | undefined {
  if (typeof port === "number") return port;
  return (
    container.ports?.find(({ name }) => name === port)?.containerPort ?? (/^\d+$/.test(port) ? Number(port) : undefined)
  );
}

function unknownPort(port: number | string): ActionOutcome {
  return failed(`couldn't find port: ${port}`);
}

function failed(output: string): ActionOutcome {
  return { ok: false, output };
}

function describe(error: NodeJS.ErrnoException, host: string, port: number): string {
  const known: Readonly<Record<string, string>> = {
    ECONNREFUSED: `dial tcp ${host}:${port}: connect: connection refused`,
    ECONNRESET: "read: connection reset by peer",
    EHOSTUNREACH: `dial tcp ${host}:${port}: connect: no route to host`,
  };
  return known[error.code ?? ""] ?? (error.message === "socket hang up" ? "EOF" : error.message);
}
