/**
 * States and steps of a model as plain data, and back. Values are written as in a log: `docs/traces.md` has the table. Nothing of
 * a state is left out, so that what was stored or changed by others can be gone on from.
 */

import type { Json, MessageView, Variables } from "../base/log/index.ts";
import type { Trace } from "../checker/counterexample/index.ts";
import type { Envelope, Machine, State, Step } from "../checker/interpreter/index.ts";
import { Values } from "../conformance/lockstep/index.ts";
import { Misread } from "../conformance/logs/index.ts";
import type { Field, Model, Variable } from "../language/ir/index.ts";

/** A state as plain data: numbers, names, lists and objects, as in a log. */
export interface ModelState {
  /** Variables of the model itself, with what its faults have used up. */
  readonly variables: Variables;
  /** Variables of each process. */
  readonly nodes: { readonly [name: string]: Variables };
  /** Messages in flight, each as often as it is there; those of a queue in their order. */
  readonly messages: readonly MessageView[];
}

/** One thing that can happen in a state, in the words of a log. */
export interface ModelStep {
  /** Whose step it is; nobody's when the network or time takes it. */
  readonly node?: string;
  /** `timeout`, `on Vote`, `crash`, `loss`, `tick`. */
  readonly action: string;
  readonly args: Variables;
  readonly msg: {
    readonly received?: MessageView;
    readonly lost?: MessageView;
    readonly duplicated?: MessageView;
    readonly sent: readonly MessageView[];
  };
  /** The state that it leads to. */
  readonly next: ModelState;
}

/** How a model behaves, from an initial state on. */
export interface ModelTrace {
  readonly start: ModelState;
  readonly steps: readonly ModelStep[];
  /** After the last step it is where it was after so many, and goes round for ever. */
  readonly loop?: number;
}

/** Members of interchangeable types are their names. */
const values = new Values();

export function modelState({ model }: Machine, state: State): ModelState {
  const of = (owner: string | undefined, kind: Variable["process"]): Variables =>
    Object.fromEntries(
      [...namesOf(model, kind)].map(([name, variable]) => [name, write(variable, state.get(variable, owner))]),
    );
  return {
    variables: of(undefined, undefined),
    nodes: Object.fromEntries(model.processes.flatMap((kind) => kind.members.map((name) => [name, of(name, kind)]))),
    messages: model.networks.flatMap(({ id }) =>
      state.envelopes(id).flatMap(({ envelope, count }) => Array.from({ length: count }, () => messageData(envelope))),
    ),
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

/** The state that the data stands for; throws what is wrong with it. */
export function stateFrom(machine: Machine, data: ModelState): State {
  const { model } = machine;
  const read = (variable: Variable, name: string, owner?: string) => {
    const shown = owner === undefined ? name : `${owner}.${name}`;
    const told = owner === undefined ? data.variables : data.nodes[owner];
    if (told?.[name] === undefined) throw new Error(`the state does not say what ${shown} is`);
    return about(shown, () => values.read(variable.type, told[name]));
  };
  const slots = new Map(
    [undefined, ...model.processes].flatMap((kind) =>
      [...namesOf(model, kind)].map(([name, variable]) => [
        variable,
        kind ? kind.members.map((member) => read(variable, name, member)) : [read(variable, name)],
      ]),
    ),
  );
  const envelopes = data.messages.map((told): Envelope => {
    const message = model.messages.find(({ name }) => name === told.message);
    if (!message) throw new Error(`the model has no message ${told.message}`);
    const fields = about(told.message, () => values.readFields(message.fields as readonly Field[], told.fields));
    return { message, from: told.from, to: told.to, fields };
  });
  return machine.stateWith(
    model.variables.map((variable) => slots.get(variable) ?? []),
    model.networks.map(({ id }) => envelopes.filter(({ message }) => message.network === id)),
  );
}

function about<T>(what: string, read: () => T): T {
  try {
    return read();
  } catch (problem) {
    throw problem instanceof Misread ? new Error(`${what}: ${problem.message}`) : problem;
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

/** The variables of a kind of process, or of the model itself, by names that are different: hidden ones may be called as others. */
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
