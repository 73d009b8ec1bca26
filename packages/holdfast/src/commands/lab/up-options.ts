/** Options of `lab up`, as parsed by commander. */
export interface UpOptions {
  readonly port: number;
  readonly empty?: boolean;
  readonly format: "text" | "json";
}
