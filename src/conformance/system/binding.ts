/** Connects the names in a `system` to the model. Nothing is inferred: a missing or unknown name is an error. */
import { closest, type Diagnostic, type Span } from "../../base/source/index.ts";
import type { Slot } from "../../checker/interpreter/index.ts";
import { type Action, allCodeIn, isFixed, type Model, type Variable } from "../../language/ir/index.ts";
import type { System } from "../protocol/definition/index.ts";
import {
  assigns,
  canHoldEvents,
  compatibleAnswers,
  declaredVariables,
  foreignWriteOf,
  looksLikeAnswer,
  needsOwner,
  qualifiedName,
  readOf,
  shortestName,
  undrivableConstruct,
} from "./model-interface.ts";

/** An action that has a handler. */
export interface HandledAction {
  readonly action: Action;
  /** The key in `actions`. */
  readonly handler: string;
  readonly passesSelf: boolean;
  readonly isAssumedValid: boolean;
  readonly mayOverlap: boolean;
  /** The variable that the handler's result is compared with. */
  readonly answer: Variable | undefined;
}

export interface Binding {
  readonly handled: readonly HandledAction[];
  /** The urgent actions without a handler. */
  readonly automatic: readonly Action[];
  readonly compared: readonly Slot[];
  readonly uncompared: readonly Variable[];
  readonly answers: readonly Variable[];
  /** The ghost to which the steps assign what the system must emit. */
  readonly events: Variable | undefined;
  /** The timers that `uncompared` lists, although no timer is ever compared. */
  readonly timers: readonly Variable[];
}

/** A mistake in the definition, or a system that cannot be started or stopped. It says nothing about conformance. */
export class SetupError extends Error {
  readonly diagnostic: Diagnostic;

  constructor(message: string, hint?: string, span?: Span) {
    super(message);
    this.diagnostic = { rule: "protocol", message, ...(hint && { hint }), ...(span && { span }) };
  }
}

export const slotsOf = (variable: Variable): readonly Slot[] =>
  (variable.process?.members ?? [undefined]).map((owner) => ({ variable, owner }));

export const handlersOfFaults: Readonly<Record<string, readonly string[]>> = {
  crash: ["crash", "restart"],
  pause: ["pause", "resume"],
  partition: ["partition", "heal"],
};

/** `declaredFaults` includes those that a budget of 0 has removed, which may keep their handlers. Throws `SetupError`. */
export function bindSystem(model: Model, system: System, declaredFaults: readonly string[]): Binding {
  const refusal = undrivableConstruct(model);
  if (refusal) throw new SetupError(refusal.message, refusal.hint, refusal.span);
  const variables = declaredVariables(model);
  const answers = resolve(system.answers, variables, "answers", "variable");
  const allTimers = model.variables.filter(({ role }) => role === "timer");
  const listed = resolve(system.uncompared, [...variables, ...allTimers], "uncompared", "variable");
  const [uncompared, timers] = [variables, allTimers].map((all) => listed.filter((one) => all.includes(one))) as [
    Variable[],
    Variable[],
  ];
  const [events] = resolve(system.events === undefined ? [] : [system.events], variables, "events", "variable");
  if (events) validateEvents(events, model, [...answers, ...uncompared]);
  const assumed = resolve(system.assumeValid, model.actions, "assumeValid", "action");
  const ofFaults = declaredFaults.flatMap((kind) => handlersOfFaults[kind] ?? kind);
  const prefixes = ["", ...model.processes.map(({ name }) => `${name}.`)];
  const isOfFault = (key: string): boolean => prefixes.some((start) => ofFaults.some((name) => key === start + name));
  const keys = Object.keys(system.actions);
  resolve(
    keys.filter((key) => !isOfFault(key)),
    model.actions,
    "actions",
    "action",
  );

  const { overlap } = system;
  const overlapping = overlap === undefined ? model.actions : listedOverlaps(overlap || [], model, isOfFault);

  const handled = model.actions.flatMap((action): readonly HandledAction[] => {
    const handler = [qualifiedName(action), action.name].find((name) => keys.includes(name));
    if (handler === undefined) return [];
    const [passesSelf, isAssumedValid] = [needsOwner(action, model.actions), assumed.includes(action)];
    const mayOverlap = overlapping.includes(action) && !isTime(action);
    return [{ action, handler, passesSelf, isAssumedValid, mayOverlap, answer: answerOf(action, answers) }];
  });
  const automatic = model.actions.filter((action) => !handled.some((one) => one.action === action));
  const missing = automatic.filter(({ urgent }) => !urgent);
  if (missing[0])
    throw new SetupError(
      `\`actions\` has no handler for ${quoted(missing)}`,
      missing[0].kind === "action"
        ? "add a handler; if the system takes an action by itself, declare it `urgent` instead"
        : `add a handler that ${missing[0].kind === "tick" ? "advances the system's clock by one tick" : "causes this event"}`,
      missing[0].span,
    );
  for (const answer of answers) validateAnswer(answer, model, { handled, automatic, uncompared });

  const shown = variables.filter((one) => one.storage !== "ghost" && ![...uncompared, ...answers].includes(one));
  if (shown.length === 0 && answers.length === 0 && !events)
    throw new SetupError(
      "nothing would be compared",
      "remove a variable from `uncompared`, or declare `answers` or `events`",
    );
  if (shown[0] && !system.shows)
    throw new SetupError(
      "`shows` is missing",
      `return ${quoted(shown)}, or list them in \`uncompared\``,
      shown[0].span,
    );
  return { handled, automatic, compared: shown.flatMap(slotsOf), uncompared, answers, events, timers };
}

/** The ghosts that could be answers, and that the definition does not name. */
export function unlistedAnswers(model: Model, { handled, answers, uncompared, events }: Binding): readonly Variable[] {
  const called = handled.map(({ action }) => action);
  return declaredVariables(model).filter(
    (one) => ![events, ...answers, ...uncompared].includes(one) && looksLikeAnswer(one, called, model),
  );
}

/** Throws `SetupError` if the model seems to have answers, and the definition does not say which. */
export function requireAnswers(model: Model, system: System, binding: Binding): void {
  const found = system.answers ? [] : unlistedAnswers(model, binding);
  if (!found[0]) return;
  const names = compatibleAnswers(found, model.actions)
    .map((one) => JSON.stringify(shortestName(one, declaredVariables(model))))
    .join(", ");
  throw new SetupError(
    `\`answers\` is missing, but the model's actions assign ${quoted(found)}`,
    `to compare what the handlers return, write \`answers: [${names}]\`; if no ghost is an answer, write \`answers: []\``,
    found[0].span,
  );
}

const quoted = (items: readonly { readonly name: string }[]): string =>
  [...new Set(items.map(({ name }) => `\`${name}\``))].join(", ");

export function suggestion(name: string, known: readonly string[]): string {
  const near = closest(name, known);
  return near ? `did you mean \`${near}\`?` : `the names are ${[...new Set(known)].join(", ") || "none"}`;
}

function resolve<T extends Action | Variable>(
  names: readonly string[] | undefined,
  all: readonly T[],
  property: keyof System,
  noun: string,
): readonly T[] {
  const found = (names ?? []).flatMap((name) => {
    const named = all.filter((one) => one.name === name || qualifiedName(one) === name);
    if (named.length > 0) return named;
    const known = all.map((one) => one.name);
    throw new SetupError(
      `\`${property}\` names \`${name}\`, but the model has no such ${noun}`,
      suggestion(name, known),
    );
  });
  return [...new Set(found)];
}

export const isTime = ({ kind }: Action): boolean => kind === "tick" || kind === "drift";

/** A fault may be listed although a budget of 0 has removed it. */
function listedOverlaps(
  names: readonly string[],
  { actions }: Model,
  isOfFault: (name: string) => boolean,
): readonly Action[] {
  const exists = (name: string): boolean => actions.some((one) => one.name === name || qualifiedName(one) === name);
  const present = names.filter((name) => exists(name) || !isOfFault(name));
  const listed = resolve(present, actions, "overlap", "action");
  const time = listed.find(isTime);
  if (time)
    throw new SetupError(`\`overlap\` names \`${time.name}\`, but time never passes during a call`, "remove it");
  return listed;
}

function answerOf(action: Action, answers: readonly Variable[]): Variable | undefined {
  // A crash resets a volatile variable, which is no answer.
  const assigned = action.kind === "action" ? answers.filter((one) => assigns(action, one)) : [];
  if (assigned.length > 1)
    throw new SetupError(
      `\`${action.name}\` assigns several answers: ${quoted(assigned)}`,
      "use one record",
      action.span,
    );
  return assigned[0];
}

function validateEvents(events: Variable, model: Model, others: readonly Variable[]): void {
  const refuse = (problem: string, hint: string, span = events.span): never => {
    throw new SetupError(`\`events\` names \`${events.name}\`, but ${problem}`, hint, span);
  };
  const example = `declare it at the top level, as in \`ghost ${events.name}: Seq<Event, 4> = []\``;
  if (!canHoldEvents(events)) refuse("that is not a top-level ghost whose type is a sequence or a set", example);
  if (events.initial.mode !== "value" || !isFixed(events.initial.value))
    refuse("that has no constant initial value", example);
  if (others.includes(events)) refuse("so does `answers` or `uncompared`", "remove it from that list");
  const code = allCodeIn([model.actions, model.constraints]);
  const updates = code.filter((one) => one.kind === "assign" && one.place.root.variable === events);
  if (updates.length === 0) refuse("no action assigns it", "assign it in each action that causes an event");
  const ofUpdates = new Set(allCodeIn(updates));
  const read = code.find((one) => one.kind === "read" && one.variable === events && !ofUpdates.has(one));
  if (read) refuse("the model reads it", "only properties and its own updates may read it; use a `let`", read.span);
}

function validateAnswer(
  answer: Variable,
  model: Model,
  { handled, automatic, uncompared }: Pick<Binding, "handled" | "automatic" | "uncompared">,
): void {
  const refuse = (problem: string, hint: string, span = answer.span): never => {
    throw new SetupError(`\`${answer.name}\` is in \`answers\`, but ${problem}`, hint, span);
  };
  if (uncompared.includes(answer)) refuse("also in `uncompared`", "remove it from one of the lists");
  if (answer.initial.mode !== "value" || !isFixed(answer.initial.value))
    refuse("has no constant initial value", "initialize it with the answer to a refused call");
  const read = readOf(answer, model);
  if (read)
    refuse(
      "the model reads it",
      "only properties may read an answer; use a `let` or another variable, or `events` for callbacks",
      read.span,
    );
  const unasked = automatic.find((action) => assigns(action, answer));
  if (unasked)
    refuse(
      "an action without a handler assigns it",
      "assign it in the action that is called; for callbacks and notifications, use `events`",
      unasked.span,
    );
  const foreign = foreignWriteOf(answer, model);
  if (foreign) refuse("another process assigns it", "declare it at the top level", foreign.span);
  if (!handled.some((one) => one.answer === answer))
    refuse("no action assigns it", "assign it in each action whose answer is to be compared");
}
