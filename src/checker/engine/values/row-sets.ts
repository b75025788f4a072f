/**
 * Operations on sets in row form, which is used for small sets over many possible items. A row holds ordinal + 1 for
 * each item in descending order, followed by zeros. The updates avoid branching on the row's contents: to insert, each
 * cell keeps the larger of its own value and the carried one.
 */
import { type Address, offsetBy } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { load, put } from "../code/values.ts";
import { type Code, i32, local, select } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";

const anyOf = (max: number, test: (at: number) => Code): Code =>
  Array.from({ length: max }, (_none, at) => test(at)).reduce((sum, code) => i32.or(sum, code), i32.const(0));

export function isInRow(routine: Routine, at: Address, max: number, ordinal: Code): Code {
  const wanted = routine.local();
  return [
    local.set(wanted, i32.add(ordinal, i32.const(1))),
    anyOf(max, (cell) => i32.eq(load(offsetBy(at, 4 * cell)), local.get(wanted))),
  ];
}

/** Inserts an ordinal unless it is present. Exceeding `max` items is a failure. */
export function addToRow(routine: Routine, at: Address, max: number, ordinal: Code): Code {
  const [carried, found, greater] = [routine.local(), routine.local(), routine.local()];
  const known = anyOf(max, (cell) => i32.eq(load(offsetBy(at, 4 * cell)), local.get(carried)));
  const steps = Array.from({ length: max }, (_none, cell) => {
    const address = offsetBy(at, 4 * cell);
    return [
      local.set(found, load(address)),
      local.set(greater, i32.gtU(local.get(carried), local.get(found))),
      put(address, select(local.get(carried), local.get(found), local.get(greater))),
      local.set(carried, select(local.get(found), local.get(carried), local.get(greater))),
    ];
  });
  return [
    local.set(carried, i32.add(ordinal, i32.const(1))),
    when(i32.eqz(known), [steps, when(local.get(carried), routine.fail())]),
  ];
}

/** Removes an ordinal if it is present. */
export function removeFromRow(routine: Routine, at: Address, max: number, ordinal: Code): Code {
  const [wanted, passed, found] = [routine.local(), routine.local(), routine.local()];
  const steps = Array.from({ length: max }, (_none, cell) => {
    const next = cell + 1 < max ? load(offsetBy(at, 4 * (cell + 1))) : i32.const(0);
    return [
      local.set(found, load(offsetBy(at, 4 * cell))),
      local.set(passed, i32.or(local.get(passed), i32.eq(local.get(found), local.get(wanted)))),
      put(offsetBy(at, 4 * cell), select(next, local.get(found), local.get(passed))),
    ];
  });
  return [local.set(wanted, i32.add(ordinal, i32.const(1))), local.set(passed, i32.const(0)), steps];
}
