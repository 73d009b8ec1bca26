import type { DesignRule } from "../rule.ts";

/** Names that suggest storage for many clients: file shares and cluster file systems. */
const SHARED_CLASS = /(?:^|[-_.])(?:azurefile|file|nfs|smb|cifs|efs|ceph-?fs|gluster(?:fs)?|rwx|shared)(?:$|[-_.])/i;
const SHARED_PLACE = /^(?:nfs|smb|cifs|file):\/\/|^\\\\[^\\]/i;

export const sharedStorage: DesignRule = {
  id: "shared-storage",
  severity: "warning",
  requirements: ["R74", "R75", "R76"],
  asks: "Components and stores don't use storage shared between sites or pods. Databases replicate their own data.",
  why: "A Hub's storage isn't copied to other Hubs, so a file share is lost with its site. Databases can be corrupted on file shares.",
  example: {
    broken: "storage: { size: 128Gi, className: azurefile-csi }",
    fixed: "storage: { size: 128Gi, className: managed-standard }",
  },
  *check({ stores, application }) {
    for (const [index, { name, storage }] of stores.entries()) {
      if (storage.className === undefined || !SHARED_CLASS.test(storage.className)) continue;
      yield {
        path: ["stores", index, "storage", "className"],
        message: `${name} may be slow or get corrupted, because ${storage.className} looks like a file share`,
        hint: "Use a storage class with disks (ReadWriteOnce), for example managed-standard.",
      };
    }
    for (const [index, { name, configuration, args }] of application.components.entries()) {
      const path = ["application", "components", index];
      const texts = [
        ...Object.entries(configuration).map(([key, text]) => ({ text, at: [...path, "configuration", key] })),
        ...args.map((text, position) => ({ text, at: [...path, "args", position] })),
      ];
      for (const { text, at } of texts) {
        if (!SHARED_PLACE.test(text)) continue;
        yield {
          path: at,
          message: `${name} uses a file share, which isn't available at other sites`,
          hint: "Store the data in one of the fleet's stores.",
        };
      }
    }
  },
};
