/**
 * Replays a saved trace against the current model, checking that each step is still possible and that the trace still
 * ends in the same violation. Saved values are decoded with the model's types. Variables that were added or removed
 * since are not compared.
 */

import type { Json } from "../../base/log/index.ts";
import { distinct } from "../../base/support/index.ts";
import {
  allowingDuplicates,
  allowingDuplicatesAndReplies,
  canEnumerate,
  defaultSampleAbove,
  integer,
  type Model,
  marksDuplicates,
  type Variable,
  withSampling,
} from "../../language/ir/index.ts";
import {
  asSearchable,
  type Expansion,
  type Failure,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../interpreter/index.ts";
import { asTemporal, conditionsOf, validateFairnessViolation } from "./abstract-fairness.ts";
import { validateTemporalTrace } from "./behaviours/lasso.ts";
import { reachingBySearch } from "./behaviours/reaching.ts";
import { timelockIn } from "./behaviours/timelock.ts";
import { lastState, stateAt, stateBeforeLast, type Trace } from "./behaviours/trace.ts";
import { cutReason } from "./blocked.ts";
import { failingProperties } from "./failing-property.ts";
import {
  actionName,
  encodeNetwork,
  type ItfDocument,
  networkName,
  nondetPicks,
  type TraceOrigin,
  variableNames,
} from "./itf/document.ts";
import { untypedPick } from "./itf/untyped-picks.ts";
import { decodeValue } from "./itf/values.ts";
import { sameValue } from "./match.ts";
import { actionText, actor, arrow } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";
import { runsLike } from "./unmarked-trace.ts";
import type { Finding } from "./verdict.ts";

type Replay =
  /** The trace is still a counterexample. */
  | { readonly kind: "confirmed"; readonly finding: Finding }
  /** The trace is out of date. `trace` is the part that is still a behaviour, and `reason` says what changed. */
  | { readonly kind: "stale"; readonly reason: string; readonly trace?: Trace };

/** The maximum number of states to explore for a reachability query. */
const maxReachabilityStates = 100_000;

/** Returns the variant of the model that has the samples and the number of duplicates that the document's trace needs. */
export function modelToReplay(model: Model, document: ItfDocument): Model {
  const { kind, property } = document["#meta"] as Partial<TraceOrigin>;
  const allowing = kind === "error" && property === "overflow" ? allowingDuplicates : allowingDuplicatesAndReplies;
  return withSavedSamples(allowing(model, duplicatesIn(document, model)), document);
}

function duplicatesIn({ states }: ItfDocument, { actions }: Model): number {
  const action = actions.find(({ kind }) => kind === "duplication");
  return action
    ? states.filter((state) => state["mbt::actionTaken"] === actionName({ ...emptyLabel, action })).length
    : 0;
}

/**
 * If the trace chooses from a range that is too large to enumerate, as random walks do, the returned model samples it,
 * and the samples include the saved values.
 */
export function withSavedSamples(model: Model, document: ItfDocument): Model {
  const meta = document["#meta"] as { readonly kind?: Json; readonly failed?: { readonly picks?: Json } } | undefined;
  const known = [...document.states.map((state) => state["mbt::nondetPicks"]), meta?.failed?.picks].map((picks) =>
    Object.entries(picks ?? {}).map(([name, some]) => ({
      name,
      value: decodeValue(integer(-Infinity, Infinity), (some as { readonly value?: Json } | null)?.value),
    })),
  );
  const sampled = canEnumerate(model) ? model : withSampling(model, defaultSampleAbove, known);
  const names = [...(sampled.sampling?.samplers.values() ?? [])].map(({ local }) => local.name);
  // Otherwise the saved error may be that the range cannot be enumerated.
  return meta?.kind !== "error" || known.flat().some(({ name }) => names.includes(name)) ? sampled : model;
}

export function replay(document: ItfDocument, origin: TraceOrigin, machine: Machine): Replay {
  const attempt = (forges: boolean): Replay => {
    const { trace, reason, added } = takeSteps(document, machine, forges);
    if (reason !== undefined) return { kind: "stale", reason, trace };
    const { loop } = document;
    return confirmViolation(
      machine,
      trace,
      origin,
      typeof loop === "number" ? { ...document, loop: loop + added } : document,
    );
  };
  const asSaved = attempt(false);
  if (isConfirmed(asSaved)) return asSaved;
  const forged = lacksForgeries(machine.model, document) ? attempt(true) : undefined;
  return forged?.kind === "confirmed" ? forged : (replayUnmarked(document, origin, machine) ?? asSaved);
}

/** Returns the counterexample that follows the steps of a trace from before duplicates had marks, if there is one. */
function replayUnmarked(document: ItfDocument, origin: TraceOrigin, machine: Machine): Replay | undefined {
  const { model } = machine;
  if (!document.isOlder || !model.networks.some(marksDuplicates) || duplicatesIn(document, model) === 0)
    return undefined;
  const [first, ...later] = document.states;
  const differenceFrom = decodeState(machine, first!);
  const initial = machine.initialStates().states.find((state) => differenceFrom(state) === undefined);
  if (!initial) return undefined;
  for (const { loop, ...trace } of runsLike(machine, { initial, steps: later.map(similarTo), loop: document.loop })) {
    const result = confirmViolation(machine, trace, origin, { ...document, loop });
    if (isConfirmed(result)) return result;
  }
  return undefined;
}

/**
 * Like `replay`, for settings other than the saved ones. If a fix only changes the numbers of the tokens, the states
 * differ, yet the same steps may still have the violation, perhaps sooner. So only the actions have to match, and the
 * choices that both models make.
 */
export function replayChoices(document: ItfDocument, origin: TraceOrigin, machine: Machine): Replay {
  const asSaved = replay(document, origin, machine);
  const { states } = machine.initialStates();
  if (asSaved.kind === "confirmed" || states.length === 0) return asSaved;
  const first = decodeState(machine, document.states[0]!);
  const saved = states.filter((state) => first(state) === undefined);
  let traces = (saved.length > 0 ? saved : states).map(
    (initial): Trace => ({ model: machine.model, initial, steps: [] }),
  );
  const confirm = (trace: Trace): Replay => confirmViolation(machine, trace, origin, document);
  for (const [at, next] of document.states.slice(1).entries()) {
    const early = document.loop === undefined ? traces.map(confirm).find(isConfirmed) : undefined;
    if (early) return early;
    const longer = traces.flatMap((trace) =>
      savedSteps(machine, lastState(trace), next).similar.map((step) => ({ ...trace, steps: [...trace.steps, step] })),
    );
    const [trace] = traces;
    if (longer.length === 0)
      return { kind: "stale", reason: nextStep(machine, lastState(trace!), next, undefined, at + 1) as string, trace };
    traces = distinct(longer, (one) => machine.key(lastState(one)));
  }
  const results = traces.map(confirm);
  return results.find(isConfirmed) ?? results[0]!;
}

const isConfirmed = ({ kind }: Replay): boolean => kind === "confirmed";

type ReplayedSteps =
  | { readonly trace: Trace; readonly reason?: undefined }
  | { readonly trace?: Trace; readonly reason: string };

/**
 * Takes the saved steps as far as they are possible. `reason` says why the next one is not. The trace numbers its states
 * as the document does, so it starts after any forgeries that had to be added.
 */
export function replaySteps(document: ItfDocument, machine: Machine): ReplayedSteps {
  const asSaved = takeSteps(document, machine, false);
  if (asSaved.reason === undefined || !lacksForgeries(machine.model, document)) return asSaved;
  const { trace, reason, added } = takeSteps(document, machine, true);
  if (reason !== undefined) return asSaved;
  return { trace: { ...trace, initial: stateAt(trace, added), steps: trace.steps.slice(added) } };
}

/** Whether the document lacks a record of forged messages. Its search then took all those messages to be sent. */
const lacksForgeries = (model: Model, { states }: ItfDocument): boolean =>
  [...variableNames(model)].some(([{ role }, name]) => role === "forged" && states[0]?.[name] === undefined);

/** The steps that forge every message that can be forged without departing from the saved state. */
function forgeriesFrom(machine: Machine, state: State, comparison: Comparison | undefined): readonly Step[] {
  const step = machine
    .expand(state)
    .steps.find(({ label, target }) => label.action.isForgery && comparison?.(target) === undefined);
  return step ? [step, ...forgeriesFrom(machine, step.target, comparison)] : [];
}

/** With `forges`, the trace starts with `added` steps that fill the records which the document lacks. */
function takeSteps(
  document: ItfDocument,
  machine: Machine,
  forges: boolean,
): ReplayedSteps & { readonly added: number } {
  const saved = document.states.map((state) => decodeState(machine, state));
  const initial = machine.initialStates().states.find((state) => saved[0]?.(state) === undefined);
  if (!initial) {
    const first = machine.initialStates().states[0];
    return {
      reason: `the saved initial state is not an initial state of the model${first ? `: ${saved[0]?.(first)}` : ""}`,
      added: 0,
    };
  }
  let trace: Trace = { model: machine.model, initial, steps: forges ? forgeriesFrom(machine, initial, saved[0]) : [] };
  const added = trace.steps.length;
  let state = stateAt(trace, added);
  for (let index = 1; index < document.states.length; index++) {
    const step = nextStep(machine, state, document.states[index] ?? {}, saved[index], index);
    if (typeof step === "string") return { reason: step, trace, added };
    trace = { ...trace, steps: [...trace.steps, step] };
    state = step.target;
  }
  return { trace, added };
}

/** Describes how a state differs from the saved one, or returns undefined if it matches. */
type Comparison = (state: State) => string | undefined;

function decodeState(machine: Machine, saved: { readonly [name: string]: Json }): Comparison {
  const { model } = machine;
  const values: { readonly variable: Variable; readonly owner?: string; readonly json: Json | undefined }[] = [];
  for (const [variable, name] of variableNames(model)) {
    if (!(name in saved)) continue;
    const json = saved[name];
    if (!variable.process) values.push({ variable, json });
    else {
      const entries = new Map(mapEntries(json));
      for (const owner of variable.process.members) values.push({ variable, owner, json: entries.get(owner) });
    }
  }
  const decoded = values.map((item) => ({ ...item, value: decodeValue(item.variable.type, item.json) }));
  return (state) => {
    for (const { variable, owner, value } of decoded) {
      const actual = state.get(variable, owner);
      if (sameValue(value, actual)) continue;
      const name = owner === undefined ? variable.name : `${owner}.${variable.name}`;
      return `${name} is ${machine.show(actual)}, but the trace has ${value === undefined ? "a value of another type" : machine.show(value)}`;
    }
    for (const network of model.networks) {
      const json = saved[networkName(model, network)];
      if (json !== undefined && canonical(json) !== canonical(encodeNetwork(network, state)))
        return "the in-flight messages differ";
    }
    return undefined;
  };
}

function mapEntries(json: Json | undefined): [string, Json][] {
  const pairs = typeof json === "object" && json !== null && "#map" in json ? json["#map"] : undefined;
  return Array.isArray(pairs)
    ? pairs.filter((pair): pair is [string, Json] => Array.isArray(pair) && typeof pair[0] === "string")
    : [];
}

/** Serializes JSON with keys, sets and maps sorted, so that equal values give equal text. */
function canonical(json: Json): string {
  if (Array.isArray(json)) return `[${json.map(canonical).join(",")}]`;
  if (typeof json === "number") return `{"#bigint":"${json}"}`;
  if (typeof json !== "object" || json === null) return JSON.stringify(json);
  const object = json as { readonly [name: string]: Json };
  const entries = Object.keys(object)
    .sort()
    .map((name) => {
      const value = object[name] ?? null;
      const items =
        (name === "#set" || name === "#map") && Array.isArray(value)
          ? `[${value.map(canonical).sort().join(",")}]`
          : undefined;
      return `${JSON.stringify(name)}:${items ?? (name === "#bigint" ? JSON.stringify(String(value)) : canonical(value))}`;
    });
  return `{${entries.join(",")}}`;
}

type SavedState = ItfDocument["states"][number];

const choicesOf = (saved: SavedState): SavedState => (saved["mbt::nondetPicks"] ?? {}) as SavedState;

const hasActionOf = ({ "mbt::actionTaken": action }: SavedState, label: Label): boolean =>
  typeof action !== "string" || actionName(label) === action;

/** A trace that `--json` embeds has no version, so either encoding is accepted. The saved state settles any doubt. */
const encodingsOf = (label: Label) => [nondetPicks(label), nondetPicks(label, (_, value) => untypedPick(value))];

/** The label of a step that ends early lacks its later choices, and other settings may add a choice. */
function similarTo(saved: SavedState): (label: Label) => boolean {
  const choices = choicesOf(saved);
  return (label) =>
    hasActionOf(saved, label) &&
    encodingsOf(label).some((picks) =>
      Object.entries(picks).every(
        ([name, value]) => !Object.hasOwn(choices, name) || canonical(value) === canonical(choices[name]!),
      ),
    );
}

/** Returns the steps from `state` that have the saved action, and those that also have its choices. */
function savedSteps(machine: Machine, state: State, saved: SavedState) {
  const action = saved["mbt::actionTaken"];
  const wanted = canonical(choicesOf(saved));
  const { steps, cuts, failures } = machine.expand(state);
  const startsAlike = similarTo(saved);
  const named = steps.filter(({ label }) => hasActionOf(saved, label));
  const matching = named.filter(
    ({ label }) => wanted === "{}" || encodingsOf(label).some((picks) => canonical(picks) === wanted),
  );
  const failure = failures.find(({ label }) => startsAlike(label))?.failure;
  const similar = named.filter(({ label }) => startsAlike(label));
  return { action, named, matching, similar, isCut: cuts.some(startsAlike), failure, startsAlike };
}

function nextStep(
  machine: Machine,
  state: State,
  saved: { readonly [name: string]: Json },
  comparison: Comparison | undefined,
  number: number,
): Step | string {
  const { action, named, matching, isCut, failure, startsAlike } = savedSteps(machine, state, saved);
  const found = matching.find((step) => comparison?.(step.target) === undefined);
  if (found) return found;
  const what = `step ${number} (${typeof action === "string" ? action : "unnamed"})`;
  if (matching[0]) return `${what} leads to a different state: ${comparison?.(matching[0].target)}`;
  if (failure) return `${what} now fails: ${failure.message}`;
  if (isCut) return `${what} is not possible: ${cutReason}`;
  const blocked = machine.blocked(state, 500).find((item) => startsAlike({ ...emptyLabel, ...item }));
  if (blocked || !named[0]) return `${what} is no longer possible${blocked ? `: ${blocked.reason}` : ""}`;
  const { label } = named[0];
  const example = label.envelope
    ? arrow(label.envelope, [label.envelope.to], valueFormatter(machine))
    : `${actor(label)} ${actionText(label, valueFormatter(machine))}`;
  return `${what} is possible, but not with the saved choices; one possible step is ${example.trim()}`;
}

const emptyLabel: Omit<Label, "action"> = { parameters: [], picks: [], forged: false };

/** Checks that `trace` ends in the violation that the document records. */
function confirmViolation(machine: Machine, trace: Trace, origin: TraceOrigin, document: ItfDocument): Replay {
  const stale = (reason: string): Replay => ({ kind: "stale", reason, trace });
  const state = trace.steps.at(-1)?.target ?? trace.initial;
  const { inside, terminal } = asSearchable(machine);
  const isInside = (one: State): boolean => {
    const result = inside(one);
    return "value" in result && result.value;
  };
  // A state outside the constraints is checked, but only steps that change nothing are taken from it.
  const excluded = trace.steps.findIndex(
    ({ target }, at) => !isInside(stateAt(trace, at)) && machine.key(target) !== machine.key(stateAt(trace, at)),
  );
  if (excluded >= 0) return stale(`step ${excluded + 1} starts in a state outside the constraints`);
  if (origin.kind === "deadlock") {
    const mayStop = terminal(state);
    return isInside(state) && machine.expand(state).deadlocked && "value" in mayStop && !mayStop.value
      ? { kind: "confirmed", finding: { kind: "deadlock", trace } }
      : stale("its last state is no longer a deadlock");
  }
  if (origin.kind === "error" || origin.kind === "assertion") {
    const expansion = isInside(state) ? machine.expand(state) : undefined;
    const found = expansion && sameFailure(expansion, origin, document);
    if (found) return { kind: "confirmed", finding: { kind: "error", ...found, trace } };
    const [inProperty] = origin.kind === "error" ? failingProperties(trace, machine) : [];
    const inClause = expansion?.deadlocked ? terminal(state) : inside(state);
    const inFormula = inProperty ?? (origin.kind === "error" && "failure" in inClause ? inClause : undefined);
    if (inFormula) return { kind: "confirmed", finding: { kind: "error", failure: inFormula.failure, trace } };
    const failure = origin.kind === "error" ? timelockIn(machine, state, maxReachabilityStates) : undefined;
    return typeof failure === "object"
      ? { kind: "confirmed", finding: { kind: "error", failure, trace } }
      : stale("the step from its last state no longer fails");
  }
  const temporal = machine.model.behaviours.properties.find((item) => item.name === origin.property);
  if (temporal?.kind === "invariant") {
    const problem = validateTemporalTrace(trace, temporal, machine, reachingBySearch(machine, maxReachabilityStates));
    return problem === undefined
      ? { kind: "confirmed", finding: { kind: "liveness", property: temporal, trace } }
      : stale(problem);
  }
  if (temporal) {
    const { loop } = document;
    if (typeof loop === "number" && loop > trace.steps.length)
      return stale("its loop returns to a state that is not in the trace");
    const lasso: Trace = typeof loop === "number" ? { ...trace, loop } : trace;
    const problem = validateTemporalTrace(lasso, temporal, machine, reachingBySearch(machine, maxReachabilityStates));
    return problem === undefined
      ? { kind: "confirmed", finding: { kind: "liveness", property: temporal, trace: lasso } }
      : { kind: "stale", reason: problem, trace: lasso };
  }
  const property = machine.model.properties.find((item) => item.name === origin.property);
  if (!property) return stale(`the model no longer has a property ${origin.property ?? ""}`);
  const isClaim = property.kind === "reachable";
  if (isClaim !== (origin.kind === "witness"))
    return stale(
      `${property.name} ${isClaim ? "is a `reachable` claim, which no trace violates" : "is no longer a claim"}`,
    );
  if (property.kind === "refinement" && typeof document.loop === "number") {
    const lasso: Trace = { ...trace, loop: document.loop };
    const problems = conditionsOf(property).map((condition) => ({
      condition,
      problem: validateFairnessViolation(lasso, property, condition, machine),
    }));
    const violated = problems.find(({ problem }) => problem === undefined);
    if (!violated)
      return {
        kind: "stale",
        reason: problems[0]?.problem ?? "the abstract model no longer has fairness conditions",
        trace: lasso,
      };
    const { condition } = violated;
    const about = { property: asTemporal(property), unmetFairness: { refinement: property, condition } };
    return { kind: "confirmed", finding: { kind: "liveness", ...about, trace: lasso } };
  }
  // A trace without steps checks a refinement's initial state. For a step invariant it is treated as a stuttering step.
  const old = stateBeforeLast(trace) ?? (property.kind === "refinement" ? undefined : state);
  const result = machine.property(property, state, old);
  if ("failure" in result)
    return stale(`${property.name} cannot be evaluated in its last state: ${result.failure.message}`);
  return result.value !== isClaim
    ? stale(`${property.name} ${isClaim ? "is false" : "holds"} in its last state`)
    : { kind: "confirmed", finding: { kind: "violated", property, trace } };
}

function sameFailure(
  expansion: Expansion,
  origin: TraceOrigin,
  document: ItfDocument,
): { readonly label: Label; readonly failure: Failure } | undefined {
  const meta = document["#meta"] as { readonly failed?: { readonly action?: Json } } | undefined;
  return expansion.failures.find(
    ({ label, failure }) =>
      (failure.kind === "assertion") === (origin.kind === "assertion") &&
      (meta?.failed?.action === undefined || meta.failed.action === actionName(label)),
  );
}
