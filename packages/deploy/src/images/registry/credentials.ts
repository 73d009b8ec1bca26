import { spawn } from "node:child_process";
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { HoldfastError } from "@holdfast/fleet/base";

/** Credentials from `docker login`: a user name and password, or a refresh token. */
export type Credentials =
  | { readonly kind: "password"; readonly username: string; readonly password: string }
  | { readonly kind: "refresh-token"; readonly token: string };

interface DockerConfig {
  readonly auths?: Readonly<Record<string, Entry>>;
  readonly credHelpers?: Readonly<Record<string, string>>;
  readonly credsStore?: string;
}
interface Entry {
  readonly auth?: string;
  readonly identitytoken?: string;
  readonly username?: string;
  readonly password?: string;
}

/** Reads a registry's credentials from Docker's configuration or credential helper. */
export async function credentialsFor(host: string): Promise<Credentials | undefined> {
  const file = join(process.env["DOCKER_CONFIG"] ?? join(homedir(), ".docker"), "config.json");
  const config = await readConfig(file);
  const keys = host === "docker.io" ? ["https://index.docker.io/v1/", "docker.io"] : [host, `https://${host}`];
  const helper = keys.map((key) => config.credHelpers?.[key]).find((name) => name !== undefined) ?? config.credsStore;
  if (helper !== undefined) return runCredentialHelper(helper, keys[0] ?? host);
  const entry = keys.map((key) => config.auths?.[key]).find((found) => found !== undefined);
  return entry && fromEntry(entry);
}

async function readConfig(file: string): Promise<DockerConfig> {
  let content;
  try {
    content = await readFile(file, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return {};
    throw new HoldfastError([{ code: "file-unreadable", message: `cannot read ${file}: ${(error as Error).message}` }]);
  }
  try {
    return JSON.parse(content) as DockerConfig;
  } catch {
    // The parser's message would quote the file, which holds passwords.
    throw new HoldfastError([
      { code: "file-unreadable", message: `${file} isn't JSON`, hint: "Correct it, or remove it and log in again." },
    ]);
  }
}

function fromEntry({ auth, identitytoken, username, password }: Entry): Credentials | undefined {
  if (identitytoken !== undefined) return { kind: "refresh-token", token: identitytoken };
  if (username !== undefined && password !== undefined) return { kind: "password", username, password };
  const [, name, secret] = /^([^:]*):(.*)$/s.exec(Buffer.from(auth ?? "", "base64").toString()) ?? [];
  return name === undefined || secret === undefined
    ? undefined
    : { kind: "password", username: name, password: secret };
}

/** The protocol of https://github.com/docker/docker-credential-helpers: the host on stdin, JSON on stdout. */
async function runCredentialHelper(name: string, host: string): Promise<Credentials | undefined> {
  const program = `docker-credential-${name}`;
  const child = spawn(program, ["get"], { stdio: ["pipe", "pipe", "pipe"] });
  const ended = new Promise<number | null>((resolve, reject) => child.on("error", reject).on("close", resolve));
  child.stdin.on("error", () => undefined).end(host);
  const outputs = Promise.all([text(child.stdout), text(child.stderr)]);
  try {
    const [code, [out, err]] = await Promise.all([ended, outputs]);
    if (code === 0) {
      const { Username, Secret } = JSON.parse(out) as { readonly Username: string; readonly Secret: string };
      return Username === "<token>"
        ? { kind: "refresh-token", token: Secret }
        : { kind: "password", username: Username, password: Secret };
    }
    if (/credentials not found/i.test(out + err)) return undefined;
    throw new Error(`it exited with code ${code ?? "none"}`);
  } catch (cause) {
    // Omit the helper's output, which may contain the password.
    const reason = cause instanceof SyntaxError ? "its output isn't JSON" : (cause as Error).message;
    throw new HoldfastError(
      [
        {
          code: "registry-login",
          message: `${program}, Docker's credential helper, returned no credentials for ${host}: ${reason}`,
          hint: `Log in again (docker login ${host}), or install ${program}.`,
        },
      ],
      { cause },
    );
  }
}
