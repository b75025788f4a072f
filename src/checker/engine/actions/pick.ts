/**
 * Compiles `pick`. Each branch runs the action's body again, so the candidates are listed by the first branch that
 * reaches the statement, and the others only look up theirs.
 */

import { assert } from "../../../base/support/index.ts";
import type { Stmt } from "../../../language/ir/index.ts";
import { type Address, offsetBy, type Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { cellOf, fromLocal, hold, keep, stored } from "../code/values.ts";
import { eachAssignment, maxAssignments } from "../expressions/comprehensions.ts";
import { samplerOf } from "../expressions/samples.ts";
import { convertInto } from "../values/conversion.ts";
import { indexedRange } from "../values/integers.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, when } from "../wasm/structure.ts";
import type { Choices } from "./choices.ts";
import { setMark } from "./coverage-marks.ts";
import type { Flow } from "./flow.ts";
import { evaluateOnce } from "./reuse.ts";
import { rowsOf } from "./rows.ts";

type PickStatement = Extract<Stmt, { kind: "pick" }>;

/** The candidates of one execution of a `pick`. */
interface Candidates {
  /** Runs in every branch that reaches the statement. */
  readonly locate: Code;
  /** Runs only in the first of them. */
  readonly list: Code;
  /** Valid after `list`. */
  readonly count: Code;
  /** Runs the body with the binders bound to the candidate at `index`. */
  readonly take: (index: Code, body: () => Code) => Code;
}

/** `enabled` usually needs only the first branch, and never samples a range, so a long list would only cost memory. */
const maxListedInTrial = 2 ** 16;

export function pick(statement: PickStatement, scope: Scope, flow: Flow, body: () => Code): Code {
  const { routine } = scope;
  const isListTooLarge = scope.trial && maxAssignments(statement.binders, scope) > maxListedInTrial;
  if (!routine.unit.features.listedPicks || isListTooLarge) return pickByCounting(statement, scope, flow, body);
  const { choices } = flow;
  assert(choices, "a pick needs a choice stack");
  const [count, chosen] = [routine.local(), routine.local()];
  const candidates = rangeOf(statement, scope, flow) ?? listOf(statement, scope, flow, choices);
  return [
    candidates.locate,
    when(i32.eqz(choices.isKnown), [
      candidates.list,
      local.set(count, candidates.count),
      jumpIf(i32.leS(local.get(count), i32.const(0)), flow.blocked),
      markPick(statement, count, scope, flow),
    ]),
    choices.choose(chosen, local.get(count)),
    candidates.take(local.get(chosen), body),
  ];
}

/** The candidates of `pick x in low..high` need no list. */
function rangeOf({ binders, where }: PickStatement, scope: Scope, flow: Flow): Candidates | undefined {
  const [binder] = binders;
  if (where || binders.length !== 1 || binder?.domain.kind !== "range" || samplerOf(binder, scope)) return undefined;
  const { routine } = scope;
  const low = keep(routine, evaluateOnce(binder.domain.low, scope, flow));
  const high = hold(routine, evaluateOnce(binder.domain.high, scope, flow));
  const { check, count, itemAt } = indexedRange(routine, low.value, high.value);
  const take = (index: Code, body: () => Code): Code => {
    const item = itemAt(index);
    scope.names.set(binder.local.id, item.value);
    return [item.before, body()];
  };
  return { locate: [low.before, high.before], list: check, count, take };
}

/** The table of a `pick` starts with this many cells for each unit of the capacity `rows`, so that it rarely overflows. */
const cellsPerRowOfCapacity = 16;

/** In a loop, one branch can execute the statement several times. Their lists follow each other in one table. */
function listOf({ binders, where }: PickStatement, scope: Scope, flow: Flow, choices: Choices): Candidates {
  const { capacities } = scope.routine.unit.plan;
  const first = choices.localOfBranch();
  const rows = rowsOf(binders, where, scope, {
    first,
    maxLists: flow.runsOnce ? 1 : capacities.choices,
    minCells: cellsPerRowOfCapacity * capacities.rows,
  });
  const take = (index: Code, body: () => Code): Code =>
    rows.one(i32.add(local.get(first), index), () => [
      local.set(first, i32.add(local.get(first), choices.lastAlternatives)),
      body(),
    ]);
  return { locate: [], list: rows.collect, count: i32.sub(rows.count, local.get(first)), take };
}

/** Enumerates the candidates again in each branch, and stores none. Checkpoints of earlier releases need exactly this code. */
function pickByCounting(statement: PickStatement, scope: Scope, flow: Flow, body: () => Code): Code {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const { binders, where } = statement;
  assert(flow.choices, "a pick needs a choice stack");
  const [candidates, chosen, at] = [routine.local(), routine.local(), routine.local()];
  const found = new Label("picked");
  const counting = eachAssignment(binders, where, scope, () =>
    local.set(candidates, i32.add(local.get(candidates), i32.const(1))),
  );
  let picked: { value: Value; address?: Address; index?: number; name: number }[] = [];
  const searching = eachAssignment(binders, where, scope, () => {
    picked = binders.map(({ local: name }) => {
      const value = scope.names.get(name.id);
      assert(value, "a binder has a value");
      if (shapes.isScalar(value.type)) return { value, index: routine.local(), name: name.id };
      return { value, address: routine.temporary(shapes.cells(value.type)), name: name.id };
    });
    const take = picked.map(({ value, address, index }) =>
      index !== undefined
        ? local.set(index, cellOf(value))
        : convertInto(routine, address ?? routine.at(0), value, value.type),
    );
    return [
      when(i32.eq(local.get(at), local.get(chosen)), [take, jump(found)]),
      local.set(at, i32.add(local.get(at), i32.const(1))),
    ];
  });
  const none = jump(flow.blocked);
  if (picked.length === 0) return [searching, none];
  for (const { value, address, index, name } of picked) {
    scope.names.set(
      name,
      index !== undefined ? fromLocal(value.type, index) : stored(value.type, address ?? offsetBy(routine.at(0), 0)),
    );
  }
  return [
    when(i32.eqz(flow.choices.isKnown), [
      local.set(candidates, i32.const(0)),
      counting,
      jumpIf(i32.eqz(local.get(candidates)), flow.blocked),
      markPick(statement, candidates, scope, flow),
    ]),
    flow.choices.choose(chosen, local.get(candidates)),
    local.set(at, i32.const(0)),
    block(found, searching),
    body(),
  ];
}

/** Sets the coverage marks for a `pick`: that it had a candidate, and that it had several. */
function markPick(statement: PickStatement, candidates: number, scope: Scope, flow: Flow): Code {
  if (scope.trial || flow.trial) return [];
  const { unit } = scope.routine;
  const several = setMark(unit, ({ picks }) => picks.get(statement)?.several);
  const reached = setMark(unit, ({ picks }) => picks.get(statement)?.reached);
  return reached.length === 0 ? [] : [reached, when(i32.gtS(local.get(candidates), i32.const(1)), several)];
}
