import type { ComponentKind, Fleet, SiteName } from "@holdfast/fleet";
import type { FaultComponent, Path } from "./fault-analysis.ts";
import type { Make } from "./figures.ts";
import { figuresOf } from "./figures.ts";
import type { Structure } from "./structure.ts";
import { part } from "./structure.ts";

export interface NewPart {
  readonly kind: ComponentKind;
  /** Completes the ID: `<kind>/<name>`. Parts with the same name are the same part, so sharing is detected. */
  readonly name: string;
  readonly label: string;
  readonly path: Path;
  readonly site?: SiteName;
  readonly within?: string;
  readonly count?: number;
  /** Product or provider. Default: `other`. */
  readonly make?: Make;
  readonly distributed?: boolean;
}

/** Components in the order in which they were added, which is the order of the variables in the decision diagram. */
export class Parts {
  readonly components: FaultComponent[] = [];
  readonly #assumptions: Fleet["assumptions"];
  readonly #indices = new Map<string, number>();

  constructor(assumptions: Fleet["assumptions"]) {
    this.#assumptions = assumptions;
  }

  /** Returns the index of the component, the existing one if it was added before. */
  add({ kind, name, label, path, site, within, count = 1, make = "other", distributed = false }: NewPart): number {
    const id = `${kind}/${name}`;
    const before = this.#indices.get(id);
    if (before !== undefined) return before;
    const index = this.components.length;
    this.#indices.set(id, index);
    this.components.push({
      id,
      kind,
      label,
      path,
      ...(site === undefined ? {} : { site }),
      ...(within === undefined ? {} : { within }),
      count,
      distributed,
      figures: figuresOf(kind, make, this.#assumptions),
    });
    return index;
  }

  /** Adds a single-instance component and returns its structure. */
  need(description: NewPart): Structure {
    return this.#structureOf(this.add(description));
  }

  /** Returns the same structure for the same part, so that algorithms can detect sharing. */
  readonly #structures = new Map<number, Structure>();

  #structureOf(index: number): Structure {
    const structure = this.#structures.get(index) ?? part(index);
    this.#structures.set(index, structure);
    return structure;
  }
}
