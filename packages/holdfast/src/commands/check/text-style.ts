import type { Colors } from "picocolors/types";

export interface TextStyle {
  readonly colors: Colors;
  /** Maximum line width. Words are never split, so a long word can exceed it. */
  readonly columns: number;
}
