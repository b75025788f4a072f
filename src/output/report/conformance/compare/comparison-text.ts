/** Formats the verdict of searches of code as text, with their traces and warnings. */
import type { Checked } from "../../checks/checked.ts";
import { type Evidence, fileStyle, type TextStyle, verdictText } from "../../summary/text.ts";
import { codeWarningLines } from "../code/code-warnings.ts";
import { formatDivergence } from "../code/divergence.ts";
import type { ComparisonResult } from "./comparison.ts";
import { summarizeComparison, undecidedTraceOf } from "./comparison-summary.ts";
import { type SearchesResult, searchAlone } from "./searches.ts";
import { systemOrigin } from "./system-verdict.ts";

export function comparisonEvidence({ results, totals }: SearchesResult, { paint, width }: TextStyle): Evidence {
  const format = (
    trace: Parameters<typeof formatDivergence>[0] | undefined,
    options: Parameters<typeof formatDivergence>[1],
  ) => (trace ? [formatDivergence(trace, options, paint, width).join("\n")] : []);
  return {
    traces: results.flatMap((result) => {
      const { explanation, system, design } = result;
      return [
        ...format(explanation, { origin: system && systemOrigin(system) }),
        ...(system?.findings ?? [])
          .slice(1)
          .flatMap(({ failure, seed }) => format(failure.explanation, { origin: `seed ${seed}` })),
        ...format(undecidedTraceOf(result), { isUndecided: true }),
        ...format(design?.violation?.trace, { origin: "in the model", actionsHeading: "" }),
      ];
    }),
    messages: codeWarningLines(totals.warnings, paint, width),
  };
}

/** The report of one search, for a file. */
export function searchDetails(result: ComparisonResult): string {
  const total = searchAlone(result);
  return verdictText(summarizeComparison(total), comparisonEvidence(total, fileStyle), fileStyle);
}

/** The checks of one search, with its report and its time for JUnit and SARIF. */
export const checksWithDetails = (result: ComparisonResult): readonly Checked[] =>
  result.checks.map((check, at) => ({
    ...check,
    details: () => searchDetails(result),
    ...(at === 0 && { seconds: result.seconds }),
  }));
