import type { Fleet } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";

export const deliveryStages: DesignRule = {
  id: "delivery-stages",
  severity: "error",
  requirements: ["R80", "R81", "R89", "R92"],
  asks: "Every site is in a delivery stage, the first stage isn't the primary's site, and later stages need manual approval.",
  why: "A faulty change should first reach the least critical site, and stop there. A site without a stage is never updated.",
  example: { broken: "stages: [seattle, orlando]", fixed: "stages: [orlando, seattle]" },
  *check(fleet) {
    const { delivery, sites } = fleet;
    if (delivery.kind === "none") return;
    const stages = new Set<string>(delivery.stages);
    const left = sites.filter((site) => !stages.has(site.name)).map((site) => site.name);
    if (left.length > 0) {
      yield {
        path: ["delivery", "stages"],
        message: `${left.join(" and ")} ${left.length === 1 ? "is" : "are"} never updated, because no delivery stage contains ${left.length === 1 ? "it" : "them"}`,
        hint: "Add the missing sites to `stages`, or remove `stages` to use the order of the file.",
      };
    }
    if (sites.length > 1 && !delivery.approval) {
      yield {
        path: ["delivery", "approval"],
        severity: "advice",
        message: "a faulty change that passes the health checks reaches every site without an approval",
        hint: "Set approval: true",
      };
    }
    const [first] = delivery.stages;
    const primary = preferred(fleet);
    if (sites.length > 1 && first !== undefined && first === primary) {
      yield {
        path: ["delivery", "stages"],
        severity: "advice",
        message: `${first} is updated first, although it has the primary: a faulty change affects all writes`,
        hint: "Start with another site.",
      };
    }
  },
};

/** The site where the first store normally has its primary. */
function preferred({ stores }: Fleet): string | undefined {
  const [store] = stores;
  if (store === undefined) return undefined;
  if (store.engine === "postgresql") return store.sites[0];
  const data = store.members.filter((member) => member.role === "data");
  const highest = Math.max(...data.map((member) => member.priority));
  const places = new Set(data.filter((member) => member.priority === highest).map((member) => member.site));
  return places.size === 1 ? [...places][0] : undefined;
}
