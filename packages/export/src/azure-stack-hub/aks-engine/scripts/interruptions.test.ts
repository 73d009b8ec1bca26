import { afterAll, afterEach, beforeEach, describe, expect, it } from "vitest";
import { fileURLToPath } from "node:url";
import { skipsEngineScripts } from "../../../testing/shell-scripts.ts";
import { interruptionCases, interruptionPage } from "../testing/interruption-cases.ts";
import type { Run } from "../testing/interruption-cases.ts";
import { Sandbox } from "../testing/sandbox.ts";
import { deployed, expectNothingPlain, fleetText, forgetDeployed } from "../testing/seattle.ts";

const PAGE = fileURLToPath(new URL("../../../../../../docs/reference/aks-engine-interruptions.md", import.meta.url));

let sandbox: Sandbox;
let text = fleetText;
beforeEach(() => {
  text = fleetText;
  sandbox = new Sandbox(text);
});
afterEach(() => {
  sandbox.close();
});
afterAll(forgetDeployed);

async function run({ script, args = [], environment = {}, edit }: Omit<Run, "what" | "code">) {
  if (edit !== undefined) {
    expect(text).toContain(edit[0]);
    text = text.replaceAll(edit[0], edit[1]);
    sandbox.render(text);
  }
  return sandbox.run(`seattle/${script}`, args, { HOLDFAST_SSH_KEY: sandbox.file("id", "key"), ...environment });
}

it("the page has every case (R19, R96)", async () => {
  await expect(interruptionPage()).toMatchFileSnapshot(PAGE);
});

describe.skipIf(skipsEngineScripts)("what follows an interruption or a refusal (R19, R93, R96, R125)", () => {
  it.each(interruptionCases.map((each) => ({ ...each, title: `${each.script}: ${each.happens.what}` })))(
    "$title",
    async ({ script, isBuilt, happens, then }) => {
      if (isBuilt) await deployed(sandbox);
      for (const { what, code, says = "", ...rest } of [{ ...happens, script }, ...then]) {
        const ended = await run(rest);
        expect(ended.code, `${what}\n${ended.stderr}`).toBe(code);
        expect(ended.stderr, what).toContain(says);
        expectNothingPlain(sandbox);
      }
    },
  );
});
