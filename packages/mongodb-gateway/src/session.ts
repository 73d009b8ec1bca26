import { serialize } from "bson";
import type { Backend } from "./backend.ts";
import { BEFORE_LOGIN, planOf, type Argument, type OwnCommand, type Plan } from "./commands.ts";
import { CommandError, translateError, type Label } from "./errors.ts";
import { Login } from "./login.ts";
import { MESSAGE_BYTES_MAX, type Request } from "./messages.ts";
import { ownCommands } from "./own-commands.ts";
import { isAnswer } from "./connection.ts";
import { writeIdOf, type WriteId } from "./writes.ts";

const OK = serialize({ ok: 1 });
const BEFORE_LOGIN_BYTES_MAX = 16_384;

/** A client's connection: executes a command, and returns the response in BSON. Throws CommandError. */
export class Session {
  readonly #backend: Backend;
  readonly #login: Login;
  #isLoadBalanced = false;
  #lastTransaction: WriteId | undefined;

  constructor(backend: Backend) {
    this.#backend = backend;
    this.#login = new Login(backend.primary);
  }

  get isLoggedIn(): boolean {
    return this.#login.user !== undefined;
  }

  /** Limits memory for clients that haven't logged in. */
  get messageBytesMax(): number {
    return this.isLoggedIn ? MESSAGE_BYTES_MAX : BEFORE_LOGIN_BYTES_MAX;
  }

  async run(request: Request): Promise<Uint8Array> {
    const { name, nameAsSent, command } = request;
    const plan = planOf(name);
    if (plan === undefined) throw new CommandError("CommandNotFound", `no such command: '${nameAsSent}'`);
    // Any command can begin a transaction, which occupies a connection to the database.
    if (!this.isLoggedIn && (!BEFORE_LOGIN.has(name) || "autocommit" in command))
      throw new CommandError("Unauthorized", `command ${nameAsSent} requires authentication`);
    try {
      return await this.#perform(request, plan);
    } catch (error) {
      if (error instanceof CommandError) throw error;
      if (isAnswer(error)) throw translateError(error, false);
      throw noPrimary(error, request);
    }
  }

  /** With `loadBalanced=true` a transaction can't continue on another connection, so it ends with this one and frees its documents, as in MongoDB. */
  close(): void {
    if (this.#isLoadBalanced && this.#lastTransaction !== undefined)
      this.#backend.transactions.abort(this.#lastTransaction);
  }

  async #perform(request: Request, plan: Plan): Promise<Uint8Array> {
    const backend = this.#backend;
    const { command, database, bytes } = request;
    // It is a transaction only with `autocommit: false`. Otherwise the number identifies a single write.
    const transaction = command["autocommit"] === false ? writeIdOf(command) : undefined;
    this.#isLoadBalanced ||= command["loadBalanced"] === true;
    this.#lastTransaction = transaction ?? this.#lastTransaction;
    if (transaction !== undefined && command["startTransaction"] === true)
      await backend.transactions.begin(transaction);
    switch (plan.kind) {
      case "own": {
        const answer = await ownCommands[request.name as OwnCommand]({
          request,
          transaction,
          backend,
          login: this.#login,
        });
        return answer instanceof Uint8Array ? answer : serialize(answer);
      }
      case "cursor": {
        const query = {
          text: plan.text,
          values: [database, bytes],
          transaction,
          repeatable: !writesItsResult(command),
        };
        return await backend.readPage(database, query);
      }
      case "document": {
        const values = plan.arguments.map((name) => argumentOf(request, name));
        const query = { text: plan.text, values, transaction, repeatable: !plan.changes };
        const [row] = await backend.query<{ answer: Buffer }>(query);
        return row?.answer ?? OK;
      }
      case "write":
        return await backend.write(request, plan.write, transaction);
    }
  }
}

function argumentOf({ database, bytes, command, nameAsSent }: Request, name: Argument): unknown {
  return { database, command: bytes, collection: command[nameAsSent] as unknown }[name];
}

/** Returns whether an aggregation ends with $out or $merge. */
function writesItsResult({ pipeline }: Readonly<Record<string, unknown>>): boolean {
  const last: unknown = Array.isArray(pipeline) ? pipeline.at(-1) : undefined;
  return typeof last === "object" && last !== null && ("$out" in last || "$merge" in last);
}

/** The driver can safely retry a write that has an ID. */
function noPrimary(cause: unknown, { command, name }: Request): CommandError {
  const labels: Label[] = command["txnNumber"] === undefined ? [] : ["RetryableWriteError"];
  if (name === "committransaction") labels.push("UnknownTransactionCommitResult");
  const message = "the database had no primary for too long, or the connection to it was lost";
  return new CommandError("FailedToSatisfyReadPreference", message, labels, { cause });
}
