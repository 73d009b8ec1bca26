import { HoldfastError } from "@holdfast/fleet/base";

/** Converts file system errors to problems. */
export function writable<T>(out: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException;
    if (error instanceof HoldfastError || code === undefined) throw error;
    const reason = reasons[code] ?? code;
    throw new HoldfastError(
      [
        {
          code: "output-unwritable",
          message: `cannot render into ${out}: ${path ?? out}: ${reason}`,
          hint: "Choose another folder with --out, or correct its permissions.",
        },
      ],
      { cause: error },
    );
  }
}

const reasons: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EPERM: "permission denied",
  EROFS: "the file system is read-only",
  ENOSPC: "the disk is full",
  ENOTDIR: "it is not a folder",
  EISDIR: "it is a folder",
};
