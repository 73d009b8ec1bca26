/** The table is part of the product, because `holdfast explain` prints it. */
export { requirements } from "@holdfast/check/design-rules";
export type { Requirement } from "@holdfast/check/design-rules";
