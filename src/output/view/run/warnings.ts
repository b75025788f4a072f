/** Adds the warnings of a run to the web UI data of its results. */
import { severityOf } from "../../../base/source/index.ts";
import {
  acceptedText,
  checkOfWarning,
  failureCauses,
  openWarnings,
  untestedText,
  type Warning,
} from "../../report/index.ts";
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
    .map((one) => ({ ...diagnosticData(one), rule: one.rule, severity: severityOf(one), accept: one.accept }));
  const accepted = acceptedText(warnings);
  const failures = data.tone === "good" ? warnings.filter((one) => failing.includes(one)) : [];
  const untested = untestedText(failures.map(checkOfWarning));
  const verdict = `${data.name} ${untested ? `is not fully tested: ${untested}` : `has not passed: ${failureCauses(failures)}`}`;
  return {
    ...live,
    data: {
      ...data,
      ...(failures.length > 0 && { tone: "open", verdict }),
      notes: accepted ? [...data.notes, { text: accepted }] : data.notes,
      warnings: [...added, ...data.warnings],
    },
    files: { ...live.files, ...filesIn(added) },
  };
}
