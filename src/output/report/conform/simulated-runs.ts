/** The verdict of simulated runs of code, as text and as JSON. */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { type Conclusion, conclusionOf, openCheckLines, verdictMark } from "../checks/conclusion.ts";
import { duration, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { wrap } from "../text/width.ts";
import { jsonDocument } from "../verdict/json.ts";
import { codeWarningLines } from "./code-warnings.ts";
import { type SimulationFacts, simulatedChecks } from "./simulated-checks.ts";
import { failureLines, failureTitle } from "./simulated-failure.ts";
import { firstOpenReason, stopText } from "./stopped-checks.ts";

export interface SimulatedRuns extends SimulationFacts {
  readonly model: Model;
  readonly seconds: number;
  /** The command that repeats the failing run. */
  readonly again: string;
}

/** What it says, before that is laid out. The first note has the figures. */
export function simulatedRunsWords(runs: SimulatedRuns) {
  const { code, result, isPlayed, model, from, seconds } = runs;
  const { failure, stop } = result;
  const open = firstOpenReason(simulatedChecks(runs));
  const verdict = failure
    ? `${code} breaks a rule in seed ${failure.seed}${result.runs > 1 ? `, after ${plural(result.runs - 1, "run")} without one` : ""}`
    : open !== undefined
      ? `${code} is inconclusive: ${open}; nothing bad found so far`
      : `${code} keeps its rules in ${plural(result.runs, "simulated run")}`;
  const figures = [
    ...(failure || result.runs === 0 ? [] : [`seeds ${from} to ${from + result.runs - 1}`]),
    `${plural(result.steps, "step")} of the code`,
    ...(result.operations > 0 ? [`${plural(result.operations, "operation")} of clients`] : []),
    duration(seconds),
  ].join(" · ");
  const isFollowed = isPlayed && !failure && open === undefined;
  const notes = [
    figures,
    ...(isFollowed ? [`${model.name} could follow every step of the code, and played whoever has none`] : []),
    ...(failure && stop ? [`the run is shown as it happened, not shortened: ${stopText(stop)}`] : []),
  ];
  return { verdict, notes };
}

export function simulatedRunsText(runs: SimulatedRuns, paint: Paint, width: number): string {
  const { failure } = runs.result;
  const checks = simulatedChecks(runs);
  const { verdict, notes } = simulatedRunsWords(runs);
  return [
    ...(failure ? [...failureLines(failure, runs.again, paint, width), ""] : []),
    ...wrap(verdict, width - 2).map((line, at) => `${at === 0 ? verdictMark(checks, paint) : " "} ${line}`),
    ...notes.flatMap((note) => wrap(note, width - 2).map((line) => `  ${paint.faint(line)}`)),
    ...openCheckLines(checks, paint, width),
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
  const figures = {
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
        ...figures,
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
              ...(failure.account.kind === "run"
                ? {
                    at: failure.violation.at,
                    events: failure.account.run.rows,
                    earlier: failure.account.run.earlier,
                    needs: failure.account.run.needed,
                    reasons: failure.account.run.reasons,
                  }
                : { steps: failure.account.walk.rows, differences: failure.account.walk.differences }),
            },
          }
        : {}),
    },
  });
}
