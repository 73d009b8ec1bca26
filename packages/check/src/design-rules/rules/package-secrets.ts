import { formatPath, holdsSecret, isSecretSetting, maskArguments } from "@holdfast/fleet";
import { packageObjects } from "../package-workloads.ts";
import type { DesignRule, Path } from "../rule.ts";

export const packageSecrets: DesignRule = {
  id: "package-secrets",
  severity: "error",
  requirements: ["R94", "R120"],
  asks: "Packages, patches and arguments contain no plain-text secrets. They refer to Secrets in the clusters.",
  why: "Rendered manifests are stored in Git. Also, a chart that generates a password creates a different one for each deployment and site.",
  *check(fleet) {
    for (const { path, name, objects } of packageObjects(fleet)) {
      for (const object of objects) {
        const { kind, metadata } = object;
        if (kind === "Secret") {
          if (isEmpty(object["data"]) && isEmpty(object["stringData"])) continue;
          yield {
            path,
            message: `${name} contains the Secret ${metadata.name} with its values`,
            hint: "Create the Secret in the clusters, and set its name in the chart's values. The key is often called existingSecret.",
          };
        } else if (kind !== "CustomResourceDefinition") {
          for (const place of secretPlaces(object, [])) {
            yield {
              path,
              message: `the ${kind} ${metadata.name} of ${name} contains what looks like a secret in ${place}`,
              hint: "Store it in a Secret, and read it with valueFrom.secretKeyRef or from a mounted file.",
            };
          }
        }
      }
    }
    for (const [index, { name, args, patch = {} }] of fleet.application.components.entries()) {
      for (const place of secretPlaces({ args, patch }, [])) {
        yield {
          path: ["application", "components", index],
          message: `${name} contains what looks like a secret in ${place}`,
          hint: "Refer to a Kubernetes Secret under `secrets`. The container gets it as an environment variable, which arguments can use as $(NAME).",
        };
      }
    }
  },
};

function isEmpty(data: unknown): boolean {
  return Object.keys(data ?? {}).length === 0;
}

type Fields = Readonly<Record<string, unknown>>;

/** Describes where an object contains secrets, without their values. */
function* secretPlaces(value: unknown, path: Path): Iterable<string> {
  if (typeof value === "string") {
    const key = String(path.at(-1));
    // Elsewhere, keys such as `token` and `secret` contain the name of a Secret.
    const isNamed = path[0] === "data" || /pass(?:word|wd|phrase)$/i.test(key);
    if (holdsSecret(value) || (isNamed && isSecretSetting(key, value))) yield formatPath(path);
  } else if (Array.isArray(value) && value.every((item) => typeof item === "string")) {
    // In a command line, an option and its value are two items.
    if (maskArguments(value).some((item, index) => item !== value[index])) yield formatPath(path);
  } else if (typeof value === "object" && value !== null) {
    const { name, value: set } = value as Fields;
    const isVariable = typeof name === "string" && typeof set === "string";
    if (isVariable && (isSecretSetting(name, set) || holdsSecret(set))) yield `the variable ${name}`;
    else
      for (const [key, inner] of Object.entries(value))
        yield* secretPlaces(inner, [...path, Array.isArray(value) ? Number(key) : key]);
  }
}
