/** Generates the test whether a step stutters. Mirrors `isStuttering` in `interpreter/states/state.ts`. */
import { countsDuplicates } from "../../language/ir/index.ts";
import { offsetBy } from "./code/representation.ts";
import type { Routine } from "./code/routine.ts";
import { load, sameCells } from "./code/values.ts";
import type { Plan } from "./layout/plan.ts";
import { type Code, i32 } from "./wasm/instructions.ts";

/** Tests whether the cells at `next` equal those at `past`, apart from the marks and the count of duplicates. */
export function stutters(routine: Routine, next: Code, past: Code): Code {
  const { plan, features } = routine.unit;
  const at = (base: Code, cell: number) => offsetBy({ base, offset: 0 }, 4 * cell);
  const same = (from: number, to: number): Code => sameCells(routine, at(next, from), at(past, from), to - from);
  const tests: Code[] = [];
  let start = 0;
  for (const { cell, mask } of features.hiddenDuplicates ? hiddenBitsOf(plan) : []) {
    if (cell > start) tests.push(same(start, cell));
    tests.push(i32.eqz(i32.and(i32.xor(load(at(next, cell)), load(at(past, cell))), i32.const(~mask))));
    start = cell + 1;
  }
  return tests.reduce((all, one) => i32.and(all, one), same(start, plan.cellCount));
}

/** The bits to ignore, in the order of their cells. */
function hiddenBitsOf({ variables, networks }: Plan): readonly { readonly cell: number; readonly mask: number }[] {
  const counters = [...variables].flatMap(([variable, { cell }]) =>
    countsDuplicates(variable) ? { cell, mask: -1 } : [],
  );
  const marks = networks.flatMap((plan) => {
    if (plan.kind !== "slots" || !plan.mark) return [];
    const first = plan.cell + plan.mark.cell;
    return Array.from({ length: plan.slots }, (_none, slot) => ({ cell: first + slot * plan.width, mask: 1 }));
  });
  return [...counters, ...marks].sort((one, other) => one.cell - other.cell);
}
