import { requiredSecrets } from "@holdfast/deploy/manifests";
import type { Fleet, SiteName } from "@holdfast/fleet";

/** Variables of the stages that create a site's Secrets first. */
export function siteValues(fleet: Fleet, site: SiteName) {
  return {
    SITE: site,
    FILL_SECRETS: requiredSecrets(fleet, site).length === 0 ? "" : `access/${site}/fill-secrets.sh`,
  };
}
