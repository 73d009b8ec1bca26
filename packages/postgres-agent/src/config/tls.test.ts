import { expect, it } from "vitest";
import { makeTlsFiles } from "../testing/tls-files.ts";
import { expiryOf, problemOf } from "./tls.ts";

it("refuses a valid certificate that is followed by a damaged one", () => {
  const files = makeTlsFiles(["127.0.0.1"]);
  expect(problemOf(files)).toBeUndefined();
  const certificate = `${files.certificate}\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n`;
  expect(problemOf({ ...files, certificate })).toContain("not in PEM format");
});

it.each([
  { lifetime: "5 years", validFrom: "2025-12-31", renewBy: "2030-10-02" },
  { lifetime: "80 days", validFrom: "2030-10-12", renewBy: "2030-12-11" },
])(
  "warns in time about a certificate that is valid for $lifetime, but not from its first day",
  ({ validFrom, renewBy }) => {
    expect(expiryOf({ validFrom, validTo: "2030-12-31" }).renewBy).toContain(renewBy);
  },
);
