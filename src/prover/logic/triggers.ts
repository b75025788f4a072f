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

/** Whether a trigger can have this argument: a variable, a constant, or a set that a witness names. */
export const isTriggerArgument = (term: Term): boolean =>
  isPlain(term) || (term.sort.role === "set" && term.operator === "call" && term.operands.every(isMatchable));

/** The calls in `term` that have a variable, apart from those under a quantifier. */
export function callsIn(term: Term): readonly Term[] {
  const parts = new Set([term]);
  for (const { operator, operands } of parts)
    if (operator !== "exists") for (const operand of operands) if (operand.free.length > 0) parts.add(operand);
  return [...parts].filter(({ operator, free }) => operator === "call" && free.length > 0);
}

/** Whether `bound` is a field of a message in `term`. */
function isMessageField(bound: Term, term: Term): boolean {
  const parts = new Set([term]);
  for (const { symbol, operands } of parts) {
    if (symbol?.role === "message" && operands.includes(bound)) return true;
    for (const operand of operands) if (operand.free.includes(bound)) parts.add(operand);
  }
  return false;
}

/**
 * Whether an existential joins the quantifier around it, which has the variables `outer`. One over sets stays nested, so
 * that it is used only when needed, unless the set is in a message, which is then the trigger of all variables.
 */
export function isMerged({ operands, free }: Term, outer: readonly Term[]): boolean {
  const [bound, body] = operands as readonly [Term, Term];
  if (outer.length === 0) return true;
  const isSet = ({ sort }: Term) => sort.role === "set";
  return free.length > 0 && (!isSet(bound) || outer.every(isSet) || isMessageField(bound, body));
}

/** The calls in `term` that can be part of a trigger. */
export function candidatesIn(term: Term): readonly Term[] {
  if (term.operator === "exists" || term.free.length === 0) return [];
  return term.operator === "call" && term.operands.every(isTriggerArgument)
    ? [term]
    : term.operands.flatMap(candidatesIn);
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
