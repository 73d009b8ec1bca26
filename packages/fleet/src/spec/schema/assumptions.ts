import * as z from "zod";
import type { ComponentKind } from "../assumptions.ts";
import { componentKinds } from "../assumptions.ts";
import * as s from "./scalars.ts";

const WHOLE = "expected availability, or mtbf and mttr together";

/** A single shape with optional keys instead of a union, so that errors point to a misspelt key instead of the whole map. */
const figure = z
  .strictObject({
    availability: s.percent().exactOptional().meta({ description: "Percentage of time that the part is available." }),
    mtbf: s.duration().exactOptional().meta({ description: "Mean time between failures." }),
    mttr: s.duration().exactOptional().meta({ description: "Mean time to repair." }),
  })
  .refine(isWhole, { error: WHOLE })
  .meta({ id: "Figure", description: "`{ availability: 99.9% }` or `{ mtbf: 60d, mttr: 4h }`." });

function isWhole({ availability, mtbf, mttr }: { availability?: number; mtbf?: number; mttr?: number }): boolean {
  if (availability !== undefined) return availability > 0 && mtbf === undefined && mttr !== 0;
  return mtbf !== undefined && mtbf > 0 && mttr !== undefined;
}

const optionalFigure = (description: string) => figure.exactOptional().meta({ description });

const figures = Object.fromEntries(
  Object.entries(componentKinds).map(([kind, description]) => [kind, optionalFigure(description)]),
) as Record<ComponentKind, ReturnType<typeof optionalFigure>>;

export const assumptions = z
  .strictObject({
    figures: z.strictObject(figures).prefault({}).meta({ description: "Failure rates of parts, if you know them." }),
    peakCpuPerSite: s.cpu().exactOptional().meta({
      description: "Peak CPU of the whole application at one site while all sites are up.",
    }),
  })
  .meta({
    id: "Assumptions",
    description: "Inputs for the availability and capacity predictions. They override holdfast's defaults.",
  });
