import type { Problem } from "@holdfast/fleet/base";

/** Converts a connection error to a problem with a next step. */
export function connectionProblem(host: string, error: unknown): Problem {
  const { code = "", message } = causeOf(error);
  if (/CERT|SIGNATURE|ISSUER|ERR_TLS/.test(code))
    return {
      code: "registry-untrusted",
      message: `the certificate of ${host} isn't trusted: ${message}`,
      hint: "If your organisation has its own CA, specify its certificate: export NODE_EXTRA_CA_CERTS=/path/to/ca.crt",
    };
  if (code === "EPROTO" || code.startsWith("ERR_SSL"))
    return {
      code: "registry-unreachable",
      message: `${host} doesn't speak TLS`,
      hint: "If it is a test registry without TLS, add --plain-http.",
    };
  if (code === "ENOTFOUND" || code === "EAI_AGAIN")
    return {
      code: "registry-unreachable",
      message: `can't resolve the host ${host.replace(/:\d+$/, "")}`,
      hint: "Check the name and the DNS server. Behind a proxy, set HTTPS_PROXY.",
    };
  return {
    code: "registry-unreachable",
    message: `${host} can't be reached: ${message}`,
    hint: "Check the address and the network. Behind a proxy, set HTTPS_PROXY.",
  };
}

/** Returns the root cause. undici nests errors, and a host with several addresses produces one error for each. */
function causeOf(error: unknown): { readonly code?: string | undefined; readonly message: string } {
  let deepest = error as NodeJS.ErrnoException;
  for (let depth = 0; depth < 5; depth++) {
    const next: unknown = deepest instanceof AggregateError ? deepest.errors[0] : deepest.cause;
    if (!(next instanceof Error)) break;
    deepest = next;
  }
  return deepest;
}

/** Retry broken connections. Unknown hosts, refused connections and untrusted certificates are permanent errors. */
export function isTransient(error: unknown): boolean {
  const { code = "" } = causeOf(error);
  return !/^(?:ENOTFOUND|ECONNREFUSED|EPROTO|ABORT_ERR)$|CERT|SIGNATURE|ISSUER|^ERR_/.test(code);
}

interface Refusal {
  readonly host: string;
  /** The failed operation, for example "push to team/holdfast-controller". */
  readonly action: string;
  readonly status: number;
  readonly body: string;
}

/** Converts a registry's error response to a problem with a next step. */
export function refusalProblem({ host, action, status, body }: Refusal): Problem {
  const detail = registryMessage(body);
  const answer = `${host} refused to ${action}: ${status}${detail === undefined ? "" : ` ${detail}`}`;
  if (status === 401 || status === 403)
    return {
      code: "registry-login",
      message: answer,
      hint: `Log in with an account that has this permission: docker login ${host} (or az acr login, aws ecr get-login-password).`,
    };
  if (status === 404)
    return {
      code: "image-not-found",
      message: answer,
      hint: "Check the name and the tag. Some registries require a repository to be created first.",
    };
  return {
    code: "registry-error",
    message: answer,
    hint: "Try again. If the error persists, check the registry's log and disk.",
  };
}

function registryMessage(body: string): string | undefined {
  try {
    const { errors = [] } = JSON.parse(body) as { errors?: { readonly code?: string; readonly message?: string }[] };
    return errors.map(({ code, message }) => message ?? code).find((text) => text !== undefined);
  } catch {
    return undefined;
  }
}
