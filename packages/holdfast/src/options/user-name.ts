import { hostname, userInfo } from "node:os";

/** Returns the current user's name. In a container, the user often has only a UID. */
export function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return `user-${process.getuid?.() ?? "unknown"}`;
  }
}

/** Identifies this command in locks on clusters: `alice@laptop (process 4711)`. */
export function commandOwner(): string {
  return `${userName()}@${hostname()} (process ${process.pid})`;
}
