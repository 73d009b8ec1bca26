import type { Component } from "./application.ts";
import type { Fleet } from "./fleet.ts";
import type { PostgresqlStore, Store } from "./stores.ts";

/**
 * Returns the store whose primary determines where the component's migration and cron jobs run. Excludes MongoDB, because holdfast doesn't know its
 * primary.
 */
export function primaryStoreOf(
  { stores }: { readonly stores: readonly Store[] },
  { connectsTo }: Pick<Component, "connectsTo">,
): PostgresqlStore | undefined {
  const byName = new Map(stores.map((store) => [store.name, store]));
  return connectsTo
    .map((name) => byName.get(name))
    .find((store): store is PostgresqlStore => store?.engine === "postgresql");
}

/** Returns the names of the stores whose primary determines where cron jobs run. */
export function cronJobStores(fleet: Pick<Fleet, "stores" | "application">): readonly string[] {
  const following = fleet.application.components.filter(({ cronJobs }) =>
    cronJobs.some(({ sites }) => sites === "primary"),
  );
  return [...new Set(following.flatMap((component) => primaryStoreOf(fleet, component)?.name ?? []))].sort();
}
