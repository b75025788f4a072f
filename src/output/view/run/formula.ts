/**
 * Evaluates a property along its trace: whether it holds after each step, and the values that decide it in the last
 * state.
 */

import {
  type Closure,
  culprits,
  formulaText,
  lastState,
  stateAt,
  stateBeforeLast,
  stateReads,
  type Trace,
} from "../../../checker/counterexample/index.ts";
import type { Machine } from "../../../checker/interpreter/index.ts";
import { type Property, propertyUsesHistory, type TemporalProperty } from "../../../language/ir/index.ts";
import type { RunData, StepData } from "./data.ts";
import { showClosure } from "./expression.ts";
import { qualifiedValues } from "./labels.ts";
import { lineRange } from "./line-ranges.ts";
import { stateData } from "./state.ts";

type FormulaAt = (step: number) => StepData["formula"];

/** Adds the property's values to `run`, which must be the run of `trace`. */
export function withFormula(
  run: RunData,
  trace: Trace,
  property: Property | TemporalProperty,
  machine: Machine,
): RunData {
  const formulaAt = formulaOn(trace, property, machine);
  return {
    ...run,
    steps: run.steps.map((step, at) => ({ ...step, formula: formulaAt(at) })),
    formula: { name: property.name, text: formulaText(property), place: lineRange(property.span) },
  };
}

function formulaOn(trace: Trace, property: Property | TemporalProperty, machine: Machine): FormulaAt {
  const reads = stateReads(decisiveParts(trace, property, machine), machine, lastState(trace), stateBeforeLast(trace));
  const shown = [...reads].map(([name, closure]) => ({ name, show: showClosure(closure, machine) }));
  return (step) => {
    const [state, old] = [stateAt(trace, step), step > 0 ? stateAt(trace, step - 1) : undefined];
    const values = shown.map(({ name, show }) => ({ name, value: show(state, old) }));
    if ("antecedents" in property || ((property.kind === "step invariant" || property.isStepClaim) && !old))
      return { values };
    const result = machine.property(property, state, old);
    const holds = "value" in result ? result.value : undefined;
    if (!property.abstraction) return { holds, values };
    // For a refinement, show the state of the abstract model.
    const image = machine.image(property);
    const mapped = image.of(state);
    if ("failure" in mapped) return { holds, values: [] };
    const data = stateData(mapped.value, image.machine);
    const sent = { name: "sent messages", value: data.inFlight.join(" · ") || "none" };
    return { holds, values: [...qualifiedValues(data), ...(image.machine.model.messages.length > 0 ? [sent] : [])] };
  };
}

function decisiveParts(trace: Trace, property: Property | TemporalProperty, machine: Machine): readonly Closure[] {
  const { model } = machine;
  // The internals of a monitor would not help the user, who sees the operations instead.
  if (property.kind === "refinement" || model.histories.some((one) => propertyUsesHistory(property, one, model)))
    return [];
  if (!("antecedents" in property))
    return culprits(machine, property.formula, lastState(trace), stateBeforeLast(trace));
  return property.written ? [{ expression: property.written(), scope: { bindings: new Map() } }] : [];
}
