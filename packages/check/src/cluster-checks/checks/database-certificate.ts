import type { ClusterCheck } from "../cluster-check.ts";

export const databaseCertificate: ClusterCheck = {
  id: "database-certificate",
  severity: "warning",
  asks: "The certificates of the databases are valid for at least 90 more days, or for a quarter of their lifetime if that is less.",
  why: "Standbys and applications reject a server with an expired certificate.",
  *evaluate({ objects }) {
    for (const { store, daysLeft } of objects.certificates ?? []) {
      yield {
        severity: daysLeft < 0 ? "error" : "warning",
        message: `the certificate of ${store} ${daysLeft < 0 ? "has expired" : `expires in ${daysLeft} days`}`,
        hint: `Run \`holdfast rotate --store ${store}\`. If you or cert-manager manage the Secret ${store}-tls, renew it there.`,
      };
    }
  },
};
