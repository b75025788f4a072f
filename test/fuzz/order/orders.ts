/**
 * Runs a loop in every order of its members, bypassing the checker's order analysis. The loop's domain is replaced by
 * an explicit sequence, once per permutation.
 */

import { assert } from "../../../src/base/support/index.ts";
import { createMachine, type State } from "../../../src/checker/interpreter/index.ts";
import type { Expr, Model, Stmt } from "../../../src/language/ir/index.ts";

type Loop = Extract<Stmt, { kind: "for" }>;

export function permutations<T>(items: readonly T[]): readonly (readonly T[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, at) => permutations(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));
}

function loopsIn(statements: readonly Stmt[]): readonly Loop[] {
  return statements.flatMap((statement): readonly Loop[] => {
    switch (statement.kind) {
      case "for":
        // Integers have a fixed order.
        return [...(statement.binders[0]!.local.type.kind === "int" ? [] : [statement]), ...loopsIn(statement.body)];
      case "if":
        return [...loopsIn(statement.then), ...loopsIn(statement.otherwise)];
      case "pick":
        return loopsIn(statement.body);
      case "call":
        return loopsIn(statement.procedure.body);
      default:
        return [];
    }
  });
}

/** The distinct successor keys of a state, plus "failed" and "cut" if a step fails or is cut. */
export function outcomes(machine: ReturnType<typeof createMachine>, state: State): readonly string[] {
  const { steps, failures, cuts } = machine.expand(state);
  const found = new Set(steps.map(({ target }) => machine.key(target)));
  if (failures.length > 0) found.add("failed");
  if (cuts.length > 0) found.add("cut");
  return [...found].sort();
}

/** For each initial state in `positions`, the outcomes of the action under every iteration order of its loops. */
export function inEveryOrder(model: Model, positions: readonly number[]): readonly (readonly (readonly string[])[])[] {
  const sequences = loopsIn(model.actions.flatMap(({ body }) => body)).map((loop) => {
    const [binder] = loop.binders;
    assert(binder?.domain.kind === "domain", "a loop over a type");
    const { type, span } = binder.domain;
    const of = binder.local.type;
    assert(of.kind === "process", "of processes");
    const members = of.kinds
      .flatMap((kind) => kind.members)
      .map((name): Expr => ({ kind: "member", name, type: of, span }));
    const sequence = { kind: "sequence", items: members, type: { kind: "seq", item: of, max: members.length }, span };
    assert(type.kind === "set", "a type is a set");
    Object.assign(binder, { domain: sequence });
    Object.assign(loop, { unordered: false });
    return { sequence, orders: permutations(members) };
  });
  const machine = createMachine(model);
  const initial = machine.initialStates().states;
  const states = positions.flatMap((at) => initial[at] ?? []);
  const found = states.map((): (readonly string[])[] => []);
  const run = (at: number): void => {
    const next = sequences[at];
    if (!next) for (const [position, state] of states.entries()) found[position]?.push(outcomes(machine, state));
    else
      for (const order of next.orders) {
        next.sequence.items = [...order];
        run(at + 1);
      }
  };
  run(0);
  return found;
}
