import type { Colors } from "picocolors/types";

export interface TextStyle {
  readonly colors: Colors;
  /** Maximum width of a line, as far as words allow. */
  readonly columns: number;
}
