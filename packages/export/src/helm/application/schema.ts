import type { Fleet } from "@holdfast/fleet";
import { hasMigrations, imageValues, reachesStore } from "./values.ts";

/** JSON Schema for the chart's values. Helm uses it to reject misspelt or missing values before changing a cluster. */
export function valuesSchema({ application, traffic, ...fleet }: Fleet): unknown {
  const components = application.components.map((component): [string, unknown] => {
    const image = imageValues(component.image);
    const hasConfiguration = Object.keys(component.configuration).length > 0;
    return [
      component.name,
      closed({
        image: closed({
          repository: text("Registry and repository."),
          ...(image.tag === undefined
            ? {}
            : { tag: { ...text("An immutable tag."), pattern: "^[A-Za-z0-9_][A-Za-z0-9._-]{0,127}$" } }),
          ...(image.digest === undefined
            ? {}
            : { digest: { ...text("Digest of the image."), pattern: "^sha256:[0-9a-f]{64}$" } }),
        }),
        ...(component.replicas.kind === "fixed"
          ? { replicas: { ...whole(0), description: "Replicas at this site." } }
          : {
              autoscaling: closed({
                minReplicas: whole(1),
                maxReplicas: whole(1),
                targetCpuPercent: { ...whole(1), maximum: 100 },
              }),
            }),
        resources: {
          ...closed({
            requests: closed({ cpu: text("CPU request."), memory: text("Memory request.") }),
            limits: { ...closed({ cpu: text("CPU limit."), memory: text("Memory limit.") }), required: ["memory"] },
          }),
          description: "Resources of a pod.",
        },
        ...(hasConfiguration
          ? {
              configuration: {
                type: "object",
                additionalProperties: { type: "string" },
                description: "Non-secret environment variables.",
              },
            }
          : {}),
        ...(component.exposure?.protocol === "tcp"
          ? {
              openPort: {
                ...closed({ annotations: { type: "object" }, spec: { type: "object" } }),
                description: "Settings of the Service that exposes a TCP port at the site's address.",
              },
            }
          : {}),
        ...(component.cronJobs.length === 0
          ? {}
          : {
              cronJobs: {
                type: "array",
                items: { enum: component.cronJobs.map(({ name }) => name) },
                description: "Cron jobs that run at this site.",
              },
            }),
        ...(reachesStore({ application, traffic, ...fleet }, component)
          ? {
              storeEgress: {
                type: "array",
                items: { type: "object" },
                description: "Network policy rules for the stores, as seen from this site.",
              },
            }
          : {}),
      }),
    ];
  });
  const { tls } = traffic;
  const migrates = hasMigrations({ application, traffic, ...fleet });
  return {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: `Values of the chart ${application.name}`,
    ...closed({
      // Helm passes these to every chart.
      global: { type: "object" },
      site: { ...text("Name of the site, from its values file."), pattern: "^[a-z0-9]([a-z0-9-]*[a-z0-9])?$" },
      host: text("Host name for users."),
      ...(tls.kind === "none"
        ? {}
        : {
            tls: closed({
              secretName: text("Secret with the certificate."),
              ...(tls.kind === "cert-manager" ? { issuer: text("ClusterIssuer of the certificate.") } : {}),
            }),
          }),
      ...(migrates
        ? {
            migrate: {
              type: "boolean",
              description: "Run the migrations before new pods start. Enable this only at the primary's site.",
            },
          }
        : {}),
      components: closed(Object.fromEntries(components)),
    }),
    required: ["site", "host", ...(tls.kind === "none" ? [] : ["tls"]), ...(migrates ? ["migrate"] : []), "components"],
  };
}

/** All keys are required, and no others are allowed. */
function closed(properties: Readonly<Record<string, unknown>>) {
  return { type: "object", additionalProperties: false, required: Object.keys(properties), properties };
}

function text(description: string) {
  return { type: "string", minLength: 1, description };
}

function whole(minimum: number) {
  return { type: "integer", minimum };
}
