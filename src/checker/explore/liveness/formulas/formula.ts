/**
 * Converts linear temporal logic formulas to negation normal form, in which only literals are negated and `until` and
 * `release` are the only temporal operators. Rewrite rules hoist suffix-invariant ("eternal") subformulas such as □◇p
 * and ◇□p, because the automata for the remainder are much smaller.
 */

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
export type Normal =
  | { readonly kind: "true" | "false"; readonly key: string }
  | Literal
  | { readonly kind: "and" | "or"; readonly operands: readonly Normal[]; readonly key: string }
  | { readonly kind: "until" | "release"; readonly left: Normal; readonly right: Normal; readonly key: string };

export const yes: Normal = { kind: "true", key: "1" };
export const no: Normal = { kind: "false", key: "0" };

/** Returns the value of an atom or event if it is constant across the graph, otherwise undefined. */
export type Known = (of: Literal["of"], number: number) => boolean | undefined;

const nothingKnown: Known = () => undefined;

export function normalForm(formula: Formula, negated: boolean, known: Known = nothingKnown): Normal {
  const simple = (of: Literal["of"], number: number): Normal => {
    const value = known(of, number);
    if (value === undefined) return literal(of, number, negated);
    return value !== negated ? yes : no;
  };
  switch (formula.kind) {
    case "constant":
      return formula.value !== negated ? yes : no;
    case "state":
      return simple("state", formula.atom);
    case "taken":
      return simple("taken", formula.event);
    case "not":
      return normalForm(formula.operand, !negated, known);
    case "always":
    case "eventually": {
      const operand = normalForm(formula.operand, negated, known);
      return (formula.kind === "always") !== negated ? release(no, operand) : until(yes, operand);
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
export const isTrueByForm = (formula: Formula, known: Known): boolean =>
  normalForm(formula, false, known).kind === "true";

export function literal(of: Literal["of"], number: number, negated: boolean): Literal {
  return { kind: "literal", of, number, negated, key: `${negated ? "!" : ""}${of === "state" ? "p" : "t"}${number}` };
}

export function conjunction(operands: readonly Normal[]): Normal {
  return joined("and", operands, yes, no);
}

export function disjunction(operands: readonly Normal[]): Normal {
  return joined("or", operands, no, yes);
}

function joined(kind: "and" | "or", operands: readonly Normal[], neutral: Normal, absorbing: Normal): Normal {
  const parts = new Map<string, Normal>();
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
export function isEternal(formula: Normal): boolean {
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

function parted(formula: Normal, kind: "and" | "or"): { readonly eternal: Normal[]; readonly rest: Normal[] } {
  const operands = formula.kind === kind ? formula.operands : [formula];
  return { eternal: operands.filter(isEternal), rest: operands.filter((operand) => !isEternal(operand)) };
}

export function until(left: Normal, right: Normal): Normal {
  if (isEternal(right)) return right;
  if (left.kind === "false") return right;
  if (left.kind !== "true" && isEternal(left)) return disjunction([right, conjunction([left, until(yes, right)])]);
  for (const kind of ["and", "or"] as const) {
    const { eternal, rest } = parted(right, kind);
    if (eternal.length === 0) continue;
    const join = kind === "and" ? conjunction : disjunction;
    return join([...eternal, until(left, join(rest))]);
  }
  if (left.kind === "true") {
    const inner = insideOfAll(right, "and");
    if (inner) return lasting(inner);
    if (right.kind === "until") return until(yes, right.right);
    // ◇(a R b) = ◇(a ∧ b) ∨ ◇□b.
    if (right.kind === "release")
      return disjunction([until(yes, conjunction([right.left, right.right])), lasting(right.right)]);
    if (right.kind === "or" && !right.operands.every(isOfNow))
      return disjunction(right.operands.map((operand) => until(yes, operand)));
  }
  return { kind: "until", left, right, key: `(${left.key}U${right.key})` };
}

export function release(left: Normal, right: Normal): Normal {
  if (isEternal(right)) return right;
  if (left.kind === "true") return right;
  if (left.kind !== "false" && isEternal(left)) return conjunction([disjunction([left, release(no, right)]), right]);
  for (const kind of ["and", "or"] as const) {
    const { eternal, rest } = parted(right, kind);
    if (eternal.length === 0) continue;
    const join = kind === "and" ? conjunction : disjunction;
    return join([...eternal, release(left, join(rest))]);
  }
  if (left.kind === "false") {
    const inner = insideOfAll(right, "or");
    if (inner) return again(inner);
    if (right.kind === "release") return release(no, right.right);
    if (right.kind === "until")
      return conjunction([release(no, disjunction([right.left, right.right])), again(right.right)]);
    if (right.kind === "and" && !right.operands.every(isOfNow))
      return conjunction(right.operands.map((operand) => release(no, operand)));
  }
  return { kind: "release", left, right, key: `(${left.key}R${right.key})` };
}

/**
 * For "or", matches ◇φ ∨ ◇ψ and returns φ ∨ ψ. For "and", matches □φ ∧ □ψ and returns φ ∧ ψ. Otherwise returns
 * undefined.
 */
function insideOfAll(formula: Normal, kind: "and" | "or"): Normal | undefined {
  const inner: Normal[] = [];
  const [wanted, neutral] = kind === "or" ? (["until", yes] as const) : (["release", no] as const);
  for (const operand of formula.kind === kind ? formula.operands : [formula]) {
    if (operand.kind !== wanted || operand.left.kind !== neutral.kind) return undefined;
    inner.push(operand.right);
  }
  return kind === "or" ? disjunction(inner) : conjunction(inner);
}

/** The maximum number of distinct nested eternal subformulas to hoist. Each can double the size of the formula. */
const mostTakenOut = 4;

/** Builds □◇φ in simplified form. */
function again(operand: Normal): Normal {
  const late = atLast(operand);
  if (isEternal(late)) return late;
  if (late.kind === "until") return again(late.right);
  if (late.kind === "release") return disjunction([again(conjunction([late.left, late.right])), lasting(late.right)]);
  if (late.kind === "or" && !isOfNow(late)) {
    const ofNow = disjunction(late.operands.filter(isOfNow));
    return disjunction([again(ofNow), ...late.operands.filter((item) => !isOfNow(item)).map(again)]);
  }
  const out = takenOut(late, again);
  if (out) return out;
  const right: Normal = { kind: "until", left: yes, right: late, key: `(1U${late.key})` };
  return { kind: "release", left: no, right, key: `(0R${right.key})` };
}

/** Builds ◇□φ in simplified form. */
function lasting(operand: Normal): Normal {
  const late = atLast(operand);
  if (isEternal(late)) return late;
  if (late.kind === "release") return lasting(late.right);
  if (late.kind === "until") return conjunction([lasting(disjunction([late.left, late.right])), again(late.right)]);
  if (late.kind === "and" && !isOfNow(late)) {
    const ofNow = conjunction(late.operands.filter(isOfNow));
    return conjunction([lasting(ofNow), ...late.operands.filter((item) => !isOfNow(item)).map(lasting)]);
  }
  const out = takenOut(late, lasting);
  if (out) return out;
  const right: Normal = { kind: "release", left: no, right: late, key: `(0R${late.key})` };
  return { kind: "until", left: yes, right, key: `(1U${right.key})` };
}

/**
 * Returns a formula that is equivalent from some point on. Eventually ◇φ has the same value as □◇φ, and □φ the same
 * value as ◇□φ.
 */
function atLast(formula: Normal): Normal {
  if (isOfNow(formula) || isEternal(formula)) return formula;
  switch (formula.kind) {
    case "and":
      return conjunction(formula.operands.map(atLast));
    case "or":
      return disjunction(formula.operands.map(atLast));
    case "until":
      return formula.left.kind === "true" ? again(formula.right) : until(atLast(formula.left), atLast(formula.right));
    case "release":
      return formula.left.kind === "false"
        ? lasting(formula.right)
        : release(atLast(formula.left), atLast(formula.right));
    default:
      return formula;
  }
}

/**
 * Hoists a nested eternal subformula e by a case split: f(e) = (e ∧ f(true)) ∨ f(false). This is valid because all
 * operators are monotone.
 */
function takenOut(formula: Normal, whole: (rest: Normal) => Normal): Normal | undefined {
  const eternal = new Map<string, Normal>();
  const visit = (part: Normal): void => {
    if (isEternal(part)) eternal.set(part.key, part);
    else if (part.kind === "and" || part.kind === "or") part.operands.forEach(visit);
    else if (part.kind === "until" || part.kind === "release") [part.left, part.right].forEach(visit);
  };
  visit(formula);
  for (const constant of [yes, no]) eternal.delete(constant.key);
  const [first] = eternal.values();
  if (!first || eternal.size > mostTakenOut) return undefined;
  const given = (value: Normal) => whole(replaced(formula, first.key, value));
  return disjunction([conjunction([first, given(yes)]), given(no)]);
}

function replaced(formula: Normal, key: string, value: Normal): Normal {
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
    default:
      return formula;
  }
}

/** Whether the formula has no temporal operator, so that it refers only to a state and the step from it. */
export function isOfNow(formula: Normal): boolean {
  switch (formula.kind) {
    case "true":
    case "false":
    case "literal":
      return true;
    case "and":
    case "or":
      return formula.operands.every(isOfNow);
    default:
      return false;
  }
}

/** Evaluates a propositional formula. */
export function holdsNow(formula: Normal, truth: (literal: Literal) => boolean): boolean {
  switch (formula.kind) {
    case "literal":
      return truth(formula) !== formula.negated;
    case "and":
      return formula.operands.every((operand) => holdsNow(operand, truth));
    case "or":
      return formula.operands.some((operand) => holdsNow(operand, truth));
    default:
      return formula.kind === "true";
  }
}
