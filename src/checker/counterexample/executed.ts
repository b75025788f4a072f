/**
 * Finds which statements each step of a trace executed. States do not record that, so each step is replayed in an
 * instrumented copy of the model.
 */

import { unreachable } from "../../base/support/index.ts";
import {
  type Action,
  type Expr,
  type Model,
  never,
  type ProcessKind,
  type Stmt,
  type Variable,
} from "../../language/ir/index.ts";
import { createMachine, equal, List, type State, storedEnvelopes, type Value } from "../interpreter/index.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { sameEnvelope, sameLabel } from "./match.ts";

/** Returns the expressions to evaluate just before a statement, or undefined to ignore the statement. */
type Probe = (statement: Stmt) => readonly Expr[] | undefined;

interface Executed {
  readonly statement: Stmt;
  readonly values: readonly Value[];
}

/** Returns the executed statements of each step. The list is empty for a step in which a probed expression fails. */
export function executedOn(trace: Trace, model: Model, probe: Probe): readonly (readonly Executed[])[] {
  const sites: Stmt[] = [];
  const note: Probe = (statement) => {
    const values = probe(statement);
    return (
      values && [{ kind: "literal", value: sites.push(statement) - 1, type: never, span: statement.span }, ...values]
    );
  };
  const { variables, networks } = model;
  // In a round, each process needs its own log; a shared one would make the step depend on the order of processes.
  const logs = [undefined, ...model.processes].map(
    (process, at): Variable => ({ ...variables[0]!, id: -1 - at, process }),
  );
  const logOf = (process?: ProcessKind) => logs.find((log) => log.process === process)!;
  const actions = model.actions.map((action) => ({
    ...action,
    body: instrument(action.body, note, logOf()),
    rounds: action.rounds?.map((one) => ({ ...one, body: instrument(one.body, note, logOf(one.process)) })),
  }));
  const copyOf = ({ id }: Action) => actions.find((copy) => copy.id === id)!;
  const recorder = createMachine({ ...model, actions, variables: [...variables, ...logs] });
  const valuesOf = (state: State, some = variables) =>
    some.map((variable) => ownersOf(variable).map((owner) => state.get(variable, owner)));
  const inFlight = (state: State) => networks.map(({ id }) => storedEnvelopes(state, id));
  return trace.steps.map(({ label, target }, index) => {
    const before = stateAt(trace, index);
    const action = copyOf(label.action);
    const handshake = label.handshake && { ...label.handshake, handler: copyOf(label.handshake.handler) };
    const empty = logs.map((log) => ownersOf(log).map(() => List<Value>()));
    const parameters = new Map(label.parameters.map(({ name, value }) => [name, value]));
    const wanted = List(valuesOf(target).flat());
    const replayed = recorder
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
    return replayed
      ? valuesOf(replayed.target, logs)
          .flat()
          .flatMap((notes) => [...(notes as unknown as Iterable<readonly [number, ...Value[]]>)])
          .map(([site, ...values]) => ({ statement: sites[site]!, values }))
      : [];
  });
}

const ownersOf = ({ process }: Variable) => process?.members ?? [undefined];

/**
 * Instruments statements so that they append their probed values to `log`. The added nodes have no real types, which
 * the interpreter does not need.
 */
function instrument(body: readonly Stmt[], note: Probe, log: Variable): readonly Stmt[] {
  const noted = (statements: readonly Stmt[]): readonly Stmt[] =>
    statements.flatMap((statement): Stmt | readonly Stmt[] => {
      const items = note(statement);
      if (!items) return within(statement);
      // The log has no span of its own in a model without variables.
      const untyped = { type: never, span: statement.span };
      const root = { variable: log, owner: log.process && { kind: "self" as const, ...untyped } };
      const parts: Expr[] = [
        { kind: "read", ...root, ...untyped },
        { kind: "tuple", items, ...untyped },
      ];
      const value: Expr = { kind: "builtin", name: "append", arguments: parts, ...untyped };
      return [
        { kind: "assign", place: { root, path: [], ...untyped }, value, span: statement.span },
        within(statement),
      ];
    });
  const within = (statement: Stmt): Stmt => {
    switch (statement.kind) {
      case "if":
        return { ...statement, then: noted(statement.then), otherwise: noted(statement.otherwise) };
      case "match":
        return { ...statement, arms: statement.arms.map((arm) => ({ ...arm, body: noted(arm.body) })) };
      case "for":
        // Only the log depends on the iteration order, so disable the order check.
        return { ...statement, body: noted(statement.body), unordered: false };
      case "pick":
        return { ...statement, body: noted(statement.body) };
      case "call":
        return { ...statement, procedure: { ...statement.procedure, body: noted(statement.procedure.body) } };
      case "assign":
      case "let":
      case "setLocal":
      case "send":
      case "discard":
      case "require":
      case "assert":
      case "leave":
        return statement;
      default:
        return unreachable(statement);
    }
  };
  return noted(body);
}
