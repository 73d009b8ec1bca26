import type { ClusterCheck } from "../cluster-check.ts";

const SHOWN = 5;

export const applyPermission: ClusterCheck = {
  id: "apply-permission",
  severity: "error",
  asks: "Your login has all permissions that a deployment needs.",
  why: "If a deployment is refused half-way, a site runs a mix of two versions.",
  *evaluate({ denied, kubectl }) {
    if (denied.length === 0) return;
    const more = denied.length > SHOWN ? ` and ${denied.length - SHOWN} more` : "";
    yield {
      message: `your login lacks permissions to deploy the fleet (missing: ${denied.slice(0, SHOWN).join(", ")}${more})`,
      hint: `Ask an administrator for the permissions, for example: ${kubectl} create clusterrolebinding holdfast-deployer --clusterrole cluster-admin --user "$(${kubectl} auth whoami -o jsonpath='{.status.userInfo.username}')"`,
    };
  },
};
