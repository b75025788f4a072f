/**
 * Splits a formula into cases (disjuncts) that are searched separately. Within a case, conditions that depend only on
 * the loop of a lasso are kept out of the automaton: recurrences (□◇a, with a propositional) and Streett pairs (□◇a ∨
 * ◇□b), which have the same form as strong fairness.
 */
import {
  conjunction,
  disjunction,
  falseFormula,
  isPropositional,
  type NormalFormula,
  release,
  trueFormula,
  until,
} from "./formula.ts";

/**
 * A Streett pair: either `again` holds infinitely often, or `lasting` eventually holds forever. `lasting` refers to
 * states only.
 */
export interface StreettPair {
  readonly again: NormalFormula;
  readonly lasting: NormalFormula;
}

export interface Disjunct {
  /** The part that is translated to an automaton. */
  readonly rest: NormalFormula;
  /** Propositional formulas that must each hold infinitely often. */
  readonly recurring: readonly NormalFormula[];
  readonly pairs: readonly StreettPair[];
}

/** The maximum number of cases. Further disjunctions are left to the automaton. */
const maxCases = 64;

export function casesOf(formula: NormalFormula): readonly Disjunct[] {
  return distribute(formula, maxCases)
    .filter(({ kind }) => kind !== "false")
    .map(caseOf);
}

function distribute(formula: NormalFormula, limit: number): readonly NormalFormula[] {
  if (formula.kind === "or") {
    const parts = formula.operands.map((operand) => distribute(operand, limit));
    const all = parts.flat();
    return all.length <= limit ? all : formula.operands;
  }
  if (formula.kind !== "and") return [formula];
  let rows: readonly (readonly NormalFormula[])[] = [[]];
  for (const operand of formula.operands) {
    const parts = asLoopCondition(operand) ? [operand] : distribute(operand, limit);
    if (rows.length * parts.length > limit) return [formula];
    rows = rows.flatMap((row) => parts.map((part) => [...row, part]));
  }
  return rows.map(conjunction);
}

function caseOf(formula: NormalFormula): Disjunct {
  const recurring: NormalFormula[] = [];
  const lasting: NormalFormula[] = [];
  const pairs: StreettPair[] = [];
  const rest: NormalFormula[] = [];
  for (const operand of formula.kind === "and" ? formula.operands : [formula]) {
    const found = asLoopCondition(operand);
    if (!found) rest.push(operand);
    else if (found.lasting.kind === "false") recurring.push(found.again);
    else if (found.again.kind === "false") lasting.push(found.lasting);
    else pairs.push(found);
  }
  // ◇□a ∧ ◇□b = ◇□(a ∧ b).
  if (lasting.length > 0) rest.push(until(trueFormula, release(falseFormula, conjunction(lasting))));
  return { rest: conjunction(rest), recurring, pairs };
}

/** Matches □◇a, ◇□b or their disjunction. Returns undefined if the loop alone does not decide the formula. */
function asLoopCondition(formula: NormalFormula): StreettPair | undefined {
  const again: NormalFormula[] = [];
  const lasting: NormalFormula[] = [];
  for (const operand of formula.kind === "or" ? formula.operands : [formula]) {
    const recurs = recurrence(operand);
    const stays = persistence(operand);
    if (recurs) again.push(recurs);
    else if (stays) lasting.push(stays);
    else return undefined;
  }
  const [first = falseFormula, second] = lasting;
  // The fairness check can remove states from a component, but not individual steps.
  if (second || (again.length > 0 && mentionsSteps(first))) return undefined;
  return { again: disjunction(again), lasting: first };
}

function mentionsSteps(formula: NormalFormula): boolean {
  if (formula.kind === "and" || formula.kind === "or") return formula.operands.some(mentionsSteps);
  return formula.kind === "literal" && formula.of === "taken";
}

/** Matches □◇b and returns b. */
function recurrence(formula: NormalFormula): NormalFormula | undefined {
  if (formula.kind !== "release" || formula.left.kind !== "false") return undefined;
  const { right } = formula;
  return right.kind === "until" && right.left.kind === "true" && isPropositional(right.right) ? right.right : undefined;
}

/** Matches ◇□b and returns b. */
function persistence(formula: NormalFormula): NormalFormula | undefined {
  if (formula.kind !== "until" || formula.left.kind !== "true") return undefined;
  const { right } = formula;
  return right.kind === "release" && right.left.kind === "false" && isPropositional(right.right)
    ? right.right
    : undefined;
}

/** A string that identifies a case uniquely. */
export function caseKey({ rest, recurring, pairs }: Disjunct): string {
  const loops = pairs.map(({ again, lasting }) => `${again.key}/${lasting.key}`);
  return [rest.key, ...recurring.map(({ key }) => key).sort(), ...loops.sort()].join(" ");
}
