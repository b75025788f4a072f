/**
 * Converts linear temporal logic formulas to negation normal form, in which only literals are negated and `until` and
 * `release` are the only temporal operators. Rewrite rules hoist suffix-invariant ("eternal") subformulas such as □◇p
 * and ◇□p, because the automata for the remainder are much smaller.
 */
import { InternalError } from "../../../../base/support/index.ts";

/**
 * A formula as the model states it. `state` refers to an atom (a state predicate) and `taken` to an event (a kind of
 * step).
 */
export type Formula =
  | { readonly kind: "constant"; readonly value: boolean }
  | { readonly kind: "state"; readonly atom: number }
  | { readonly kind: "taken"; readonly event: number }
  | { readonly kind: "not" | "always" | "eventually"; readonly operand: Formula }
  | { readonly kind: "and" | "or"; readonly operands: readonly Formula[] }
  | { readonly kind: "until"; readonly left: Formula; readonly right: Formula };

export interface Literal {
  readonly kind: "literal";
  readonly of: "state" | "taken";
  readonly number: number;
  readonly negated: boolean;
  readonly key: string;
}

/** A formula in normal form. `key` identifies it uniquely. */
export type NormalFormula =
  | { readonly kind: "true" | "false"; readonly key: string }
  | Literal
  | { readonly kind: "and" | "or"; readonly operands: readonly NormalFormula[]; readonly key: string }
  | {
      readonly kind: "until" | "release";
      readonly left: NormalFormula;
      readonly right: NormalFormula;
      readonly key: string;
    };

export const trueFormula: NormalFormula = { kind: "true", key: "1" };
export const falseFormula: NormalFormula = { kind: "false", key: "0" };

/** Returns the value of an atom or event if it is constant across the graph, otherwise undefined. */
export type ConstantLookup = (of: Literal["of"], number: number) => boolean | undefined;

const noConstants: ConstantLookup = () => undefined;

export function normalForm(formula: Formula, negated: boolean, known: ConstantLookup = noConstants): NormalFormula {
  const simple = (of: Literal["of"], number: number): NormalFormula => {
    const value = known(of, number);
    if (value === undefined) return literal(of, number, negated);
    return value !== negated ? trueFormula : falseFormula;
  };
  switch (formula.kind) {
    case "constant":
      return formula.value !== negated ? trueFormula : falseFormula;
    case "state":
      return simple("state", formula.atom);
    case "taken":
      return simple("taken", formula.event);
    case "not":
      return normalForm(formula.operand, !negated, known);
    case "always":
    case "eventually": {
      const operand = normalForm(formula.operand, negated, known);
      return (formula.kind === "always") !== negated ? release(falseFormula, operand) : until(trueFormula, operand);
    }
    case "and":
    case "or": {
      const operands = formula.operands.map((operand) => normalForm(operand, negated, known));
      return (formula.kind === "and") !== negated ? conjunction(operands) : disjunction(operands);
    }
    case "until": {
      const [left, right] = [normalForm(formula.left, negated, known), normalForm(formula.right, negated, known)];
      return negated ? release(left, right) : until(left, right);
    }
  }
}

/** Whether simplification alone, given the constant atoms and events, shows that the formula is valid. */
export const isTriviallyTrue = (formula: Formula, known: ConstantLookup): boolean =>
  normalForm(formula, false, known).kind === "true";

export function literal(of: Literal["of"], number: number, negated: boolean): Literal {
  return { kind: "literal", of, number, negated, key: `${negated ? "!" : ""}${of === "state" ? "p" : "t"}${number}` };
}

export function conjunction(operands: readonly NormalFormula[]): NormalFormula {
  return joined("and", operands, trueFormula, falseFormula);
}

export function disjunction(operands: readonly NormalFormula[]): NormalFormula {
  return joined("or", operands, falseFormula, trueFormula);
}

function joined(
  kind: "and" | "or",
  operands: readonly NormalFormula[],
  neutral: NormalFormula,
  absorbing: NormalFormula,
): NormalFormula {
  const parts = new Map<string, NormalFormula>();
  for (const item of operands.flatMap((operand) => (operand.kind === kind ? operand.operands : [operand]))) {
    if (item.kind === absorbing.kind) return absorbing;
    if (item.kind !== neutral.kind) parts.set(item.key, item);
  }
  for (const item of parts.values()) {
    if (item.kind === "literal" && parts.has(item.negated ? item.key.slice(1) : `!${item.key}`)) return absorbing;
  }
  const list = [...parts.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  const [first] = list;
  if (!first) return neutral;
  if (list.length === 1) return first;
  return { kind, operands: list, key: `(${list.map(({ key }) => key).join(kind === "and" ? "&" : "|")})` };
}

/** Whether the formula is suffix-invariant, that is, a Boolean combination of □◇ and ◇□ formulas. */
export function isEternal(formula: NormalFormula): boolean {
  switch (formula.kind) {
    case "true":
    case "false":
      return true;
    case "literal":
      return false;
    case "and":
    case "or":
      return formula.operands.every(isEternal);
    case "until":
      return formula.left.kind === "true" && formula.right.kind === "release" && formula.right.left.kind === "false";
    case "release":
      return formula.left.kind === "false" && formula.right.kind === "until" && formula.right.left.kind === "true";
  }
}

function splitEternal(
  formula: NormalFormula,
  kind: "and" | "or",
): { readonly eternal: NormalFormula[]; readonly rest: NormalFormula[] } {
  const operands = formula.kind === kind ? formula.operands : [formula];
  return { eternal: operands.filter(isEternal), rest: operands.filter((operand) => !isEternal(operand)) };
}

export function until(left: NormalFormula, right: NormalFormula): NormalFormula {
  if (isEternal(right)) return right;
  if (left.kind === "false") return right;
  if (left.kind !== "true" && isEternal(left))
    return disjunction([right, conjunction([left, until(trueFormula, right)])]);
  for (const kind of ["and", "or"] as const) {
    const { eternal, rest } = splitEternal(right, kind);
    if (eternal.length === 0) continue;
    const join = kind === "and" ? conjunction : disjunction;
    return join([...eternal, until(left, join(rest))]);
  }
  if (left.kind === "true") {
    const inner = commonOperand(right, "and");
    if (inner) return eventuallyAlways(inner);
    if (right.kind === "until") return until(trueFormula, right.right);
    // ◇(a R b) = ◇(a ∧ b) ∨ ◇□b.
    if (right.kind === "release")
      return disjunction([until(trueFormula, conjunction([right.left, right.right])), eventuallyAlways(right.right)]);
    if (right.kind === "or" && !right.operands.every(isPropositional))
      return disjunction(right.operands.map((operand) => until(trueFormula, operand)));
  }
  return { kind: "until", left, right, key: `(${left.key}U${right.key})` };
}

export function release(left: NormalFormula, right: NormalFormula): NormalFormula {
  if (isEternal(right)) return right;
  if (left.kind === "true") return right;
  if (left.kind !== "false" && isEternal(left))
    return conjunction([disjunction([left, release(falseFormula, right)]), right]);
  for (const kind of ["and", "or"] as const) {
    const { eternal, rest } = splitEternal(right, kind);
    if (eternal.length === 0) continue;
    const join = kind === "and" ? conjunction : disjunction;
    return join([...eternal, release(left, join(rest))]);
  }
  if (left.kind === "false") {
    const inner = commonOperand(right, "or");
    if (inner) return infinitelyOften(inner);
    if (right.kind === "release") return release(falseFormula, right.right);
    if (right.kind === "until")
      return conjunction([release(falseFormula, disjunction([right.left, right.right])), infinitelyOften(right.right)]);
    if (right.kind === "and" && !right.operands.every(isPropositional))
      return conjunction(right.operands.map((operand) => release(falseFormula, operand)));
  }
  return { kind: "release", left, right, key: `(${left.key}R${right.key})` };
}

/**
 * For "or", matches ◇φ ∨ ◇ψ and returns φ ∨ ψ. For "and", matches □φ ∧ □ψ and returns φ ∧ ψ. Otherwise returns
 * undefined.
 */
function commonOperand(formula: NormalFormula, kind: "and" | "or"): NormalFormula | undefined {
  const inner: NormalFormula[] = [];
  const [wanted, neutral] = kind === "or" ? (["until", trueFormula] as const) : (["release", falseFormula] as const);
  for (const operand of formula.kind === kind ? formula.operands : [formula]) {
    if (operand.kind !== wanted || operand.left.kind !== neutral.kind) return undefined;
    inner.push(operand.right);
  }
  return kind === "or" ? disjunction(inner) : conjunction(inner);
}

/** The maximum number of distinct nested eternal subformulas to hoist. Each can double the size of the formula. */
const maxHoisted = 4;

/** Builds □◇φ in simplified form. */
function infinitelyOften(operand: NormalFormula): NormalFormula {
  const late = inTheLimit(operand);
  if (isEternal(late)) return late;
  if (late.kind === "until") return infinitelyOften(late.right);
  if (late.kind === "release")
    return disjunction([infinitelyOften(conjunction([late.left, late.right])), eventuallyAlways(late.right)]);
  if (late.kind === "or" && !isPropositional(late)) {
    const propositional = disjunction(late.operands.filter(isPropositional));
    return disjunction([
      infinitelyOften(propositional),
      ...late.operands.filter((item) => !isPropositional(item)).map(infinitelyOften),
    ]);
  }
  const out = hoistEternal(late, infinitelyOften);
  if (out) return out;
  const right: NormalFormula = { kind: "until", left: trueFormula, right: late, key: `(1U${late.key})` };
  return { kind: "release", left: falseFormula, right, key: `(0R${right.key})` };
}

/** Builds ◇□φ in simplified form. */
function eventuallyAlways(operand: NormalFormula): NormalFormula {
  const late = inTheLimit(operand);
  if (isEternal(late)) return late;
  if (late.kind === "release") return eventuallyAlways(late.right);
  if (late.kind === "until")
    return conjunction([eventuallyAlways(disjunction([late.left, late.right])), infinitelyOften(late.right)]);
  if (late.kind === "and" && !isPropositional(late)) {
    const propositional = conjunction(late.operands.filter(isPropositional));
    return conjunction([
      eventuallyAlways(propositional),
      ...late.operands.filter((item) => !isPropositional(item)).map(eventuallyAlways),
    ]);
  }
  const out = hoistEternal(late, eventuallyAlways);
  if (out) return out;
  const right: NormalFormula = { kind: "release", left: falseFormula, right: late, key: `(0R${late.key})` };
  return { kind: "until", left: trueFormula, right, key: `(1U${right.key})` };
}

/**
 * Returns a formula that is equivalent from some point on. Eventually ◇φ has the same value as □◇φ, and □φ the same
 * value as ◇□φ.
 */
function inTheLimit(formula: NormalFormula): NormalFormula {
  if (isPropositional(formula) || isEternal(formula)) return formula;
  switch (formula.kind) {
    case "and":
      return conjunction(formula.operands.map(inTheLimit));
    case "or":
      return disjunction(formula.operands.map(inTheLimit));
    case "until":
      return formula.left.kind === "true"
        ? infinitelyOften(formula.right)
        : until(inTheLimit(formula.left), inTheLimit(formula.right));
    case "release":
      return formula.left.kind === "false"
        ? eventuallyAlways(formula.right)
        : release(inTheLimit(formula.left), inTheLimit(formula.right));
    case "true":
    case "false":
    case "literal":
      return formula;
  }
}

/**
 * Hoists a nested eternal subformula e by a case split: f(e) = (e ∧ f(true)) ∨ f(false). This is valid because all
 * operators are monotone.
 */
function hoistEternal(
  formula: NormalFormula,
  whole: (rest: NormalFormula) => NormalFormula,
): NormalFormula | undefined {
  const eternal = new Map<string, NormalFormula>();
  const visit = (part: NormalFormula): void => {
    if (isEternal(part)) eternal.set(part.key, part);
    else if (part.kind === "and" || part.kind === "or") part.operands.forEach(visit);
    else if (part.kind === "until" || part.kind === "release") [part.left, part.right].forEach(visit);
  };
  visit(formula);
  for (const constant of [trueFormula, falseFormula]) eternal.delete(constant.key);
  const [first] = eternal.values();
  if (!first || eternal.size > maxHoisted) return undefined;
  const given = (value: NormalFormula) => whole(replaced(formula, first.key, value));
  return disjunction([conjunction([first, given(trueFormula)]), given(falseFormula)]);
}

function replaced(formula: NormalFormula, key: string, value: NormalFormula): NormalFormula {
  if (formula.key === key) return value;
  switch (formula.kind) {
    case "and":
      return conjunction(formula.operands.map((operand) => replaced(operand, key, value)));
    case "or":
      return disjunction(formula.operands.map((operand) => replaced(operand, key, value)));
    case "until":
      return until(replaced(formula.left, key, value), replaced(formula.right, key, value));
    case "release":
      return release(replaced(formula.left, key, value), replaced(formula.right, key, value));
    case "true":
    case "false":
    case "literal":
      return formula;
  }
}

/** Whether the formula has no temporal operator, so that it refers only to a state and the step from it. */
export function isPropositional(formula: NormalFormula): boolean {
  switch (formula.kind) {
    case "true":
    case "false":
    case "literal":
      return true;
    case "and":
    case "or":
      return formula.operands.every(isPropositional);
    case "until":
    case "release":
      return false;
  }
}

/** Evaluates a propositional formula. */
export function evaluatePropositional(formula: NormalFormula, truth: (literal: Literal) => boolean): boolean {
  switch (formula.kind) {
    case "literal":
      return truth(formula) !== formula.negated;
    case "and":
      return formula.operands.every((operand) => evaluatePropositional(operand, truth));
    case "or":
      return formula.operands.some((operand) => evaluatePropositional(operand, truth));
    case "true":
    case "false":
      return formula.kind === "true";
    default:
      throw new InternalError(`\`${formula.kind}\` is not propositional`);
  }
}
