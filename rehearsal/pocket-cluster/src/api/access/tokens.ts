import { randomUUID } from "node:crypto";
import type { KeyObject } from "node:crypto";
import type { KubeObject, ObjectStore } from "../../store/index.ts";
import { signedTokens } from "./signed-tokens.ts";
import type { User } from "./user.ts";

/** The issuer and the default audience of service-account tokens. */
export const ISSUER = "https://kubernetes.default.svc.cluster.local";
/** Issuer of the tokens stored in Secrets. */
const SECRET_ISSUER = "kubernetes/serviceaccount";

interface TokenRequest {
  readonly namespace: string;
  readonly serviceAccount: string;
  /** Defaults to the API server's audience. */
  readonly audiences?: readonly string[];
  /** Defaults to one hour. The TokenRequest API requires at least ten minutes. */
  readonly expirationSeconds?: number;
  /** The token is valid only while this pod exists. */
  readonly pod?: { readonly name: string; readonly uid: string };
}

interface IssuedToken {
  readonly token: string;
  /** Expiry time in Unix milliseconds. */
  readonly expiresAt: number;
}

interface SecretTokenRequest {
  readonly namespace: string;
  readonly serviceAccount: { readonly name: string; readonly uid: string };
  /** The token is valid only while this Secret exists. */
  readonly secret: string;
}

export interface ServiceAccountTokens {
  /** Throws `ApiError` 404 when there is no such service account. */
  issue(request: TokenRequest): IssuedToken;
  /** Issues a token that doesn't expire. */
  issueForSecret(request: SecretTokenRequest): string;
  /** Returns the user of a token that is valid for one of `audiences` (default: the API server's). */
  authenticate(
    token: string,
    audiences?: readonly string[],
  ): { readonly user: User; readonly audiences: readonly string[] } | undefined;
}

/** Claims of Kubernetes' bound service-account tokens. */
interface BoundClaims {
  readonly iss: typeof ISSUER;
  readonly sub: string;
  readonly aud: readonly string[];
  readonly iat: number;
  readonly nbf: number;
  readonly exp: number;
  readonly jti: string;
  readonly "kubernetes.io": {
    readonly namespace: string;
    readonly serviceaccount: { readonly name: string; readonly uid: string };
    readonly pod?: { readonly name: string; readonly uid: string };
  };
}

/** Claims of the tokens in Secrets of type kubernetes.io/service-account-token. */
interface SecretClaims {
  readonly iss: typeof SECRET_ISSUER;
  readonly sub: string;
  readonly "kubernetes.io/serviceaccount/namespace": string;
  readonly "kubernetes.io/serviceaccount/secret.name": string;
  readonly "kubernetes.io/serviceaccount/service-account.name": string;
  readonly "kubernetes.io/serviceaccount/service-account.uid": string;
}

/** Issues and verifies service account tokens. Every verification checks that the account still exists. */
export function serviceAccountTokens(key: KeyObject, store: ObjectStore, now: () => number): ServiceAccountTokens {
  const tokens = signedTokens<BoundClaims | SecretClaims>(key);

  const find = (resource: string, namespace: string, name: string): KubeObject => {
    const type = store.findType("", "v1", resource);
    if (type === undefined) throw new Error(`the store doesn't serve ${resource}`);
    return store.get({ type, namespace, name });
  };
  const findIfExists = (resource: string, namespace: string, name: string): KubeObject | undefined => {
    try {
      return find(resource, namespace, name);
    } catch {
      return undefined;
    }
  };
  const exists = (
    resource: string,
    namespace: string,
    reference: { readonly name: string; readonly uid: string },
  ): boolean => findIfExists(resource, namespace, reference.name)?.metadata.uid === reference.uid;

  const boundUser = (claims: BoundClaims): User | undefined => {
    const seconds = now() / 1000;
    const { namespace, serviceaccount, pod } = claims["kubernetes.io"];
    if (seconds < claims.nbf || seconds >= claims.exp) return undefined;
    if (!exists("serviceaccounts", namespace, serviceaccount)) return undefined;
    if (pod !== undefined && !exists("pods", namespace, pod)) return undefined;
    return {
      ...userOf(claims.sub, namespace, serviceaccount.uid),
      extra: {
        "authentication.kubernetes.io/credential-id": [`JTI=${claims.jti}`],
        ...(pod === undefined
          ? {}
          : {
              "authentication.kubernetes.io/pod-name": [pod.name],
              "authentication.kubernetes.io/pod-uid": [pod.uid],
            }),
      },
    };
  };
  const secretUser = (claims: SecretClaims, token: string): User | undefined => {
    const namespace = claims["kubernetes.io/serviceaccount/namespace"];
    const uid = claims["kubernetes.io/serviceaccount/service-account.uid"];
    const account = { name: claims["kubernetes.io/serviceaccount/service-account.name"], uid };
    const secret = findIfExists("secrets", namespace, claims["kubernetes.io/serviceaccount/secret.name"]);
    // The token was replaced or revoked.
    const held = (secret?.["data"] as { readonly token?: string } | undefined)?.token ?? "";
    if (Buffer.from(held, "base64").toString() !== token) return undefined;
    return exists("serviceaccounts", namespace, account) ? userOf(claims.sub, namespace, uid) : undefined;
  };

  return {
    issue: ({ namespace, serviceAccount, audiences = [ISSUER], expirationSeconds = 3600, pod }) => {
      const account = find("serviceaccounts", namespace, serviceAccount);
      const issuedAt = Math.floor(now() / 1000);
      const expiresAt = issuedAt + expirationSeconds;
      const token = tokens.sign({
        iss: ISSUER,
        sub: subjectOf(namespace, serviceAccount),
        aud: audiences,
        iat: issuedAt,
        nbf: issuedAt,
        exp: expiresAt,
        jti: randomUUID(),
        "kubernetes.io": {
          namespace,
          serviceaccount: { name: serviceAccount, uid: account.metadata.uid },
          ...(pod === undefined ? {} : { pod }),
        },
      });
      return { token, expiresAt: expiresAt * 1000 };
    },

    issueForSecret: ({ namespace, serviceAccount, secret }) =>
      tokens.sign({
        iss: SECRET_ISSUER,
        sub: subjectOf(namespace, serviceAccount.name),
        "kubernetes.io/serviceaccount/namespace": namespace,
        "kubernetes.io/serviceaccount/secret.name": secret,
        "kubernetes.io/serviceaccount/service-account.name": serviceAccount.name,
        "kubernetes.io/serviceaccount/service-account.uid": serviceAccount.uid,
      }),

    authenticate: (token, audiences = [ISSUER]) => {
      const claims = tokens.read(token);
      if (claims === undefined) return undefined;
      const isBound = claims.iss === ISSUER;
      // A token from a Secret has no audience, and is valid for the API server.
      const matchingAudiences = (isBound ? claims.aud : [ISSUER]).filter((audience) => audiences.includes(audience));
      if (matchingAudiences.length === 0) return undefined;
      const user = isBound ? boundUser(claims) : secretUser(claims, token);
      return user === undefined ? undefined : { user, audiences: matchingAudiences };
    },
  };
}

function subjectOf(namespace: string, serviceAccount: string): string {
  return `system:serviceaccount:${namespace}:${serviceAccount}`;
}

function userOf(name: string, namespace: string, uid: string): User {
  const groups = ["system:serviceaccounts", `system:serviceaccounts:${namespace}`, "system:authenticated"];
  return { name, uid, groups };
}
