/** Replays a saved trace on its model, without a search. */
import type { Phase } from "../../base/source/index.ts";
import { modelToReplay, readDocument, replay, replayChoices, type TraceOrigin } from "../counterexample/index.ts";
import { createMachine, type Machine } from "../interpreter/index.ts";
import { type ReplayRequest, type ReportingLibrary, replayOnFittingText } from "./replayed-texts.ts";
import type { Job } from "./selection.ts";
import { parseSettings } from "./settings.ts";

export interface ReplayedJob {
  /** It has an earlier text of a bundled model, if the trace needs that. */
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
  library: ReportingLibrary,
  given: GivenSettings,
): Phase<ReplayedJob> {
  const opened = readDocument(text);
  if ("failure" in opened)
    return { diagnostics: [{ rule: "unreadable-file", message: `cannot open \`${name}\`: ${opened.failure}` }] };
  const { document, origin } = opened;
  const { config, set, fault } = settingsOfReplay(origin, given);
  const { value: settings, diagnostics: invalid } = parseSettings(set, fault);
  if (!settings) return { diagnostics: invalid };
  const isOverridden = Boolean(given.config ?? (given.set?.length || given.fault?.length));
  const replayed = replayJob({ path, document, origin, model: origin.model, config, settings, isOverridden }, library);
  if (!replayed.value) return replayed;
  const { job, result } = replayed.value;
  if (result.kind !== "stale" || result.trace) return replayed;
  const hint = "restore the model's earlier text, or check the model to find a new trace";
  return { diagnostics: [{ rule: "usage", message: `${name} does not fit ${job.name}: ${result.reason}`, hint }] };
}

/** With `isOverridden`, only the steps have to match, and not the saved states. */
export function replayJob(request: ReplayRequest, library: ReportingLibrary): Phase<ReplayedJob> {
  const { document, origin, isOverridden } = request;
  return replayOnFittingText(request, library, (job) => {
    const machine = createMachine(modelToReplay(job.model, document));
    const result = (isOverridden ? replayChoices : replay)(document, origin, machine);
    const staleReason = result.kind === "stale" ? result.reason : undefined;
    return { job, machine, result, savedSteps: document.states.length - 1, staleReason };
  });
}
