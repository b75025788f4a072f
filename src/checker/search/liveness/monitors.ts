/**
 * Builds a monitor that detects when a finite prefix refutes a formula, meaning that no continuation satisfies it.
 * Every state of a trimmed automaton has an accepting run, so the formula is refuted exactly when no automaton state is
 * left.
 *
 * Subformulas are monitored separately where that is equivalent. A disjunction is refuted when all its operands are,
 * and a conjunction of independent operands when any of them is. Operands are independent if no atom occurs positively
 * in one and negatively in another; continuations that satisfy each of them can then be combined into one that
 * satisfies all.
 */

import { type Supervisor, unreachable } from "../../../base/support/index.ts";
import { Alphabet } from "./automata/alphabet.ts";
import { type Automaton, automatonOverAllLetters } from "./automata/automaton.ts";
import { Product, propositionalParts } from "./automata/product.ts";
import { conjunction, type NormalFormula } from "./formulas/formula.ts";
import type { StateGraph } from "./graph/graph.ts";

export type Monitor =
  | { readonly kind: "automaton"; readonly product: Product }
  | { readonly kind: "and" | "or"; readonly parts: readonly Monitor[] };

/**
 * Returns the monitor, "never" if no prefix can refute the formula, or "large" if an automaton is too large to build.
 */
export async function monitorOf(
  graph: StateGraph,
  formula: NormalFormula,
  watch: Supervisor,
): Promise<Monitor | "never" | "large" | "stopped"> {
  if (formula.kind === "or") {
    const parts: Monitor[] = [];
    for (const operand of formula.operands) {
      const part = await monitorOf(graph, operand, watch);
      if (typeof part === "string") return part;
      parts.push(part);
    }
    return { kind: "or", parts };
  }
  if (formula.kind === "and") {
    const groups = independentGroups(formula.operands);
    if (groups.length > 1) {
      const parts: Monitor[] = [];
      for (const group of groups) {
        const part = await monitorOf(graph, conjunction(group), watch);
        if (part === "large" || part === "stopped") return part;
        if (part !== "never") parts.push(part);
      }
      return parts.length > 0 ? { kind: "and", parts } : "never";
    }
  }
  const letters = new Alphabet(graph, propositionalParts(formula));
  const automaton = await automatonOverAllLetters(formula, letters, watch);
  if (automaton === undefined) return "stopped";
  if (automaton === "large") return automaton;
  return isIrrefutable(automaton) ? "never" : { kind: "automaton", product: new Product(letters, automaton, [], []) };
}

/** Whether some run can continue on every input. */
function isIrrefutable({ moves, acceptAllState, initial }: Automaton): boolean {
  const left = new Set(moves.keys());
  for (let before = -1; before !== left.size; ) {
    before = left.size;
    for (const state of left) {
      const lists = state === acceptAllState ? [] : [...(moves[state]?.values() ?? [])];
      if (!lists.every((list) => list.some(({ target }) => left.has(target)))) left.delete(state);
    }
  }
  return left.has(initial);
}

/** Partitions the operands into mutually independent groups. */
function independentGroups(operands: readonly NormalFormula[]): readonly (readonly NormalFormula[])[] {
  let groups: { readonly members: readonly NormalFormula[]; readonly literals: ReadonlySet<string> }[] = [];
  for (const operand of operands) {
    const own = new Set<string>();
    literalsIn(operand, own);
    const opposes = (key: string) => own.has(key.startsWith("!") ? key.slice(1) : `!${key}`);
    const [conflicting, unrelated] = [true, false].map((wanted) =>
      groups.filter(({ literals }) => [...literals].some(opposes) === wanted),
    ) as [typeof groups, typeof groups];
    groups = [
      ...unrelated,
      {
        members: [...conflicting.flatMap(({ members }) => members), operand],
        literals: new Set([...conflicting.flatMap(({ literals }) => [...literals]), ...own]),
      },
    ];
  }
  return groups.map(({ members }) => members);
}

function literalsIn(formula: NormalFormula, found: Set<string>): void {
  switch (formula.kind) {
    case "literal":
      found.add(formula.key);
      break;
    case "and":
    case "or":
      for (const operand of formula.operands) literalsIn(operand, found);
      break;
    case "until":
    case "release":
      literalsIn(formula.left, found);
      literalsIn(formula.right, found);
      break;
    case "true":
    case "false":
      break;
    default:
      unreachable(formula);
  }
}
