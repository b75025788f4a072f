/**
 * Splits a formula into cases (disjuncts) that are searched separately. Within a case, conditions that depend only on
 * the loop of a lasso are kept out of the automaton: recurrences (□◇a, with a propositional) and Streett pairs (□◇a ∨
 * ◇□b), which have the same form as strong fairness.
 */
import { conjunction, disjunction, isOfNow, type Normal, no, release, until, yes } from "./formula.ts";

/**
 * A Streett pair: either `again` holds infinitely often, or `lasting` eventually holds forever. `lasting` refers to
 * states only.
 */
export interface Pair {
  readonly again: Normal;
  readonly lasting: Normal;
}

export interface Disjunct {
  /** The part that is translated to an automaton. */
  readonly rest: Normal;
  /** Propositional formulas that must each hold infinitely often. */
  readonly recurring: readonly Normal[];
  readonly pairs: readonly Pair[];
}

/** The maximum number of cases. Further disjunctions are left to the automaton. */
const mostCases = 64;

export function casesOf(formula: Normal): readonly Disjunct[] {
  return distributed(formula, mostCases)
    .filter(({ kind }) => kind !== "false")
    .map(caseOf);
}

function distributed(formula: Normal, most: number): readonly Normal[] {
  if (formula.kind === "or") {
    const parts = formula.operands.map((operand) => distributed(operand, most));
    const all = parts.flat();
    return all.length <= most ? all : formula.operands;
  }
  if (formula.kind !== "and") return [formula];
  let rows: readonly (readonly Normal[])[] = [[]];
  for (const operand of formula.operands) {
    const parts = ofLoops(operand) ? [operand] : distributed(operand, most);
    if (rows.length * parts.length > most) return [formula];
    rows = rows.flatMap((row) => parts.map((part) => [...row, part]));
  }
  return rows.map(conjunction);
}

function caseOf(formula: Normal): Disjunct {
  const recurring: Normal[] = [];
  const lasting: Normal[] = [];
  const pairs: Pair[] = [];
  const rest: Normal[] = [];
  for (const operand of formula.kind === "and" ? formula.operands : [formula]) {
    const found = ofLoops(operand);
    if (!found) rest.push(operand);
    else if (found.lasting.kind === "false") recurring.push(found.again);
    else if (found.again.kind === "false") lasting.push(found.lasting);
    else pairs.push(found);
  }
  // ◇□a ∧ ◇□b = ◇□(a ∧ b).
  if (lasting.length > 0) rest.push(until(yes, release(no, conjunction(lasting))));
  return { rest: conjunction(rest), recurring, pairs };
}

/** Matches □◇a, ◇□b or their disjunction. Returns undefined if the loop alone does not decide the formula. */
function ofLoops(formula: Normal): Pair | undefined {
  const again: Normal[] = [];
  const lasting: Normal[] = [];
  for (const operand of formula.kind === "or" ? formula.operands : [formula]) {
    const recurs = recurrence(operand);
    const stays = persistence(operand);
    if (recurs) again.push(recurs);
    else if (stays) lasting.push(stays);
    else return undefined;
  }
  const [first = no, second] = lasting;
  // The fairness check can remove states from a component, but not individual steps.
  if (second || (again.length > 0 && mentionsSteps(first))) return undefined;
  return { again: disjunction(again), lasting: first };
}

function mentionsSteps(formula: Normal): boolean {
  if (formula.kind === "and" || formula.kind === "or") return formula.operands.some(mentionsSteps);
  return formula.kind === "literal" && formula.of === "taken";
}

/** Matches □◇b and returns b. */
function recurrence(formula: Normal): Normal | undefined {
  if (formula.kind !== "release" || formula.left.kind !== "false") return undefined;
  const { right } = formula;
  return right.kind === "until" && right.left.kind === "true" && isOfNow(right.right) ? right.right : undefined;
}

/** Matches ◇□b and returns b. */
function persistence(formula: Normal): Normal | undefined {
  if (formula.kind !== "until" || formula.left.kind !== "true") return undefined;
  const { right } = formula;
  return right.kind === "release" && right.left.kind === "false" && isOfNow(right.right) ? right.right : undefined;
}

/** A string that identifies a case uniquely. */
export function caseKey({ rest, recurring, pairs }: Disjunct): string {
  const loops = pairs.map(({ again, lasting }) => `${again.key}/${lasting.key}`);
  return [rest.key, ...recurring.map(({ key }) => key).sort(), ...loops.sort()].join(" ");
}
