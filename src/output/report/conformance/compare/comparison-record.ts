/** The result of `compare` as plain data. `--json` prints it as `lockstep`, the library returns it, and MCP selects from it. */

import type { Verbosity } from "../../summary/facts.ts";
import { rounded } from "../../text/numbers.ts";
import { quorumFields } from "../../verdict/inferred-quorums.ts";
import { compactBoundsText } from "../../verdict/verdict-line.ts";
import { assumptionFields } from "../code/assumptions.ts";
import { plainExplanation } from "../code/divergence.ts";
import { matchingFields } from "../code/matching-notes.ts";
import { type ComparisonResult, contractRulesOf, isNarrowed, reportedKind } from "./comparison.ts";
import { summarizeComparison } from "./comparison-summary.ts";
import { extentOf, raiseFieldOf } from "./search-extent.ts";
import type { SearchesResult } from "./searches.ts";
import { combinedStatistics, statisticsFields } from "./statistics-fields.ts";
import { systemFields } from "./system-verdict.ts";

export type ComparisonRecord = ReturnType<typeof comparisonRecord>;

/** With several searches, the fields describe the whole command, and `searches` has those of each. */
export function comparisonRecord(total: SearchesResult, verbosity?: Verbosity) {
  const { results, skipped, decisive } = total;
  const searches = [
    ...results.map((result) => ({ name: result.search?.name, ...searchRecord(result) })),
    ...skipped.map(({ name }) => ({ name, verdict: "not run" as const })),
  ];
  const { limit, reachable, fullNetworks, ...ofDecisive } = searchRecord(decisive);
  const { cutShort } = decisive;
  return {
    ...ofDecisive,
    ...totalFields(total),
    ...(cutShort && reportedKind(total) === "inconclusive" && { raise: raiseFieldOf(cutShort) }),
    ...(decisive.search && { search: decisive.search.name, searches }),
    summary: summarizeComparison(total, verbosity),
  };
}

export function searchRecord(result: ComparisonResult) {
  const { code, file, model, configuration, limit, statistics, system, seconds = 0 } = result;
  const explanation = result.explanation ?? result.design?.violation?.trace;
  const { pairs, steps, cut, unsent, never, warnings = [] } = statistics;
  return {
    ...{ code, file, model: model.name, config: configuration, verdict: reportedKind(result) },
    ...(limit !== undefined && { limit }),
    ...{ pairs, steps, cut, unsent, never },
    ...extentOf([statistics]),
    ...(system && { system: systemFields(system) }),
    ...(!result.system && {
      ...(result.statistics.growing && { growing: result.statistics.growing }),
      ...(result.statistics.isNarrowed && { narrowed: true }),
      ...(result.statistics.readings.length > 0 && { readings: result.statistics.readings }),
      ...matchingFields(result.statistics),
    }),
    ...assumptionFields(statistics),
    seconds: rounded(seconds),
    within: compactBoundsText(model, { cut }),
    ...quorumFields(model),
    ...(warnings.length > 0 && { warnings }),
    ...statisticsFields(statistics, model, contractRulesOf(result)),
    ...(explanation && { violation: plainExplanation(explanation) }),
  };
}

/** The fields that cover all searches. The others, such as `config` and `within`, describe the decisive one. */
function totalFields(total: SearchesResult) {
  const { results, decisive, limit, totals, extent, seconds = 0 } = total;
  const { warnings, ...counts } = totals;
  const all = results.flatMap(({ system, statistics }) => (system ? [] : statistics.readings));
  const readings = [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
  const combined = combinedStatistics(results.map(({ statistics }) => statistics));
  return {
    verdict: reportedKind(total),
    ...(limit !== undefined && { limit }),
    ...counts,
    ...extent,
    ...(warnings.length > 0 && { warnings }),
    ...(readings.length > 0 && { readings }),
    ...(results.some(isNarrowed) && { narrowed: true }),
    seconds: rounded(seconds),
    ...statisticsFields(combined, decisive.model, contractRulesOf(decisive)),
  };
}
