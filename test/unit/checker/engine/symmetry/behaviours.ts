/**
 * Properties of behaviours, decided on orbits and on all states: each has the same verdict, for the same reasons. That a lasso is a
 * fair behaviour which shows what it should, the interpreter has seen to: otherwise the checker throws.
 */
import type { SymmetryPlan } from "../../../../../src/checker/checker/request.ts";
import { type Model, symmetryOf } from "../../../../../src/language/ir/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { type Checked, check } from "../../explore/liveness/check.ts";

/** As `--symmetry auto`. */
export function allSymmetry(model: Model): SymmetryPlan {
  const { sorts, refused } = symmetryOf(model);
  return { sorts, use: { types: sorts.map(({ name }) => name), refused, exact: true }, fewStates: 0 };
}

const said = ({ verdict }: Checked): readonly string[] =>
  verdict.properties.map(
    ({ name, verdict: found, heldUp = [], empty = [] }) =>
      `${name} ${found}${heldUp.length > 0 ? `, held up by ${heldUp.toSorted()}` : ""}${empty.length > 0 ? ", emptily" : ""}`,
  );

/** What differs, one line each. */
export async function compareBehaviours(text: string, exact = false, renames = true): Promise<readonly string[]> {
  const model = modelIn(text);
  const memory = 2 ** 28;
  // Even on all states, one member stands for the others unless they are ordered.
  const ordered = text.replace(/(?:symmetric )?(\b\w\[1\.\.\d\])/g, "$1 ordered");
  const all = said(await check(ordered, { memory }));
  const orbits = said(await check(model, { memory, exact, renaming: renames ? allSymmetry(model) : undefined }));
  return all.flatMap((line, at) => (line === orbits[at] ? [] : [`of all states ${line}; of orbits ${orbits[at]}`]));
}
