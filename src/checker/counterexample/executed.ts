/**
 * Which statements the steps of a trace have executed. No state remembers that: each step is taken once more, in a copy of the
 * model that writes it down.
 */

import {
  type Action,
  type Expr,
  type Model,
  never,
  type ProcessKind,
  type Stmt,
  type Variable,
} from "../../language/ir/index.ts";
import { createMachine, equal, List, type State, type Value } from "../interpreter/index.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { sameEnvelope, sameLabel } from "./match.ts";

/** The expressions whose values are wanted in front of a statement; undefined where it is of no interest. */
type Probe = (statement: Stmt) => readonly Expr[] | undefined;

interface Executed {
  readonly statement: Stmt;
  readonly values: readonly Value[];
}

/** By step. Nothing for a step in which one of the expressions has no value. */
export function executedOn(trace: Trace, model: Model, probe: Probe): readonly (readonly Executed[])[] {
  const sites: Stmt[] = [];
  const note: Probe = (statement) => {
    const values = probe(statement);
    return (
      values && [{ kind: "literal", value: sites.push(statement) - 1, type: never, span: statement.span }, ...values]
    );
  };
  const { variables, networks } = model;
  // In a round each process has its own, or the order of processes would show.
  const logs = [undefined, ...model.processes].map(
    (process, at): Variable => ({ ...variables[0]!, id: -1 - at, process }),
  );
  const logOf = (process?: ProcessKind) => logs.find((log) => log.process === process)!;
  const actions = model.actions.map((action) => ({
    ...action,
    body: recording(action.body, note, logOf()),
    rounds: action.rounds?.map((one) => ({ ...one, body: recording(one.body, note, logOf(one.process)) })),
  }));
  const copyOf = ({ id }: Action) => actions.find((copy) => copy.id === id)!;
  const recorder = createMachine({ ...model, actions, variables: [...variables, ...logs] });
  const valuesOf = (state: State, some = variables) =>
    some.map((variable) => ownersOf(variable).map((owner) => state.get(variable, owner)));
  const inFlight = (state: State) =>
    networks.map(({ id }) =>
      state.envelopes(id).flatMap(({ envelope, count }) => Array.from({ length: count }, () => envelope)),
    );
  return trace.steps.map(({ label, target }, index) => {
    const before = stateAt(trace, index);
    const action = copyOf(label.action);
    const handshake = label.handshake && { ...label.handshake, handler: copyOf(label.handshake.handler) };
    const empty = logs.map((log) => ownersOf(log).map(() => List<Value>()));
    const parameters = new Map(label.parameters.map(({ name, value }) => [name, value]));
    const wanted = List(valuesOf(target).flat());
    const again = recorder
      .take(recorder.stateWith([...valuesOf(before), ...empty], inFlight(before)), {
        action,
        self: label.self,
        parameters,
        envelope: (envelope) => sameEnvelope(envelope, label.envelope),
        forgeries: label.envelope && [label.envelope],
      })
      .steps.find(
        (step) =>
          sameLabel(step.label, { ...label, action, handshake }) && equal(List(valuesOf(step.target).flat()), wanted),
      );
    return again
      ? valuesOf(again.target, logs)
          .flat()
          .flatMap((notes) => [...(notes as unknown as Iterable<readonly [number, ...Value[]]>)])
          .map(([site, ...values]) => ({ statement: sites[site]!, values }))
      : [];
  });
}

const ownersOf = ({ process }: Variable) => process?.members ?? [undefined];

/** The same statements, which append their notes to `log`. The interpreter needs no types for that. */
function recording(body: readonly Stmt[], note: Probe, log: Variable): readonly Stmt[] {
  const untyped = { type: never, span: log.span };
  const root = { variable: log, owner: log.process && { kind: "self" as const, ...untyped } };
  const noted = (statements: readonly Stmt[]): readonly Stmt[] =>
    statements.flatMap((statement): Stmt | readonly Stmt[] => {
      const items = note(statement);
      if (!items) return within(statement);
      const parts: Expr[] = [
        { kind: "read", ...root, ...untyped },
        { kind: "tuple", items, ...untyped },
      ];
      const value: Expr = { kind: "builtin", name: "append", arguments: parts, ...untyped };
      return [{ kind: "assign", place: { root, path: [], ...untyped }, value, span: log.span }, within(statement)];
    });
  const within = (statement: Stmt): Stmt => {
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
      default:
        return statement;
    }
  };
  return noted(body);
}
