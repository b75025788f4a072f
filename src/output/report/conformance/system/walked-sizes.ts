/** The result of the walks of a definition with `system` as plain data, with the fields of any simulation. */

import type { Options } from "../../../../conformance/protocol/definition/index.ts";
import type { Verbosity } from "../../summary/facts.ts";
import { rounded } from "../../text/numbers.ts";
import { assumptionFields } from "../code/assumptions.ts";
import { type ComparisonResult, reportedKind } from "../compare/comparison.ts";
import { summarizeComparison } from "../compare/comparison-summary.ts";
import { type SearchesResult, searchesResult } from "../compare/searches.ts";
import { systemFields } from "../compare/system-verdict.ts";

export interface WalkedSize {
  /** The entry of the definition's `sizes`, which is empty for its own size. */
  readonly set: NonNullable<Options["set"]>;
  readonly result: ComparisonResult;
}

/** `from` is the first seed. Every run is checked against the model, and every call is an operation. */
function walkStatistics(walked: readonly WalkedSize[], from: number) {
  const sizes = walked.map(({ set, result }) => {
    const { runs, calls } = result.system!.coverage;
    return {
      set,
      runs,
      steps: calls,
      operations: calls,
      validated: Array.from({ length: runs }, (_, at) => from + at),
    };
  });
  const [{ runs, steps, operations }, { statistics }] = [sizes[0]!, walked[0]!.result];
  const neverTaken = statistics.never.filter((name) =>
    walked.every(({ result }) => result.statistics.never.includes(name)),
  );
  return { runs, steps, operations, sizes, neverTaken, ...assumptionFields(statistics) };
}

/** All sizes as one result. */
export function totalOfSizes(walked: readonly WalkedSize[]): SearchesResult {
  const results = walked.map(({ result }) => result);
  return searchesResult(
    results,
    [],
    results.reduce((sum, { seconds = 0 }) => sum + seconds, 0),
  );
}

export function walksRecord(walked: readonly WalkedSize[], from: number, verbosity?: Verbosity) {
  const { set, result } = walked.at(-1)!;
  const { code, file, model, limit, again, system } = result;
  const total = totalOfSizes(walked);
  const { failure, coverage } = system!;
  const violation = failure && {
    ...{ seed: coverage.seed, set, again, kind: "model", rule: failure.rule },
    title: failure.explanation.title,
    steps: failure.explanation.rows,
    differences: failure.explanation.differences,
    reasons: failure.explanation.notes.map(({ text }) => text),
  };
  return {
    ...{ code, file, model: model.name, verdict: reportedKind(total), from },
    ...(limit !== undefined && { stopped: limit }),
    ...walkStatistics(walked, from),
    ...{ seconds: rounded(total.seconds ?? 0), missing: [], system: systemFields(system!) },
    ...(violation && { violation }),
    summary: summarizeComparison(total, verbosity),
  };
}
