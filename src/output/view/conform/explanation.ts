/** Converts the rows and notes of a divergence's explanation for the web UI. */
import type { DivergenceExplanation } from "../../../conformance/compare/index.ts";
import { comparedActions, repairSuggestions, splitNotes } from "../../report/conformance/index.ts";
import { emptyStep } from "../run/blank.ts";
import { labelledLines } from "../run/counterexamples.ts";
import type { RunData, StepData } from "../run/data.ts";

export function remarksOf(explanation: DivergenceExplanation, again: string | undefined): RunData["remarks"] {
  const { details, differences } = explanation;
  const { notes, optOuts } = splitNotes(explanation);
  return [
    ...notes.map(({ label, text }) => ({ label, lines: [text] })),
    ...labelledLines({
      call: details,
      differ: differences.map(({ what, code, model }) => `${what}: ${code} in the code, ${model} in the model`),
      ...repairSuggestions(explanation),
      again,
    }),
    ...optOuts.map(({ label, text }) => ({ label, lines: [text] })),
  ];
}

export const stepOf = (
  { who, what, actions, changes, sent }: DivergenceExplanation["rows"][number],
  fails = false,
): StepData => ({
  ...emptyStep,
  process: who,
  action: what,
  changes: fails
    ? [...changes, ...comparedActions(actions)]
    : [...(actions.length > 0 ? [`model: ${actions.join(", ")}`] : []), ...changes],
  messages: sent,
});
