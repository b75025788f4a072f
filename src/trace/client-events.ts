/**
 * What clients asked for and were told along a trace. No state remembers that: each step is taken once more, in a copy of the
 * model that writes it down.
 */
import {
  createMachine,
  equal,
  List,
  type Machine,
  type State,
  type Value,
  type Variant,
} from "../interpreter/index.ts";
import {
  type ClientEvent,
  type Expr,
  type Model,
  type ModelHistory,
  never,
  type ProcessKind,
  type Stmt,
  type TypedOperation,
  type Variable,
} from "../ir/index.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { sameLabel } from "./match.ts";
import { shower } from "./text/show.ts";

export interface Invocation {
  readonly history: ModelHistory;
  readonly client: string;
  readonly operation: TypedOperation;
  readonly call: Value;
  /** `write(1)` */
  readonly text: string;
}

export interface TracedEvent {
  readonly kind: ClientEvent["kind"];
  readonly invocation: Invocation;
  /** Of an operation that has a result. */
  readonly answer?: { readonly value: Value; readonly text: string };
  /** From 1. */
  readonly step: number;
  /** `c1 is told 0` */
  readonly text: string;
}

export function eventsOf(trace: Trace, machine: Machine): readonly TracedEvent[] {
  const { histories } = machine.model;
  const sites = histories.flatMap((history) =>
    [...history.events].map(([statement, event]) => ({ history, statement, ...event })),
  );
  if (sites.length === 0) return [];
  const show = shower(machine);
  const open = new Map<string, Invocation>();
  return notesOf(trace, machine.model, sites).flatMap((notes, index) =>
    notes.flatMap(([site, who, ...values]): TracedEvent[] => {
      const client = show(who);
      const { history, kind, values: meant } = sites[site]!;
      const key = `${history.name} ${client}`;
      const step = index + 1;
      if (kind === "invoke") {
        const { operation } = meant[0]!;
        const call = values[0] as Variant;
        const given = operation.parameters.map(({ type }, at) => show(call.arguments.get(at)!, type));
        const text = `${histories.length > 1 ? `${history.name}.` : ""}${operation.name}(${given.join(", ")})`;
        const invocation = { history, client, operation, call, text };
        open.set(key, invocation);
        return [{ kind, invocation, step, text: `${client} calls ${text}` }];
      }
      const invocation = open.get(key);
      if (!invocation) return [];
      const value = values[meant.findIndex(({ operation }) => operation === invocation.operation)];
      if (value === undefined) return [{ kind, invocation, step, text: `${client} is answered` }];
      const answer = { value, text: show(value, invocation.operation.result?.type) };
      return [{ kind, invocation, answer, step, text: `${client} is told ${answer.text}` }];
    }),
  );
}

type Site = ClientEvent & { readonly statement: Stmt };
type Note = readonly [site: number, client: Value, ...values: Value[]];

/** By step. None for a step whose call or answer has no value, which only a monitor minds. */
function notesOf(trace: Trace, model: Model, sites: readonly Site[]): readonly (readonly Note[])[] {
  const { variables, networks } = model;
  // In a round each process has its own, or the order of processes would show.
  const logs = [undefined, ...model.processes].map(
    (process, at): Variable => ({ ...variables[0]!, id: -1 - at, process }),
  );
  const logOf = (process?: ProcessKind) => logs.find((log) => log.process === process)!;
  const actions = model.actions.map((action) => ({
    ...action,
    body: recording(action.body, sites, logOf()),
    rounds: action.rounds?.map((one) => ({ ...one, body: recording(one.body, sites, logOf(one.process)) })),
  }));
  const recorder = createMachine({ ...model, actions, variables: [...variables, ...logs] });
  const valuesOf = (state: State, some = variables) =>
    some.map((variable) => ownersOf(variable).map((owner) => state.get(variable, owner)));
  const inFlight = (state: State) =>
    networks.map(({ id }) =>
      state.envelopes(id).flatMap(({ envelope, count }) => Array.from({ length: count }, () => envelope)),
    );
  return trace.steps.map(({ label, target }, index) => {
    const before = stateAt(trace, index);
    const action = actions[label.action.id]!;
    const handshake = label.handshake && { ...label.handshake, handler: actions[label.handshake.handler.id]! };
    const empty = logs.map((log) => ownersOf(log).map(() => List<Value>()));
    const parameters = new Map(label.parameters.map(({ name, value }) => [name, value]));
    const wanted = List(valuesOf(target).flat());
    const again = recorder
      .take(recorder.stateWith([...valuesOf(before), ...empty], inFlight(before)), {
        action,
        self: label.self,
        parameters,
      })
      .steps.find(
        (step) =>
          sameLabel(step.label, { ...label, action, handshake }) && equal(List(valuesOf(step.target).flat()), wanted),
      );
    return again
      ? valuesOf(again.target, logs)
          .flat()
          .flatMap((notes) => [...(notes as unknown as Iterable<Note>)])
      : [];
  });
}

const ownersOf = ({ process }: Variable) => process?.members ?? [undefined];

/** The same statements, which append a note to `log` at each site. The interpreter needs no types for that. */
function recording(body: readonly Stmt[], sites: readonly Site[], log: Variable): readonly Stmt[] {
  const untyped = { type: never, span: log.span };
  const root = { variable: log, owner: log.process && { kind: "self" as const, ...untyped } };
  const noted = (statements: readonly Stmt[]): readonly Stmt[] =>
    statements.flatMap((statement): Stmt | readonly Stmt[] => {
      switch (statement.kind) {
        case "if":
          return { ...statement, then: noted(statement.then), otherwise: noted(statement.otherwise) };
        case "match":
          return { ...statement, arms: statement.arms.map((arm) => ({ ...arm, body: noted(arm.body) })) };
        case "for":
          // Nothing but the log tells one order from another.
          return { ...statement, body: noted(statement.body), unordered: false };
        case "pick":
          return { ...statement, body: noted(statement.body) };
        case "call":
          return { ...statement, procedure: { ...statement.procedure, body: noted(statement.procedure.body) } };
      }
      const at = sites.findIndex((site) => site.statement === statement);
      const site = sites[at];
      if (!site) return statement;
      const items: Expr[] = [
        { kind: "literal", value: at, ...untyped },
        site.client,
        ...site.values.map(({ value }) => value),
      ];
      const parts: Expr[] = [
        { kind: "read", ...root, ...untyped },
        { kind: "tuple", items, ...untyped },
      ];
      const value: Expr = { kind: "builtin", name: "append", arguments: parts, ...untyped };
      return [{ kind: "assign", place: { root, path: [], ...untyped }, value, span: log.span }, statement];
    });
  return noted(body);
}
