import type { IncomingMessage } from "node:http";
import type { Duplex, Readable } from "node:stream";
import { WebSocketServer } from "ws";
import type { WebSocket } from "ws";
import { ApiError } from "../store/index.ts";
import type { KubeObject } from "../store/index.ts";
import type { Answer } from "./answer.ts";
import { badRequest } from "./answer.ts";
import type { Call, Cluster } from "./context.ts";
import type { Execution } from "./contract.ts";
import { booleanOption } from "./options.ts";
import { containerOf } from "./subresources.ts";
import type { Pod } from "../objects/index.ts";

/**
 * `kubectl exec` and `kubectl cp` multiplex a program's streams over one WebSocket. Each message begins with the number of its channel.
 * https://kubernetes.io/blog/2024/08/20/websockets-transition/
 */
const PROTOCOLS = ["v5.channel.k8s.io", "v4.channel.k8s.io"];
const CHANNELS = { stdin: 0, stdout: 1, stderr: 2, status: 3, close: 255 } as const;
/** Larger than any message of kubectl, which sends 32 KiB at a time. */
const MESSAGE_MAX = 1024 * 1024;

const sockets = new WebSocketServer({
  noServer: true,
  maxPayload: MESSAGE_MAX,
  handleProtocols: (offered) => PROTOCOLS.find((protocol) => offered.has(protocol)) ?? false,
});

export function podExec({ extensions }: Cluster, { query, headers }: Call, object: KubeObject): Answer {
  const pod = object as Pod;
  const { execute } = extensions;
  if (execute === undefined) throw new ApiError(503, "ServiceUnavailable", "no node is running in this cluster");
  const command = query.getAll("command");
  if (command.length === 0) throw badRequest("you must specify at least one command for the container");
  const container = containerOf(pod, query.get("container"));
  if (headers.upgrade?.toLowerCase() !== "websocket")
    throw badRequest(
      "this cluster supports only WebSocket: use kubectl 1.31 or newer, without KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false",
    );
  const tty = booleanOption(query, "tty") === true;
  const hasInput = booleanOption(query, "stdin") === true;
  const start = (): Execution => {
    const execution = execute(pod.metadata.namespace ?? "", pod.metadata.name, { container, command, tty });
    if (!hasInput) execution.stdin.end();
    return execution;
  };
  return { kind: "upgrade", run: (request, socket, head) => accept(request, socket, head, start) };
}

function accept(request: IncomingMessage, socket: Duplex, head: Buffer, start: () => Execution): void {
  sockets.handleUpgrade(request, socket, head, (client) => {
    client.on("error", () => client.terminate());
    try {
      serve(client, start());
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      finish(client, { status: "Failure", reason: error.reason, message: error.message, code: error.code });
    }
  });
}

function serve(client: WebSocket, { stdin, stdout, stderr, ended, kill }: Execution): void {
  client.on("close", kill);
  // The program may exit before it has read all its input.
  stdin.on("error", () => undefined);
  client.on("message", (data) => {
    if (data[0] === CHANNELS.close && data[1] === CHANNELS.stdin) stdin.end();
    if (data[0] !== CHANNELS.stdin || stdin.write(data.subarray(1)) || stdin.destroyed) return;
    client.pause();
    stdin.once("drain", () => client.resume());
  });
  forward(stdout, CHANNELS.stdout, client);
  forward(stderr, CHANNELS.stderr, client);
  void ended.then((exitCode) => finish(client, exitCode === 0 ? { status: "Success" } : failure(exitCode)));
}

/** Forwards one chunk at a time, for backpressure. */
function forward(output: Readable, channel: number, client: WebSocket): void {
  output.on("data", (chunk: Buffer) => {
    output.pause();
    client.send(Buffer.concat([Buffer.of(channel), chunk]), () => output.resume());
  });
}

function failure(exitCode: number): object {
  return {
    status: "Failure",
    reason: "NonZeroExitCode",
    message: `command terminated with non-zero exit code: exit status ${exitCode}`,
    details: { causes: [{ reason: "ExitCode", message: String(exitCode) }] },
  };
}

function finish(client: WebSocket, status: object): void {
  const text = JSON.stringify({ metadata: {}, ...status });
  client.send(Buffer.concat([Buffer.of(CHANNELS.status), Buffer.from(text)]), () => client.close(1000));
}
