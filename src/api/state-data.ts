/**
 * Converts a model's states and steps to plain data and back. Values are encoded as in logs (see
 * `docs/reference/formats.md`). The data is complete, so execution can resume from a state that a program has stored or
 * edited.
 */

import type { Json, MessageView, Variables } from "../base/log/index.ts";
import type { Trace } from "../checker/counterexample/index.ts";
import {
  type Envelope,
  type Machine,
  type State,
  type Step,
  type StoredEnvelope,
  storedEnvelopes,
} from "../checker/interpreter/index.ts";
import { Values } from "../conformance/compare/index.ts";
import type { Field, Model, Variable } from "../language/ir/index.ts";
import { ConversionError } from "../traces/logs/index.ts";

/** A state of a model as plain data: numbers, strings, arrays and objects, encoded as in logs. */
export interface ModelState {
  /** The model's global variables, including the counters of its fault budgets. */
  readonly variables: Variables;
  /** The variables of each process, by process name. */
  readonly nodes: { readonly [name: string]: Variables };
  /** The messages in flight, with one entry per copy. Messages in a queue appear in order. */
  readonly messages: readonly MessageView[];
}

/** One step of a model, with the field names of a log event. */
export interface ModelStep {
  /** The process that takes the step. Absent for steps of the network or the clock. */
  readonly node?: string;
  /** The name of the action, such as `timeout`, `on Vote`, `crash`, `loss` or `tick`. */
  readonly action: string;
  readonly args: Variables;
  readonly msg: {
    readonly received?: MessageView;
    readonly lost?: MessageView;
    readonly duplicated?: MessageView;
    readonly sent: readonly MessageView[];
  };
  /** The state after the step. */
  readonly next: ModelState;
}

/** An execution of a model: an initial state and a sequence of steps. */
export interface ModelTrace {
  readonly start: ModelState;
  readonly steps: readonly ModelStep[];
  /** For a lasso: the last step returns to the state reached after this many steps, and the loop repeats forever. */
  readonly loop?: number;
}

/** The default codec, which encodes members of interchangeable types as their names. */
const values = new Values();

/** The messages of given states that are duplicates. The mark decides whether they take room, but is no part of the data. */
const duplicates = new WeakSet<MessageView>();

export function modelState({ model }: Machine, state: State): ModelState {
  const of = (owner: string | undefined, kind: Variable["process"]): Variables =>
    Object.fromEntries(
      [...namesOf(model, kind)].map(([name, variable]) => [name, write(variable, state.get(variable, owner))]),
    );
  return {
    variables: of(undefined, undefined),
    nodes: Object.fromEntries(model.processes.flatMap((kind) => kind.members.map((name) => [name, of(name, kind)]))),
    messages: model.networks
      .flatMap(({ id }) => storedEnvelopes(state, id))
      .map((envelope) => {
        const data = messageData(envelope);
        if (envelope.isDuplicate) duplicates.add(data);
        return data;
      }),
  };
}

export function stepData(machine: Machine, { label, sent, target }: Step): ModelStep {
  const { action, envelope, parameters, self } = label;
  const happened = action.kind === "loss" ? "lost" : action.kind === "duplication" ? "duplicated" : "received";
  return {
    ...(self === undefined ? {} : { node: self }),
    action: action.name,
    args: Object.fromEntries(
      parameters.map(({ name, value }, at) => [name, write(action.parameters[at]!.local, value)]),
    ),
    msg: {
      ...(envelope ? { [happened]: messageData(envelope) } : {}),
      sent: sent.map((one) => messageData(one.envelope)),
    },
    next: modelState(machine, target),
  };
}

export const traceData = (machine: Machine, { initial, steps, loop }: Trace): ModelTrace => ({
  start: modelState(machine, initial),
  steps: steps.map((step) => stepData(machine, step)),
  ...(loop === undefined ? {} : { loop }),
});

/** Decodes a state from plain data. Throws if the data does not fit the model. */
export function stateFrom(machine: Machine, data: ModelState): State {
  const { model } = machine;
  const read = (variable: Variable, name: string, owner?: string) => {
    const shown = owner === undefined ? name : `${owner}.${name}`;
    const given = owner === undefined ? data.variables : data.nodes[owner];
    if (given?.[name] === undefined) throw new Error(`the state has no value for ${shown}`);
    return withContext(shown, () => values.read(variable.type, given[name]));
  };
  const slots = new Map(
    [undefined, ...model.processes].flatMap((kind) =>
      [...namesOf(model, kind)].map(([name, variable]) => [
        variable,
        kind ? kind.members.map((member) => read(variable, name, member)) : [read(variable, name)],
      ]),
    ),
  );
  const envelopes = data.messages.map((given): StoredEnvelope => {
    const message = model.messages.find(({ name }) => name === given.message);
    if (!message) throw new Error(`the model has no message ${given.message}`);
    const fields = withContext(given.message, () =>
      values.readFields(message.fields as readonly Field[], given.fields),
    );
    return { message, from: given.from, to: given.to, fields, isDuplicate: duplicates.has(given) };
  });
  return machine.stateWith(
    model.variables.map((variable) => slots.get(variable) ?? []),
    model.networks.map(({ id }) => envelopes.filter(({ message }) => message.network === id)),
  );
}

function withContext<T>(what: string, read: () => T): T {
  try {
    return read();
  } catch (problem) {
    throw problem instanceof ConversionError ? new Error(`${what}: ${problem.message}`) : problem;
  }
}

const write = ({ type }: Pick<Variable, "type">, value: Parameters<Values["write"]>[1]): Json =>
  values.write(type, value) as Json;

const messageData = ({ message, from, to, fields }: Envelope): MessageView => ({
  message: message.name,
  from,
  to,
  fields: values.writeFields(message.fields, fields) as MessageView["fields"],
});

/**
 * The variables of a process type, or the global ones, by unique name. A hidden variable may share its name with
 * another, so `'` is appended as needed.
 */
function namesOf({ variables }: Model, kind: Variable["process"]): ReadonlyMap<string, Variable> {
  const named = new Map<string, Variable>();
  for (const variable of variables) {
    if (variable.process !== kind) continue;
    let { name } = variable;
    while (named.has(name)) name += "'";
    named.set(name, variable);
  }
  return named;
}
