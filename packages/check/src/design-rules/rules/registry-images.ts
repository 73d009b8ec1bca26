import type { DesignRule } from "../rule.ts";
import { DOCKER_HUB, endpointOfUrl, registryOf } from "../hosts.ts";

const DOCKER_HUB_NAMES = [DOCKER_HUB, "index.docker.io", "registry-1.docker.io"];

export const registryImages: DesignRule = {
  id: "registry-images",
  severity: "advice",
  requirements: ["R24", "R26"],
  asks: "All images come from the fleet's own registry, which mirrors public images.",
  why: "A site can only start if all its registries are available. Docker Hub also limits the number of pulls.",
  example: {
    broken: "image: docker.io/contoso/ratings-web:1.0.0",
    fixed: "image: registry.enclave.example/ratings-web:1.0.0",
  },
  *check({ application, registry }) {
    const own = endpointOfUrl(registry.server).host;
    for (const [index, { name, image }] of application.components.entries()) {
      const { host } = registryOf(image);
      if (host === own) continue;
      const dockerHub = DOCKER_HUB_NAMES.includes(host);
      yield {
        path: ["application", "components", index, "image"],
        severity: dockerHub ? "warning" : "advice",
        message: dockerHub
          ? `${name} comes from Docker Hub, which may rate-limit image pulls after a site fails`
          : `${name} comes from ${host}, not from the fleet's registry ${own}`,
        hint: `Copy the image to ${own}, and use it from there.`,
        related: [{ path: ["registry", "server"], message: "the registry of the fleet" }],
      };
    }
  },
};
