/** Runs one seed of a protocol, either standalone or alongside its model, and shrinks the run if it violates a rule. */

import { type Pausable, runToEnd } from "../../base/row-search/index.ts";
import type { Conformance } from "../../traces/logs/index.ts";
import {
  abandonPrograms,
  type DeclinedRequests,
  type DivergenceExplanation,
  explainDivergence,
  explainDivergenceBriefly,
  guardProtocol,
  hasExactMatching,
  hasSilentProgram,
  lineOf,
  NameRecorder,
  type OptOut,
  type ProtocolWarning,
  parametersOf,
  processesOf,
  rowsTo,
  type Sequences,
  startFailuresOf,
  uncomparedNames,
  unknownNameWarnings,
  unofferedRequestsOf,
  unusedNameWarnings,
} from "../compare/index.ts";
import type { MergedStates, Protocol } from "../protocol/definition/index.ts";
import { mapClientsToProcesses } from "./client-names.ts";
import {
  changesMembership,
  codeOf,
  createSimulationConfig,
  isModelDriven,
  type Models,
  planForSeed,
  plansForSeed,
} from "./config.ts";
import { brokenClaimText, type DesignScope, uncheckedOptOut } from "./design-scope.ts";
import { explainRun, type RunExplanation } from "./explanation.ts";
import { evaluateRule, type RuleViolation } from "./invariant-checker.ts";
import { startRun } from "./run.ts";
import { type RunPlan, withoutFaults } from "./run-plan.ts";
import type { RunSettings, SimulatedRun, SimulationConfig } from "./run-types.ts";
import { SeededWalks } from "./seeded-walks.ts";
import { type FailingRun, shrinkPath, shrinkRun } from "./shrink.ts";
import { stepKindsOf } from "./step-kinds.ts";
import { neverTakenIn } from "./taken-actions.ts";
import { TraceValidator, type TraceVerdict } from "./trace-validator.ts";
import { watchUnsentMessages } from "./unsent-messages.ts";
import type { Candidate } from "./validation-sample.ts";
import { ModelWalk, type WalkOutcome, type WalkSetup } from "./walk.ts";
import type { BrokenClaim } from "./walk-invariants.ts";

/** A seed whose run violates a rule. */
export interface SimulatedFailure {
  readonly seed: number;
  readonly violation: RuleViolation;
  /** The explanation: `run` for a standalone run, `walk` for a model-driven one. */
  readonly explanation:
    | { readonly kind: "run"; readonly run: RunExplanation }
    | { readonly kind: "walk"; readonly walk: DivergenceExplanation };
  /** Set if the run passed its rules, and the validation of its trace found the violation. */
  readonly conformance?: Conformance;
  /** Whether the failing run is the one in which nodes join and leave. */
  readonly hasChanges?: boolean;
  /** Set if a default may be the cause. */
  readonly optOut?: OptOut | undefined;
  /** The trace that was rejected. */
  readonly trace?: readonly string[];
}

/** The result of one seed. */
export interface Attempt
  extends Pick<SimulatedRun, "steps" | "operations" | "violation" | "isActive" | "taken">,
    Partial<
      Pick<
        SimulatedRun,
        | "isUndecided"
        | "isCutShort"
        | "isStalled"
        | "isUnfinished"
        | "expectsAnswer"
        | "isAnswered"
        | "changes"
        | "reads"
        | "readResults"
      >
    > {
  /** Describes the limit on matching, or the limit of the model, that left a model-driven run undecided. */
  readonly matchLimit?: string | undefined;
  readonly cutBy?: WalkOutcome["cutBy"];
  /** The names that the definition has used up to the end of this run. See `NameRecorder`. */
  readonly nameUses?: readonly string[] | undefined;
  /** The enabled requests that the code declined, and the inferred matches so far. Only model-driven runs have them. */
  readonly declined?: readonly DeclinedRequests[] | undefined;
  readonly sequences?: Sequences | undefined;
  /** Describes the run for choosing a sample to validate. Absent for a model-driven run. */
  readonly summary?: () => Omit<Candidate, "seed">;
  /** Set if there is a violation. */
  readonly failure?: {
    /** The run as it happened. This is cheap. */
    original(): SimulatedFailure;
    /** Finds a minimal run with the same violation, which takes many more runs. Absent if that is not affordable. */
    shrink?(): Pausable<SimulatedFailure>;
  };
}

/** The parts of a definition that runs can decide, in addition to its rules. */
export interface SimulationScope extends ReturnType<typeof unofferedRequestsOf> {
  readonly hasGoal: boolean;
  readonly hasWorkload: boolean;
  /** Whether each seed has a second run, in which nodes join and leave. */
  readonly changesMembership: boolean;
  /** Whether each seed has a further, model-driven run for the sake of exact matching. */
  readonly hasExactWalks: boolean;
  readonly design: DesignScope;
  /** The names of the `output` checks. */
  readonly outputChecks: readonly string[];
  /** The variables that are left uncompared. */
  readonly uncompared: readonly string[];
  /** The `object`, and whether `linearizable` promises it with these parameters. */
  readonly object?: { readonly name: string; readonly isPromised: boolean } | undefined;
}

export type TraceWriter = (line: string) => void;

/** The result of validating one run against the model. */
interface Validation extends Pick<Attempt, "failure"> {
  readonly verdict: TraceVerdict;
  /** The work that it took, as counted by `TraceValidator`. */
  readonly work: number;
}

export interface Simulator {
  /** Whether the model drives the run, simulating some processes and checking the others. */
  readonly isModelDriven: boolean;
  /** Features of the model or the definition that the runs do not cover. */
  readonly missing: readonly string[];
  readonly scope: SimulationScope;
  /** Names the model's actions that runs can take, but whose keys are not in `taken`. */
  neverTaken(taken: ReadonlySet<string>): readonly string[];
  /** The warnings of the runs so far. */
  warnings(): readonly ProtocolWarning[];
  /** Warns of the names in the definition that had no effect, given the `nameUses` of all runs. */
  unusedNames(uses: readonly string[]): readonly ProtocolWarning[];
  /** The states that the runs so far have merged. Only model-driven runs do. */
  merged?(): readonly MergedStates[];
  /** Whether a promise from the code has used a turn after its rule returned. */
  hasFailedLate(): Promise<boolean>;
  start(seed: number, write?: TraceWriter): Pausable<Attempt>;
  /** Like `start`, without crashes and message faults. A model-driven run keeps them, because the model chooses them. */
  startWithoutFaults(seed: number): Pausable<Attempt>;
  /**
   * Repeats a passing run and validates its first `maxEvents` events, which may be infinite. Absent if no validation was
   * set up, and for model-driven runs, which the model checks as they go.
   */
  readonly validate?: ((seed: number, maxEvents: number) => Pausable<Validation>) | undefined;
  /** `start`, run to its end. */
  run(seed: number, write?: TraceWriter): Attempt;
}

/** Creates a simulator. Throws `ImplementationError` if a function of the definition fails before the first step. */
export function simulatorOf(definition: Protocol, models: Models): Simulator {
  const { protocol: guarded, warnings: sideEffects, hasFailedLate } = guardProtocol(definition);
  const names = new NameRecorder(models.model, guarded);
  const { protocol } = names;
  const { specification } = models;
  const parameters = parametersOf(models.model);
  const isPromised =
    !protocol.linearizable || evaluateRule("linearizable", protocol.linearizable, parameters) !== false;
  const usual = isModelDriven(protocol, models) ? modelDrivenRuns(protocol, models) : standaloneRuns(protocol, models);
  const hasExactWalks =
    !usual.isModelDriven && Object.values(protocol.processes).some((code) => hasExactMatching(models.model, code));
  const runs = hasExactWalks ? withExactWalks(usual, protocol, models) : usual;
  const scope = {
    hasExactWalks,
    design: models.design,
    hasGoal: protocol.goal !== undefined,
    hasWorkload: protocol.workload !== undefined,
    changesMembership: !runs.isModelDriven && changesMembership(protocol),
    outputChecks: Object.keys(protocol.output ?? {}),
    ...(protocol.workload ? {} : unofferedRequestsOf(models.model, protocol.processes)),
    uncompared: uncomparedNames(models.model, protocol.processes),
    object: specification && { name: specification.name, isPromised },
  };
  const ofDefinition = unknownNameWarnings(models.model, definition);
  const warnings = () => [...ofDefinition, ...sideEffects(), ...(runs.warnings?.() ?? [])];
  function* start(seed: number, write?: TraceWriter): Pausable<Attempt> {
    return { ...(yield* runs.start(seed, write)), nameUses: names.uses() };
  }
  const unusedNames = (uses: readonly string[]) => unusedNameWarnings(models.model, definition, uses);
  return {
    ...runs,
    start,
    scope,
    warnings,
    unusedNames,
    hasFailedLate,
    run: (seed, write) => runToEnd(runs.start(seed, write)),
  };
}

/**
 * Kills the external programs that implement the protocol's processes. Call it after the last run, however that ended.
 */
export const endPrograms = (protocol: Protocol): void => abandonPrograms(codeOf(protocol));

/** The errors of the external programs that did not start. Call it before `endPrograms`. */
export const unstartedPrograms = (protocol: Protocol) => startFailuresOf(codeOf(protocol));

type Runs = Omit<Simulator, "scope" | "warnings" | "unusedNames" | "hasFailedLate" | "run"> &
  Partial<Pick<Simulator, "warnings">>;

/** The validation of a trace lets the code decline any request, so only a model-driven run can match requests exactly. */
function withExactWalks(runs: Runs, protocol: Protocol, models: Models): Runs {
  const walks = modelDrivenRuns({ ...protocol, properties: undefined, timing: undefined }, models, true);
  return {
    ...runs,
    merged: walks.merged,
    warnings: () => [runs, walks].flatMap((one) => one.warnings?.() ?? []),
    *start(seed, write) {
      const run = yield* runs.start(seed, write);
      if (run.violation || run.isCutShort) return run;
      const walk = yield* walks.start(seed);
      const taken = [...new Set([...run.taken, ...walk.taken])];
      return {
        ...run,
        ...walk,
        steps: run.steps + walk.steps,
        operations: run.operations,
        isActive: run.isActive,
        taken,
      };
    },
  };
}

function standaloneRuns(protocol: Protocol, models: Models): Runs {
  const ofRuns = new Map<string, ProtocolWarning>();
  const warn = (warning: ProtocolWarning): void => {
    if (!ofRuns.has(warning.message)) ofRuns.set(warning.message, warning);
  };
  const config: SimulationConfig = {
    ...createSimulationConfig(protocol, models, warn),
    warn,
    watchSends: watchUnsentMessages(models.model, warn),
  };
  const implemented = new Set(config.nodes.flatMap(({ me }) => processesOf(me)));
  const validator =
    models.validation &&
    new TraceValidator(models.validation, implemented, { maxMatchStates: protocol.maxMatchStates, ...models.design });
  const unseen = models.model.processes
    .filter(({ members }) => !config.tracesClients && !members.some((member) => implemented.has(member)))
    .map(({ name }) => name);
  return {
    isModelDriven: false,
    warnings: () => [...(validator?.warnings.values() ?? []), ...ofRuns.values()],
    neverTaken: (taken) => neverTakenIn(models.model, taken, unseen),
    missing: config.enabledFaults.drift.length > 0 && !protocol.clockDrift ? ["fault drift"] : [],
    *start(seed, write) {
      const { attempt, lines } = yield* runPlans(config, seed, plansForSeed(config, seed), write !== undefined);
      const trace = config.tracesClients && write ? mapClientsToProcesses(lines, models, protocol) : lines;
      for (const line of trace ?? lines) write?.(line);
      return attempt;
    },
    *startWithoutFaults(seed) {
      return (yield* runPlans(config, seed, plansForSeed(config, seed).map(withoutFaults), false)).attempt;
    },
    validate: validator && ((seed, maxEvents) => validateSeed(config, models, validator, seed, maxEvents)),
  };
}

/** Makes the runs of a seed until one fails. Returns the trace of that run, or else of the first, if `isTraced`. */
function* runPlans(config: SimulationConfig, seed: number, plans: readonly RunPlan[], isTraced: boolean) {
  const pilot = config.silentPilot;
  if (pilot)
    return { attempt: attemptOfRun(config, pilot.seed, planForSeed(config, pilot.seed), pilot.run), lines: [] };
  let result: { readonly attempt: Attempt; readonly lines: readonly string[] } | undefined;
  for (const plan of plans) {
    const lines: string[] = [];
    const run = yield* startRun(config, { seed, plan, write: isTraced ? (line) => lines.push(line) : undefined });
    const attempt = attemptOfRun(config, seed, plan, run);
    result = result
      ? { attempt: combine(result.attempt, attempt), lines: run.violation ? lines : result.lines }
      : { attempt, lines };
    if (run.violation || run.isCutShort) break;
  }
  return result!;
}

/** Adds a seed's second run to its first, which has passed. */
const combine = (first: Attempt, second: Attempt): Attempt => ({
  ...second,
  steps: first.steps + second.steps,
  operations: first.operations + second.operations,
  reads: (first.reads ?? 0) + (second.reads ?? 0),
  readResults: (first.readResults ?? 0) + (second.readResults ?? 0),
  taken: [...new Set([...first.taken, ...second.taken])],
  isActive: first.isActive || second.isActive,
  isUndecided: first.isUndecided || second.isUndecided,
  isUnfinished: first.isUnfinished || second.isUnfinished,
  expectsAnswer: first.expectsAnswer || second.expectsAnswer,
  isAnswered: first.isAnswered || second.isAnswered,
});

/** Validates all runs of a seed in full, or a part of the last, which is the one that `summary` describes. */
function* validateSeed(
  config: SimulationConfig,
  models: Models,
  validator: TraceValidator,
  seed: number,
  maxEvents: number,
): Pausable<Validation> {
  let [events, work] = [0, 0];
  const taken = new Set<string>();
  const sequences: Sequences[number][] = [];
  let unchecked: TraceVerdict | undefined;
  for (const plan of plansForSeed(config, seed).slice(Number.isFinite(maxEvents) ? -1 : 0)) {
    const one = yield* validateRun(config, models, validator, { seed, plan, maxEvents });
    const { verdict } = one;
    work += one.work;
    if (verdict.kind === "violated" || verdict.kind === "stopped") return { ...one, work };
    if (verdict.kind === "accepted") {
      events += verdict.events;
      sequences.push(...(verdict.sequences ?? []));
      for (const key of verdict.taken) taken.add(key);
    } else if (unchecked?.kind !== "undecided") unchecked = verdict;
  }
  return { verdict: unchecked ?? { kind: "accepted", events, taken: [...taken], sequences }, work };
}

function* validateRun(
  config: SimulationConfig,
  models: Models,
  validator: TraceValidator,
  { seed, plan, maxEvents }: Required<Omit<RunSettings, "write">>,
): Pausable<Validation> {
  const lines: string[] = [];
  const eventOfLine: number[] = [];
  const write = (line: string, event: number) => {
    lines.push(line);
    eventOfLine.push(event);
  };
  const traced = yield* startRun(config, { seed, plan, write, maxEvents });
  // The same run has passed without a trace, so converting its states and messages is what failed.
  if (traced.violation)
    return {
      verdict: { kind: "inapplicable", reason: `its trace cannot be written: ${traced.violation.rule}` },
      work: 0,
    };
  const trace = config.tracesClients ? mapClientsToProcesses(lines, models, config.protocol) : lines;
  if (!trace) {
    const reason = `the \`workload\` has clients that ${models.model.name} lacks; declare them with a parameter, as in \`c[1..Clients]\``;
    return { verdict: { kind: "inapplicable", reason }, work: 0 };
  }
  const workBefore = validator.work;
  const verdict = validator.validate(trace, Number.isFinite(maxEvents));
  const work = validator.work - workBefore;
  if (verdict.kind !== "violated") return { verdict, work };

  // Run again up to the failing event, because an event log keeps only the latest events.
  const event = Math.max(1, eventOfLine[verdict.line - 1] ?? 1);
  const run = yield* startRun(config, { seed, plan, maxEvents: event });
  const at = run.eventLog.eventAt(event)?.at ?? run.time;
  const { conformance, broken, isAssertion } = verdict;
  const violation: RuleViolation = {
    kind: broken || isAssertion ? "design" : "model",
    rule: verdict.why,
    why: "",
    at,
    about: [event],
  };
  // The run is not shrunk, since each attempt would need a validation. So nothing is known about the faults it needs.
  const explained = { ...explainRun({ ...run, violation }, plan, config), needed: [] };
  const failure: SimulatedFailure = {
    seed,
    violation,
    explanation: { kind: "run", run: explained },
    conformance,
    trace,
    optOut: broken || isAssertion ? uncheckedOptOut(broken?.name, config.protocol) : undefined,
    hasChanges: Boolean(plan.changes),
  };
  return { verdict, work, failure: { original: () => failure } };
}

function attemptOfRun(config: SimulationConfig, seed: number, plan: RunPlan, run: SimulatedRun): Attempt {
  const { eventLog: _chronicle, history: _history, time: _time, longestWait: _wait, traceEnd: _end, ...attempt } = run;
  if (!run.violation) return { ...attempt, summary: () => summaryOf(run) };
  const first = { plan, run };
  const failureOf = (found: FailingRun): SimulatedFailure => {
    const account = explainRun(found.run, found.plan, config);
    return {
      seed,
      violation: account.violation,
      explanation: { kind: "run", run: account },
      hasChanges: Boolean(plan.changes),
    };
  };
  function* shrink(): Pausable<SimulatedFailure> {
    if (hasSilentProgram(codeOf(config.protocol))) return failureOf(first);
    return failureOf(yield* shrinkRun(first, (plan) => startRun(config, { seed, plan })));
  }
  return { ...attempt, failure: { original: () => failureOf(first), shrink } };
}

function summaryOf({ eventLog, traceEnd }: SimulatedRun): Omit<Candidate, "seed"> {
  return { events: eventLog.last, kinds: stepKindsOf(eventLog, traceEnd) };
}

/** `isForMatching` says that only exact matching calls for these runs. */
function modelDrivenRuns(protocol: Protocol, models: Models, isForMatching = false): Runs {
  const { model } = models;
  const walks = new SeededWalks(protocol, models);
  function* start(seed: number): Pausable<Attempt> {
    const { setup, outcome } = yield* walks.walk(seed);
    const optOut = isForMatching ? setup.sides.nodes.find((one) => one.matchingOptOut)?.matchingOptOut : undefined;
    return attemptOfWalk(setup, seed, outcome, optOut);
  }
  // The goal is not checked, because there is no way to tell when the processes that the model simulates have finished.
  return {
    isModelDriven: true,
    missing: protocol.goal ? ["goal"] : [],
    neverTaken: (taken) => neverTakenIn(model, taken),
    start,
    startWithoutFaults: start,
    merged: () => walks.merged(),
    warnings: () => walks.warnings(),
  };
}

function attemptOfWalk(play: WalkSetup, seed: number, first: WalkOutcome, optOut: OptOut | undefined): Attempt {
  const { steps, isActive, violation, matchLimit, taken, declined } = first;
  const sequences = [...play.sides.model.matcher.sequences.values()];
  const attempt = {
    steps,
    isActive,
    taken,
    declined,
    sequences,
    operations: 0,
    matchLimit,
    cutBy: first.cutBy,
    isCutShort: matchLimit !== undefined,
  };
  if (!violation) return attempt;
  const failureOf = (found: WalkOutcome, explain: typeof explainDivergence): SimulatedFailure => {
    const walk = found.broken
      ? explainBrokenClaim(play, found, found.broken)
      : explain(found.divergence!, play.sides.nodes, play.sides.model);
    return { seed, violation: found.violation!, explanation: { kind: "walk", walk }, optOut: walk.optOut ?? optOut };
  };
  function* shrink(): Pausable<SimulatedFailure> {
    if (hasSilentProgram(codeOf(play.protocol))) return failureOf(first, explainDivergence);
    return failureOf(yield* shrinkPath(first, (path) => new ModelWalk(play).replay(path, seed)), explainDivergence);
  }
  return { ...attempt, violation, failure: { original: () => failureOf(first, explainDivergenceBriefly), shrink } };
}

function explainBrokenClaim(
  { protocol, sides }: WalkSetup,
  outcome: WalkOutcome,
  { property, span, why }: BrokenClaim,
): DivergenceExplanation {
  const { machine } = sides.model;
  const divergence = outcome.divergence!;
  return {
    kind: "model",
    title: brokenClaimText(machine.model.name, property?.name, why),
    rows: rowsTo(divergence.pair, machine),
    notes: [{ label: "where", text: lineOf(span, machine.model) }],
    differences: [],
    optOut: uncheckedOptOut(property?.name, protocol),
    course: () => ({ divergence, machine, lastSteps: [] }),
  };
}
