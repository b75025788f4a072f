/**
 * Replays the actions and choices of a counterexample on a model with different parameters, wherever they lead there.
 * The old trace is only a guide: the result consists of steps of the new machine, and is checked against that machine's
 * properties and fairness.
 */
import type { Label, Machine, Named, State, Step } from "../interpreter/index.ts";
import { validateTemporalTrace } from "./behaviours/lasso.ts";
import { lastState, stateAt, stateBeforeLast, type Trace } from "./behaviours/trace.ts";
import { sameValue } from "./match.ts";
import type { Finding } from "./verdict.ts";

/** The maximum number of times to repeat a loop while waiting for it to close. */
const maxLaps = 3;

/** Replays a trace from `initial`, an initial state of `machine`. Returns the violation that it shows there, if any. */
export function retraceOn({ steps, loop }: Trace, initial: State, machine: Machine): Finding | undefined {
  const { model } = machine;
  let trace = extendedTrace({ model, initial, steps: [] }, steps.slice(0, loop), machine);
  if (loop === undefined) return trace && violatedInvariant(trace, machine);
  const starts: number[] = [];
  while (trace && starts.length < maxLaps) {
    starts.push(trace.steps.length);
    const longer = extendedTrace(trace, steps.slice(loop), machine);
    const back = longer && starts.find((at) => machine.key(stateAt(longer, at)) === machine.key(lastState(longer)));
    if (longer && back !== undefined) return violatedTemporalProperty({ ...longer, loop: back }, machine);
    trace = longer;
  }
  return undefined;
}

/**
 * Extends `trace` with steps like the suggested ones. Undefined if one of them is not enabled, or a state violates the
 * constraints.
 */
export function extendedTrace(trace: Trace, suggested: readonly Step[], machine: Machine): Trace | undefined {
  const { actions, constraints } = machine.model;
  const isInside = (state: State) =>
    constraints.map((one) => machine.evaluate(one, state)).every((result) => "value" in result && result.value);
  const steps = [...trace.steps];
  let state = lastState(trace);
  for (const { label } of suggested) {
    const action = actions[label.action.id];
    if (!action || !isInside(state)) return undefined;
    const step = machine.take(state, { action, self: label.self }).steps.find((one) => isLike(one.label, label));
    if (!step) return undefined;
    steps.push(step);
    state = step.target;
  }
  return isInside(state) ? { ...trace, steps } : undefined;
}

/** Whether two labels make the same choices. The fields of a message count as a choice only if it is forged. */
function isLike(one: Label, other: Label): boolean {
  const same = (these: readonly Named[], those: readonly Named[]) =>
    these.every(({ value }, at) => sameValue(value, those[at]?.value));
  return (
    same(one.parameters, other.parameters) &&
    same(one.picks, other.picks) &&
    one.envelope?.from === other.envelope?.from &&
    (!one.forged || sameValue(one.envelope?.fields, other.envelope?.fields))
  );
}

function violatedInvariant(trace: Trace, machine: Machine): Finding | undefined {
  const before = stateBeforeLast(trace);
  const property = machine.model.properties.find((one) => {
    if (one.kind !== "invariant" && !(one.kind === "step invariant" && before)) return false;
    const result = machine.property(one, lastState(trace), before);
    return "value" in result && !result.value;
  });
  return property && { kind: "violated", property, trace };
}

function violatedTemporalProperty(lasso: Trace, machine: Machine): Finding | undefined {
  // Reachability is unknown here, so a property that depends on it is never reported as violated.
  const property = machine.model.behaviours.properties.find(
    (one) => one.kind !== "possible" && validateTemporalTrace(lasso, one, machine, () => undefined) === undefined,
  );
  return property && { kind: "liveness", property, trace: lasso };
}
