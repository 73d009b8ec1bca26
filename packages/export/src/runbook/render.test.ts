import { describe, expect, it } from "vitest";
import { membersOf } from "@holdfast/fleet";
import { changed, example, examples, fileOf } from "../testing/example-fleets.ts";
import { expectGoldenFiles } from "../testing/golden-files.ts";
import type { Block } from "./blocks.ts";
import { verdictMs } from "./facts.ts";
import { runbookFamily } from "./index.ts";
import { toHtml } from "./to-html.ts";
import { toMarkdown } from "./to-markdown.ts";

it("gives the files under testdata (R78, R79)", async () => {
  await expectGoldenFiles(runbookFamily, import.meta.dirname, examples);
});

const markdown = (name: string) => fileOf(runbookFamily, example(name).fleet, "RUNBOOK.md");

describe.each(examples)("the runbook of $name", ({ fleet }) => {
  const page = fileOf(runbookFamily, fleet, "RUNBOOK.md");

  it("has each procedure once (R88, R89, R95, R96, R145)", () => {
    const chapters: readonly string[] = page.match(/^## .*$/gm) ?? [];
    for (const title of [
      "Contacts",
      "Decisions",
      "Deploy the fleet",
      "Scale",
      "Upgrade and patch",
      "Rotate certificates and secrets",
      "Planned switchover",
      "A site is lost",
      "Recover the site",
      "Take backups",
      "Restore from a backup",
      "Redeploy from code",
    ])
      expect(chapters.filter((chapter) => chapter === `## ${title}`)).toHaveLength(1);
    expect(chapters.includes("## The witness is lost")).toBe(fleet.witness !== undefined);
  });

  it("names its own places, stores and people", () => {
    for (const { name } of [...membersOf(fleet), ...fleet.stores]) expect(page).toContain(name);
    if (fleet.monitoring.alertMail !== undefined) expect(page).toContain(fleet.monitoring.alertMail);
    expect(page).toContain(fleet.traffic.host);
  });

  it("speaks of Hubs, their scripts and their times only where there are Hubs (R42, R124, R125, R126)", () => {
    const hubs = fleet.sites.filter(({ platform }) => platform.kind === "azure-stack-hub");
    for (const words of ["scale unit", "Only the base image", "45 minutes", "VPN gateway"])
      expect(page.includes(words), words).toBe(hubs.length > 0);
  });

  it("says who takes the backups of holdfast's own servers, and how to restore them (R97, R98)", () => {
    const isMongodb = fleet.stores.some(({ engine }) => engine === "mongodb");
    expect(page.includes("**holdfast takes no backups of MongoDB.**")).toBe(isMongodb);
    for (const { store, targets } of fleet.backups) {
      const { engine } = fleet.stores.find(({ name }) => name === store)!;
      const [, chapter = ""] = page.split(`### ${store}, with holdfast's own servers\n`);
      const [commands = ""] = chapter.split("\n## ");
      if (engine === "postgresql") {
        expect(commands).toContain(`holdfast backup ${store}\n`);
        expect(page).toContain(`holdfast restore ${store} --to-time`);
      } else {
        expect(commands).toMatch(/^mongodump --config /m);
        expect(commands).toContain(`Run this on a machine in the network of ${targets[0] ?? ""}`);
      }
    }
    expect(page).not.toContain("never kept on the Hub");
  });

  it("has no step with an empty command", () => {
    expect(page).not.toMatch(/```sh\n\s*```/);
    expect(fileOf(runbookFamily, fleet, "RUNBOOK.html")).not.toContain("<pre><code></code></pre>");
  });

  it("names the images to build before anything pulls them", () => {
    const build = page.indexOf("Build and push your own images");
    expect(build).toBeGreaterThan(0);
    expect(build).toBeLessThan(page.search(/mode=first-deploy|mode first-deploy|holdfast apply/));
    for (const image of new Set(fleet.application.components.map(({ image }) => image))) expect(page).toContain(image);
  });

  it("is the same page in HTML, which loads nothing", () => {
    const html = fileOf(runbookFamily, fleet, "RUNBOOK.html");
    expect(html).not.toMatch(/<(?:script|link|img|iframe)|url\(|@import/);
    expect(html).toContain("@media print");
    const headings = [...page.matchAll(/^##+ (.*)$/gm)].map(([, text]) => text);
    expect(
      [...html.matchAll(/<h[23] id="[^"]*">(.*)<\/h[23]>/g)].map(([, text]) => text?.replaceAll(/<\/?\w+>/g, "")),
    ).toEqual(headings);
    for (const [, anchor] of html.matchAll(/href="#([^"]+)"/g)) expect(html).toContain(`id="${anchor}"`);
  });
});

describe("standing up", () => {
  it.each([
    [
      "ratings-azure-stack-hub",
      [
        "holdfast render holdfast.yaml --out rendered",
        "`rendered/arm/_azure/README.md` in order. They create the fleet's vault, the registry",
        "rendered/access/_secrets/create-missing.sh",
        "rendered/access/seattle/fill-hub-vault.sh",
        "az acr login --name ratingscontoso\n    rendered/helm/mirror.sh copy",
        "mode=first-deploy site=all",
        "holdfast status holdfast.yaml",
      ],
    ],
    [
      "ratings-disconnected",
      [
        "holdfast render holdfast.yaml --out rendered",
        "rendered/access/_secrets/set-up-vault.sh",
        "rendered/access/_secrets/create-missing.sh",
        "rendered/access/fort-west/fill-hub-vault.sh",
        "skopeo login registry.enclave.example",
        "mode first-deploy, site all",
      ],
    ],
  ])("of %s makes a thing before it fills it, and fills it before it is used (R145)", (name, inOrder) => {
    const standUp = markdown(name).split("\n## Deploy the fleet\n")[1]?.split("\n## ")[0] ?? "";
    const places = inOrder.map((text) => [text, standUp.indexOf(text)] as const);
    for (const [text, at] of places) expect(at, text).toBeGreaterThan(-1);
    expect(places.toSorted(([, a], [, b]) => a - b).map(([text]) => text)).toEqual(inOrder);
  });

  it("begins with the vault's own Hub, where the fleet's vault is on one", () => {
    const fleet = changed("ratings-azure-stack-hub", ["vault: ratings-global-kv }", "vault: ratings-seattle-kv }"]);
    const page = fileOf(runbookFamily, fleet, "RUNBOOK.md");
    const made = page.indexOf("Create the fleet's vault on the Hub at seattle");
    expect(made).toBeGreaterThan(-1);
    expect(page.indexOf("rendered/access/_secrets/create-missing.sh")).toBeGreaterThan(made);
  });
});

describe("numbers", () => {
  it("follow from the file, and the page says how (R102)", () => {
    const { fleet } = example("ratings-three-sites");
    expect(verdictMs(fleet)).toBe(3 * 1000 + 500);
    expect(markdown("ratings-three-sites")).toContain(
      "| A failed site is considered down | 3.5s | predicted: 3 failed probes, every 1s, with a timeout of 500ms |",
    );
    expect(markdown("ratings-three-sites")).toContain(
      "| ratings-db: a disconnected primary stops writing | 3s | predicted: the lease minus its margin of 1s, by the primary's own clock |",
    );
    expect(markdown("ratings-azure-stack-hub")).toContain("| A failed site is Degraded in Traffic Manager | 35s |");
    expect(markdown("ratings-azure-stack-hub")).toContain("| Upgrade at seattle | 72 to 90 minutes |");
  });

  it("are not of what the fleet does not have", () => {
    expect(markdown("ratings-azure-stack-hub")).not.toContain("the lease");
    expect(markdown("ratings-three-sites")).not.toContain("election timeout");
  });
});

describe("a backup that is kept where the data is", () => {
  it("is said to be lost with it, unless there is a copy at a place without the data (R99)", () => {
    expect(markdown("ratings-azure-stack-hub")).toContain(
      "But orlando and seattle also hold a copy of the data, so a failure there loses both that copy and the backups. To store backups separately from the data, add a target under `backups[].external`.",
    );
    const outside = changed("ratings-azure-stack-hub", [
      "    targets: [orlando, seattle]",
      "    targets: [orlando, seattle]\n    external: [{ name: vault, kind: s3, url: https://backup.example/ratings }]",
    ]);
    const page = fileOf(runbookFamily, outside, "RUNBOOK.md");
    expect(page).toContain("vault has only backups.");
    expect(page).toContain("copy each to vault (https://backup.example/ratings)");
  });
});

describe.each([
  { what: "clusters that others built", fleet: example("ratings").fleet },
  { what: "Hubs", fleet: changed("ratings-three-sites", ["  kind: jenkins\n", ""]) },
])("without a pipeline, on $what,", ({ fleet }) => {
  const page = fileOf(runbookFamily, fleet, "RUNBOOK.md");
  const [standUp = ""] = (page.split("## Deploy the fleet\n")[1] ?? "").split("\n## ");

  it("speaks of none", () => {
    expect(fleet.delivery.kind).toBe("none");
    // What the rendered files call the machine and its rights is their own affair.
    expect(page).not.toMatch(/\bpipeline/i);
  });

  it("names every script to run, in order: a vault's Secrets, and at last one command for all places", () => {
    const at = (text: string) => {
      const position = standUp.indexOf(text);
      expect(position, text).toBeGreaterThan(0);
      return position;
    };
    const apply = at("holdfast apply holdfast.yaml\n");
    for (const { name } of fleet.sites) {
      if (fleet.access.secrets.kind === "kubernetes") continue;
      expect(at(`rendered/access/${name}/fill-secrets.sh`)).toBeLessThan(apply);
    }
  });
});

describe("one source, two pages", () => {
  const blocks: readonly Block[] = [
    { kind: "heading", level: 1, text: "A" },
    { kind: "text", text: "Use `a | b` and **mind** <tags> & `<x>`" },
    { kind: "table", header: ["h"], rows: [["a | b"]] },
    { kind: "steps", items: [{ text: "one" }, { text: "two", code: "x > y\n\nz" }] },
  ];

  it("Markdown keeps tables whole and code inside its step", () => {
    expect(toMarkdown(blocks)).toBe(
      "# A\n\nUse `a | b` and **mind** <tags> & `<x>`\n\n| h |\n| --- |\n| a \\| b |\n\n1. one\n2. two\n\n   ```sh\n   x > y\n\n   z\n   ```\n",
    );
  });

  it("HTML takes no text for markup", () => {
    const html = toHtml("<t>", blocks);
    expect(html).toContain("<title>&lt;t&gt;</title>");
    expect(html).toContain(
      "<p>Use <code>a | b</code> and <strong>mind</strong> &lt;tags&gt; &amp; <code>&lt;x&gt;</code></p>",
    );
    expect(html).toContain("<li>two\n<pre><code>x &gt; y\n\nz</code></pre></li>");
  });
});
