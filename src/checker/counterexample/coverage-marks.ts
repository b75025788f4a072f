/**
 * Records coverage marks while the interpreter explores states, as the compiled engine does in generated code. To use
 * it, search the `searchable` that `recordMarks` returns instead of the machine.
 */

import { coverageMarksOf, type Expr, mustStayInside, type PickStmt } from "../../language/ir/index.ts";
import type { Expansion, Machine, Observer, State } from "../interpreter/index.ts";
import { asSearchable, fullNetworksIn } from "../interpreter/index.ts";

interface MarkRecorder {
  readonly searchable: ReturnType<typeof asSearchable>;
  /** 1 for each mark that was seen (`coverageMarksOf`). */
  readonly seen: Uint8Array;
  /** Stops recording. */
  readonly end: () => void;
}

/** `evaluated` is called for each expression that the machine evaluates. */
export function recordMarks(machine: Machine, evaluated: () => void = () => {}): MarkRecorder {
  const { model } = machine;
  const marks = coverageMarksOf(model);
  const seen = new Uint8Array(marks.count);
  const observer: Observer = {
    evaluated,
    executed: () => {},
    chosen: (statement, choices) => {
      const own = marks.picks.get(statement as PickStmt);
      if (!own) return;
      seen[own.reached] = 1;
      if (choices > 1) seen[own.several] = 1;
    },
  };
  machine.watch(observer);
  const markActions = ({ steps }: Expansion): void => {
    for (const step of steps) {
      const { action, forged, handshake } = step.label;
      const isInside = () => model.constraints.every((formula) => isTrue(formula, step.target, undefined));
      for (const taken of handshake ? [action, handshake.handler] : [action]) {
        const mark = marks.actions.get(taken) ?? -1;
        if (seen[mark] === 0 && (!mustStayInside(model, taken) || isInside())) seen[mark] = 1;
      }
      if (forged) seen[marks.forged] = 1;
    }
  };
  const isTrue = (formula: Expr, state: State, old: State | undefined): boolean => {
    const result = machine.evaluate(formula, state, old);
    return "value" in result && result.value;
  };
  const markImplications = (property: number, state: State, old: State | undefined, proviso?: Expr): void => {
    for (const { mark, formulas, property: own } of marks.conditions) {
      if (own !== property || seen[mark] === 1) continue;
      const isSeen = formulas.some((formula) => isTrue(formula, state, old));
      if (isSeen && (!proviso || isTrue(proviso, state, old))) seen[mark] = 1;
    }
  };
  const markStuttering = (state: State): void => {
    for (const [property, { kind, formula }] of model.properties.entries())
      if (kind === "step invariant") markImplications(property, state, state, formula);
  };
  const searchable = asSearchable(machine);
  return {
    seen,
    end: () => machine.watch(undefined),
    searchable: {
      ...searchable,
      expand: (state) => {
        const expansion = machine.expand(state, undefined, { explainsCuts: true });
        markActions(expansion);
        for (const id of fullNetworksIn(expansion)) seen[marks.fullNetworks.get(id) ?? -1] = 1;
        if (expansion.cuts.length === 0) markStuttering(state);
        return expansion;
      },
      property: (position, state, old) => {
        markImplications(position, state, old);
        return searchable.property(position, state, old);
      },
    },
  };
}
