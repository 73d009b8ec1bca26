// Runs the transcripts in testdata/. The output has the time, each transition, and the lease after it as term.revision.renewal. Commands:
//
//   start SITE... [whenAlone=block]   the first site is primary, and the others are in sync
//   run MILLISECONDS                  each running site takes one step every 100 ms; renewals aren't printed
//   write [SITE...]                   the primary writes a record, which these standbys receive
//   kill | revive SITE                the site loses power, or returns
//   stall | resume SITE               the standby stays connected but receives nothing, or continues
//   switchover | force SITE           an operator's request reaches the register
//   renew SITE term=N                 a delayed renewal reaches the register
//   roles                             print the role that the lease assigns to each running database
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { it } from "vitest";
import type { SiteName } from "@holdfast/fleet";
import { instant } from "@holdfast/fleet/base";
import { expectTranscript } from "@holdfast/fleet/testing/transcript";
import type { TranscriptCommand } from "@holdfast/fleet/testing/transcript";
import type { DatabaseState } from "@holdfast/postgres-agent/contract";
import { desiredRole } from "./desired-role.ts";
import { versionOf } from "./lease.ts";
import { initialPrimaryMemory, nextPrimaryTransition, observePrimary } from "./primary.ts";
import type { PrimaryMemory } from "./primary.ts";
import { nextStandbyTransition, trackLease } from "./takeover.ts";
import type { LeaseAge } from "./takeover.ts";
import { at, inWords, serving, settings } from "./testing/samples.ts";
import { applyTransition } from "./transitions.ts";
import type { Transition } from "./transitions.ts";

const folder = join(import.meta.dirname, "testdata");
const STEP_MS = 100;

it.each(readdirSync(folder))("transcript %s", async (name) => {
  const store = new Store();
  await expectTranscript(join(folder, name), (command) => store.run(command));
});

interface Site {
  readonly name: SiteName;
  condition: "running" | "stalled" | "dead";
  position: number;
  age?: LeaseAge;
  memory?: PrimaryMemory;
}

/** The real decision functions, with a register that never fails and databases that take their roles immediately. */
class Store {
  #settings = settings;
  #lease = serving();
  #sites: readonly Site[] = [];
  #nowMs = 0;

  run({ verb, words, options }: TranscriptCommand): readonly string[] {
    const names = words as readonly SiteName[];
    const name = names[0]!;
    const request = { request: "r1", reason: verb };
    switch (verb) {
      case "start":
        this.#settings = { ...settings, sites: names, requiresStandby: options["whenAlone"] === "block" };
        this.#lease = serving({ term: 1, revision: 1, renewal: 0, primary: name, syncStandbys: names.slice(1) });
        this.#sites = names.map((each) => ({ name: each, condition: "running", position: 1 }));
        return [inWords(this.#lease)];
      case "run":
        return this.#advance(Number(name));
      case "write": {
        const position = ++this.#site(this.#lease.primary).position;
        for (const standby of names) this.#site(standby).position = position;
        return [];
      }
      case "kill":
        this.#sites = this.#sites.map((site) =>
          site.name === name ? { name, position: site.position, condition: "dead" } : site,
        );
        return [];
      case "stall":
      case "resume":
      case "revive":
        this.#site(name).condition = verb === "stall" ? "stalled" : "running";
        return [];
      case "switchover":
        return this.#apply({ kind: "request-switchover", request: { ...request, to: name } });
      case "force":
        return this.#apply({ kind: "force", by: name, version: versionOf(this.#lease), ...request });
      case "renew":
        return this.#apply({ kind: "renew", by: name, term: Number(options["term"]) });
      case "roles":
        return this.#alive.map((site) => this.#showRole(site.name));
      default:
        throw new Error(`unknown command: ${verb}`);
    }
  }

  get #alive(): readonly Site[] {
    return this.#sites.filter(({ condition }) => condition !== "dead");
  }

  #site(name: SiteName): Site {
    return this.#sites.find((site) => site.name === name)!;
  }

  #advance(ms: number): readonly string[] {
    const lines: string[] = [];
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      this.#nowMs += STEP_MS;
      for (const site of this.#alive) {
        this.#replicate(site);
        const transition = this.#decide(site);
        if (transition) lines.push(...this.#apply(transition));
      }
    }
    return lines.length === 0 ? ["no change"] : lines;
  }

  #replicate(site: Site): void {
    const upstream = this.#alive.find(({ name }) => name === desiredRole(this.#lease, site.name).follows);
    if (upstream && site.condition === "running") site.position = upstream.position;
  }

  #decide(site: Site): Transition | undefined {
    const [lease, now, database] = [this.#lease, instant(this.#nowMs), this.#database(site)];
    const own = { ...this.#settings, self: site.name };
    if (lease.phase === "serving" && lease.primary === site.name) {
      site.memory = observePrimary(site.memory ?? initialPrimaryMemory(own.sites, now), lease, database, own, now);
      return nextPrimaryTransition(site.memory, lease, database, own, at, now);
    }
    delete site.memory;
    site.age = trackLease(site.age, lease, now);
    return nextStandbyTransition(site.age, lease, database, own, at, now);
  }

  #database(site: Site): DatabaseState {
    const { role, term, revision, syncStandbys } = desiredRole(this.#lease, site.name);
    const replicas = this.#alive
      .filter((other) => role === "primary" && other !== site)
      .map(({ name, position }) => ({
        name,
        state: "streaming",
        syncState: "sync" as const,
        flushPosition: `0/${position}`,
        lagBytes: site.position - position,
      }));
    const observed = { position: `0/${site.position}`, replicas, clock: { id: site.name, nowMs: this.#nowMs } };
    return { role, reason: "", term, revision, settledRevision: revision, syncStandbys, ...observed };
  }

  #apply(transition: Transition): readonly string[] {
    const next = applyTransition(this.#lease, transition, this.#settings);
    this.#lease = next ?? this.#lease;
    if (next && transition.kind === "renew") return [];
    return [
      `${this.#nowMs} ms, ${"by" in transition ? transition.by : "operator"}: ${transition.kind} -> ${inWords(next)}`,
    ];
  }

  #showRole(name: SiteName): string {
    const { role, follows, syncStandbys } = desiredRole(this.#lease, name);
    if (role === "primary") return `${name}: primary, commits wait for ${syncStandbys.join(" and ") || "no standby"}`;
    return `${name}: ${follows === undefined ? role : `standby of ${follows}`}`;
  }
}
