/** The library's `conform`, for tests that inspect its result whether or not the log passes. */
import { type CheckItem, type ConformResult, conform } from "../src/index.ts";
import { offeredGrow } from "./offered-grow.ts";
import { resultOf } from "./outcome.ts";

export const conformResult: typeof conform = (...given) => resultOf(conform(...given));

/** If a log exceeds a size, checks it once more with the `grow` that the verdict offers. */
export const conformWithOfferedGrow: typeof conform = async (model, logs, options) => {
  const result = await conformResult(model, logs, options);
  const grow = offeredGrow(result.report);
  return grow ? conformResult(model, logs, { ...options, grow }) : result;
};

/** The checks that fail or are undecided. */
export const doubtsOf = ({ checks }: { readonly checks: readonly CheckItem[] }): readonly CheckItem[] =>
  checks.filter(({ verdict }) => !["holds", "not requested"].includes(verdict));

/** The verdict, followed by the rules of the warnings and of the other doubts. */
export function outcomeOf(result: ConformResult): string {
  const doubts = doubtsOf(result);
  if (doubts.length === 0) return "accepted";
  return [result.verdict, ...(result.verdict === "unknown" ? doubts.flatMap(({ rule }) => rule ?? []) : [])].join(" ");
}
