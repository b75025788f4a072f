/**
 * Graphs with a single fair behaviour, on which a formula can be evaluated directly from its semantics at each
 * position.
 */
import { type Formula, GraphDraft, type StateGraph } from "../../../../../src/checker/search/index.ts";

/** A lasso. `truths` holds the true predicates at each position, and the last position is followed by `loop`. */
export interface Line {
  readonly truths: readonly ReadonlySet<number>[];
  readonly loop: number;
}

export function graphOf({ truths, loop }: Line, atoms: number): StateGraph {
  const draft = new GraphDraft(
    { states: truths.length, steps: truths.length, hasMore: false },
    [{ fair: [0], events: [] }],
    atoms,
  );
  draft.initial.push(1);
  for (const [at, truth] of truths.entries()) {
    draft.startState();
    for (const atom of truth) draft.setAtom(atom);
    draft.addStep(at + 1 < truths.length ? at + 2 : loop + 1, 0);
  }
  return draft.finish();
}

/** The formula's value at each position. Two backward passes over the lasso reach the fixed points. */
export function valuesOn(line: Line, formula: Formula): readonly boolean[] {
  const positions = line.truths;
  const next = (at: number) => (at + 1 < positions.length ? at + 1 : line.loop);
  const fixed = (from: boolean, rule: (at: number, later: boolean) => boolean) => {
    const values = positions.map(() => from);
    for (let round = 0; round < 2; round++)
      for (let at = positions.length - 1; at >= 0; at--) values[at] = rule(at, values[next(at)]!);
    return values;
  };
  switch (formula.kind) {
    case "constant":
      return positions.map(() => formula.value);
    case "state":
      return positions.map((truth) => truth.has(formula.atom));
    case "taken":
      return positions.map(() => false);
    case "not":
      return valuesOn(line, formula.operand).map((value) => !value);
    case "and":
    case "or": {
      const all = formula.operands.map((operand) => valuesOn(line, operand));
      return positions.map((_place, at) =>
        formula.kind === "and" ? all.every((values) => values[at]) : all.some((values) => values[at]),
      );
    }
    case "always":
    case "eventually": {
      const now = valuesOn(line, formula.operand);
      const isAlways = formula.kind === "always";
      return fixed(isAlways, (at, later) => (isAlways ? now[at]! && later : now[at]! || later));
    }
    case "until": {
      const [left, right] = [valuesOn(line, formula.left), valuesOn(line, formula.right)];
      return fixed(false, (at, later) => right[at]! || (left[at]! && later));
    }
  }
}

export const state = (atom: number): Formula => ({ kind: "state", atom });
export const not = (operand: Formula): Formula => ({ kind: "not", operand });
export const always = (operand: Formula): Formula => ({ kind: "always", operand });
export const eventually = (operand: Formula): Formula => ({ kind: "eventually", operand });
export const until = (left: Formula, right: Formula): Formula => ({ kind: "until", left, right });
export const and = (...operands: readonly Formula[]): Formula => ({ kind: "and", operands });
export const or = (...operands: readonly Formula[]): Formula => ({ kind: "or", operands });
