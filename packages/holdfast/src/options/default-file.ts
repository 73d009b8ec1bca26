/** The fleet file that `init` writes, and that commands read if no other is given. */
export const DEFAULT_FILE = "holdfast.yaml";
