import { lstatSync } from "node:fs";
import { join } from "node:path";
import { HoldfastError } from "@holdfast/fleet/base";

/**
 * Throws if the path of a rendered file contains a symbolic link, which could lead outside the folder. `root` itself may be a link, because the
 * user named it.
 */
export class LinkGuard {
  readonly #root: string;
  readonly #safe = new Set<string>();

  constructor(root: string) {
    this.#root = root;
  }

  check(path: string): void {
    const parts = path.split("/");
    for (let length = 1; length <= parts.length; length += 1) {
      const above = parts.slice(0, length).join("/");
      if (this.#safe.has(above)) continue;
      const stat = lstatSync(join(this.#root, above), { throwIfNoEntry: false });
      if (stat === undefined) return;
      if (stat.isSymbolicLink()) throw isLink(join(this.#root, above));
      if (stat.isDirectory()) this.#safe.add(above);
    }
  }
}

function isLink(path: string): HoldfastError {
  return new HoldfastError([
    {
      code: "output-unwritable",
      message: `${path} is a symbolic link, where a rendered file should be`,
      hint: "Remove the link: holdfast writes only inside the folder given with --out.",
    },
  ]);
}
