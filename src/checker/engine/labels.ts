/** Generates the code that a state graph needs besides successors: step labels, and a state's atoms as bits. */

import { assert } from "../../base/support/index.ts";
import { type Action, bool, type Expr, type Property } from "../../language/ir/index.ts";
import type { StepLabels } from "./code/compiled-model.ts";
import { holds } from "./code/evaluate.ts";
import { type Compilation, Routine, type Scope } from "./code/routine.ts";
import type { Layout } from "./layout/layout.ts";
import { imageWriter } from "./refinement.ts";
import { stutters } from "./stuttering.ts";
import { type Code, global, i32, local, ret } from "./wasm/instructions.ts";
import { when } from "./wasm/structure.ts";

/** The label lookup tables: their offsets in the private area, and the values to store there. */
export type LabelTables = Map<readonly number[], { readonly offset: number; readonly values: readonly number[] }>;

/**
 * Generates code that sets the label global for a step of `action`, whose member and parameters are bound in `scope`.
 */
export function setLabel(
  action: Action,
  scope: Scope,
  { classes, label }: StepLabels,
  tables: LabelTables,
  which: "table" | "forged" | "aided",
): Code {
  const { routine } = scope;
  const { unit } = routine;
  const own = classes.actions[unit.model.actions.indexOf(action)];
  assert(own, "every action has step classes");
  const { bySelf, dimensions } = own;
  const table = own[which];
  const [first = 0] = table;
  if (table.every((number) => number === first)) return global.set(label, i32.const(first));
  const { process } = action;
  const start = process ? unit.shapes.firstOf(process) : 0;
  if (dimensions.length === 0 && scope.selfNumber !== undefined)
    return global.set(label, i32.const(table[scope.selfNumber - start] ?? 0));
  const index = routine.local();
  const valueIndex = routine.local();
  assert(!bySelf || scope.self, "the acting member is bound");
  const parts = dimensions.map(({ local: name, values }): Code => {
    const left: Expr = { kind: "local", local: name, type: name.type, span: action.span };
    return [
      local.set(valueIndex, i32.const(values.length)),
      values.map((right, at) => {
        const same: Expr = { kind: "compare", operator: "=", left, right, type: bool, span: action.span };
        return when(holds(same, scope), local.set(valueIndex, i32.const(at)));
      }),
      local.set(index, i32.add(i32.mul(local.get(index), i32.const(values.length + 1)), local.get(valueIndex))),
    ];
  });
  let stored = tables.get(table);
  if (!stored) {
    stored = { offset: unit.area.take(4 * table.length), values: table };
    tables.set(table, stored);
  }
  const base = unit.runtime.frame + stored.offset;
  return [
    local.set(index, bySelf && scope.self ? i32.sub(scope.self, i32.const(start)) : i32.const(0)),
    parts,
    global.set(label, i32.load(i32.shl(local.get(index), i32.const(2)), base)),
  ];
}

/** Generates code that applies `asStuttering` to the label global, if the completed step in `scope` stutters. */
export function relabelIfStuttering(
  action: Action,
  { routine, state, past }: Scope,
  { classes, label }: StepLabels,
): Code {
  const { stuttering } = classes.actions[routine.unit.model.actions.indexOf(action)]!;
  if (stuttering.size === 0) return [];
  const replacements = [...stuttering].map(([from, to]) =>
    when(i32.eq(global.get(label), i32.const(from)), global.set(label, i32.const(to))),
  );
  return when(stutters(routine, state, past), replacements);
}

/**
 * Generates a function (cells, address) → 0, or 1 if an atom fails to evaluate. It writes the atoms as a bit vector at
 * `address`, followed by the state's image for each refinement.
 */
export function atomsFunction(
  unit: Compilation,
  layout: Layout,
  atoms: readonly Expr[],
  refinements: readonly Property[],
): number {
  const builder = unit.module.function("atoms", ["i32", "i32"], ["i32"]);
  const routine = new Routine(unit, builder);
  const state = local.get(0);
  const scope: Scope = { routine, state, past: state, changes: false, names: new Map() };
  const word = routine.local();
  const count = Math.ceil(atoms.length / 32);
  const words = Array.from(
    { length: count },
    (_none, at): Code => [
      local.set(word, i32.const(0)),
      atoms
        .slice(32 * at, 32 * at + 32)
        .map((atom, bit) =>
          routine.trying(
            () => when(holds(atom, scope), local.set(word, i32.or(local.get(word), i32.const(1 << bit)))),
            ret(i32.const(1)),
          ),
        ),
      i32.store(local.get(1), local.get(word), 4 * at),
    ],
  );
  let offset = 4 * count;
  const images = refinements.map((property) => {
    const { wordCount, write } = imageWriter(routine, layout, property);
    const code = write(state, { base: local.get(1), offset });
    offset += 4 * wordCount;
    return code;
  });
  routine.finish([words, images, i32.const(0)], ret(i32.const(1)));
  return builder.index;
}
