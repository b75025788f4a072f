/**
 * What a search over orbits needs of the engine: one fingerprint for all images of a state. With few renamings it is found without
 * any image (`orbit-fingerprint.ts`). Otherwise, and where whole states are compared, successors become representatives: sorts whose
 * members are rows of a table are sorted, the others are searched through together. Both leave a state that is an image of the one
 * they got, and the same one for all its images.
 */

import type { CompiledModel, CompileOptions, Representatives } from "../code/compiled-model.ts";
import type { Compilation } from "../code/routine.ts";
import { call, global, i32 } from "../wasm/instructions.ts";
import { type Tables, tablesOf } from "./columns.ts";
import type { States } from "./envelope-sums.ts";
import { Members } from "./members.ts";
import { defineOrbitFingerprint } from "./orbit-fingerprint.ts";
import { RenamingList } from "./renaming-list.ts";
import { renamingCount } from "./renamings.ts";
import { bytesOfKeys, defineRowSorting } from "./rows.ts";
import { defineSearch } from "./search.ts";

/** Above this, the search for a representative takes less time than sums over all images. */
const mostRenamings = 120;

export interface Orbits extends Pick<CompiledModel, "representatives" | "orbits" | "tables"> {
  /** Globals, i32: to be 0 when another state is expanded. */
  readonly known: readonly number[];
}

export function defineOrbits(unit: Compilation, options: CompileOptions, states: States): Orbits {
  const { model, plan, shapes } = unit;
  const { sorts = [], exact, tellsRenaming } = options;
  const members = new Members(shapes, sorts);
  const found = tablesOf(model, plan, members);
  if (!exact && !tellsRenaming && found.entangled.length > 0 && renamingCount(members) <= mostRenamings)
    return defineOrbitFingerprint(unit, members, states);
  const told = tellsRenaming ? new RenamingList(unit, members) : undefined;
  const representatives = {
    ...defineRepresentatives(unit, found, states.next, told),
    renaming: told?.define(states.next),
  };
  return { representatives, known: [], tables: [] };
}

/** `state`: the address of the cells. */
function defineRepresentatives(
  unit: Compilation,
  { tables, entangled }: Tables,
  state: number,
  told: RenamingList | undefined,
): Representatives {
  const { module, area, runtime, shapes } = unit;
  const searched = new Members(shapes, entangled);
  const search = entangled.length > 0 ? defineSearch(unit, searched, state) : undefined;
  const keys = runtime.frame + area.take(bytesOfKeys(tables));
  const sorting = tables.map((table) => {
    const builder = module.function(`sort ${table.sort.name}`, ["i32"]);
    defineRowSorting(builder, table, keys, told && ((from, to) => told.note(table.sort, from, i32.const(to))));
    return builder.index;
  });
  const builder = module.function("symmetry");
  builder.body = [
    search ? [call(search.index), told?.copy({ members: searched, list: search.list }) ?? []] : [],
    sorting.map((index) => call(index, global.get(runtime.tail))),
  ];
  return { index: builder.index, gaveUp: search?.gaveUp };
}
