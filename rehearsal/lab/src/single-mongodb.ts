import type { Component, Fleet, MongodbStore } from "@holdfast/fleet";
import { assert } from "@holdfast/fleet/base";

/**
 * Replaces a MongoDB store by one `mongod` at the first site, without users and certificates. Clients get a plain connection string in their
 * configuration instead of a Secret. `fleet` has the addresses as seen from the client's site.
 */
export function connectToSingleMongodb(fleet: Fleet): Fleet {
  const uris = new Map(
    fleet.stores.flatMap((store) => (store.engine === "mongodb" ? [[`${store.name}-app`, uriOf(store, fleet)]] : [])),
  );
  const connect = (component: Component): Component => {
    const plain = component.secrets.filter(({ secret, key }) => key === "uri" && uris.has(secret));
    return {
      ...component,
      secrets: component.secrets.filter((reference) => !plain.includes(reference)),
      configuration: {
        ...component.configuration,
        ...Object.fromEntries(plain.map(({ env, secret }) => [env, uris.get(secret) ?? ""])),
      },
    };
  };
  return {
    ...fleet,
    application: { ...fleet.application, components: fleet.application.components.map(connect) },
  };
}

function uriOf({ members, peeringPort, database }: MongodbStore, { sites }: Fleet): string {
  const host = sites.find(({ name }) => name === members[0]?.site)?.addresses.peering.dataHost;
  assert(host !== undefined, "the lab assigns every site an address for its data");
  return `mongodb://${host}:${peeringPort}/${database}`;
}
