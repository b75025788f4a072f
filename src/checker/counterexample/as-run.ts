/**
 * Converts a trace to a scenario, `run NAME { … }`, that can be pasted into the model as a regression test. It lists
 * the initial values that the model leaves open, each step with its parameters, picks and message, and ends with an `expect` for each variable that the trace changed.
 */

import { distinct, unreachable } from "../../base/support/index.ts";
import type { Type } from "../../language/ir/index.ts";
import { type Envelope, is, type Label, type Machine, type State, type Value } from "../interpreter/index.ts";
import { lastState, type Trace } from "./behaviours/trace.ts";
import { parameterTexts } from "./text/label.ts";
import { literalFormatter, type Show } from "./text/show.ts";

/**
 * Returns the source text of the scenario. `failing` is the step that failed after the trace, if any. A scenario cannot
 * take that step, so it becomes a comment.
 */
export function asRun(trace: Trace, machine: Machine, heading: string, failing?: Label): string {
  const write = literalFormatter(machine);
  const lines = trace.steps.map((step) => stepText(step.label, write));
  const { states } = machine.initialStates();
  const start = valuesOf(trace.initial, states, machine);
  const starts = states.filter((state) => start.every((one) => is(state.get(one.variable, one.owner), one.value)));
  const wanted = expectations(trace, starts, machine);
  return [
    `run ${heading} {`,
    ...start.map(({ name, variable, value }) => `  require ${name} = ${write(value, variable.type)}`),
    ...lines.map((line) => `  ${line}`),
    ...wanted.map((line) => `  expect ${line}`),
    ...(failing ? [`  // the next step fails: ${stepText(failing, write)}`] : []),
    "}",
    "",
  ].join("\n");
}

function stepText(label: Label, write: Show): string {
  const picks = label.picks.filter((pick) => writable(pick.value, pick.type));
  const withPicks =
    picks.length === 0
      ? ""
      : ` with { ${picks.map((pick) => `${pick.name}: ${write(pick.value, pick.type)}`).join(", ")} }`;
  const texts = parameterTexts(label, write);
  const subject = label.self ?? texts.join(" from ");
  const { action, envelope } = label;
  switch (action.kind) {
    case "action":
    case "step": {
      const values = texts.join(", ");
      return `${label.self === undefined ? "" : `${label.self}.`}${action.name}${values === "" ? "" : `(${values})`}${withPicks}`;
    }
    case "handler":
      return `${label.forged ? "forge" : "deliver"} ${envelopeText(envelope, write)}${withPicks}`;
    case "loss":
      return `lose ${envelopeText(envelope, write)}`;
    case "duplication":
      return `duplicate ${envelopeText(envelope, write)}`;
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "drift":
    case "disconnect":
    case "partition":
      return `${action.kind}${subject === "" ? "" : ` ${subject}`}${withPicks}`;
    case "heal":
    case "tick":
    case "round":
      return `${action.kind}${withPicks}`;
    default:
      return unreachable(action.kind);
  }
}

function envelopeText(envelope: Envelope | undefined, write: Show): string {
  if (!envelope) return "";
  const fields = envelope.message.fields.flatMap((field, index) => {
    const value = envelope.fields.get(index);
    return value === undefined || !writable(value, field.type) ? [] : [`${field.name}: ${write(value, field.type)}`];
  });
  const content = fields.length === 0 ? "" : ` { ${fields.join(", ")} }`;
  return `${envelope.message.name}${content} from ${envelope.from} to ${envelope.to}`;
}

/**
 * Whether a value can be written as a literal. Bags have no literal syntax, and a map can be written only if its type
 * is known.
 */
function writable(value: Value, type?: Type): boolean {
  if (typeof value !== "object") return true;
  if ("kind" in value && value.kind === "bag") return false;
  if ("kind" in value && value.kind === "map")
    return type !== undefined && [...value.entries].every(([key, item]) => writable(key, type) && writable(item, type));
  if ("kind" in value && value.kind === "variant")
    return value.arguments.every((item) => item !== undefined && writable(item, type));
  return [...(value as Iterable<Value | [string, Value]>)].every((item) =>
    writable(Array.isArray(item) ? item[1] : (item as Value), type),
  );
}

/** Returns the fields of `state` that have another value in one of `others`, and whose value can be written. */
function valuesOf(state: State, others: readonly State[], { model }: Machine) {
  return model.variables
    .filter(({ role }) => role === "field")
    .flatMap((variable) =>
      (variable.process?.members ?? [undefined]).map((owner) => ({
        variable,
        owner,
        name: `${owner === undefined ? "" : `${owner}.`}${variable.name}`,
        value: state.get(variable, owner),
      })),
    )
    .filter(({ variable, owner, value }) => others.some((other) => !is(other.get(variable, owner), value)))
    .filter(({ variable, value }) => writable(value, variable.type));
}

/**
 * Returns an equation for each variable that the trace changed, provided that it has the same value in every state in
 * which the scenario can end.
 */
function expectations(trace: Trace, starts: readonly State[], machine: Machine): readonly string[] {
  const ends = possibleFinalStates(trace, starts, machine);
  return valuesOf(lastState(trace), [trace.initial], machine)
    .filter(({ variable, owner, value }) => ends?.every((state) => is(state.get(variable, owner), value)))
    .flatMap(({ name, variable, owner, value }) =>
      equations(name, variable.type, value, trace.initial.get(variable, owner), machine),
    );
}

/** With more possible states than this, the scenario gets no `expect`. */
const maxPossibleStates = 1000;

/**
 * Returns all states that the lines can lead to, from `starts`, or undefined if there are too many. A line may
 * match several steps, for example if it omits a pick whose value has no literal.
 */
function possibleFinalStates(trace: Trace, starts: readonly State[], machine: Machine): readonly State[] | undefined {
  const write = literalFormatter(machine);
  let states = starts;
  for (const { label } of trace.steps) {
    if (states.length > maxPossibleStates) return undefined;
    const line = stepText(label, write);
    const alike = machine.model.actions.filter(
      ({ kind, name }) => kind === label.action.kind && name === label.action.name,
    );
    // Another step may make further picks.
    const isMatched = (text: string): boolean =>
      text === line || text.startsWith(line.includes(" with {") ? `${line.slice(0, -2)}, ` : `${line} with {`);
    const next = states.flatMap((state) =>
      machine.expand(state, alike).steps.filter((item) => isMatched(stepText(item.label, write))),
    );
    states = distinct(
      next.map(({ target }) => target),
      (state) => machine.key(state),
    );
  }
  return states;
}

/** Returns `target = value`, or for a map, one equation per changed entry. */
function equations(target: string, type: Type, value: Value, before: Value, machine: Machine): readonly string[] {
  if (type.kind === "map" && typeof value === "object" && "kind" in value && value.kind === "map") {
    return [...value.entries].flatMap(([key, item]) => {
      const old =
        typeof before === "object" && "kind" in before && before.kind === "map" ? before.entries.get(key) : undefined;
      if (old === undefined || is(old, item)) return [];
      return equations(`${target}[${literalFormatter(machine)(key, type.key)}]`, type.value, item, old, machine);
    });
  }
  return [`${target} = ${literalFormatter(machine)(value, type)}`];
}
