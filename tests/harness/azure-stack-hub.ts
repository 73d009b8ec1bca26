import { randomUUID } from "node:crypto";
import { createServer } from "node:http";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { connect, isIP } from "node:net";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { writeFileSync } from "node:fs";
import { openPki } from "@holdfast/pocket-cluster/api";

export interface Machine {
  readonly name: string;
  readonly id: string;
  readonly tags: Readonly<Record<string, string>>;
}

interface Reply {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
}

interface HubOptions {
  /** `seattle.azurestack.contoso.com` */
  readonly name: string;
  /** Folder for the Hub's certificate authority. */
  readonly folder: string;
  readonly baseImage: string;
  /** Called after each change, so that fake programs can see the machines. */
  readonly changed?: (machines: readonly Machine[]) => void;
}

/**
 * A fake Azure Stack Hub with the metadata, login and Resource Manager APIs that AKS Engine uses. Programs reach it
 * through `HTTPS_PROXY`, so that they use the Hub's real names. It also fakes the cluster's API server, where each machine is a ready node
 * without pods.
 */
export class AzureStackHub {
  readonly #options: HubOptions;
  readonly #machines = new Map<string, Machine>();
  readonly #deployments = new Map<string, unknown>();
  readonly #proxy: Server;
  readonly #authority: string;
  readonly #tls;
  /** Gets its certificate from the deployment. */
  readonly #kubernetes = createTlsServer((request, response) => void this.#answer(request, response));
  /** Requests that this fake doesn't implement. They fail the test. */
  readonly unknown: string[] = [];
  readonly asked: string[] = [];
  /** Machines that the subscription's quota allows. */
  machinesMax = Infinity;

  constructor(options: HubOptions) {
    this.#options = options;
    const hosts = ["management", "portal", "login"].map((host) => `${host}.${options.name}`);
    const pki = openPki({
      directory: join(options.folder, "pki"),
      clusterName: "hub",
      serverNames: [...hosts, "login.microsoftonline.com"],
      now: Date.now,
    });
    this.#authority = join(options.folder, "authority.crt");
    writeFileSync(this.#authority, pki.authorityCertificate);
    const { certificate, privateKey } = pki.serverCertificate();
    this.#tls = createTlsServer({ cert: certificate, key: privateKey }, (request, response) => {
      void this.#answer(request, response);
    });
    this.#proxy = createServer((_request, response) => response.writeHead(405).end());
    this.#proxy.on("connect", ({ url = "" }, client) => {
      const isCluster = isIP(new URL(`https://${url}`).hostname) !== 0;
      const { port } = (isCluster ? this.#kubernetes : this.#tls).address() as AddressInfo;
      const server = connect(port, "127.0.0.1", () => {
        client.write("HTTP/1.1 200 OK\r\n\r\n");
        server.pipe(client).pipe(server);
      });
      client.on("error", () => server.destroy());
      server.on("error", () => client.destroy());
    });
  }

  async start(): Promise<void> {
    for (const server of [this.#tls, this.#kubernetes, this.#proxy])
      await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  }

  stop(): void {
    for (const server of [this.#proxy, this.#tls, this.#kubernetes]) server.close().closeAllConnections();
  }

  /** Environment variables that direct a program to this Hub. */
  get environment(): Readonly<Record<string, string>> {
    const { port } = this.#proxy.address() as AddressInfo;
    return { HTTPS_PROXY: `http://127.0.0.1:${port}`, SSL_CERT_FILE: this.#authority };
  }

  get machines(): readonly Machine[] {
    return [...this.#machines.values()];
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    let text = "";
    for await (const chunk of request.setEncoding("utf8")) text += String(chunk);
    const { pathname } = new URL(request.url ?? "", "https://hub");
    const line = `${request.method ?? ""} ${request.headers.host ?? ""}${pathname}`;
    this.asked.push(line);
    const reply = this.#reply(request.method ?? "", pathname, text) ?? {
      status: 404,
      body: { error: { code: "NotFound", message: line } },
    };
    if (reply.status === 404) this.unknown.push(line);
    response.writeHead(reply.status ?? 200, { "content-type": "application/json", ...reply.headers });
    response.end(reply.body === undefined ? "" : JSON.stringify(reply.body));
  }

  #reply(method: string, path: string, text: string): Reply | undefined {
    const { name } = this.#options;
    const login = "https://login.microsoftonline.com";
    if (path.startsWith("/api/v1/")) return this.#cluster(path);
    if (path === "/metadata/endpoints") {
      return {
        body: {
          galleryEndpoint: `https://gallery.${name}/`,
          graphEndpoint: "https://graph.windows.net/",
          portalEndpoint: `https://portal.${name}/`,
          authentication: { loginEndpoint: `${login}/`, audiences: [`https://management.${name}/audience`] },
        },
      };
    }
    if (path.endsWith("/openid-configuration")) {
      const tenant = path.split("/")[1] ?? "";
      return {
        body: {
          issuer: `${login}/${tenant}/v2.0`,
          authorization_endpoint: `${login}/${tenant}/oauth2/v2.0/authorize`,
          token_endpoint: `${login}/${tenant}/oauth2/v2.0/token`,
        },
      };
    }
    if (path === "/common/discovery/instance") {
      return {
        body: { tenant_discovery_endpoint: `${login}/${TENANT}/v2.0/.well-known/openid-configuration`, metadata: [] },
      };
    }
    if (path.endsWith("/token")) {
      return { body: { token_type: "Bearer", expires_in: 3600, ext_expires_in: 3600, access_token: "a-token" } };
    }
    const [, resource = ""] = /^\/subscriptions\/[^/]+(.*)$/.exec(path) ?? [];
    return path.startsWith("/subscriptions/") ? this.#resource(method, resource.toLowerCase(), text) : undefined;
  }

  #cluster(path: string): Reply | undefined {
    const [kind, name] = path.split("/").slice(3);
    if (kind === "pods") return { body: { apiVersion: "v1", kind: "PodList", items: [] } };
    if (kind !== "nodes") return undefined;
    const items = this.machines.map((machine) => readyNode(machine.name));
    return { body: name === undefined ? { apiVersion: "v1", kind: "NodeList", items } : readyNode(name) };
  }

  /** `path` is relative to the subscription, and lowercase because Resource Manager ignores case. */
  #resource(method: string, path: string, text: string): Reply | undefined {
    if (path === "") {
      // Clients first send a request without a token, to discover the login directory.
      const at = `Bearer authorization_uri="https://login.microsoftonline.com/${TENANT}", error="invalid_token"`;
      return {
        status: 401,
        headers: { "www-authenticate": at },
        body: { error: { code: "AuthenticationFailed", message: "" } },
      };
    }
    if (path === "/providers") return { body: { value: PROVIDERS.map((namespace) => registered(namespace)) } };
    if (path.startsWith("/providers/microsoft.compute/locations/")) return this.#image(path);
    const [, group = "", below = ""] = /^\/resourcegroups\/([^/]+)(.*)$/.exec(path) ?? [];
    if (below === "")
      return { body: { id: path, name: group, location: "seattle", properties: { provisioningState: "Succeeded" } } };
    if (below === "/providers/microsoft.compute/virtualmachines") return { body: { value: this.machines.map(shown) } };
    const [type, name = ""] = below.split("/").slice(3);
    if (type === "virtualmachines") return this.#machine(method, name);
    if (method === "DELETE" && (type === "networkinterfaces" || type === "disks")) return { status: 204 };
    const [, deployment] = /^\/providers\/microsoft\.resources\/deployments\/([^/]+)$/.exec(below) ?? [];
    if (deployment === undefined) return undefined;
    return method === "PUT"
      ? this.#deploy(deployment, JSON.parse(text) as Deployment)
      : { body: this.#deployments.get(deployment) };
  }

  #machine(method: string, name: string): Reply | undefined {
    const machine = this.#machines.get(name);
    if (machine === undefined) return undefined;
    if (method !== "DELETE") return { body: shown(machine) };
    this.#machines.delete(name);
    this.#options.changed?.(this.machines);
    return { status: 204 };
  }

  /** Returns the same base image for every SKU. */
  #image(path: string): Reply {
    const { baseImage } = this.#options;
    const name = path.endsWith("/versions") ? [{ name: baseImage }] : { name: path.split("/").at(-1) };
    return path.endsWith("/versions") || path.endsWith(baseImage)
      ? { body: name }
      : { status: 404, body: { error: { code: "NotFound" } } };
  }

  #deploy(name: string, { properties }: Deployment): Reply {
    const wanted = machinesOf(properties);
    const isNew = ({ name: machine }: Machine) => !this.#machines.has(machine);
    const error = { code: "QuotaExceeded", message: `the subscription has room for ${this.machinesMax} machines` };
    if (this.#machines.size + wanted.filter(isNew).length > this.machinesMax) return { status: 409, body: { error } };
    for (const machine of wanted) this.#machines.set(machine.name, this.#machines.get(machine.name) ?? machine);
    const pem = (parameter: string) => Buffer.from(String(properties.parameters[parameter]?.value), "base64");
    this.#kubernetes.setSecureContext({ cert: pem("apiServerCertificate"), key: pem("apiServerPrivateKey") });
    const body = { id: `/deployments/${name}`, name, properties: { provisioningState: "Succeeded", outputs: {} } };
    this.#deployments.set(name, body);
    this.#options.changed?.(this.machines);
    return { status: 201, body };
  }
}

const TENANT = "bbbbbbbb-cccc-dddd-eeee-ffffffffffff";
const PROVIDERS = ["Microsoft.Compute", "Microsoft.Storage", "Microsoft.Network"];
const registered = (namespace: string) => ({ namespace, registrationState: "Registered" });

interface Deployment {
  readonly properties: {
    readonly template: {
      readonly resources: readonly { readonly type: string; readonly tags?: Readonly<Record<string, string>> }[];
      readonly variables: Readonly<Record<string, unknown>>;
      readonly parameters: Readonly<Record<string, { readonly defaultValue?: unknown }>>;
    };
    readonly parameters: Readonly<Record<string, { readonly value?: unknown }>>;
  };
}

/** Derives a pool's machine names from the prefix and offset in AKS Engine's template variables. */
function machinesOf({ template, parameters }: Deployment["properties"]): readonly Machine[] {
  const valueOf = (variable: string): unknown => {
    const value = template.variables[variable];
    const [, parameter] = /^\[parameters\('(\w+)'\)\]$/.exec(String(value)) ?? [];
    return parameter === undefined
      ? value
      : (parameters[parameter]?.value ?? template.parameters[parameter]?.defaultValue);
  };
  return template.resources
    .filter(({ type }) => type === "Microsoft.Compute/virtualMachines")
    .flatMap(({ tags = {} }) => {
      const pool = tags["poolName"] ?? "";
      const [prefix, count, offset] = ["VMNamePrefix", "Count", "Offset"].map((part) => valueOf(pool + part));
      const own = { poolName: pool, orchestrator: String(valueOf("orchestratorNameVersionTag")) };
      return Array.from({ length: Number(count) - Number(offset) }, (_, index) => {
        const name = `${String(prefix)}${Number(offset) + index}`;
        return { name, id: randomUUID(), tags: { ...own, resourceNameSuffix: name.split("-")[2] ?? "" } };
      });
    });
}

function readyNode(name: string): object {
  return {
    apiVersion: "v1",
    kind: "Node",
    metadata: { name },
    status: { conditions: [{ type: "Ready", status: "True" }] },
  };
}

function shown({ name, id, tags }: Machine): object {
  const storageProfile = { osDisk: { osType: "Linux", name: `${name}-disk`, managedDisk: {} } };
  const networkProfile = { networkInterfaces: [{ id: `/interfaces/${name}` }] };
  return {
    name,
    id: `/machines/${name}`,
    tags,
    location: "seattle",
    properties: { vmId: id, provisioningState: "Succeeded", storageProfile, networkProfile },
  };
}
