/** Replays a saved trace on its model, without a search. */
import type { Phase } from "../../../base/source/index.ts";
import {
  explainFinding,
  type Finding,
  modelToReplay,
  type Replay,
  readDocument,
  replay,
  type TraceOrigin,
  violationOnSteps,
} from "../../counterexample/index.ts";
import { createMachine, type Machine } from "../../interpreter/index.ts";
import { checksProperty, type Job, selectFromProgram } from "../selection/selection.ts";
import { parseSettings } from "../selection/settings.ts";
import { type ReplayRequest, type ReportingLibrary, replayOnFittingText } from "./replayed-texts.ts";

export interface ReplayedJob {
  /** It has an earlier text of a bundled model, if the trace needs that. */
  readonly job: Job;
  readonly machine: Machine;
  readonly result: Replay;
  /** A violation other than the saved one, on the steps that are possible. */
  readonly other?: { readonly finding: Finding; readonly machine: Machine };
  /** The result and `other` in one sentence, and its details. */
  readonly answer: string;
  readonly notes: readonly string[];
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

/** Opens the text of a trace, and replays it on the model at `path`. */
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
  return replayJob({ path, document, origin, model: origin.model, config, settings, isOverridden }, library);
}

/** Decides what has become of a saved trace, for every command and tool. */
export function replayJob(request: ReplayRequest, library: ReportingLibrary): Phase<ReplayedJob> {
  const { document, origin } = request;
  const { value, diagnostics } = replayOnFittingText(request, library, (job) => {
    const machine = createMachine(modelToReplay(job.model, document));
    const result = replay(document, origin, machine);
    return { job, machine, result, staleReason: result.kind === "confirmed" ? result.difference : result.reason };
  });
  if (!value) return { diagnostics };
  const { job, machine, result } = value;
  const isWitness = origin.kind === "witness";
  if (result.kind === "confirmed") {
    const answer = `the steps still lead to the ${isWitness ? "claim" : "violation"}${messagesText(result)}`;
    const differences = result.notes.length > 0 ? result.notes : [result.difference ?? []].flat();
    return { value: { job, machine, result, answer, notes: differences }, diagnostics };
  }
  const { other, doubt, messages = "" } = otherViolation(job, request);
  const leadToOther =
    other && `lead to another violation: ${explainFinding(other.finding, other.machine).title}${messages}`;
  const replayed = { job, machine, result, other };
  if (result.kind === "impossible") {
    const isThatStep = other?.finding.kind === "error" && other.finding.failure.span.start === result.span?.start;
    const notes = [...result.notes, ...(leadToOther && !isThatStep ? [`the steps before it ${leadToOther}`] : [])];
    return { value: { ...replayed, answer: result.reason, notes }, diagnostics };
  }
  const objection = result.isUndecided || isWitness ? result.reason : doubt;
  const nothing = `and violate nothing${messagesText(result)}; only these steps were tried, and a search decides`;
  const outcome = leadToOther ? `and ${leadToOther}` : objection ? `but ${objection}` : nothing;
  const notes = [...(outcome.endsWith(result.reason) ? [] : [result.reason]), ...result.notes];
  return { value: { ...replayed, answer: `all steps are possible, ${outcome}`, notes }, diagnostics };
}

const messagesText = ({ hasOtherMessages }: Pick<Replay, "hasOtherMessages">): string =>
  hasOtherMessages ? " (with other messages)" : "";

/** The job's model has the history and the records that the saved property needs, so the others get their own model. */
function otherViolation(
  { path, program }: Job,
  { document, model, config, settings }: ReplayRequest,
): Pick<ReplayedJob, "other"> & { readonly doubt?: string; readonly messages?: string } {
  const choice = { model, config, settings, all: false, only: [], continue: true };
  const job = selectFromProgram(path, program(), choice).value?.jobs[0];
  if (!job) return { doubt: "the other properties cannot be checked" };
  const machine = createMachine(modelToReplay(job.model, document));
  const found = violationOnSteps(document, machine, checksProperty("deadlock", job));
  return found && "finding" in found
    ? { other: { finding: found.finding, machine }, messages: messagesText(found) }
    : { doubt: found?.reason };
}
