import { writeFile } from "node:fs/promises";
import { connectKubeconfig } from "@holdfast/kubernetes/client";

export interface StoreUrls {
  readonly readWrite: string;
  readonly readOnly: string;
  /** The site's gateway, with `engine: documentdb`. */
  readonly mongodb?: string;
}

/** Returns the application's connection URLs for the ratings store at one site of the lab. */
export async function storeUrls({ kubeconfig }: { readonly kubeconfig: string }): Promise<StoreUrls> {
  const cluster = await connectKubeconfig(kubeconfig);
  const read = async (kind: string, name: string, part: string) =>
    ((await cluster.get({ apiVersion: "v1", kind, namespace: "ratings", name }))?.[part] ?? {}) as Record<
      string,
      string
    >;
  try {
    // A DocumentDB store's `uri` is a MongoDB connection string.
    const {
      uri = "",
      "sql-uri": sqlUri = uri,
      "read-uri": readUri = sqlUri,
      "ca.crt": authority = "",
    } = await read("Secret", "ratings-db-app", "data");
    const authorityFile = `${kubeconfig}.ratings-db-ca.crt`;
    await writeFile(authorityFile, Buffer.from(authority, "base64"));
    const urlOf = async (encoded: string) => {
      const url = new URL(Buffer.from(encoded, "base64").toString("utf8"));
      // This process isn't a pod, so it can't look up the Service's name.
      url.hostname = (await read("Service", url.hostname, "spec"))["clusterIP"] ?? "";
      // The certificate is issued for the name, not the address.
      url.search = new URLSearchParams(
        url.protocol === "mongodb:"
          ? { ...Object.fromEntries(url.searchParams), tlsAllowInvalidHostnames: "true", tlsCAFile: authorityFile }
          : { uselibpqcompat: "true", sslmode: "verify-ca", sslrootcert: authorityFile },
      ).toString();
      return url.href;
    };
    return {
      readWrite: await urlOf(sqlUri),
      readOnly: await urlOf(readUri),
      ...(uri === sqlUri ? {} : { mongodb: await urlOf(uri) }),
    };
  } finally {
    cluster.close();
  }
}
