/** Writes a clause as an implication, such as `∀ p, q ∈ Node: p ∈ q.votes → q.term ≤ p.term`. */
import { isPartial, sortOf } from "./atoms.ts";
import { FormulaWriter, isAboutOptions } from "./formula-text.ts";
import { type Clause, type Literal, lawOf, type Term, type Variable } from "./formulas.ts";
import type { Names } from "./names.ts";

export interface ClauseText {
  /** Such as `∀ p, q ∈ Node: `, or empty. */
  readonly prefix: string;
  readonly premises: readonly string[];
  /** The disjuncts. Each binds at least as tightly as a conjunction. */
  readonly conclusions: readonly string[];
}

export function clauseText(clause: Clause, names: Names): ClauseText {
  const [{ excluded }, law] = [clause, lawOf(clause)];
  if (law) return { prefix: "", premises: [], conclusions: [law.text] };
  // `p.term = t → P(t)` reads better as `P(p.term)`.
  const values = new Map<Variable, Term>();
  const literals = excluded.filter((literal) => {
    const [variable, value] = definitionIn(literal) ?? [];
    return !(
      variable &&
      value &&
      !values.has(variable) &&
      excluded.length > values.size + 1 &&
      values.set(variable, value)
    );
  });
  const [best] = literals.toSorted((a, b) => rankOf(b) - rankOf(a));
  const conclusions = literals.filter((one) => one === best || isAlwaysConclusion(one));
  const premises = literals.filter((one) => !conclusions.includes(one)).sort((a, b) => rankOf(a) - rankOf(b));
  const variables = new Set([...premises, ...conclusions, ...excluded].flatMap(({ atom }) => atom.variables));
  const writer = new FormulaWriter(
    [...variables].filter((one) => !values.has(one)),
    values,
    names,
  );

  const given = new Set<string>();
  /** The conjuncts that say that the literal is true, or else that it is false. */
  const conjuncts = ({ atom, isTrue }: Literal, isPremise: boolean): readonly string[] => {
    const { guards, yes, no } = writer.write(atom.formula, isTrue);
    if (isTrue) for (const guard of guards) given.add(guard);
    return isTrue === isPremise ? [...new Set(guards.filter((guard) => !given.has(guard))), yes] : [no];
  };
  for (const premise of premises) for (const text of conjuncts(premise, true)) given.add(text);
  const disjuncts = conclusions.map((one) => conjuncts(one, false).join(" ∧ "));
  return { prefix: writer.prefix(), premises: [...given], conclusions: disjuncts };
}

/** The variable and the field that a true literal says are equal, if the field can replace the number. */
function definitionIn({ atom: { formula }, isTrue }: Literal): readonly [Variable, Term] | undefined {
  if (!isTrue || formula.kind !== "=" || formula.left.kind !== "apply" || formula.right.kind !== "variable")
    return undefined;
  const { left, right } = formula;
  const isField =
    !isPartial(left) && left.operands.every((one) => one.kind === "variable" && one.sort.kind === "process");
  return isField && right.sort.kind !== "process" && sortOf(left) === right.sort ? [right, left] : undefined;
}

/** Whether the literal would be hard to read as a premise: "no such message", or "no value, or not less". */
function isAlwaysConclusion({ atom: { formula }, isTrue }: Literal): boolean {
  if (isTrue) return false;
  if (!("left" in formula))
    return formula.kind !== "holds" || formula.relation.kind === "message" || formula.relation.guards.length > 0;
  const terms = [formula.left, formula.right];
  const hasGuards = terms.some((term) => term.kind === "apply" && term.relation.guards.length > 0);
  return hasGuards || (terms.some(isPartial) && !isAboutOptions(formula));
}

/** The kinds of literal, from the best premise to the one whose negation is the best conclusion. */
const order = [
  "a message exists",
  "a set has an item",
  "an option's content compares",
  "a flag is set",
  "a value has a case",
  "two values are equal",
  "variables are ordered",
  "variables differ",
  "fields are ordered",
  "fields differ",
  "a message is repeated",
  "a value lacks a case",
  "an option's content does not compare",
  "a fact is missing",
  "there is no majority",
] as const;

const rankOf = (literal: Literal): number => order.indexOf(kindOf(literal));

function kindOf({ atom: { formula }, isTrue }: Literal): (typeof order)[number] {
  if (formula.kind === "twice") return "a message is repeated";
  if ("left" in formula) {
    const terms = [formula.left, formula.right];
    if (terms.some(isPartial) && formula.kind !== "same")
      return isTrue ? "an option's content compares" : "an option's content does not compare";
    const subject = terms.some(({ kind }) => kind === "apply") ? "fields" : "variables";
    if (formula.kind !== "=" && formula.kind !== "same") return `${subject} are ordered`;
    return isTrue ? "two values are equal" : `${subject} differ`;
  }
  if (formula.kind !== "holds") return "there is no majority";
  const { kind, optional } = formula.relation;
  if (kind === "case") return isTrue ? "a value has a case" : "a value lacks a case";
  if (!isTrue) return "a fact is missing";
  return kind === "message" ? "a message exists" : optional.length > 0 ? "a set has an item" : "a flag is set";
}
