/** Generates the test whether a redelivery has changed anything but ghosts, which must not decide about a deadlock. */
import { cached } from "../../../base/support/index.ts";
import type { Routine } from "../code/routine.ts";
import { sameCells } from "../code/values.ts";
import { cellsOfVariable } from "../layout/plan.ts";
import { type Code, call, i32, local, ret } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";

/** `one` and `other` are the addresses of packed states. */
export function differOnlyInGhosts(routine: Routine, one: Code, other: Code): Code {
  const { model, plan, module, functions } = routine.unit;
  const ghosts = model.variables.filter(({ storage }) => storage === "ghost");
  if (ghosts.length === 0)
    return sameCells(routine, { base: one, offset: 0 }, { base: other, offset: 0 }, plan.wordCount);
  const name = "differ only in ghosts";
  const index = cached(functions, name, () => {
    const cells = new Set(
      ghosts.flatMap((ghost) =>
        (ghost.process?.members ?? [undefined]).flatMap((_owner, at) => cellsOfVariable(plan, ghost, at)),
      ),
    );
    const masks = new Array<number>(plan.wordCount).fill(-1);
    for (const { cell, word, shift, bits } of plan.bits)
      if (cells.has(cell)) masks[word]! &= ~((2 ** bits - 1) << shift);
    const builder = module.function(name, ["i32", "i32"], ["i32"]);
    const difference = (word: number): Code =>
      i32.xor(i32.load(local.get(0), 4 * word), i32.load(local.get(1), 4 * word));
    builder.body = [
      masks.map((mask, word) => when(i32.and(difference(word), i32.const(mask)), ret(i32.const(0)))),
      i32.const(1),
    ];
    return builder.index;
  });
  return call(index, one, other);
}
