import { expect, it } from "vitest";
import { renderKubeconfig } from "./kubeconfig.ts";

interface Named {
  readonly name: string;
}
interface Config {
  readonly clusters: readonly Named[];
  readonly users: readonly Named[];
  readonly contexts: readonly (Named & { readonly context: { readonly cluster: string; readonly user: string } })[];
}

const configOf = (cluster: string): Config =>
  JSON.parse(
    renderKubeconfig({
      cluster,
      user: "admin",
      server: "https://x",
      authorityCertificate: "",
      credential: { token: "t" },
    }),
  ) as Config;

it("shares no name with another cluster's kubeconfig, so that kubectl can merge them", () => {
  const [seattle, portland] = [configOf("seattle"), configOf("portland")];
  expect(seattle.contexts).toEqual([{ name: "seattle", context: { cluster: "seattle", user: "admin@seattle" } }]);
  expect(seattle.users).toMatchObject([{ name: "admin@seattle" }]);
  for (const part of ["clusters", "users", "contexts"] as const)
    expect(seattle[part][0]!.name).not.toBe(portland[part][0]!.name);
});
