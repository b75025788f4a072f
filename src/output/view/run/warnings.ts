/** Adds the warnings of a run to the web UI data of its results. */
import { acceptedText, openWarnings, plural, type Warning } from "../../report/index.ts";
import type { LiveResult } from "./data.ts";
import { diagnosticData, filesIn } from "./line-ranges.ts";

/** `warnings` concern this result, and those in `failing` fail it. A report on code or logs already shows its own. */
export function withWarnings(
  live: LiveResult,
  warnings: readonly Warning[],
  failing: readonly Warning[] = [],
): LiveResult {
  const { data } = live;
  const added = openWarnings(warnings)
    .filter(({ listedIn }) => listedIn !== "report")
    .map((one) => ({ ...diagnosticData(one), rule: one.rule }));
  const accepted = acceptedText(warnings);
  const failures = data.tone === "good" ? warnings.filter((one) => failing.includes(one)).length : 0;
  return {
    ...live,
    data: {
      ...data,
      ...(failures > 0 && { tone: "bad", verdict: `${data.verdict}, but has ${plural(failures, "warning")}` }),
      notes: accepted ? [...data.notes, { text: accepted }] : data.notes,
      warnings: [...added, ...data.warnings],
    },
    files: { ...live.files, ...filesIn(added) },
  };
}
