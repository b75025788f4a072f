/** The plan of `explore` for one system: it searches, judges the warnings, and writes the files that the options name. */

import { isAbsolute, relative } from "node:path";
import { warningsForConformance } from "../base/source/index.ts";
import type { SystemOutcome } from "../explore/operations/index.ts";
import { refusedOutputs } from "../host/outputs.ts";
import {
  type Exploration,
  type ExplorationRecord,
  explorationChecks,
  explorationRecord,
} from "../output/report/explore/index.ts";
import {
  type Checked,
  checkedDiagnostic,
  exitCodes,
  judgedRecord,
  judgeWarnings,
  type Verbosity,
  type Warning,
  type WithCheckLists,
} from "../output/report/index.ts";
import { type SavedFile, saveFailure, savePage, type WritableFiles } from "./exploration-files.ts";
import { type Invalid, type SearchHost, searchSystem } from "./exploration-search.ts";

export interface ExplorationHost extends SearchHost, Verbosity {
  readonly files: WritableFiles;
  /** How reports name the system, and repeat one of its cases. */
  readonly subject: Omit<Exploration, "outcome">;
  /** How to run a failure again. `saved` is the file that has it. */
  readonly again: (outcome: SystemOutcome & { readonly verdict: "violated" }, saved?: string) => string | undefined;
}

export interface ExploredSystem extends Exploration {
  /** The result as plain data. */
  readonly record: ExplorationRecord & WithCheckLists;
  /** The system passes exactly if all of these hold. They include the `failing` warnings and the unwritten files. */
  readonly checks: readonly Checked[];
  /** The messages about the model, followed by the outcome's `remarks`. */
  readonly warnings: readonly Warning[];
  readonly failing: readonly Warning[];
  readonly saved: readonly SavedFile[];
  /** What the user's code threw, if that is the violation. */
  readonly thrown?: unknown;
}

/** Makes a path relative to the working directory, if the file is inside it. */
export function showPath(file: string): string {
  const near = relative(".", file);
  return near.startsWith("..") || isAbsolute(near) ? file : near;
}

export async function runExploration(options: unknown, host: ExplorationHost): Promise<ExploredSystem | Invalid> {
  const { files, subject } = host;
  const { html, traceOut, replay, strict } = Object(options);
  const [refusal] = refusedOutputs("explore", { html, traceOut }, [], "options", files).values();
  if (refusal) return { diagnostics: [refusal] };
  const found = await searchSystem(options, host);
  if (!("outcome" in found)) return found;
  const { outcome, model, thrown } = found;
  const origin = { suite: subject.name, isStrict: strict };
  const warnings = [
    ...warningsForConformance(found.modelWarnings).map((one): Warning => ({ ...one, ...origin })),
    ...outcome.remarks.map(
      ({ kind: _kind, ...remark }): Warning => ({
        ...remark,
        ...origin,
        rule: "explore-warning",
        file: subject.file,
        listedIn: "report",
      }),
    ),
  ];
  const { checks, failing } = judgeWarnings(explorationChecks({ ...subject, outcome, model }), warnings, {});
  const trace =
    outcome.verdict === "violated" && traceOut !== undefined
      ? saveFailure(outcome.counterexample.replay, { traceOut, replay }, files)
      : undefined;
  const again =
    outcome.verdict === "violated" ? host.again(outcome, trace?.error ? undefined : trace?.path) : undefined;
  const exploration = { ...subject, outcome, model, failing, again };
  const saved = [trace ?? [], html === undefined ? [] : savePage(exploration, warnings, html, files)].flat();
  const unwritten = saved.flatMap(({ error }) => (error ? checkedDiagnostic(error, exitCodes.usage) : []));
  const judged = { checks: [...checks, ...unwritten], warnings, failing };
  const record = {
    ...judgedRecord(explorationRecord({ ...exploration, isVerbose: host.verbose }), judged, "error"),
    warnings: outcome.warnings,
  };
  return { ...exploration, ...judged, record, saved, thrown };
}
