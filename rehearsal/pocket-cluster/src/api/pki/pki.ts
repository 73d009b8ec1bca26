import { createPrivateKey, generateKeyPairSync, X509Certificate } from "node:crypto";
import type { KeyObject } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { createCertificate } from "@holdfast/deploy/x509";
import type { KeyPair, Subject } from "@holdfast/deploy/x509";

export interface PkiOptions {
  /** `<dataDir>/pki`. Created with mode 0700 if missing. Its files have mode 0600. */
  readonly directory: string;
  /** Cluster name, used in the CA's subject. */
  readonly clusterName: string;
  /** DNS names and addresses that the server's certificate is valid for. */
  readonly serverNames: readonly string[];
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

interface ClientCertificateRequest {
  /** User name, stored in the subject's CN. */
  readonly user: string;
  /** The user's groups, such as `system:masters`, stored in the subject's O fields. */
  readonly groups?: readonly string[];
  /** Default: one year. */
  readonly validForMs?: number;
}

/** A cluster's own certificate authority, its server's certificate and the key that signs service-account tokens. */
export interface Pki {
  /** The CA certificate that clients must trust, in PEM. */
  readonly authorityCertificate: string;
  readonly tokenKey: KeyObject;
  /** Returns the server certificate. Reissues it if the names changed or less than a third of its lifetime is left. */
  serverCertificate(): KeyPair;
  issueClientCertificate(request: ClientCertificateRequest): KeyPair;
}

const DAY_MS = 86_400_000;
const AUTHORITY_VALID_MS = 3650 * DAY_MS;
const LEAF_VALID_MS = 365 * DAY_MS;
/** Backdate certificates to allow for clock skew. */
const BACKDATE_MS = 300_000;

/** Loads the authority from `directory`, or creates it. A restarted cluster keeps its identity. */
export function openPki(options: PkiOptions): Pki {
  const { directory, now } = options;
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const authoritySubject: Subject = [
    ["O", "pocket-cluster"],
    ["CN", `${options.clusterName}-ca`],
  ];
  const authority = readPair(directory, "ca") ?? writePair(directory, "ca", createAuthority(authoritySubject, now()));
  const issuer = { subject: authoritySubject, key: createPrivateKey(authority.privateKey) };
  const serverNames = [...new Set(options.serverNames)];

  const issue = (subject: Subject, usage: "server" | "client", validForMs: number, names: readonly string[]): KeyPair =>
    createCertificate({
      subject,
      usage,
      issuer,
      alternativeNames: names,
      notBefore: now() - BACKDATE_MS,
      notAfter: Math.min(now() + validForMs, Date.parse(new X509Certificate(authority.certificate).validTo)),
    });

  return {
    authorityCertificate: authority.certificate,
    tokenKey: openTokenKey(directory),
    serverCertificate: () => {
      const kept = readPair(directory, "server");
      if (kept !== undefined && serves(kept, authority, serverNames, now())) return kept;
      return writePair(directory, "server", issue([["CN", "kube-apiserver"]], "server", LEAF_VALID_MS, serverNames));
    },
    issueClientCertificate: ({ user, groups = [], validForMs = LEAF_VALID_MS }) =>
      issue([...groups.map((group) => ["O", group] as const), ["CN", user]], "client", validForMs, []),
  };
}

function createAuthority(subject: Subject, now: number): KeyPair {
  return createCertificate({
    subject,
    usage: "authority",
    notBefore: now - BACKDATE_MS,
    notAfter: now + AUTHORITY_VALID_MS,
  });
}

function serves(pair: KeyPair, authority: KeyPair, names: readonly string[], now: number): boolean {
  const certificate = new X509Certificate(pair.certificate);
  return (
    Date.parse(certificate.validTo) - now > LEAF_VALID_MS / 3 &&
    certificate.verify(new X509Certificate(authority.certificate).publicKey) &&
    certificate.checkPrivateKey(createPrivateKey(pair.privateKey)) &&
    names.every((name) => (isIP(name) === 0 ? certificate.checkHost(name) : certificate.checkIP(name)) !== undefined)
  );
}

function openTokenKey(directory: string): KeyObject {
  const file = join(directory, "service-account.key");
  const kept = readIfPresent(file);
  if (kept !== undefined) return createPrivateKey(kept);
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writePrivate(file, privateKey.export({ type: "pkcs8", format: "pem" }).toString());
  return privateKey;
}

function readPair(directory: string, name: string): KeyPair | undefined {
  const certificate = readIfPresent(join(directory, `${name}.crt`));
  const privateKey = readIfPresent(join(directory, `${name}.key`));
  return certificate === undefined || privateKey === undefined ? undefined : { certificate, privateKey };
}

/** Writes the key first. After a crash between the writes, `readPair` treats the pair as missing, or a renewed pair fails verification. */
function writePair(directory: string, name: string, pair: KeyPair): KeyPair {
  writePrivate(join(directory, `${name}.key`), pair.privateKey);
  writePrivate(join(directory, `${name}.crt`), pair.certificate);
  return pair;
}

/** Write and rename, so that a crash can't leave a partial key. */
function writePrivate(file: string, text: string): void {
  const aside = `${file}.new`;
  writeFileSync(aside, text, { mode: 0o600 });
  renameSync(aside, file);
}

function readIfPresent(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}
