import { mkdtemp, readdir, readFile, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { Pod } from "../objects/index.ts";
import { prepareVolume } from "./volumes.ts";
import type { VolumeSources } from "./volumes.ts";

it("lets no other user of the machine read tokens, secrets and claims, whatever mode the pod asks for", async () => {
  const folder = await mkdtemp(join(tmpdir(), "pocket-volumes-"));
  const umask = process.umask(0);
  try {
    const data = { "tls.key": Buffer.from("secret") };
    const sources: VolumeSources = {
      configMap: () => data,
      secret: () => data,
      claim: () => ({ folder: join(folder, "claimed") }),
      token: () => ({ token: "a token", expiresAt: 1000 }),
    };
    const pod = { metadata: { name: "web", uid: "1" }, spec: { containers: [] } } as unknown as Pod;
    const serviceAccountToken = { path: "deep/token" };
    for (const volume of [
      { name: "token", projected: { defaultMode: 0o644, sources: [{ serviceAccountToken }] } },
      { name: "secret", secret: { secretName: "web", defaultMode: 0o777 } },
      { name: "claim", persistentVolumeClaim: { claimName: "data" } },
      { name: "empty", emptyDir: {} },
    ])
      await prepareVolume(volume, { pod } as Parameters<typeof prepareVolume>[1], folder, sources, 0);

    expect(await readFile(join(folder, "token/deep/token"), "utf8")).toBe("a token");
    for (const entry of await readdir(folder, { recursive: true })) {
      const { mode } = await stat(join(folder, entry));
      expect([entry, mode & 0o066]).toEqual([entry, 0]);
    }
    for (const name of ["token", "secret"]) expect((await stat(join(folder, name))).mode & 0o777).toBe(0o700);
  } finally {
    process.umask(umask);
    await rm(folder, { recursive: true });
  }
});
