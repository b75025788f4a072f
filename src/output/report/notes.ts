/** What stands under a verdict, so that it never looks like more than it is: what was not looked at, or not decided. */
import type { Job, JobResult } from "../../checker/checker/index.ts";
import { type Verdict, verdictKind } from "../../checker/counterexample/index.ts";
import { type Model, namedOrders } from "../../language/ir/index.ts";
import { simulationTexts } from "./simulation.ts";
import { plural } from "./text/numbers.ts";
import type { Paint } from "./text/paint.ts";
import { wrap } from "./text/width.ts";
import { lineName } from "./verdict/remarks.ts";

export interface Footnote {
  readonly text: string;
  readonly style: "faint" | "warning" | "bad";
}

/** As far as it decides what is news. */
export interface NoteRequest {
  readonly only?: readonly string[];
  readonly symmetry?: string;
}

const faint = (text: string): Footnote => ({ text, style: "faint" });
const warning = (text: string): Footnote => ({ text, style: "warning" });

export const footnoteLines = (notes: readonly Footnote[], paint: Paint, width: number): readonly string[] =>
  notes.flatMap(({ text, style }) => wrap(text, width - 4, "  ").map((line) => `  ${paint[style](line)}`));

export function footnotesOf(result: JobResult, { only = [], symmetry }: NoteRequest): readonly Footnote[] {
  const { job, verdict, simulation, expectation } = result;
  // That only the expected violation was looked for is news where there is none.
  const isAskedFor = verdict.findings.length > 0 && only.length === 0 && !job.configuration.checks;
  // Who asks for symmetry wants to know why there is none; who does not, has JSON.
  const refused = symmetry === "auto" ? (verdict.symmetry?.refused ?? []) : [];
  return [
    ...(simulation ? simulationTexts(job.model, simulation).map(faint) : []),
    ...(isAskedFor ? [] : wantedNotes(job)),
    ...openNotes(verdict),
    ...memoryNotes(verdict),
    ...refused.map(({ type, reason }) => faint(`no symmetry${type === undefined ? "" : ` of ${type}`}: ${reason}`)),
    ...modelNotes(job.model),
    ...(expectation || job.wanted ? [] : nothingStated(job.model, verdict)),
    ...scenarioNotes(result),
  ];
}

export const wantedNotes = ({ wanted }: Job): readonly Footnote[] =>
  wanted
    ? [faint(`looked at only: ${wanted.join(", ")}${wanted.includes("deadlock") ? "" : " (not at deadlock)"}`)]
    : [];

/** Properties that what bounds cut could decide, or that are too large. */
function openNotes({ limit, properties }: Verdict): readonly Footnote[] {
  const open = properties.filter(({ verdict }) => verdict === "unknown");
  if ((limit !== "bounds" && limit !== "formula") || open.length === 0) return [];
  return [warning(`open: ${open.map(({ name }) => name).join(", ")}`)];
}

function memoryNotes({ limit, outOfMemoryAt }: Verdict): readonly Footnote[] {
  const advice = "`--memory` sets how much the search may use";
  if (outOfMemoryAt === undefined) return limit === "memory" ? [warning(advice)] : [];
  const restart = `memory ran out after ${plural(outOfMemoryAt, "state")}, and the search restarted without recording the graph for liveness`;
  return [(limit === undefined ? faint : warning)(`${restart}; ${advice}`)];
}

/**
 * What runs in the order of names although it should have none, each axiom that the model says it does not satisfy, and each
 * part that a variant leaves out.
 */
export function modelNotes(model: Model): readonly Footnote[] {
  const loops = namedOrders(model).map(({ what, span }) => `${what} (${lineName(span, model.path)})`);
  return [
    ...(loops.length === 0 ? [] : [`in the order of names, with too many others to compare: ${loops.join(", ")}`]),
    ...model.exceptions.map((item) => `except ${item.axiom} of ${item.theory}: ${item.because}`),
    ...model.removed.map((item) => `without ${item.name} of ${item.model}: ${item.because}`),
  ].map(warning);
}

/** Says of a model that holds without stating anything what that means. */
function nothingStated(model: Model, verdict: Verdict): readonly Footnote[] {
  const stated = [model.properties, model.behaviours.properties, model.runs, model.exceptions];
  if (verdictKind(verdict) !== "holds" || stated.some((items) => items.length > 0)) return [];
  return [faint("it states nothing: deadlocks, model errors and assertions are looked for")];
}

function scenarioNotes({ job, runs }: JobResult): readonly Footnote[] {
  const failed = runs.filter(({ failure }) => failure).length;
  if (failed > 0) return [{ text: `${failed} of ${plural(runs.length, "scenario")} failed`, style: "bad" }];
  if (runs.length > 0) return [faint(`${plural(runs.length, "scenario")} passed`)];
  if (job.runsLeftOut === 0) return [];
  return [faint(`${plural(job.runsLeftOut, "scenario")} left out: written for the file's own settings`)];
}
