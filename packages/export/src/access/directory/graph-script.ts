import type { Group } from "@holdfast/fleet";
import { shellScript } from "../../syntax/index.ts";
import createGroups from "./create-groups.sh" with { type: "text" };

/** Renders the script that creates the groups in Azure AD. It uses Microsoft Graph, because Resource Manager can't create groups. */
export function graphScript(groups: readonly Group[]): string {
  return shellScript(createGroups, {
    NAMES: groups.map(({ name }) => name),
    create_groups: groups.map((group) => ["group", group.name, filterFor(group), bodyFor(group)]),
    add_members: groups.flatMap(({ name, includes }) => includes.map((other) => ["member", name, other])),
  });
}

/** OData escapes quotes by doubling them. */
function filterFor({ name }: Group): string {
  return `displayName eq '${name.replaceAll("'", "''")}'`;
}

function bodyFor(group: Group): string {
  return JSON.stringify({
    displayName: group.name,
    description: group.purpose,
    mailEnabled: false,
    mailNickname: nicknameOf(group.name),
    securityEnabled: true,
  });
}

/** Graph requires a nickname even for groups without mail: up to 64 characters that are valid in an email address. */
export function nicknameOf(name: string): string {
  const nickname = name.replaceAll(/[^A-Za-z0-9]+/g, "-").replaceAll(/^-|-$/g, "");
  return (nickname === "" ? "group" : nickname).slice(0, 64);
}
