// Runs the transcripts in testdata/. The voters are a, b and c. Commands:
//
//   prepare PROPOSER VOTER... ballot=N   start a round; the voters that aren't listed time out
//   accept PROPOSER VOTER... append=X    propose the value that was read, followed by X
//   renew PROPOSER VOTER... append=X     the same without a prepare phase, after the proposer's last decided value
//   read VOTER...                        read without changing anything
//   wipe | back-up | restore VOTER       replace the voter's ConfigMap, save it, or put the saved one back
//   voters VOTER...                      change the voters in the fleet file
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { it } from "vitest";
import { assert } from "@holdfast/fleet/base";
import { expectTranscript } from "@holdfast/fleet/testing/transcript";
import type { TranscriptCommand } from "@holdfast/fleet/testing/transcript";
import {
  acceptRound,
  emptyAcceptor,
  evaluateRead,
  prepareRound,
  progressOf,
  renewRound,
  vote,
  voteRequestFor,
  withResponse,
  withTimeout,
} from "./index.ts";
import type { Register, Round, VoteRequest, VoteResponse } from "./index.ts";
import type { Progress } from "./round.ts";

const folder = join(import.meta.dirname, "testdata");

it.each(readdirSync(folder))("transcript %s", async (name) => {
  const network = new Network();
  await expectTranscript(join(folder, name), (command) => network.run(command));
});

class Network {
  #expected: readonly string[] = ["a", "b", "c"];
  readonly #voters = new Map<string, Omit<VoteResponse<string>, "granted">>();
  readonly #backups = new Map(this.#voters);
  readonly #rounds = new Map<string, Round<string>>();

  run({ verb, words, options }: TranscriptCommand): readonly string[] {
    const [name = "", ...reached] = words;
    switch (verb) {
      case "prepare":
        return this.#send(prepareRound({ n: Number(options["ballot"]), by: name }), reached);
      case "accept":
      case "renew":
        return this.#send(this.#propose(verb, name, options["append"]!), reached);
      case "read": {
        const responses = new Map(words.map((voter) => [voter, this.#vote(voter, { kind: "read" })]));
        const reading = evaluateRead(this.#expected, responses);
        if (reading.kind === "empty") return ["read: empty"];
        return [`read: ${reading.kind === "unknown" ? reading.reason : `${reading.kind} ${show(reading.register)}`}`];
      }
      case "wipe":
        this.#voters.set(name, { id: `${name}'`, state: emptyAcceptor });
        return [];
      case "back-up":
        this.#backups.set(name, this.#voters.get(name)!);
        return [];
      case "restore":
        this.#voters.set(name, this.#backups.get(name)!);
        return [];
      case "voters":
        this.#expected = words;
        return [];
      default:
        throw new Error(`unknown command: ${verb}`);
    }
  }

  #propose(verb: "accept" | "renew", proposer: string, suffix: string): Round<string> {
    const round = this.#rounds.get(proposer)!;
    const progress = progressOf(round, this.#expected);
    if (verb === "accept") {
      assert(progress.kind === "prepared", `${proposer} has prepared a ballot`);
      return acceptRound(round, progress, (progress.base?.register.value ?? "") + suffix, this.#expected);
    }
    assert(progress.kind === "decided", `${proposer} has decided a value`);
    return renewRound(progress.prepared, progress.prepared.register.value + suffix, this.#expected);
  }

  #send(started: Round<string>, reached: readonly string[]): readonly string[] {
    const request = voteRequestFor(started);
    const round = this.#expected.reduce(
      (sent, voter) =>
        reached.includes(voter) ? withResponse(sent, voter, this.#vote(voter, request)) : withTimeout(sent, voter),
      started,
    );
    this.#rounds.set(round.ballot.by, round);
    return [`${round.ballot.by}: ${showProgress(progressOf(round, this.#expected))}`];
  }

  #vote(voter: string, request: VoteRequest<string>): VoteResponse<string> {
    const { id, state } = this.#voters.get(voter) ?? { id: voter, state: emptyAcceptor };
    const response = { id, ...vote(state, request) };
    this.#voters.set(voter, response);
    return response;
  }
}

function show({ value, voters }: Register<string>): string {
  const ids = Object.values(voters).map(({ id }) => id);
  return `"${value}", voters ${ids.join(" ")}`;
}

function showProgress(progress: Progress<string>): string {
  switch (progress.kind) {
    case "prepared":
      if (progress.base === undefined) return "prepared, no value yet";
      return `prepared on ${progress.decided ? "decided" : "undecided"} ${show(progress.base.register)}`;
    case "decided":
      return `decided ${show(progress.prepared.register)}`;
    case "overtaken":
      return `overtaken by ballot ${progress.above}`;
    case "stuck":
      return progress.reason;
    case "waiting":
      return "waiting";
  }
}
