/** Finds the properties whose evaluation causes a model error at the end of a trace. */
import type { Expr, Property, TemporalProperty } from "../../language/ir/index.ts";
import type { Failure, Machine, State } from "../interpreter/index.ts";
import { lastState, stateBeforeLast, type Trace } from "./behaviours/trace.ts";
import { inside } from "./text/expressions.ts";

export const failingProperties = (trace: Trace, machine: Machine): ReturnType<typeof failingPropertiesIn> =>
  failingPropertiesIn(lastState(trace), stateBeforeLast(trace), machine);

export function* failingPropertiesIn(
  state: State,
  old: State | undefined,
  machine: Machine,
): Generator<{ readonly property: Property | TemporalProperty; readonly formula: Expr; readonly failure: Failure }> {
  const { properties, behaviours } = machine.model;
  for (const property of properties) {
    if (property.kind === "step invariant" && !old) continue;
    const result = machine.property(property, state, old);
    if ("failure" in result) yield { property, formula: property.formula, failure: result.failure };
  }
  for (const atom of behaviours.atoms) {
    const property = behaviours.properties.find(({ span }) => inside(atom.span, span));
    const result = property && machine.evaluate(atom, state, old ?? state);
    if (property && result && "failure" in result) yield { property, formula: atom, failure: result.failure };
  }
}
