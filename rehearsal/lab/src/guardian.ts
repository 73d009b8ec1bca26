import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import script from "./guardian.sh" with { type: "text" };

/** Cleans up if the supervisor is killed with SIGKILL. Watches everything below `folder` (absolute, without links) until `dismiss` is called. */
export function startGuardian(folder: string): { dismiss(): void } {
  const guardian: ChildProcess = spawn("/bin/sh", ["-c", script, "holdfast-guardian", folder], {
    cwd: "/",
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
    env: { PATH: "/usr/local/bin:/usr/bin:/bin" },
  });
  guardian.stdin?.on("error", () => undefined);
  guardian.unref();
  return {
    dismiss: () => {
      guardian.kill("SIGKILL");
    },
  };
}
