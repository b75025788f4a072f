/** Formats the result of checking logs key by key as an entry of `results` in the JSON document. */

import type { FailureGroup } from "../../../../traces/logs/keys/index.ts";
import { quorumFields } from "../../verdict/inferred-quorums.ts";
import { parametersJson } from "../../verdict/json.ts";
import { keysVerdict } from "./keys-checks.ts";
import {
  type ExampleStep,
  exampleHints,
  exampleReasons,
  exampleSteps,
  type KeysReport,
  keyTotals,
} from "./keys-examples.ts";
import { assumedFaultsOf, keysRemarks } from "./keys-remarks.ts";
import { skippedMessages } from "./keys-text.ts";
import { warningsJson } from "./remarks.ts";
import { sizesJson } from "./sizes.ts";
import { formatLocation } from "./trace-json.ts";
import { neverTaken, takenByName } from "./trace-lines.ts";

/** The keys that fail for one cause. */
export interface KeyFailures {
  readonly kind: "rejected" | "invariant" | "assertion";
  /** Set if the keys are `rejected` because they do not finish, as the mapping's `deadline` or `complete` requires. */
  readonly isOverdue?: true;
  readonly cause: string;
  /** The guard, property or statement in the model, as `file:line`. */
  readonly source?: string;
  /** Every key that fails for this cause. If the events have no keys, the only key is `""`. */
  readonly keys: readonly string[];
  /** For each of `keys`, the line at which it fails, as `file:line`. */
  readonly lines: readonly string[];
  /** The key with the fewest events before its failure. The last of `steps` fails. */
  readonly example: {
    readonly key: string;
    readonly steps: readonly ExampleStep[];
    readonly reasons: readonly string[];
    readonly hints: readonly string[];
  };
}

const byReason = (lists: ReadonlyMap<string, readonly string[]>) =>
  [...lists].map(([reason, keys]) => ({ reason, keys }));

const failuresJson = (report: KeysReport, group: FailureGroup): KeyFailures => ({
  kind: group.cause.kind,
  ...(group.example.failure.overdue && { isOverdue: true }),
  cause: group.cause.text,
  ...(group.cause.span && { source: formatLocation(group.cause.span) }),
  keys: [...group.keys.keys()],
  lines: [...group.keys.values()].map(({ file, line }) => `${file.path}:${line}`),
  example: {
    key: group.example.key,
    steps: exampleSteps(report, group),
    reasons: exampleReasons(group, Infinity).map((line) => line.trim()),
    hints: exampleHints(report, group),
  },
});

export function keysJson(report: KeysReport) {
  const { paths, conformance } = report;
  const { fitted, log, results, stop } = conformance;
  const skipped = skippedMessages(report);
  return {
    file: paths[0] ?? "",
    files: paths,
    model: fitted.whole.name,
    ...quorumFields(fitted.whole),
    config: "log",
    params: parametersJson(fitted.whole),
    verdict: keysVerdict(report),
    ...(stop && { stopped: stop }),
    input: {
      lines: log.lines,
      used: log.used,
      skipped: skipped.reduce((sum, { lines }) => sum + lines, 0),
      damaged: log.damaged,
      skippedMessages: skipped,
      ...(log.emptyFiles.length > 0 && { emptyFiles: log.emptyFiles }),
      ...(log.unusedFaults > 0 && { unusedFaults: log.unusedFaults }),
    },
    ...(log.timeUnits.length > 0 && { timeUnits: log.timeUnits }),
    events: log.events,
    keys: keyTotals(report),
    failures: results.failures.map((group) => failuresJson(report, group)),
    undecided: byReason(results.undecided),
    furthestFailures: results.furthestFailures.map((group) => failuresJson(report, group)),
    unchecked: byReason(results.unchecked),
    unfinished: results.unfinished,
    ...warningsJson(keysRemarks(report)),
    assumedFaults: assumedFaultsOf(report),
    excusedWithFaults: results.excusedWithFaults,
    reordered: { keys: results.reordered.size, lag: results.neededLag },
    reorderedKeys: [...results.reordered.keys()],
    sortedByTime: results.sortedByTime,
    interleaved: results.interleaved,
    assumedCopies: results.assumedCopies,
    sharedVersions: results.sharedVersions,
    repeated: results.repeated,
    missingVersions: results.missingVersions,
    ...sizesJson(fitted, conformance),
    taken: Object.fromEntries(takenByName({ fitted, path: results })),
    neverTaken: neverTaken({ fitted, path: results }),
  };
}
