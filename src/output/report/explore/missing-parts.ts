/** Words the warnings about the timers, listeners and actions that an exploration has never exercised. */
import { acceptEntryOf, groupBy, isMissing, type WrittenPart } from "../../../base/support/index.ts";
import { asWarning, withCommonAccepts, withRemarks } from "../../../explore/index.ts";
import type { SystemOutcome } from "../../../explore/operations/index.ts";
import { unexercisedFacts } from "../checks/account.ts";

const withLine = (part: WrittenPart, showPath: (file: string) => string): WrittenPart =>
  part.source
    ? {
        ...part,
        name: part.name.replace(/ in [^\\/]+$/, () => ` at ${showPath(part.source!.file)}:${part.source!.line}`),
      }
    : part;

/** Adds a warning for each remedy. */
export function withSettledParts(
  outcome: SystemOutcome,
  parts: readonly WrittenPart[],
  accepted: readonly unknown[],
  showPath: (file: string) => string,
): SystemOutcome {
  const missing = parts.filter(isMissing);
  const entries = [...accepted, ...new Set(missing.map(acceptEntryOf))];
  const warnings = Array.from(
    groupBy(missing, ({ hint }) => hint),
    ([hint, alike]) =>
      asWarning(`${unexercisedFacts(alike.map((part) => withLine(part, showPath)))[0]}; ${hint}`, "accept", entries),
  );
  return withRemarks({ ...outcome, parts }, withCommonAccepts([...warnings, ...outcome.remarks]));
}
