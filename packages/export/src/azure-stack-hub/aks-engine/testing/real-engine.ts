import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { parseAllDocuments } from "yaml";
import { hubEndpoints } from "@holdfast/fleet/azure-stack-hub";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { ApiModel } from "../api-model/build-api-model.ts";

/** The real aks-engine-azurestack, if it was built: its source is public, but there are no releases for this machine. */
export const realEngine = process.env["AKS_ENGINE"];

export interface Generated {
  /** Error message. Undefined if the model was accepted. */
  readonly refusal?: string;
  /** `apimodel.json` with the program's defaults, and the template for the Hub. */
  readonly model?: Json;
  readonly template?: Json;
}

// oxlint-disable-next-line typescript/no-explicit-any -- the program's own JSON
type Json = any;

/** Caches keys, because generating them is the slowest step. The cache is per node count, which etcd's keys depend on. */
const keys = new Map<number, unknown>();

/** Runs `generate`, which works without a Hub if the model includes the endpoints. */
export function generate(site: HubSite, rendered: ApiModel): Generated {
  if (realEngine === undefined) throw new Error("set AKS_ENGINE to the path of aks-engine-azurestack");
  const folder = mkdtempSync(join(tmpdir(), "holdfast-engine-"));
  const { count } = site.cluster.controlPlane;
  try {
    const model = structuredClone(rendered) as { properties: Record<string, unknown> };
    model.properties["customCloudProfile"] = {
      ...(model.properties["customCloudProfile"] as object),
      environment: environmentOf(site),
    };
    if (keys.has(count)) model.properties["certificateProfile"] = keys.get(count);
    writeFileSync(join(folder, "in.json"), JSON.stringify(model));
    const output = join(folder, "out");
    const { status, stderr } = spawnSync(
      realEngine,
      ["generate", "--api-model", join(folder, "in.json"), "--output-directory", output],
      { cwd: folder, encoding: "utf8" },
    );
    if (status !== 0) return { refusal: /^Error: (.*)$/m.exec(stderr)?.[1] ?? stderr };
    const read = (name: string) => JSON.parse(readFileSync(join(output, name), "utf8"));
    const written = read("apimodel.json");
    keys.set(count, written.properties.certificateProfile);
    return { model: written, template: read("azuredeploy.json") };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The add-ons that cloud-init writes to a control plane's disk, for the engine's add-on manager to apply. */
export function addonManifests(template: Json): readonly Manifest[] {
  const cloudInit = template.resources.map((resource: Json) => resource.properties?.osProfile?.customData).join("\n");
  const files = cloudInit.matchAll(
    /- path: "?\/etc\/kubernetes\/addons\/(?!audit-policy).*\n(?: {2}\w.*\n)*? {2}content: !!binary \|\n {4}(.+)\n/g,
  );
  return [...files].flatMap(([, packed = ""]) =>
    parseAllDocuments(gunzipSync(Buffer.from(packed, "base64")).toString())
      .map((document) => document.toJSON() as Manifest | null)
      .filter((manifest) => manifest !== null),
  );
}

function environmentOf({ platform }: HubSite): object {
  const { portal, management, storageSuffix, vaultDnsSuffix, vmDnsSuffix } = hubEndpoints(platform);
  const audience = "https://management.contoso.example/00000000-0000-0000-0000-000000000001";
  return {
    name: "AzureStackCloud",
    managementPortalURL: `${portal}/`,
    serviceManagementEndpoint: audience,
    resourceManagerEndpoint: `${management}/`,
    activeDirectoryEndpoint: "https://login.microsoftonline.com/",
    galleryEndpoint: "https://gallery.example/",
    graphEndpoint: "https://graph.windows.net/",
    storageEndpointSuffix: storageSuffix,
    keyVaultDNSSuffix: vaultDnsSuffix,
    resourceManagerVMDNSSuffix: vmDnsSuffix,
    tokenAudience: audience,
    resourceIdentifiers: { graph: "https://graph.windows.net/" },
  };
}
