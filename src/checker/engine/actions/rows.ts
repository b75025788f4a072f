/** Collects all assignments of some binders into a table in memory (one row each) before the first is used. */

import { assert } from "../../../base/support/index.ts";
import type { Binder, Expr } from "../../../language/ir/index.ts";
import type { Address, Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { countedLoop, hold, scalar, stored } from "../code/values.ts";
import { eachAssignment, maxAssignments } from "../expressions/comprehensions.ts";
import { convertInto } from "../values/conversion.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { identityOrder, type RowAt } from "./orders.ts";

interface Rows {
  readonly collect: Code;
  /** The number of rows, valid after `collect`. */
  readonly count: Code;
  /** Runs the body for each row, with the binders bound. */
  readonly each: (body: () => Code, rowAt?: RowAt) => Code;
  /** Runs the body for the row with this index. */
  readonly one: (index: Code, body: () => Code) => Code;
}

/** Makes `collect` append to the table. `count` then includes the earlier rows. */
interface Appending {
  /** The local with the number of rows to keep. */
  readonly first: number;
  /** The most times that rows are appended. */
  readonly maxLists: number;
  /** The size up to which the table may exceed the capacity `rows`. */
  readonly minCells: number;
}

export function rowsOf(binders: readonly Binder[], where: Expr | undefined, scope: Scope, appending?: Appending): Rows {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const [next, total] = [routine.local(), routine.local()];
  let made: { values: readonly Value[]; cells: number; memory: Address } | undefined;
  const collecting = eachAssignment(binders, where, scope, () => {
    const values = binders.map(({ local: name }) => {
      const value = scope.names.get(name.id);
      assert(value, "a binder has a value");
      return value;
    });
    const cells = values.reduce((sum, value) => sum + shapes.cells(value.type), 0);
    const possible = maxAssignments(binders, scope) * (appending?.maxLists ?? 1);
    const room = Math.max(
      routine.unit.plan.capacities.rows,
      Math.floor((appending?.minCells ?? 0) / Math.max(1, cells)),
    );
    const maxRows = Math.min(room, possible);
    const memory = routine.temporary(Math.max(1, cells * maxRows));
    made = { values, cells, memory };
    let offset = memory.offset;
    const write = values.map((value) => {
      const code = convertInto(routine, { base: local.get(next), offset }, value, value.type);
      offset += 4 * shapes.cells(value.type);
      return code;
    });
    return [
      possible > maxRows ? when(i32.geS(local.get(total), i32.const(maxRows)), routine.capacityOverflow("rows")) : [],
      write,
      local.set(next, i32.add(local.get(next), i32.const(4 * cells))),
      local.set(total, i32.add(local.get(total), i32.const(1))),
    ];
  });
  const start = made?.memory.base ?? i32.const(0);
  const addressOf = (index: Code): Code => i32.add(start, i32.mul(index, i32.const(4 * (made?.cells ?? 0))));
  /** `row` is the local for the row's address. */
  const visit = (row: number, index: () => Code, body: () => Code): Code => {
    const { values, memory } = made!;
    let offset = memory.offset;
    const bind = values.map((value, at) => {
      const address = { base: local.get(row), offset };
      offset += 4 * shapes.cells(value.type);
      const id = binders[at]?.local.id ?? 0;
      if (!shapes.isScalar(value.type)) {
        scope.names.set(id, stored(value.type, address));
        return [];
      }
      const held = hold(routine, scalar(value.type, i32.load(address.base, address.offset)));
      scope.names.set(id, held.value);
      return held.before;
    });
    return [local.set(row, addressOf(index())), bind, body()];
  };
  const each = (body: () => Code, rowAt = identityOrder): Code => {
    if (!made) return [];
    const row = routine.local();
    return countedLoop(routine, i32.const(0), local.get(total), (position) => visit(row, () => rowAt(position), body));
  };
  const kept = appending && local.get(appending.first);
  return {
    collect: [local.set(next, kept ? addressOf(kept) : start), local.set(total, kept ?? i32.const(0)), collecting],
    count: local.get(total),
    each,
    one: (index, body) => (made ? visit(routine.local(), () => index, body) : []),
  };
}
