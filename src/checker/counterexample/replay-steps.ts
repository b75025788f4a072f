/**
 * Matches the states and steps of a saved trace with those of the current model. Saved values are decoded with the
 * model's types. Variables and processes that were added or removed since are not compared.
 */

import type { Json } from "../../base/log/index.ts";
import type { Span } from "../../base/source/index.ts";
import {
  allowingDuplicates,
  allowingDuplicatesAndReplies,
  canEnumerate,
  defaultSampleAbove,
  integer,
  type Model,
  type Variable,
  withSampling,
} from "../../language/ir/index.ts";
import type { Expansion, Label, Machine, State, Step } from "../interpreter/index.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { cutReason } from "./blocked.ts";
import {
  actionName,
  encodeChoices,
  encodeNetwork,
  type ItfDocument,
  networkName,
  type TraceOrigin,
  variableNames,
} from "./itf/document.ts";
import { untypedPick } from "./itf/untyped-picks.ts";
import { decodeValue } from "./itf/values.ts";
import { sameValue } from "./match.ts";
import { actionText, actor, arrow } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

/** Returns the variant of the model that has the samples and the number of duplicates that the document's trace needs. */
export function modelToReplay(model: Model, document: ItfDocument): Model {
  const { kind, property } = document["#meta"] as Partial<TraceOrigin>;
  const allowing = kind === "error" && property === "overflow" ? allowingDuplicates : allowingDuplicatesAndReplies;
  return withSavedSamples(allowing(model, duplicatesIn(document, model)), document);
}

export function duplicatesIn({ states }: ItfDocument, { actions }: Model): number {
  const action = actions.find(({ kind }) => kind === "duplication");
  return action ? states.filter((state) => state["mbt::actionTaken"] === actionName({ action })).length : 0;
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
export const lacksForgeries = (model: Model, { states }: ItfDocument): boolean =>
  [...variableNames(model)].some(([{ role }, name]) => role === "forged" && states[0]?.[name] === undefined);

/** The steps that forge every message that can be forged without departing from the saved state. */
export function forgeriesFrom(machine: Machine, state: State, comparison: Comparison): readonly Step[] {
  const step = machine
    .expand(state)
    .steps.find(({ label, target }) => label.action.isForgery && comparison(target).length === 0);
  return step ? [step, ...forgeriesFrom(machine, step.target, comparison)] : [];
}

/** With `forges`, the trace starts with `added` steps that fill the records which the document lacks. */
export function takeSteps(
  document: ItfDocument,
  machine: Machine,
  forges: boolean,
): ReplayedSteps & { readonly added: number } {
  const saved = document.states.map((state) => decodeState(machine, state));
  const initial = machine.initialStates().states.find((state) => saved[0]!(state).length === 0);
  if (!initial) {
    const first = machine.initialStates().states[0];
    return {
      reason: `the saved initial state is not an initial state of the model${first ? `: ${saved[0]!(first)[0]}` : ""}`,
      added: 0,
    };
  }
  let trace: Trace = { model: machine.model, initial, steps: forges ? forgeriesFrom(machine, initial, saved[0]!) : [] };
  const added = trace.steps.length;
  let state = stateAt(trace, added);
  for (let index = 1; index < document.states.length; index++) {
    const step = nextStep(machine, state, document.states[index] ?? {}, saved[index]!, index);
    if (typeof step === "string") return { reason: step, trace, added };
    trace = { ...trace, steps: [...trace.steps, step] };
    state = step.target;
  }
  return { trace, added };
}

/** Describes each difference between a state and the saved one. */
type Comparison = (state: State) => readonly string[];

/** With `skipsOtherTypes`, a saved value that its variable cannot have is no difference. */
export function decodeState(machine: Machine, saved: SavedState, skipsOtherTypes = false): Comparison {
  const { model } = machine;
  const values: { readonly variable: Variable; readonly owner?: string; readonly json: Json | undefined }[] = [];
  for (const [variable, name] of variableNames(model)) {
    if (!(name in saved)) continue;
    const json = saved[name];
    if (!variable.process) values.push({ variable, json });
    else
      for (const [owner, entry] of mapEntries(json))
        if (variable.process.members.includes(owner)) values.push({ variable, owner, json: entry });
  }
  const decoded = values
    .map((item) => ({ ...item, value: decodeValue(item.variable.type, item.json) }))
    .filter(({ value }) => value !== undefined || !skipsOtherTypes);
  return (state) => [
    ...decoded.flatMap(({ variable, owner, value }) => {
      const actual = state.get(variable, owner);
      if (sameValue(value, actual)) return [];
      const name = owner === undefined ? variable.name : `${owner}.${variable.name}`;
      return `${name} is ${machine.show(actual)}, but the trace has ${value === undefined ? "a value of another type" : machine.show(value)}`;
    }),
    ...model.networks.flatMap((network) => {
      const json = saved[networkName(model, network)];
      const differs = json !== undefined && canonical(json) !== canonical(encodeNetwork(network, state));
      return differs ? "the in-flight messages differ" : [];
    }),
  ];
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

/** A state of the document, with the step that led to it. */
export type SavedState = ItfDocument["states"][number];

export const choicesOf = (saved: SavedState): SavedState => (saved["mbt::nondetPicks"] ?? {}) as SavedState;

const hasActionOf = ({ "mbt::actionTaken": action }: SavedState, label: Pick<Label, "action">): boolean =>
  typeof action !== "string" || actionName(label) === action;

/** A trace that `--json` embeds has no version, so either encoding is accepted. The saved state settles any doubt. */
const encodingsOf = (label: Label) => [encodeChoices(label), encodeChoices(label, (_, value) => untypedPick(value))];

/**
 * Of several choices with one name, takes one that has the saved value. The document does not say which of them it has
 * saved, and an edit may have added the others.
 */
function closestChoices(choices: ReturnType<typeof encodeChoices>, saved: SavedState): SavedState {
  const agreeing = choices.filter(
    ([name, value]) => Object.hasOwn(saved, name) && canonical(value) === canonical(saved[name]!),
  );
  return Object.fromEntries([...choices, ...agreeing]);
}

export const hasMessage = (saved: SavedState): boolean => choicesOf(saved).message !== undefined;

const agreeWhereShared = (these: SavedState, those: SavedState): boolean =>
  Object.entries(these).every(
    ([name, value]) => !Object.hasOwn(those, name) || canonical(value) === canonical(those[name]!),
  );

/** Takes the fields out of a step's message, so that they can be compared one by one. */
function splitChoices(choices: SavedState): { readonly rest: SavedState; readonly fields: SavedState } {
  const { fields, ...route } = (choices.message as { readonly value?: SavedState } | null | undefined)?.value ?? {};
  return fields
    ? { rest: { ...choices, message: route }, fields: fields as SavedState }
    : { rest: choices, fields: {} };
}

/**
 * Whether a label has the saved action, and the saved choices that it makes too. A step that ends early lacks its later
 * choices, and an edit may add a choice or a field. With `hasAnyFields`, a message that is not forged needs only the
 * saved type, sender and receiver.
 */
export function similarTo(saved: SavedState, hasAnyFields = false): (label: Label) => boolean {
  const wanted = splitChoices(choicesOf(saved));
  return (label) =>
    hasActionOf(saved, label) &&
    encodingsOf(label)
      .map((choices) => splitChoices(closestChoices(choices, choicesOf(saved))))
      .some(
        ({ rest, fields }) =>
          agreeWhereShared(rest, wanted.rest) &&
          ((hasAnyFields && !label.forged && !wanted.rest.forged) || agreeWhereShared(fields, wanted.fields)),
      );
}

/** What the model does in place of a saved step. */
export interface MatchingSteps extends Pick<Expansion, "steps" | "failures"> {
  /** Whether a bound cuts one of them. */
  readonly isCut: boolean;
  /** The false guard, if there is no step. */
  readonly refusal?: {
    readonly label: Label;
    readonly reason: string;
    readonly span: Span;
    readonly values: readonly string[];
  };
}

export const actionsOf = ({ model }: Machine, saved: SavedState): Model["actions"] =>
  model.actions.filter((action) => hasActionOf(saved, { action }));

/** A message with other fields matches with `hasAnyFields`, or if the saved one is not in flight. */
export function matchingSteps(machine: Machine, state: State, saved: SavedState, hasAnyFields = false): MatchingSteps {
  const actions = actionsOf(machine, saved);
  const expansion = machine.expand(state, actions);
  const matching = (hasOtherFields: boolean): MatchingSteps => {
    const isSimilar = similarTo(saved, hasOtherFields);
    const steps = expansion.steps.filter(({ label }) => isSimilar(label));
    const failures = expansion.failures.filter(({ label }) => isSimilar(label));
    const found = { steps, failures, isCut: expansion.cuts.some(isSimilar) };
    if (steps.length + failures.length > 0) return found;
    const refusal = actions
      .flatMap((action) => machine.take(state, { action, explained: true }).refusals)
      .find(({ label }) => isSimilar(label));
    if (!refusal) return found;
    const show = valueFormatter(machine);
    const values = refusal.values
      .filter(({ text }) => refusal.reason !== `${text} is false`)
      .map(({ text, value, type }) => `${text} = ${show(value, type)}`);
    return { ...found, refusal: { ...refusal, values } };
  };
  const isKnown = ({ steps, failures, isCut, refusal }: MatchingSteps): boolean =>
    steps.length + failures.length > 0 || isCut || refusal !== undefined;
  const same = matching(hasAnyFields);
  return hasAnyFields || isKnown(same) || !hasMessage(saved) ? same : matching(true);
}

/** Returns a text such as `step 2 (Buyer.buy)`. */
export const savedStepText = ({ "mbt::actionTaken": action }: SavedState, number: number): string =>
  `step ${number} (${typeof action === "string" ? action : "unnamed"})`;

/** Says why no step matches. The text continues `savedStepText`. */
export function obstacleText(machine: Machine, state: State, saved: SavedState, matching: MatchingSteps): string {
  const { failures, isCut, refusal } = matching;
  if (failures[0]) return `now fails: ${failures[0].failure.message}`;
  if (isCut) return `is not possible: ${cutReason}`;
  if (refusal) return `is no longer possible: ${refusal.reason}`;
  const actions = actionsOf(machine, saved);
  if (actions.length === 0) return "is no longer possible: the model has no such action";
  const label = machine.expand(state, actions).steps[0]?.label;
  if (hasMessage(saved) && !label) return "is no longer possible: its message cannot be delivered here";
  const show = valueFormatter(machine);
  const example =
    label &&
    (label.envelope ? arrow(label.envelope, [label.envelope.to], show) : `${actor(label)} ${actionText(label, show)}`);
  return `is no longer possible with the saved choices${example ? `; one possible step is ${example.trim()}` : ""}`;
}

/** Returns the step that has the saved choices and leads to the saved state, or why there is none. */
function nextStep(
  machine: Machine,
  state: State,
  saved: SavedState,
  comparison: Comparison,
  number: number,
): Step | string {
  const matching = matchingSteps(machine, state, saved);
  const wanted = canonical(choicesOf(saved));
  const hasAllChoices = ({ label }: Step): boolean =>
    encodingsOf(label).some((picks) => canonical(Object.fromEntries(picks)) === wanted);
  const fitting = matching.steps.filter(({ target }) => comparison(target).length === 0);
  const found = fitting.find(hasAllChoices) ?? fitting[0];
  if (found) return found;
  const [other] = matching.steps;
  const problem = other
    ? `leads to a different state: ${comparison(other.target)[0]}`
    : obstacleText(machine, state, saved, matching);
  return `${savedStepText(saved, number)} ${problem}`;
}
