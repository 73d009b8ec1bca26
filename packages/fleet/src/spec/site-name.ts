import type { Brand } from "../base/index.ts";

/** A DNS label (RFC 1123), because it is part of DNS names and of names of Kubernetes objects. */
export type SiteName = Brand<string, "SiteName">;
