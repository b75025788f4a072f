/** Finds the source lines that each step of a trace executed, in any file of the model. */

import type { Span } from "../../../base/source/index.ts";
import { executedOn, type Trace } from "../../../checker/counterexample/index.ts";
import type { Label } from "../../../checker/interpreter/index.ts";
import type { Model, Stmt } from "../../../language/ir/index.ts";
import type { LineRange } from "./data.ts";
import { lineRange } from "./line-ranges.ts";

export const linesOfSteps = (trace: Trace, model: Model): readonly (readonly LineRange[])[] =>
  executedOn(trace, model, () => []).map((executed, index) =>
    linesOfStep(
      trace.steps[index]!.label,
      executed.map(({ statement }) => statement),
    ),
  );

function linesOfStep({ action, handshake }: Label, statements: readonly Stmt[]): readonly LineRange[] {
  const spans: readonly Span[] = [
    ...(action.rounds ?? []).filter(({ body }) => body.some((one) => statements.includes(one))),
    ...(action.rounds ? [] : [action]),
    ...(handshake ? [handshake.handler] : []),
    // Statements that a variant adds, or that run on restart, are outside the span of their action.
    ...statements.flatMap<{ span: Span }>((one) => (one.kind === "call" ? [one, one.procedure] : [one])),
  ].map(({ span }) => span);
  const ranges: LineRange[] = [];
  for (const range of (spans.length > 0 ? spans : [action.span]).map(lineRange)) {
    if (!ranges.some(({ path, first, last }) => path === range.path && first <= range.first && range.last <= last))
      ranges.push(range);
  }
  return ranges;
}
