/**
 * Chooses and generates the symmetry reduction, which gives all images of a state the same fingerprint.
 *
 * With few renamings, the fingerprint is computed without building any image (`orbit-fingerprint.ts`). Otherwise, or if
 * full states are compared, or if sorting a few short rows suffices, each successor is replaced by a representative:
 * sorts whose members are rows of a table are sorted (`rows.ts`), and the remaining sorts are canonicalized together
 * (`search.ts`). Both steps produce an image of their input, and the same one for the whole orbit.
 */

import type { CompiledModel, CompileOptions, Representatives } from "../code/compiled-model.ts";
import type { Compilation } from "../code/routine.ts";
import { call, global, i32 } from "../wasm/instructions.ts";
import { type Tables, tablesOf } from "./columns.ts";
import { Members } from "./members.ts";
import type { StateAddresses } from "./network-sums.ts";
import { defineOrbitFingerprint } from "./orbit-fingerprint.ts";
import { RenamingList } from "./renaming-list.ts";
import { renamingCount } from "./renamings.ts";
import { bytesOfKeys, defineRowSorting } from "./rows.ts";
import { defineSearch } from "./search.ts";

/** With more renamings than this, searching for a representative is faster than summing over all images. */
const maxRenamings = 120;

/** Sorting rows moves all their bit fields. Moving this many takes about as long as summing over one more image. */
const fieldsPerRenaming = 48;

function isSummingFaster({ tables, entangled }: Tables, renamings: number): boolean {
  const fields = tables.flatMap(({ rows }) => rows.flat()).length;
  return renamings <= maxRenamings && (entangled.length > 0 || fields > fieldsPerRenaming * renamings);
}

export interface Orbits extends Pick<CompiledModel, "representatives" | "orbits" | "tables"> {
  /** i32 globals that must be reset to 0 whenever a new state is expanded. */
  readonly known: readonly number[];
}

export function defineOrbits(unit: Compilation, options: CompileOptions, states: StateAddresses): Orbits {
  const { model, plan, shapes } = unit;
  const { sorts = [], exact, reportsRenaming } = options;
  const members = new Members(shapes, sorts);
  const found = tablesOf(model, plan, members);
  if (!exact && !reportsRenaming && isSummingFaster(found, renamingCount(members)))
    return defineOrbitFingerprint(unit, members, states);
  const renamingList = reportsRenaming ? new RenamingList(unit, members) : undefined;
  const representatives = {
    ...defineRepresentatives(unit, found, states.next, renamingList),
    renaming: renamingList?.define(states.next),
  };
  return { representatives, known: [], tables: [] };
}

/** `state` is the address of the successor's cells. */
function defineRepresentatives(
  unit: Compilation,
  { tables, entangled }: Tables,
  state: number,
  renamingList: RenamingList | undefined,
): Representatives {
  const { module, area, runtime, shapes } = unit;
  const searched = new Members(shapes, entangled);
  const search = entangled.length > 0 ? defineSearch(unit, searched, state) : undefined;
  const keys = runtime.frame + area.take(bytesOfKeys(tables));
  const sorting = tables.map((table) => {
    const builder = module.function(`sort ${table.sort.name}`, ["i32"]);
    defineRowSorting(
      builder,
      table,
      keys,
      renamingList && ((from, to) => renamingList.record(table.sort, from, i32.const(to))),
    );
    return builder.index;
  });
  const builder = module.function("symmetry");
  builder.body = [
    search ? [call(search.index), renamingList?.copy({ members: searched, list: search.list }) ?? []] : [],
    sorting.map((index) => call(index, global.get(runtime.tail))),
  ];
  return { index: builder.index, gaveUp: search?.gaveUp };
}
