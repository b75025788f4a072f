/** Replays a saved trace on its model, without a search, and judges it as a scenario is judged. */
import { asNote, type Diagnostic, type Phase, severityOf } from "../../../base/source/index.ts";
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
import { scenarioWarnings } from "../after-search/scenarios.ts";
import { expectsViolationOf } from "../selection/expectation.ts";
import { checksProperty, type Job, selectFromProgram } from "../selection/selection.ts";
import { parseSettings } from "../selection/settings.ts";
import { type ReplayRequest, type ReportingLibrary, replayOnFittingText } from "./replayed-texts.ts";

/** A violation on the saved steps, and the model in which it was found. */
interface Violation {
  readonly finding: Finding;
  readonly job: Job;
  readonly machine: Machine;
}

type ReplayOutcome =
  /** The configuration does not expect this violation. */
  | ({ readonly kind: "violated" } & Violation)
  /** The trace no longer shows its witness, or the violation that its configuration expects. */
  | { readonly kind: "missed" }
  | { readonly kind: "undecided" }
  /** `checked` has the properties that were evaluated. */
  | { readonly kind: "passed"; readonly checked: Job };

export interface ReplayedJob {
  /** It has an earlier text of a bundled model, if the trace needs that. */
  readonly job: Job;
  readonly machine: Machine;
  readonly origin: TraceOrigin;
  /** Whether the model or the settings are not the saved ones. */
  readonly isOverridden: boolean;
  readonly result: Replay;
  readonly outcome: ReplayOutcome;
  readonly warnings: readonly Diagnostic[];
  /** A violation other than the saved one, on the steps that are possible. */
  readonly other?: Violation;
  /** The result and `other` in one sentence, and its details. */
  readonly answer: string;
  readonly notes: readonly string[];
}

/** The arguments of `--model`, `--config`, `--set` and `--fault`. */
interface GivenSettings {
  readonly model?: string;
  readonly config?: string;
  readonly set?: readonly string[];
  readonly fault?: readonly string[];
}

/** A given configuration replaces all saved settings. Otherwise a saved `--set Bug=True` would undo the fix. */
export function settingsOfReplay(origin: TraceOrigin, given: GivenSettings): Required<Omit<GivenSettings, "model">> {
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
  return replayJob(opened, path, library, given);
}

/** Decides what has become of a saved trace, for every command and tool. */
export function replayJob(
  { document, origin }: Pick<ReplayRequest, "document" | "origin">,
  path: string,
  library: ReportingLibrary,
  given: GivenSettings,
): Phase<ReplayedJob> {
  const { config, set, fault } = settingsOfReplay(origin, given);
  const { value: settings, diagnostics: invalid } = parseSettings(set, fault);
  if (!settings) return { diagnostics: invalid };
  const hasGivenValues = Boolean(given.set?.length || given.fault?.length);
  const isOverridden = hasGivenValues || (given.config ?? given.model) !== undefined;
  const model = given.model ?? origin.model;
  const request = { path, document, origin, model, config, settings, isOverridden };
  const { value, diagnostics } = replayOnFittingText(request, library, (job) => {
    const machine = createMachine(modelToReplay(job.model, document));
    const result = replay(document, origin, machine);
    return { job, machine, result, staleReason: result.kind === "confirmed" ? result.difference : result.reason };
  });
  if (!value) return { diagnostics };
  const { job, machine, result } = value;
  // A fix that is tried with `--set` must not pass because the violation is expected.
  const isExpected = (property: string | undefined): boolean =>
    !hasGivenValues && property !== undefined && expectsViolationOf(property, job.configuration);
  // That the steps still happen is a fact, which no warning about the model weakens.
  const warnings =
    result.kind === "confirmed"
      ? job.warnings.map((one) => (severityOf(one) === "warning" ? asNote(one) : one))
      : scenarioWarnings(job);
  const replayed = { job, machine, origin, isOverridden, result, warnings };
  const judged =
    result.kind === "confirmed"
      ? judgeConfirmed(result, replayed, request, isExpected)
      : judgeUnconfirmed(result, job, request, isExpected);
  const name = savedName(origin);
  const isSetAside = hasGivenValues && name !== undefined && expectsViolationOf(name, job.configuration);
  const notes = [
    ...judged.notes,
    ...(isSetAside ? ["the `expect` clause does not apply with `--set` or `--fault`"] : []),
  ];
  return { value: { ...replayed, ...judged, notes }, diagnostics };
}

type Judgement = Pick<ReplayedJob, "outcome" | "other" | "answer" | "notes">;
type IsExpected = (property: string | undefined) => boolean;

/** The name by which an `expect` clause refers to a violation. No clause can expect a model error or a failed assertion. */
const expectableName = (finding: Finding): string | undefined =>
  finding.kind === "error" ? undefined : finding.kind === "deadlock" ? "deadlock" : finding.property.name;

const savedName = ({ kind, property }: TraceOrigin): string | undefined =>
  kind === "violated" ? property : kind === "deadlock" ? kind : undefined;

function judgeConfirmed(
  result: Replay & { readonly kind: "confirmed" },
  { job, machine }: Pick<ReplayedJob, "job" | "machine">,
  request: ReplayRequest,
  isExpected: IsExpected,
): Judgement {
  const isWitness = request.origin.kind === "witness";
  const answer = `the steps still lead to the ${isWitness ? "claim" : "violation"}${messagesText(result)}`;
  const notes = result.notes.length > 0 ? result.notes : [result.difference ?? []].flat();
  if (!isWitness && !isExpected(expectableName(result.finding)))
    return { outcome: { kind: "violated", finding: result.finding, job, machine }, answer, notes };
  // As in its search, a configuration without `checks` counts no other property once it has an expected violation.
  if (!isWitness && !job.configuration.checks) return { outcome: { kind: "passed", checked: job }, answer, notes };
  // The trace has shown what it is there for, so it does not matter if a bound cuts other ways to take its steps.
  const { checked, other } = otherViolation(job, request, (property) => !isExpected(property));
  if (other) return { outcome: { kind: "violated", ...other }, other, answer, notes };
  return { outcome: checked ? { kind: "passed", checked } : { kind: "undecided" }, answer, notes };
}

function judgeUnconfirmed(
  result: Exclude<Replay, { readonly kind: "confirmed" }>,
  job: Job,
  request: ReplayRequest,
  isExpected: IsExpected,
): Judgement {
  const { origin } = request;
  const isWitness = origin.kind === "witness";
  const first = otherViolation(job, request, () => true);
  const isExcused = first.other !== undefined && isExpected(expectableName(first.other.finding));
  const unexpected = isExcused ? otherViolation(job, request, (property) => !isExpected(property)) : first;
  const { other, messages = "" } = unexpected.other ? unexpected : first;
  const ownDoubt = result.kind === "impossible" ? result.doubt : result.isUndecided ? result.reason : undefined;
  const doubt = ownDoubt ?? unexpected.doubt;
  const isMissed = isWitness || isExpected(savedName(origin));
  const outcome: ReplayOutcome = unexpected.other
    ? { kind: "violated", ...unexpected.other }
    : doubt !== undefined || !unexpected.checked
      ? { kind: "undecided" }
      : isMissed
        ? { kind: "missed" }
        : { kind: "passed", checked: unexpected.checked };

  const leadToOther =
    other && `lead to another violation: ${explainFinding(other.finding, other.machine).title}${messages}`;
  const advice =
    outcome.kind === "missed" && !isWitness
      ? [
          `\`check ${job.configuration.name}\` expects this violation; if the bug is fixed, change its \`expect\` clause`,
        ]
      : [];
  if (result.kind === "impossible") {
    const isThatStep = other?.finding.kind === "error" && other.finding.failure.span.start === result.span?.start;
    const notes = [
      ...result.notes,
      ...(leadToOther && !isThatStep ? [`the steps before it ${leadToOther}`] : []),
      ...(outcome.kind === "undecided" && doubt ? [doubt] : []),
    ];
    return { outcome, other, answer: result.reason, notes: [...notes, ...advice] };
  }
  const objection = doubt ?? (isWitness ? result.reason : undefined);
  const ending =
    leadToOther && outcome.kind !== "undecided"
      ? `and ${leadToOther}`
      : objection
        ? `but ${objection}`
        : `and violate nothing${messagesText(result)}`;
  const notes = [...(ending.endsWith(result.reason) ? [] : [result.reason]), ...result.notes, ...advice];
  return { outcome, other, answer: `all steps are possible, ${ending}`, notes };
}

const messagesText = ({ hasOtherMessages }: Pick<Replay, "hasOtherMessages">): string =>
  hasOtherMessages ? " (with other messages)" : "";

/** The job's model has the history and the records that the saved property needs, so the others get their own model. */
function otherViolation(
  { path, program }: Job,
  { document, model, config, settings }: ReplayRequest,
  counts: (property: string) => boolean,
): { readonly checked?: Job; readonly other?: Violation; readonly doubt?: string; readonly messages?: string } {
  const choice = { model, config, settings, all: false, only: [], continue: true };
  const job = selectFromProgram(path, program(), choice).value?.jobs[0];
  if (!job) return { doubt: "the other properties cannot be checked" };
  const machine = createMachine(modelToReplay(job.model, document));
  const found = violationOnSteps(document, machine, (property) => checksProperty(property, job) && counts(property));
  return found && "finding" in found
    ? { checked: job, other: { finding: found.finding, job, machine }, messages: messagesText(found) }
    : { checked: job, doubt: found?.reason };
}
