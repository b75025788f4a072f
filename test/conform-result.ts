/** The library's `conform`, for tests that inspect its result whether or not the log passes. */
import { type CheckItem, type ConformResult, conform } from "../src/index.ts";
import { resultOf } from "./outcome.ts";

export const conformResult: typeof conform = (...given) => resultOf(conform(...given));

/** The checks that fail, apart from the one that every log fails which exceeds a size without `grow`. */
export const doubtsOf = ({ checks }: { readonly checks: readonly CheckItem[] }): readonly CheckItem[] =>
  checks.filter(({ name, verdict }) => !["holds", "not requested"].includes(verdict) && name !== "no guessed size");

/** The verdict, followed by the rules of the warnings and of the other doubts, if the guessed sizes are right. */
export function outcomeOf(result: ConformResult): string {
  const doubts = doubtsOf(result);
  if (doubts.length === 0) return "accepted";
  return [result.verdict, ...(result.verdict === "unknown" ? doubts.flatMap(({ rule }) => rule ?? []) : [])].join(" ");
}
