/**
 * Checks that temporal properties get the same verdicts, for the same reasons, with and without symmetry reduction.
 * Lassos need no check here, because the checker validates them with the interpreter and throws if one is invalid.
 */
import type { SymmetryPlan } from "../../../../../src/checker/driver/request/request.ts";
import { type Model, symmetryOf } from "../../../../../src/language/ir/index.ts";
import { NothingCompared } from "../../../../comparisons.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { type Checked, check } from "../../search/liveness/check.ts";

/** The symmetry plan that `--symmetry auto` would use. */
export function allSymmetry(model: Model): SymmetryPlan {
  const { sorts, refused } = symmetryOf(model);
  return { sorts, use: { types: sorts.map(({ name }) => name), refused, exact: true }, fewStates: 0 };
}

const said = ({ verdict }: Checked): readonly string[] =>
  verdict.properties.map(
    ({ name, verdict: found, heldUp = [], empty = [] }) =>
      `${name} ${found}${heldUp.length > 0 ? `, held up by ${heldUp.toSorted()}` : ""}${empty.length > 0 ? ", emptily" : ""}`,
  );

/** Returns one line per difference. */
export async function compareBehaviours(text: string, exact = false, renames = true): Promise<readonly string[]> {
  const model = modelIn(text);
  const memory = 2 ** 28;
  // Even without reduction, the checker examines only one of several symmetric cases. Ordering the members turns that
  // off.
  const ordered = text.replace(/(?:symmetric )?(\b\w\[1\.\.\d\])/g, "$1 ordered");
  const unreduced = await check(ordered, { maxMemory: memory });
  if (unreduced.verdict.properties.every(({ verdict }) => verdict === "unknown"))
    throw new NothingCompared("no property is decided");
  const all = said(unreduced);
  const orbits = said(
    await check(model, { maxMemory: memory, exact, renaming: renames ? allSymmetry(model) : undefined }),
  );
  return all.flatMap((line, at) =>
    line === orbits[at] ? [] : [`without symmetry: ${line}; with symmetry: ${orbits[at]}`],
  );
}
