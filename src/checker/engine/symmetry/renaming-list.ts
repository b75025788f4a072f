/**
 * Records the permutation that maps a successor to its representative, so that the liveness checker can track members
 * from state to state.
 */
import type { Sort } from "../../../language/ir/index.ts";
import type { ReportedRenaming } from "../code/compiled-model.ts";
import { packWords } from "../code/packing.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { type Code, global, i32, unreachable } from "../wasm/instructions.ts";
import { type Renaming, writeStateImage } from "./images.ts";
import type { Members } from "./members.ts";

export class RenamingList implements Renaming {
  readonly members: Members;
  readonly list: number;
  readonly #unit: Compilation;

  constructor(unit: Compilation, members: Members) {
    this.#unit = unit;
    this.members = members;
    this.list = unit.runtime.frame + unit.area.take(4 * members.count);
  }

  /** Records that member `from` maps to member `to`. Both are indices among the sort's permuted members. */
  record(sort: Sort, from: Code, to: Code): Code {
    const { first } = this.members.renamed.find((one) => one.sort === sort)!;
    return i32.store(i32.shl(from, i32.const(2)), i32.add(to, i32.const(first)), this.list + 4 * first);
  }

  /** Copies a renaming of some of the sorts, translating from its own member numbering. */
  copy({ members, list }: Renaming): Code {
    return members.renamed.map(({ sort, first, count }) =>
      Array.from({ length: count }, (_none, at) =>
        this.record(sort, i32.const(at), i32.sub(i32.load(i32.const(list), 4 * (first + at)), i32.const(first))),
      ),
    );
  }

  /** `state` is the address of the successor's cells. */
  define(state: number): ReportedRenaming {
    const { module, plan, runtime, area } = this.#unit;
    const image = runtime.frame + area.take(4 * plan.cellCount);
    const routine = new Routine(this.#unit, module.function("image under the list"));
    const tail = global.get(runtime.tail);
    const cells = new Set(Array(plan.cellCount).keys());
    routine.finish(
      [writeStateImage(routine, this, state, image), packWords(plan, i32.const(image), tail, tail, cells)],
      unreachable,
    );
    const names = new Array<string>(this.members.count).fill("");
    for (const { sort, first, count } of this.members.numbered) names.splice(first, count, ...sort.members);
    return { list: this.list, names, apply: routine.builder.index };
  }
}
