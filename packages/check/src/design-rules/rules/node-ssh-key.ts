import { hubSitesOf } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule } from "../rule.ts";

/** Length in base64 of a 2048-bit RSA key: 279 bytes for type, exponent and modulus. */
const RSA_2048_LENGTH = 372;

/** The Hub uses API version 2020-06-01 of Compute, which requires for keyData: "at least 2048-bit and in ssh-rsa format". */
export const nodeSshKey: DesignRule = {
  id: "node-ssh-key",
  severity: "error",
  requirements: ["R20", "R118"],
  asks: "The SSH key of nodes on Azure Stack Hub is an RSA key of at least 2048 bits.",
  why: "AKS Engine accepts any key, but then the Hub's Resource Manager rejects the virtual machines.",
  example: {
    broken:
      "publicKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHTaZ1EbotZCnqQGEKeceP8qT6twoenaGJG7jiUXKz38 ratings-operators",
    fixed:
      "publicKey: ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAABAQCT5a6NrhCnn0FZSAuTFNwjwtO/h3nUoosq/SE2Xw/ZkLNxdvCcvwTdlwmyEhsn8Nmc6+DeCc+qeBqkeYutV79ctBcREolpuesOYBSjcfJGw0mFxkdpJHsMrBIyf8Mk3//DZX9nzkGbsqkJ045JTmB8lJ2hUocRsyV57li+uxeLg+e642IBWS13oGDg+nJlKFJZ0DhfBpDMHvt+r0mmwq5NyH1SIc25QFr61uiT1b6chtj9n+b3bkexJn+r9kH4gRq1C81cAL4m9FMKdJ/pouISDFPtgZhrsUkDC2PkxGgqlJj2Kr4TVUo6EQyBoUV+QFFF0UOuGF7E0OPctd1CsfHr ratings-operators",
  },
  *check(fleet) {
    for (const { site, index } of hubSitesOf(fleet)) {
      const [type = "", key = ""] = site.cluster.ssh.publicKey.split(" ");
      const path = ["sites", index, "cluster", "ssh", "publicKey"];
      const hint = "Create a key with `ssh-keygen -t rsa -b 4096`, and enter the public key here.";
      if (type !== "ssh-rsa") {
        yield {
          path,
          message: `the SSH key of ${site.name} has the type ${type}, but Azure Stack Hub supports only RSA`,
          hint,
        };
      } else if (key.length < RSA_2048_LENGTH) {
        yield {
          path,
          message: `the RSA key of ${site.name} is too short: Azure Stack Hub requires at least 2048 bits`,
          hint,
        };
      }
    }
  },
};
