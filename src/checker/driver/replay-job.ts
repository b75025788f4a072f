/** Replays a saved trace on the current text of its model, without a search. */
import { type Diagnostic, type Phase, reportableDiagnostics } from "../../base/source/index.ts";
import type { Library } from "../../language/ir/index.ts";
import {
  type ItfDocument,
  modelToReplay,
  readDocument,
  replay,
  replayChoices,
  type TraceOrigin,
} from "../counterexample/index.ts";
import { createMachine, type Machine } from "../interpreter/index.ts";
import { type Job, selectJobs } from "./selection.ts";
import { parseSettings } from "./settings.ts";

export interface ReplayedJob {
  /** It has the released text of a bundled model, if the trace needs that. */
  readonly job: Job;
  readonly machine: Machine;
  readonly result: ReturnType<typeof replay>;
  /** The number of steps in the file. */
  readonly savedSteps: number;
}

/** The arguments of `--config`, `--set` and `--fault`. */
interface GivenSettings {
  readonly config?: string;
  readonly set?: readonly string[];
  readonly fault?: readonly string[];
}

/** A given configuration replaces all saved settings. Otherwise a saved `--set Bug=True` would undo the fix. */
export function settingsOfReplay(origin: TraceOrigin, given: GivenSettings): Required<GivenSettings> {
  const { config, set = [], fault = [] } = given;
  if (config !== undefined) return { config, set, fault };
  return { config: origin.configuration, set: [...origin.set, ...set], fault: [...origin.fault, ...fault] };
}

/** It is an error if not even the initial state fits the model at `path`. */
export function replaySavedTrace(
  { name, text }: { readonly name: string; readonly text: string },
  path: string,
  library: Library & { readonly diagnostics: readonly Diagnostic[] },
  given: GivenSettings,
): Phase<ReplayedJob> {
  const opened = readDocument(text);
  if ("failure" in opened)
    return { diagnostics: [{ rule: "unreadable-file", message: `cannot open \`${name}\`: ${opened.failure}` }] };
  const { document, origin } = opened;
  const { config, set, fault } = settingsOfReplay(origin, given);
  const { value: settings, diagnostics: invalid } = parseSettings(set, fault);
  if (!settings) return { diagnostics: invalid };
  const choice = { model: origin.model, config, all: false, only: [], every: true, judged: origin.property, settings };
  const selected = selectJobs(path, library, choice);
  const diagnostics = reportableDiagnostics(library.diagnostics, selected.diagnostics);
  const current = selected.value?.jobs[0];
  if (!current || diagnostics.length > 0) return { diagnostics };
  const isOverridden = Boolean(given.config ?? (given.set?.length || given.fault?.length));
  const { job, machine, result } = replayJob(current, document, origin, isOverridden);
  if (result.kind === "stale" && !result.trace) {
    const hint = "restore the model's earlier text, or check the model to find a new trace";
    return { diagnostics: [{ rule: "usage", message: `${name} does not fit ${job.name}: ${result.reason}`, hint }] };
  }
  return { value: { job, machine, result, savedSteps: document.states.length - 1 }, diagnostics };
}

/** With `isOverridden`, the job has other settings than the saved ones, so only the steps have to match. */
export function replayJob(
  job: Job,
  document: ItfDocument,
  origin: TraceOrigin,
  isOverridden: boolean,
): Omit<ReplayedJob, "savedSteps"> {
  const machine = createMachine(modelToReplay(job.model, document, origin));
  if (isOverridden) return { job, machine, result: replayChoices(document, origin, machine) };
  const result = replay(document, origin, machine);
  // The trace may have been saved with an earlier text of a bundled model.
  for (const text of result.kind === "stale" ? job.releasedTexts() : []) {
    const released = job.withReleasedText(text, "the trace is stale");
    if (!released) continue;
    const other = createMachine(released.model);
    const replayed = replay(document, origin, other);
    if (replayed.kind !== "stale") return { job: released, machine: other, result: replayed };
  }
  return { job, machine, result };
}
