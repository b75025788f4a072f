/**
 * Checks one random model with several evaluators that must agree: the interpreter, the interpreter on the formatted
 * text, and the compiled engine.
 */

import { NothingCompared } from "../../comparisons.ts";
import { type Findings, formatted, interpret, type Limits, modelIn } from "./examine.ts";
import type { Sample } from "./statistics.ts";

export interface Comparison {
  readonly sample: Sample;
  /** Empty if all evaluators agree. */
  readonly disagreements: readonly Disagreement[];
}

export interface Disagreement {
  /** The name of the evaluator: "formatted", or an engine configuration. */
  readonly who: string;
  /** One line per result field that differs. */
  readonly lines: readonly string[];
}

/** Checks the model in `text`. An exception is an internal error, and counts as a disagreement. */
export type Examiner = (text: string, limits: Limits) => Promise<Findings>;

export const interpreted: Examiner = (text, limits) => interpret(modelIn(text), limits);
export const interpretedFormatted: Examiner = (text, limits) => interpret(modelIn(formatted(text)), limits);

export async function compare(
  text: string,
  limits: Limits,
  others: Readonly<Record<string, Examiner>>,
): Promise<Comparison> {
  const findings = await interpreted(text, limits);
  const disagreements: Disagreement[] = [];
  for (const [evaluator, examine] of Object.entries(others)) {
    const lines = differences(findings, await attempted(examine, text, limits));
    if (lines.length > 0) disagreements.push({ who: evaluator, lines });
  }
  const sample: Sample = { findings, messages: /^message /m.test(text), faults: /^fault /m.test(text) };
  return { sample, disagreements };
}

async function attempted(examine: Examiner, text: string, limits: Limits): Promise<Findings | Error> {
  try {
    return await examine(text, limits);
  } catch (problem) {
    return problem instanceof Error ? problem : new Error(String(problem));
  }
}

/** Lists the differences, one per line. Throws `NothingCompared` if a search timed out. */
export function differences(expected: Findings, found: Findings | Error): string[] {
  if (found instanceof Error) return [`${found.name}: ${found.message.split("\n").slice(0, 3).join("; ")}`];
  if (expected.isCutShort || found.isCutShort) throw new NothingCompared("a search reached its time limit");
  const fields = [
    "states",
    "transitions",
    "depth",
    "cut",
    "constrained",
    "verdict",
    "about",
    "properties",
    "all",
  ] as const;
  const lines = fields.flatMap((name) =>
    expected[name] === found[name] ? [] : [`${name}: interpreter ${expected[name]}, here ${found[name]}`],
  );
  const at = expected.trace.findIndex((key, position) => key !== found.trace[position]);
  if (expected.trace.length !== found.trace.length)
    lines.push(`trace: interpreter ${expected.trace.length} states, here ${found.trace.length}`);
  else if (at >= 0)
    lines.push(`trace: state ${at + 1} differs: interpreter ${expected.trace[at]}, here ${found.trace[at]}`);
  return lines;
}
