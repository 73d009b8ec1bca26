import { expect, it } from "vitest";
import { fleetNamed } from "@holdfast/export/testing/examples";
import { renderSite } from "./index.ts";

// A test that reads a field that is not there fails by itself.
// oxlint-disable-next-line typescript/no-explicit-any
type Data = any;

function objectsAt(site: number, edit?: (text: string) => string): readonly Data[] {
  const fleet = fleetNamed("everything", edit);
  return renderSite(fleet, fleet.sites[site]!.name);
}
const migrationOf = (objects: readonly Data[]): Data =>
  objects.find(({ kind, metadata }) => kind === "Job" && metadata.labels["holdfast.dev/migration-of"] === "worker");
const namesOf = (objects: readonly Data[]) =>
  objects.filter(({ kind }) => kind === "CronJob").map(({ metadata }) => metadata.name);

it("renders a cron job only where it may run", () => {
  expect(namesOf(objectsAt(0))).toEqual(["invoices", "clean-up"]);
  expect(namesOf(objectsAt(1))).toEqual(["invoices", "clean-up", "report"]);
});

it("gives a migration a new name for each image and command, and for nothing else", () => {
  const name = (edit?: (text: string) => string): string => migrationOf(objectsAt(0, edit)).metadata.name;
  const before = name();
  expect(name((text) => text.replace("worker:2.1", "worker:2.2"))).not.toBe(before);
  expect(name((text) => text.replace("--all", "--most"))).not.toBe(before);
  expect(name((text) => text.replace("REGION: ", "PLACE: "))).toBe(before);
  expect(migrationOf(objectsAt(1)).metadata.name).toBe(before);
});

it("runs jobs in the component's pod with what its owner added, and lets its sidecars end with them", () => {
  const patch = `      migration:
        command: [/app/migrate]
      patch:
        pod:
          spec:
            volumes: [{ name: rules, configMap: { name: rules } }]
            containers:
              - { name: worker, command: [/app/start], volumeMounts: [{ name: rules, mountPath: /rules }] }
              - { name: proxy, image: "registry.example/proxy:1.0" }`;
  const objects = objectsAt(0, (text) =>
    text.replace("      migration: { command: [/app/migrate], args: [--all] }", patch),
  );
  const { spec } = migrationOf(objects).spec.template;
  expect(spec.containers).toHaveLength(1);
  expect(spec.containers[0]).toMatchObject({
    command: ["/app/migrate"],
    env: expect.arrayContaining([{ name: "REGION", value: "north" }]) as unknown,
    volumeMounts: expect.arrayContaining([{ name: "rules", mountPath: "/rules" }]) as unknown,
  });
  expect(spec.initContainers).toEqual([
    { name: "proxy", image: "registry.example/proxy:1.0", restartPolicy: "Always" },
  ]);
});

it("sends no request of the component's users to its jobs, and lets them reach its stores", () => {
  const objects = objectsAt(0, (text) =>
    text.replace("      migration:", "      ports: [{ name: http, port: 8080 }]\n      migration:"),
  );
  const { labels } = migrationOf(objects).spec.template.metadata;
  const matches = (selector: Readonly<Record<string, string>>): boolean =>
    Object.entries(selector).every(([key, value]) => labels[key] === value);
  const service = objects.find(({ kind, metadata }) => kind === "Service" && metadata.name === "worker");
  expect(matches(service.spec.selector)).toBe(false);
  const policies = objects.filter(({ kind }) => kind === "NetworkPolicy");
  const own = policies.find(({ metadata }) => metadata.name === "worker.jobs");
  expect(matches(own.spec.podSelector.matchLabels)).toBe(true);
  const store = policies.find(({ metadata }) => metadata.name === "worker.jobs.orders");
  expect(store.spec.podSelector.matchLabels["app.kubernetes.io/name"]).toBe("orders");
  expect(matches(store.spec.ingress[0].from[0].podSelector.matchLabels)).toBe(true);
});
