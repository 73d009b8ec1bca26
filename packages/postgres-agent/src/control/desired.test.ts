import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseDesired } from "./desired.ts";

const primary = { role: "primary", term: 1, syncStandbys: ["portland"], standbys: ["portland"] };
const standby = {
  role: "standby",
  term: 2,
  upstream: { host: "10.1.2.3", port: 5432 },
  syncStandbys: [],
  standbys: [],
};

describe("parseDesired", () => {
  it("parses a request from the controller", () => {
    expect(parseDesired(primary)).toEqual({ ok: true, desired: primary });
    expect(parseDesired(standby)).toEqual({ ok: true, desired: standby });
    const leased = { ...primary, revision: 7, writable: { clock: "c", untilMs: 1234.5 } };
    expect(parseDesired(leased)).toEqual({ ok: true, desired: leased });
  });

  it.each([
    [null, "the body is not a JSON object"],
    [[], "the body is not a JSON object"],
    [{ ...primary, role: "master" }, "role is not primary, standby or fenced"],
    [{ ...primary, term: -1 }, "term is not a non-negative integer"],
    [{ ...primary, term: 1.5 }, "term is not a non-negative integer"],
    [{ ...primary, term: "1" }, "term is not a non-negative integer"],
    [{ ...primary, revision: -1 }, "revision is not a non-negative integer"],
    [{ ...primary, writable: { untilMs: 1 } }, "writable.clock is not the id of an agent's clock"],
    [{ ...primary, writable: { clock: "c", untilMs: null } }, "writable.untilMs is not a number"],
    [{ ...primary, syncStandby: [] }, "syncStandby is not a known field"],
    [{ ...primary, standbys: "portland" }, "standbys is not a list of at most 9 site names"],
    [{ ...primary, standbys: ["x'); drop"] }, "standbys is not a list of at most 9 site names"],
    [{ ...primary, standbys: ["a", "a"] }, "standbys names a site twice"],
    [{ ...standby, upstream: undefined }, "upstream is missing: a standby needs one"],
    [{ ...standby, upstream: { host: "a b", port: 1 } }, "upstream.host is not a host name or address"],
    [{ ...standby, upstream: { host: "a", port: 0 } }, "upstream.port is not a port"],
    [{ ...primary, initialize: "yes" }, "initialize is not true or false"],
  ])("rejects %j", (body, problem) => {
    expect(parseDesired(body)).toEqual({ ok: false, problems: [problem] });
  });

  it("never throws for any input", () => {
    fc.assert(fc.property(fc.jsonValue(), (body) => void parseDesired(body)));
  });
});
