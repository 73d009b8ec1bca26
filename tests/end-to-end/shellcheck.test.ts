import { describe, expect, it } from "vitest";
import { accessFamily } from "../../packages/holdfast/src/core/render/access/index.ts";
import { filesOf, fleetOf, textOf } from "../../packages/holdfast/src/core/render/aks-engine/testing/fleets.ts";
import { pipelinesFamily } from "../../packages/holdfast/src/core/render/pipelines/index.ts";
import { deliveredFleets } from "../../packages/holdfast/src/core/render/testing/delivered-fleets.ts";
import { examples } from "../../packages/holdfast/src/core/render/testing/example-fleets.ts";
import { allFiles } from "../../packages/holdfast/src/core/render/testing/examples.ts";
import { hasShellcheck, shellcheck } from "../../packages/holdfast/src/core/render/testing/shell-scripts.ts";

describe.skipIf(!hasShellcheck && process.env["HOLDFAST_CI"] === undefined)(
  "shellcheck (skipped where it isn't installed)",
  () => {
    it.each(examples)("accepts the access scripts of $name", ({ fleet }) => {
      expect(shellcheck(allFiles(accessFamily, fleet))).toBe("");
    });

    it.each(deliveredFleets)("accepts the pipeline scripts of $name", ({ fleet }) => {
      expect(shellcheck(allFiles(pipelinesFamily, fleet))).toBe("");
    });

    it("accepts the scripts for AKS Engine, and finds an error that is added to them", () => {
      // Sourced files are checked only if they look like programs.
      const scripts = filesOf(fleetOf(textOf("proxied")))
        .filter(({ path }) => /^north\/.*\.sh$/.test(path))
        .map((file) => ({ ...file, content: file.content.replace(/^(?!#!)/, "#!/usr/bin/env bash\n") }));
      expect(shellcheck(scripts)).toBe("");
      const faulty = scripts.map((file) => ({ ...file, content: `${file.content}echo $UNQUOTED\n` }));
      expect(shellcheck(faulty.filter(({ path }) => path === "north/cluster.sh"))).toContain("SC2086");
    });
  },
);
