import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { SiteContext } from "./context.ts";
import { controllerImage } from "./images.ts";
import { podSecurityContext, sealedSecurityContext } from "./pods.ts";

export const CONTACT_POD = "contacts";
export const CONTACT_LABEL = "holdfast.dev/doctor";

/**
 * A pod that tests connections from inside a cluster, prints the results, and exits. Its own namespace makes cleaning up simple. It has neither
 * logins nor secrets.
 */
export function renderContactPod(
  context: SiteContext,
  namespace: string,
  targets: readonly object[],
): readonly Manifest[] {
  const file = "/etc/holdfast/contacts.json";
  return [
    {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: {
        name: namespace,
        labels: { [CONTACT_LABEL]: "contacts", "pod-security.kubernetes.io/enforce": "restricted" },
      },
    },
    {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: CONTACT_POD, namespace },
      data: { "contacts.json": JSON.stringify(targets) },
    },
    {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: CONTACT_POD, namespace },
      spec: {
        restartPolicy: "Never",
        activeDeadlineSeconds: 60,
        automountServiceAccountToken: false,
        enableServiceLinks: false,
        securityContext: podSecurityContext(context),
        containers: [
          {
            name: CONTACT_POD,
            image: controllerImage(context.fleet.registry).image,
            env: [{ name: "CONTACTS_FILE", value: file }],
            resources: { requests: { cpu: "10m", memory: "64Mi" }, limits: { memory: "128Mi" } },
            securityContext: sealedSecurityContext,
            volumeMounts: [{ name: "contacts", mountPath: "/etc/holdfast", readOnly: true }],
          },
        ],
        volumes: [{ name: "contacts", configMap: { name: CONTACT_POD } }],
      },
    },
  ];
}
