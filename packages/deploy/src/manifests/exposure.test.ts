import { describe, expect, it } from "vitest";
import { fleetNamed } from "@holdfast/export/testing/examples";
import type { IngressController } from "@holdfast/fleet";
import { renderSite } from "./index.ts";

// A test that reads a field that is not there fails by itself.
// oxlint-disable-next-line typescript/no-explicit-any
type Data = any;

const WEB = "      exposure:\n        port: http\n        paths: [/]\n";

function ratings(exposure: string, { tls = "{ kind: none }", controller = "f5-nginx" } = {}) {
  return fleetNamed("ratings", (text) =>
    text
      .replace(WEB, `      exposure: ${exposure}\n`)
      .replace("tls: { kind: none }", `tls: ${tls}\n  ingressController: ${controller}`),
  );
}
const objectsOf = (fleet: ReturnType<typeof ratings>): readonly Data[] => renderSite(fleet, fleet.sites[0]!.name);

describe("a component with several hosts", () => {
  const hosts = ["www.ratings.example", "api.ratings.example"];
  const fleet = ratings(`{ port: http, hosts: [${hosts.join(", ")}] }`, {
    tls: "{ kind: cert-manager, issuer: letsencrypt }",
  });
  const objects = objectsOf(fleet);

  it("has a route and a certificate for each", () => {
    const routes = objects.filter(({ kind, spec }) => kind === "Ingress" && spec.rules[0].http !== undefined);
    const web = routes.filter(({ spec }) => spec.rules[0].http.paths[0].backend.service.name === "ratings-web");
    expect(web.map(({ spec }) => spec.rules[0].host)).toEqual(hosts);
    const masters = objects.filter(({ kind, spec }) => kind === "Ingress" && spec.tls !== undefined);
    expect(masters.map(({ spec }) => spec.tls[0].hosts[0])).toEqual(hosts);
    expect(objects.find(({ kind }) => kind === "Certificate").spec.dnsNames).toEqual(hosts);
  });
});

describe("a component that is exposed as TCP", () => {
  const objects = objectsOf(ratings("{ port: http, protocol: tcp }"));

  it("has its port at the ingress address, which load balancers share only between Services that agree", () => {
    const [exposed, dns] = ["ratings-web-exposed", "holdfast-dns"].map((name) =>
      objects.find(({ kind, metadata }) => kind === "Service" && metadata.name === name),
    );
    expect(exposed.spec).toMatchObject({
      type: "LoadBalancer",
      loadBalancerIP: "192.0.2.10",
      externalTrafficPolicy: "Cluster",
      ports: [{ port: 8080 }],
    });
    expect(exposed.metadata.annotations).toEqual(dns.metadata.annotations);
  });

  it("has no route at the ingress controller, and is open to users", () => {
    expect(objects.some(({ kind, metadata }) => kind === "Ingress" && metadata.name === "ratings-web")).toBe(false);
    const policy = objects.find(({ kind, metadata }) => kind === "NetworkPolicy" && metadata.name === "ratings-web");
    expect(policy.spec.ingress).toContainEqual({ ports: [{ port: 8080, protocol: "TCP" }] });
  });
});

const grpc: Readonly<Record<IngressController, readonly [kind: string, annotation: string, value: string]>> = {
  "f5-nginx": ["Ingress", "nginx.org/grpc-services", "ratings-web"],
  "ingress-nginx": ["Ingress", "nginx.ingress.kubernetes.io/backend-protocol", "GRPC"],
  traefik: ["Service", "traefik.ingress.kubernetes.io/service.serversscheme", "h2c"],
};

it.each(Object.entries(grpc))("tells %s that a component speaks gRPC", (controller, [kind, annotation, value]) => {
  const tls = "{ kind: secret, secret: web-tls }";
  const objects = objectsOf(ratings("{ port: http, protocol: grpc }", { tls, controller }));
  const object = objects.find((each) => each.kind === kind && each.metadata.name === "ratings-web");
  expect(object.metadata.annotations).toMatchObject({ [annotation]: value });
});
