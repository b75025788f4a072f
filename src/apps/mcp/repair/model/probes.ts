/**
 * Guards against vacuous repairs. The easiest way to satisfy an invariant is to do nothing. So each thing that the
 * original model achieves in its correct states, such as changing a variable or entering a phase, becomes a `reachable`
 * property that the repaired model must satisfy.
 */

import { spanText } from "../../../../base/source/index.ts";
import type { Machine } from "../../../../checker/interpreter/index.ts";
import type { Variable } from "../../../../language/ir/index.ts";
import { type StateSample, shownValues } from "./sample.ts";

export interface ReachabilityProbes {
  readonly formulas: readonly string[];
  /** Booleans and integers that never change. */
  readonly still: readonly string[];
}

export function reachabilityProbesOf(sample: StateSample, machine: Machine): ReachabilityProbes {
  const formulas: string[] = [];
  const still: string[] = [];
  for (const variable of machine.model.variables.filter(({ role }) => role === "field")) {
    const { name, process, type } = variable;
    const values = sample.map(({ state }) => shownValues(variable, state, machine));
    const changes = new Set(values.map(String)).size > 1;
    if (!changes && values.length > 0 && (type.kind === "bool" || type.kind === "int")) still.push(name);
    const place = process ? `exists probed in ${process.name}: probed.${name}` : name;
    if (changes)
      formulas.push(...claimsAbout(variable, [...new Set(values.flat())]).map((claim) => `${place} ${claim}`));
  }
  return { formulas, still };
}

function claimsAbout({ type, initial }: Variable, values: readonly string[]): readonly string[] {
  const cases = [...new Set(values.map((value) => value.split("(")[0]))];
  if (type.kind === "variant" || type.kind === "option") return cases.map((name) => `is ${name}`);
  if (type.kind === "bool") return ["= True", "= False"];
  // The initial value must have the same meaning outside its process: a number, a parameter, an empty collection, or a
  // map to one of those.
  const first = spanText(initial.value.span);
  const isClosed = /^(?:\{ ?\w+: )?(?:\d+|[A-Z]\w*|\{\}|\[\])(?: for \w+ \S+ [A-Z\d][\w.]* ?\})?$/.test(first);
  return initial.mode === "value" && isClosed ? [`!= ${first}`] : [];
}
