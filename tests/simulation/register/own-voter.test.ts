import { expect, it } from "vitest";
import { followOwnVoter } from "../../../packages/controller/src/loops/register/own-voter.ts";
import { ErrorLog } from "../../../packages/controller/src/loops/error-log.ts";
import { SEATTLE, STORE, Voters } from "./voters.ts";
import type { Note } from "./voters.ts";

it("reports what this site's own voter accepts, decided or not, and continues after an error", async () => {
  const voters = new Voters();
  const stop = new AbortController();
  const heard: unknown[] = [];
  const log: string[] = [];
  const logProgress = (line: string) => void log.push(line);
  const errors = new ErrorLog("following", { info: logProgress, warn: logProgress });
  // The value is passed on unchanged.
  const onValue = (value: unknown) => heard.push((value as Note).text);
  const following = followOwnVoter(voters, SEATTLE, STORE, onValue, stop.signal, errors);
  const register = voters.register("p/1");
  const change = (text: string) => voters.during(register.change(() => ({ text }), stop.signal));
  await change("a");
  await voters.restore(SEATTLE, "nonsense");
  await voters.clock.advance(0);
  await voters.lose(SEATTLE);
  await change("b");
  await change("c");
  await voters.clock.advance(0);
  stop.abort();
  await following;
  expect(new Set(heard)).toEqual(new Set(["a", "b", "c"]));
  expect(log).toEqual([expect.stringContaining("holds no valid register"), "following: recovered"]);
});
