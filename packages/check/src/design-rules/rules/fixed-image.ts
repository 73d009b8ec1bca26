import { packageWorkloads } from "../package-workloads.ts";
import type { DesignRule } from "../rule.ts";

const MOVING_TAGS = new Set(["latest", "stable", "edge", "main", "master", "dev", "nightly", "current"]);

export const fixedImage: DesignRule = {
  id: "fixed-image",
  severity: "warning",
  requirements: ["R80", "R81", "R95"],
  asks: "Images have a version tag or a digest that always refers to the same image.",
  why: "With a tag such as latest, sites may run different versions, each restart may change the version, and a rollback is impossible.",
  *check(fleet) {
    for (const [index, { name, image }] of fleet.application.components.entries()) {
      const problem = problemOf(image);
      if (problem === undefined) continue;
      yield {
        path: ["application", "components", index, "image"],
        message: `${name} runs ${image} ${problem}`,
        hint: HINT,
      };
    }
    for (const { path, title, pod } of packageWorkloads(fleet)) {
      for (const { image = "" } of [...(pod.initContainers ?? []), ...pod.containers]) {
        const problem = problemOf(image);
        if (problem !== undefined) yield { path, message: `${title} runs ${image} ${problem}`, hint: HINT };
      }
    }
  },
};

const HINT = "Use a version, for example :1.0.0, or a digest, @sha256:...";

function problemOf(image: string): string | undefined {
  const tag = tagOf(image);
  if (tag === undefined) return "without a tag, which means latest, so sites may run different versions";
  return MOVING_TAGS.has(tag)
    ? `with the tag ${tag}, which may change, so sites may run different versions`
    : undefined;
}

/** Returns the tag, or the digest if there is one. `registry:5000/web` has neither. */
function tagOf(image: string): string | undefined {
  const [repository = "", digest] = image.split("@");
  if (digest !== undefined) return digest;
  const lastPart = repository.slice(repository.lastIndexOf("/") + 1);
  return lastPart.includes(":") ? lastPart.slice(lastPart.indexOf(":") + 1) : undefined;
}
