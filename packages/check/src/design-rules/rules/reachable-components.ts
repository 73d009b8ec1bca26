import { gatewayOf } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";

export const reachableComponents: DesignRule = {
  id: "reachable-components",
  severity: "warning",
  requirements: ["R14", "R36", "R141"],
  asks: "Every component and store is used: by users, or by another component.",
  why: "Network policies only allow the connections listed in `connectsTo`. A component that isn't listed can't be reached, or isn't needed.",
  example: { broken: "connectsTo: []", fixed: "connectsTo: [ratings-db]" },
  *check({ application: { components }, stores }) {
    const exposed = (index: number) => components[index]?.exposure !== undefined;
    if (!components.some((component, index) => exposed(index) || component.service === "load-balancer")) {
      yield {
        path: ["application", "components"],
        severity: "error",
        message: "users can't reach the application, because no component is exposed",
        hint: "Add to the frontend: exposure: { port: ..., paths: [/] }",
      };
    }
    const used = new Set(components.flatMap((component) => component.connectsTo));
    const gateways = new Set(stores.map(gatewayOf));
    for (const [index, { name, ports, service }] of components.entries()) {
      // A gateway isn't in the fleet file, so its store is reported instead.
      if (gateways.has(name)) continue;
      if (ports.length === 0 || exposed(index) || service === "load-balancer" || used.has(name)) continue;
      yield {
        path: ["application", "components", index, "name"],
        message: `${name} has a port, but neither users nor other components can connect to it`,
        hint: "Add it to `connectsTo` of the components that need it, or expose it.",
      };
    }
    for (const [index, store] of stores.entries()) {
      const { name } = store;
      if (used.has(gatewayOf(store) ?? name)) continue;
      yield {
        path: ["stores", index, "name"],
        message: `no component uses the store ${name}`,
        hint: `Add it to the component that needs it: connectsTo: [${name}]`,
      };
    }
  },
};
