/** Formats the verdict of simulated runs as text and JSON. */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { type Conclusion, conclusionOf, undecidedCheckLines, verdictMark } from "../checks/conclusion.ts";
import { duration, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { wrap } from "../text/width.ts";
import { jsonDocument } from "../verdict/json.ts";
import { codeWarningLines } from "./code-warnings.ts";
import { codeSubject } from "./comparison.ts";
import { type SimulationReportInput, simulatedChecks } from "./simulated-checks.ts";
import { failureLines, failureTitle } from "./simulated-failure.ts";
import { firstUndecidedReason, stopText } from "./stopped-checks.ts";

export interface SimulatedRuns extends SimulationReportInput {
  readonly model: Model;
  readonly seconds: number;
  /** The command that reproduces the failing run. */
  readonly again: string;
}

/**
 * The wording of the result without layout, shared by the terminal and the web UI. The first note holds the statistics.
 */
export function simulatedRunsContent(runs: SimulatedRuns) {
  const { code, result, isModelDriven, model, from, seconds } = runs;
  const { failure, stop } = result;
  const open = firstUndecidedReason(simulatedChecks(runs));
  const verdict = failure
    ? `${codeSubject(code)} fails with seed ${failure.seed}${result.runs > 1 ? `, after ${plural(result.runs - 1, "passing run")}` : ""}`
    : open !== undefined
      ? `the simulation of ${code} is inconclusive: ${open}; no violation found so far`
      : `${codeSubject(code)} passes ${plural(result.runs, "simulated run")}`;
  const statistics = [
    ...(failure || result.runs === 0 ? [] : [`seeds ${from} to ${from + result.runs - 1}`]),
    `${plural(result.steps, "step")} of the code`,
    ...(result.operations > 0 ? [plural(result.operations, "client operation")] : []),
    duration(seconds),
  ].join(" · ");
  const isFollowed = isModelDriven && !failure && open === undefined;
  const notes = [
    statistics,
    ...(isFollowed
      ? [`every step of the code conformed to ${model.name}, which also stood in for the processes without code`]
      : []),
    ...(failure && stop ? [`the failing run was not minimized: ${stopText(stop)}`] : []),
  ];
  return { verdict, notes };
}

export function simulatedRunsText(runs: SimulatedRuns, paint: Paint, width: number): string {
  const { failure } = runs.result;
  const checks = simulatedChecks(runs);
  const { verdict, notes } = simulatedRunsContent(runs);
  return [
    ...(failure ? [...failureLines(failure, runs.again, paint, width), ""] : []),
    ...wrap(verdict, width - 2).map((line, at) => `${at === 0 ? verdictMark(checks, paint) : " "} ${line}`),
    ...notes.flatMap((note) => wrap(note, width - 2).map((line) => `  ${paint.faint(line)}`)),
    ...undecidedCheckLines(checks, paint, width),
    ...codeWarningLines(runs.result.warnings, paint, width),
  ].join("\n");
}

const verdicts = { holds: "kept", violated: "violated", undecided: "inconclusive", error: "inconclusive" } as const;

export function simulatedRunsJson(
  runs: SimulatedRuns | undefined,
  diagnostics: readonly Diagnostic[],
  conclusion: Conclusion,
): string {
  if (!runs) return jsonDocument([], diagnostics, conclusion, {});
  const { code, file, model, from, result, missing, seconds } = runs;
  const { failure, stop, steps, operations, undecidedSeeds } = result;
  const statistics = {
    ...{ runs: result.runs, steps, operations },
    ...(undecidedSeeds.length > 0 ? { undecided: undecidedSeeds.length } : {}),
    ...(stop ? { stopped: stopText(stop) } : {}),
  };
  const verdict = verdicts[conclusionOf(simulatedChecks(runs)).verdict];
  return jsonDocument([], diagnostics, conclusion, {
    simulated: {
      ...{
        code,
        file,
        model: model.name,
        verdict,
        from,
        ...statistics,
        seconds: Math.round(seconds * 1000) / 1000,
        missing,
        warnings: result.warnings,
      },
      ...(failure
        ? {
            violation: {
              seed: failure.seed,
              kind: failure.violation.kind,
              rule: failure.violation.rule,
              title: failureTitle(failure),
              ...(failure.explanation.kind === "run"
                ? {
                    at: failure.violation.at,
                    events: failure.explanation.run.rows,
                    earlier: failure.explanation.run.earlier,
                    needs: failure.explanation.run.needed,
                    reasons: failure.explanation.run.reasons,
                  }
                : { steps: failure.explanation.walk.rows, differences: failure.explanation.walk.differences }),
            },
          }
        : {}),
    },
  });
}
