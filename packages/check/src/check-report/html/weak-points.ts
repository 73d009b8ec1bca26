import { isForUsers } from "../words.ts";
import type { Capability, FaultAnalysis, FaultComponent } from "../../fault-analysis/index.ts";

/**
 * Effect of losing a single part. `single`: users can no longer read or write. `reserve`: they can, but failover, deployment or restore is
 * impossible; with two sites, this applies to every part of the second site. `distributed`: either of these, but the provider runs many instances.
 */
export type Weakness = "none" | "distributed" | "reserve" | "single";

export interface SinglePoint {
  readonly component: FaultComponent;
  readonly capabilities: readonly Capability[];
}

/** Returns every component whose failure alone has an effect, with the capabilities that are lost. */
export function singlePointsOf({ components, capabilities }: FaultAnalysis): readonly SinglePoint[] {
  return components.flatMap((component) => {
    const ended = capabilities.filter(({ cutSets }) =>
      cutSets.some((set) => set.length === 1 && set[0] === component.id),
    );
    return ended.length === 0 ? [] : [{ component, capabilities: ended.map(({ capability }) => capability) }];
  });
}

/** Finds components in the drawing by their ID, or by kind and place. */
export function weakPointsOf(analysis: FaultAnalysis) {
  const found = singlePointsOf(analysis);
  const points = found.map(({ component }) => component);
  const forUsers = new Set(
    found.filter(({ capabilities }) => capabilities.some(isForUsers)).map(({ component }) => component.id),
  );
  const byId = new Map(analysis.components.map((component) => [component.id, component]));
  const worst = (weak: readonly FaultComponent[]): Weakness => {
    const own = weak.filter(({ distributed }) => !distributed);
    if (own.length === 0) return weak.length > 0 ? "distributed" : "none";
    return own.some(({ id }) => forUsers.has(id)) ? "single" : "reserve";
  };

  /** Returns the IDs of the components that contain a site. Data centres have no box in the picture, so they are shown on their sites. */
  const around = (site: string): Set<string> => {
    const ids = new Set<string>();
    for (const component of analysis.components) {
      if (component.site !== site) continue;
      for (let id = component.within; id !== undefined && !ids.has(id); id = byId.get(id)?.within) ids.add(id);
    }
    return ids;
  };
  return {
    of: (id: string): Weakness => worst(points.filter((point) => point.id === id)),
    ofKind: (kind: FaultComponent["kind"]): Weakness => worst(points.filter((point) => point.kind === kind)),
    ofSite: (site: string, kinds: readonly FaultComponent["kind"][]): Weakness => {
      const enclosing = around(site);
      return worst(
        points.filter(({ id, kind, site: own }) => kinds.includes(kind) && (own === site || enclosing.has(id))),
      );
    },
    ofLink: (from: string, to: string): Weakness =>
      worst(
        points.filter(({ kind, id }) => kind === "link" && [`link/${from}/${to}`, `link/${to}/${from}`].includes(id)),
      ),
  };
}
