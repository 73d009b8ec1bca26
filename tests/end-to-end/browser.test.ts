import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { chromium } from "playwright-core";
import type { Browser, Locator, Page } from "playwright-core";
import type { LabSession } from "../harness/lab-session.ts";
import { createTolerantLab } from "../harness/tolerant-lab.ts";

/** Finds Debian's Chromium. Without it the test is skipped, except in CI. */
function findChromium(): string | undefined {
  for (const name of ["chromium", "chromium-browser", "google-chrome"]) {
    try {
      return execFileSync("which", [name], { encoding: "utf8" }).trim();
    } catch {
      // Try the next name.
    }
  }
  if (process.env["HOLDFAST_CI"]) throw new Error("CI has to install chromium");
  console.warn("skipped: no chromium on the PATH");
  return undefined;
}

const executablePath = findChromium();

describe.skipIf(executablePath === undefined)("a person with a browser", () => {
  let lab: LabSession;
  let browser: Browser | undefined;
  let page: Page;
  const foreign: string[] = [];
  const complaints: string[] = [];

  beforeAll(async () => {
    lab = await createTolerantLab(18_060);
    await lab.up();
    browser = await chromium.launch({ executablePath: executablePath ?? "", args: ["--no-sandbox"] });
    page = await browser.newPage();
    page.setDefaultTimeout(60_000);
    page.on("request", (request) => {
      if (!request.url().startsWith(lab.url) && !request.url().startsWith("data:")) foreign.push(request.url());
    });
    page.on("pageerror", (error) => complaints.push(error.message));
    await page.goto(lab.url);
  });
  afterAll(async () => {
    await browser?.close();
    await lab.dispose();
  });

  const card = (fruit: string): Locator => page.locator(`.card[data-item="${fruit}"]`);
  const servedBy = (site: string): Promise<void> => page.locator("#connection", { hasText: site }).waitFor();

  async function rate(fruit: string, stars: number): Promise<void> {
    // Use only the keyboard: focus the group, choose a rating, submit.
    await card(fruit).locator("input[type=radio]").first().focus();
    for (let step = 1; step < stars; step += 1) await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Enter");
  }

  /** Retries as a user would if the rating is rejected. */
  async function untilSaved(fruit: string): Promise<void> {
    const outcome = async () => {
      if ((await card(fruit).getAttribute("data-state")) === "failed") await card(fruit).locator("button").click();
      return card(fruit).locator(".outcome").textContent();
    };
    await expect.poll(outcome, { interval: 500 }).toMatch(/^Saved/);
  }

  it("rates a fruit and sees it in the leaderboard (R8, R14)", async () => {
    await servedBy("seattle");
    await rate("Banana", 5);
    await card("Banana")
      .locator(".outcome", { hasText: /^Saved/ })
      .waitFor();
    await page.locator("#rows li", { hasText: "Banana" }).locator("text=/1 vote/").waitFor();
  });

  it("goes on after the standby's site is lost, and rates another (R18)", async () => {
    await lab.untilWhole();
    await lab.order("kill", "portland");
    await rate("Coconut", 4);
    await untilSaved("Coconut");
    await lab.order("start", "portland");
    await lab.untilWhole();
  });

  it("rates at the other site when the primary's is lost, and has it saved once (R18, R31)", async () => {
    await lab.order("kill", "seattle");
    await servedBy("portland");
    await rate("Pineapple", 3);
    await untilSaved("Pineapple");
    await page.locator("#rows li", { hasText: "Pineapple" }).locator("text=/1 vote/").waitFor();
    await lab.order("start", "seattle");
    await lab.untilWhole();
  });

  it("is told why a rating waits when there is no primary (R18)", async () => {
    const { stores } = await lab.status();
    const primary = stores[0]?.primary ?? "";
    // The primary loses its lease without a majority, and no other site has the data to take over.
    const others = ["boise", "seattle", "portland"].filter((site) => site !== primary);
    for (const site of others) await lab.order("kill", site);
    await lab.until((status) => status.stores[0]?.sites.every(({ role }) => role !== "primary") === true);
    await rate("Oranges", 2);
    const outcome = card("Oranges").locator(".outcome");
    await expect
      .poll(() => outcome.textContent())
      .toMatch(/^(Not saved|We don't know|The confirmation took too long|No site responded)/);
    expect(await card("Oranges").getAttribute("data-state")).toBe("failed");
    for (const site of others) await lab.order("start", site);
    await lab.untilWhole();
  });

  it("asked no other host for anything, and nothing went wrong on the page (R5)", () => {
    expect(foreign).toEqual([]);
    expect(complaints).toEqual([]);
  });
});
