/** Tests whether a propositional formula holds anywhere in a graph, for some state and a step from it. */

import { InternalError } from "../../../../base/support/index.ts";
import type { StateGraph } from "../graph/graph.ts";
import type { Formula } from "./formula.ts";

/** Returns undefined if the formula contains a temporal operator. */
export function isEverTrue(graph: StateGraph, formula: Formula): boolean | undefined {
  if (!isPropositional(formula)) return undefined;
  const none: ReadonlySet<number> = new Set();
  // Every state can stutter.
  if (graph.valuations.some((_row, valuation) => isTrue(graph, valuation, none, formula))) return true;
  if (!mentionsSteps(formula)) return false;
  const events = graph.labels.map((label) => new Set(label.events));
  const known = new Set<number>();
  for (let state = 1; state <= graph.size; state++) {
    const valuation = graph.valuation[state] as number;
    const end = graph.offsets[state + 1] as number;
    for (let step = graph.offsets[state] as number; step < end; step++) {
      const label = graph.label(step);
      const name = valuation * graph.labels.length + label;
      if (known.has(name)) continue;
      known.add(name);
      if (isTrue(graph, valuation, events[label] ?? none, formula)) return true;
    }
  }
  return false;
}

function isPropositional(formula: Formula): boolean {
  switch (formula.kind) {
    case "not":
      return isPropositional(formula.operand);
    case "and":
    case "or":
      return formula.operands.every(isPropositional);
    case "constant":
    case "state":
    case "taken":
      return true;
    case "always":
    case "eventually":
    case "until":
      return false;
  }
}

function mentionsSteps(formula: Formula): boolean {
  if (formula.kind === "not") return mentionsSteps(formula.operand);
  if (formula.kind === "and" || formula.kind === "or") return formula.operands.some(mentionsSteps);
  return formula.kind === "taken";
}

/** Evaluates a propositional formula for a state's valuation and a step's events. */
export function isTrue(graph: StateGraph, valuation: number, events: ReadonlySet<number>, formula: Formula): boolean {
  switch (formula.kind) {
    case "constant":
      return formula.value;
    case "state":
      return graph.isTrue(valuation, formula.atom);
    case "taken":
      return events.has(formula.event);
    case "not":
      return !isTrue(graph, valuation, events, formula.operand);
    case "and":
      return formula.operands.every((operand) => isTrue(graph, valuation, events, operand));
    case "or":
      return formula.operands.some((operand) => isTrue(graph, valuation, events, operand));
    default:
      throw new InternalError(`\`${formula.kind}\` is not propositional`);
  }
}
