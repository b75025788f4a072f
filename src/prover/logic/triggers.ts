/**
 * Chooses the triggers of a quantifier: the terms whose occurrence makes the solver instantiate it. A poor choice can
 * lose a proof, but never create one.
 */
import { isLiteral, isSize, type Term } from "./terms.ts";

/** A term that can be part of a trigger. `mentions` has the variables of the quantifier that occur in it. */
export interface Candidate<Variable> {
  readonly text: string;
  readonly mentions: readonly Variable[];
}

const isPlain = (term: Term): boolean =>
  isLiteral(term) || term.operator === "variable" || (term.operator === "call" && term.operands.length === 0);

/** Z3 matches nested calls, and arithmetic only if it has no variables, as in `primaryOf(v)` with `v mod (3 * F + 1)`. */
const isMatchable = (term: Term): boolean =>
  isPlain(term) ||
  ((term.operator === "call" || (isSize(term) && term.operator !== "ite")) && term.operands.every(isMatchable));

/** The calls in `term` whose arguments are variables, constants, or sets that a witness names. */
export function candidatesIn(term: Term): readonly Term[] {
  if (term.operator === "exists" || term.free.length === 0) return [];
  const isArgument = (part: Term) =>
    isPlain(part) || (part.sort.role === "set" && part.operator === "call" && part.operands.every(isMatchable));
  return term.operator === "call" && term.operands.every(isArgument) ? [term] : term.operands.flatMap(candidatesIn);
}

/**
 * The triggers, each as the text of its terms. `markOf` gives the text of `seen(x)` for a variable that no candidate
 * mentions. If one term of a top-level quantifier has all variables, there are none, and Z3 chooses.
 *
 * Otherwise one trigger is taken from the start of the formula and one from its end. For a lemma `A → B`, the first
 * applies it forwards from A, and the second backwards from B.
 */
export function triggersOf<Variable>(
  variables: readonly Variable[],
  candidates: readonly Candidate<Variable>[],
  isNested: boolean,
  markOf: (variable: Variable) => string,
): readonly string[] {
  const complete = candidates.filter(({ mentions }) => variables.every((one) => mentions.includes(one)));
  if (complete.length > 0) return isNested ? [...new Set(complete.map(({ text }) => text))] : [];
  const coverFrom = (ordered: readonly Candidate<Variable>[]): string => {
    const missedBy = (some: readonly Candidate<Variable>[]) =>
      variables.filter((one) => !some.some(({ mentions }) => mentions.includes(one)));
    let chosen: readonly Candidate<Variable>[] = [];
    for (const one of ordered)
      if (missedBy([...chosen, one]).length < missedBy(chosen).length) chosen = [...chosen, one];
    for (const one of chosen) {
      const others = chosen.filter((other) => other !== one);
      if (missedBy(others).length === missedBy(chosen).length) chosen = others;
    }
    return [...chosen.map(({ text }) => text), ...missedBy(chosen).map(markOf)].sort().join(" ");
  };
  return [...new Set([coverFrom(candidates), ...(isNested ? [] : [coverFrom(candidates.toReversed())])])];
}
