/** The statistics and the JSON document for the walks of a definition with `system`, with the fields of any simulation. */
import type { Options } from "../../../../conformance/protocol/definition/index.ts";
import type { Conclusion } from "../../checks/conclusion.ts";
import { jsonDocument } from "../../verdict/json.ts";
import { assumptionFields } from "../code/assumptions.ts";
import { type ComparisonResult, reportedKind, roundedSeconds } from "../compare/comparison.ts";
import { systemFields } from "../compare/system-verdict.ts";

export interface WalkedSize {
  /** The entry of the definition's `sizes`, which is empty for its own size. */
  readonly set: NonNullable<Options["set"]>;
  readonly result: ComparisonResult;
}

/** `from` is the first seed. Every run is checked against the model, and every call is an operation. */
export function walkStatistics(walked: readonly WalkedSize[], from: number) {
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

export function walkedSizesJson(walked: readonly WalkedSize[], from: number, conclusion: Conclusion): string {
  const { set, result } = walked.at(-1)!;
  const { code, file, model, limit, again, system } = result;
  const kind = reportedKind({ ...result, failing: walked.flatMap((one) => one.result.failing ?? []) });
  const { failure, coverage } = system!;
  const violation = failure && {
    ...{ seed: coverage.seed, set, again, kind: "model", rule: failure.rule },
    title: failure.explanation.title,
    steps: failure.explanation.rows,
    differences: failure.explanation.differences,
    reasons: failure.explanation.notes.map(({ text }) => text),
  };
  return jsonDocument([], [], conclusion, {
    simulated: {
      ...{ code, file, model: model.name, verdict: kind === "holds" ? "kept" : kind, from, stopped: limit },
      ...walkStatistics(walked, from),
      seconds: roundedSeconds(walked.reduce((sum, one) => sum + (one.result.seconds ?? 0), 0)),
      ...{ missing: [], warnings: [], system: systemFields(system!), violation },
    },
  });
}
