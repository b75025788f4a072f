/** Enumerates the subsets of a set, in value order. */
import { assert } from "../../../base/support/index.ts";
import type { Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { cellOf, clearCells, countedLoop, hold, load, scalar, stored } from "../code/values.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { eachItem, sizeCode } from "./items.ts";
import { addItem } from "./set-items.ts";

/** Taking the subsets of a larger set is a model error. */
const maxItems = 20;

/** Runs `body` for every subset of a held set. */
export function eachSubset(set: Value, { routine }: Scope, body: (subset: Value) => Code): Code {
  const { shapes } = routine.unit;
  const { type } = set;
  assert(type.kind === "set", "the value is a set");
  const form = shapes.setForm(type);
  const maxSize = Math.min(type.max ?? Number.POSITIVE_INFINITY, form.kind === "list" ? form.max : form.bits);
  const tooMany = maxSize > maxItems ? when(i32.gtU(sizeCode(routine, set), i32.const(maxItems)), routine.fail()) : [];
  if (form.kind === "bits" && form.cells === 1) {
    const subset = routine.local();
    const again = new Label("subsets");
    const next = i32.and(i32.sub(local.get(subset), cellOf(set)), cellOf(set));
    const inner = body(scalar(type, local.get(subset), true));
    return [tooMany, local.set(subset, i32.const(0)), loop(again, [inner, jumpIf(local.tee(subset, next), again)])];
  }
  // Each bit of the counter selects one item.
  const at = routine.temporary(form.cells);
  const item = routine.local();
  const inner = body(stored(type, at));
  return [
    tooMany,
    countedLoop(routine, i32.const(0), i32.shl(i32.const(1), sizeCode(routine, set)), (number) => [
      clearCells(at, form.cells),
      local.set(item, i32.const(0)),
      eachItem(routine, set, (one) => [
        when(i32.and(i32.shrU(number, local.get(item)), i32.const(1)), addItem(routine, at, type, one)),
        local.set(item, i32.add(local.get(item), i32.const(1))),
      ]),
      inner,
    ]),
  ];
}

/** Builds the set of all subsets. */
export function subsetsOf(set: Value, scope: Scope): Value {
  const { routine } = scope;
  const held = hold(routine, set);
  const { type } = held.value;
  assert(type.kind === "set", "the value is a set");
  const { shapes } = routine.unit;
  const form = shapes.setForm(type);
  const maxSize = Math.min(type.max ?? Number.POSITIVE_INFINITY, form.kind === "list" ? form.max : form.bits, maxItems);
  const result = shapes.resultSet(type, 2 ** maxSize);
  const { cells } = shapes.setForm(result);
  const at = routine.temporary(cells);
  const code = [
    held.before,
    clearCells(at, cells),
    eachSubset(held.value, scope, (subset) => addItem(routine, at, result, subset)),
  ];
  return shapes.isScalar(result) ? scalar(result, [code, load(at)]) : stored(result, at, code);
}
