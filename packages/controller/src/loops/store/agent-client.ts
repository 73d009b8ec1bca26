import type { ControlledFleet, PostgresqlStore, SiteName } from "@holdfast/fleet";
import { AGENT_PORT, secretNames, serverName } from "@holdfast/fleet/cluster-objects";
import type { Cluster } from "@holdfast/kubernetes";
import type {
  AgentAddress,
  DatabaseConnector,
  DatabaseControl,
  DatabaseState,
  DesiredDatabase,
} from "../../ports/index.ts";

/** Client for the agent of this site's database. It uses the pod's current address, and the token and certificate authority from the store's Secret. */
export class AgentClient implements DatabaseControl {
  readonly #namespace: string;
  readonly #store: PostgresqlStore;
  readonly #site: SiteName;
  readonly #ports: { readonly cluster: Cluster; readonly databases: DatabaseConnector };
  #podAddress: string | undefined;
  #agent: { readonly address: string; readonly control: DatabaseControl } | undefined;

  constructor(
    fleet: Pick<ControlledFleet, "application">,
    store: PostgresqlStore,
    site: SiteName,
    ports: { readonly cluster: Cluster; readonly databases: DatabaseConnector },
  ) {
    this.#namespace = fleet.application.namespace;
    this.#store = store;
    this.#site = site;
    this.#ports = ports;
  }

  get podAddress(): string | undefined {
    return this.#podAddress;
  }

  setPodAddress(podAddress: string | undefined): void {
    this.#podAddress = podAddress;
  }

  state(signal: AbortSignal): Promise<DatabaseState> {
    return this.#ask((agent) => agent.state(signal), signal);
  }

  setDesired(desired: DesiredDatabase, signal: AbortSignal): Promise<DatabaseState> {
    return this.#ask((agent) => agent.setDesired(desired, signal), signal);
  }

  async #ask(request: (agent: DatabaseControl) => Promise<DatabaseState>, signal: AbortSignal): Promise<DatabaseState> {
    const hadToken = this.#agent !== undefined;
    try {
      return await request(await this.#connect(signal));
    } catch (error) {
      // Keep the credentials after other errors, because the API server may be down while the lease is still being renewed.
      if ((error as { code?: unknown }).code !== "unauthorized") throw error;
      this.#agent = undefined;
      if (!hadToken) throw error;
      // The token or the authority was renewed. Without the second attempt, the database would count as unreachable and lose its endpoints for a moment.
      return await request(await this.#connect(signal));
    }
  }

  async #connect(signal: AbortSignal): Promise<DatabaseControl> {
    const address = this.#podAddress;
    if (address === undefined) throw new Error(`the pod ${this.#store.name}-0 has no address yet`);
    if (this.#agent?.address === address) return this.#agent.control;
    const control = this.#ports.databases.connect({
      host: address,
      port: AGENT_PORT,
      name: serverName(this.#store.name, this.#site),
      ...(await this.#credentials(signal)),
    });
    this.#agent = { address, control };
    return control;
  }

  async #credentials(signal: AbortSignal): Promise<Pick<AgentAddress, "token" | "authorities">> {
    const namespace = this.#namespace;
    const name = secretNames(this.#store.name).system;
    const secret = await this.#ports.cluster.get({ apiVersion: "v1", kind: "Secret", namespace, name }, signal);
    const read = (key: string): string => {
      const encoded = (secret?.["data"] as Record<string, string> | undefined)?.[key];
      if (encoded === undefined) throw new Error(`the Secret ${namespace}/${name} has no ${key}`);
      return new TextDecoder().decode(Uint8Array.from(atob(encoded), (char) => char.charCodeAt(0)));
    };
    return { token: read("agent-token"), authorities: read("ca.crt") };
  }
}
