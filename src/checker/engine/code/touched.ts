/**
 * What the code of an action can change: only that is restored after a branch, and only its words are packed again. Cells
 * are known by number where the owner is; of the process' own variables only which they are, when `self` is a number that
 * is known when the code runs.
 */

import { assert } from "../../../base/source/index.ts";
import type { Network, Variable } from "../../../language/ir/index.ts";
import { cellsOfNetwork, cellsOfVariable, type Plan } from "../layout/plan.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import type { Value } from "./representation.ts";
import type { Routine, Scope, Touched } from "./routine.ts";
import { copyCells } from "./values.ts";

export function touch(variable: Variable, owner: Value | undefined, scope: Scope): void {
  const { touched, unit } = scope.routine;
  const { process } = variable;
  const isKnown = owner?.form === "scalar" && owner.constant !== undefined;
  if (!owner || !process) addMember(unit.plan, touched.cells, variable, 0);
  else if (isKnown) addMember(unit.plan, touched.cells, variable, owner.constant - unit.shapes.firstOf(process));
  else if (owner.form === "scalar" && owner.code === scope.actor) touched.own.add(variable);
  else for (const member of process.members.keys()) addMember(unit.plan, touched.cells, variable, member);
}

export function touchNetwork({ touched, unit }: Routine, network: Network): void {
  const plan = unit.plan.networks[network.id];
  assert(plan, "every network has a place");
  for (const cell of cellsOfNetwork(unit.plan, plan)) touched.cells.add(cell);
}

function addMember(plan: Plan, cells: Set<number>, variable: Variable, member: number): void {
  for (const cell of cellsOfVariable(plan, variable, member)) cells.add(cell);
}

/** All cells that may have changed, whoever `self` is. */
export function allCells(plan: Plan, touched: Touched): ReadonlySet<number> {
  const cells = new Set(touched.cells);
  for (const variable of touched.own) {
    for (const member of variable.process?.members.keys() ?? [0]) addMember(plan, cells, variable, member);
  }
  return cells;
}

/** Makes what was touched equal to `from` again. */
export function restore(routine: Routine, touched: Touched, to: Code, from: Code, self: Code | undefined): Code {
  const { plan, shapes } = routine.unit;
  const code = runsOf([...touched.cells]).map(({ first, count }) =>
    copyCells({ base: to, offset: 4 * first }, { base: from, offset: 4 * first }, count),
  );
  const [some] = touched.own;
  if (!some?.process) return code;
  assert(self, "somebody's own");
  const place = plan.variables.get(some);
  assert(place, "every variable has a place");
  const distance = routine.local();
  const own = [...touched.own].flatMap((variable) => {
    const start = plan.variables.get(variable)?.cell ?? 0;
    return Array.from({ length: shapes.cells(variable.type) }, (_none, cell) => start + cell);
  });
  const member = i32.sub(self, i32.const(shapes.firstOf(some.process)));
  return [
    code,
    local.set(distance, i32.mul(member, i32.const(4 * place.stride))),
    runsOf(own).map(({ first, count }) =>
      copyCells(
        { base: i32.add(to, local.get(distance)), offset: 4 * first },
        { base: i32.add(from, local.get(distance)), offset: 4 * first },
        count,
      ),
    ),
  ];
}

/** Neighbouring cells together. */
function runsOf(cells: readonly number[]): readonly { readonly first: number; readonly count: number }[] {
  const runs: { first: number; count: number }[] = [];
  for (const cell of [...new Set(cells)].sort((left, right) => left - right)) {
    const last = runs.at(-1);
    if (last && last.first + last.count === cell) last.count += 1;
    else runs.push({ first: cell, count: 1 });
  }
  return runs;
}
