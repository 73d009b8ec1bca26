import { expect, it } from "vitest";
import pc from "picocolors";
import { parseFleetDocument, placedMongodbMembers } from "@holdfast/fleet";
import type { ReplicaSetMember, SiteStatus } from "@holdfast/fleet/stored-formats";
import { exampleText } from "@holdfast/fleet/testing/examples";
import type { SiteAnswer } from "../../fleet/read-site-statuses.ts";
import { formatSummary } from "./format.ts";
import { summarize } from "./summary.ts";

const parsed = parseFleetDocument(exampleText("ratings-azure-stack-hub"), "holdfast.yaml");
const { fleet } = parsed.ok ? parsed.value : expect.fail(JSON.stringify(parsed.error));

const [store] = fleet.stores;
const members = store?.engine === "mongodb" ? placedMongodbMembers(fleet, store) : expect.fail("not MongoDB");

/** The controller's report about the members of its site, in their order; undefined: the site doesn't respond. */
function answer(name: string, ...states: readonly ReplicaSetMember["state"][]): SiteAnswer {
  const place = { name, role: "site", fleet } as unknown as SiteAnswer["place"];
  if (states.length === 0) return { place, lost: { site: place.name, state: "unreachable", reason: "timeout" } };
  const replicaSetMembers = members
    .filter(({ site }) => site === name)
    .map(({ host }, index) => ({ store: "ratings-mongodb", host, state: states[index] }));
  const status = { site: name, role: "site", verdicts: {}, answers: {}, stores: [], replicaSetMembers };
  return { place, status: status as unknown as SiteStatus };
}

function shown(...answers: readonly SiteAnswer[]): string {
  return formatSummary(summarize(fleet, answers), { outColors: pc.createColors(false), columns: 120 }, new Date(0));
}

it("shows the members and votes of a MongoDB replica set", async () => {
  const arbiter = answer("azure-central", "arbiter");
  const whole = [answer("seattle", "primary", "secondary"), answer("orlando", "secondary", "secondary"), arbiter];
  await expect(shown(...whole)).toMatchFileSnapshot("testdata/replica-set.txt");
});

it("reports that writes wait after the loss of a site, although the others have elected a primary", async () => {
  const left = [answer("seattle"), answer("orlando", "primary", "secondary"), answer("azure-central", "arbiter")];
  await expect(shown(...left)).toMatchFileSnapshot("testdata/replica-set-without-a-site.txt");
  expect(summarize(fleet, left).replicaSets).toMatchObject([{ writable: false, votes: { present: 3, needed: 3 } }]);
});

it("reports a set without a primary", () => {
  const alone = [answer("seattle", "secondary", "unreachable"), answer("orlando"), answer("azure-central")];
  expect(shown(...alone)).toContain("ratings-mongodb: has no primary");
});
