/**
 * Wraps the interpreter so that a single step can neither exceed the time limit nor exhaust memory by enumerating
 * parameter values.
 */
import { spanText } from "../../base/source/index.ts";
import { type Attempt, createMachine, type Refusal, type StepFilter } from "../../checker/interpreter/index.ts";
import { cardinality, type Model } from "../../language/ir/index.ts";
import { type ObservingMachine, withObservedChoices } from "../matching/index.ts";

const workBetweenCheckpoints = 4096;

/** Thrown if trying an action would enumerate more than `maxInstances` combinations of values. */
export class TooManyInstances extends Error {}

/** Without bounds, a step is cut only if `fresh` has no value left. Reporting that as a failure makes the type grow. */
function withExhaustionAsFailure(attempt: Attempt, { action, self, observe }: StepFilter): Attempt {
  const formula = attempt.cuts?.[0]?.formula;
  if (formula?.kind !== "quantifier" || action.bound) return attempt;
  const { span } = formula;
  const exceeded = formula.binders[0]!.local.type;
  // The solver reports the integer that is needed. If it finds none, no larger type has one.
  if (exceeded.kind === "int" && observe && observe().extent !== "intermediate") return attempt;
  const reason = `${spanText(span)} has no value left of its ${cardinality(exceeded)}`;
  const refusal: Refusal = {
    label: { action, self, parameters: [], picks: [], forged: false },
    reason,
    span,
    values: [],
    failure: { kind: "error", rule: "capacity", message: reason, span, values: [], exceeded },
  };
  return { ...attempt, refusals: [...attempt.refusals, refusal] };
}

export function limitedMachine(
  model: Model,
  checkpoint: (() => void) | undefined,
  maxInstances = Infinity,
): ObservingMachine {
  let work = 0;
  let instances = 0;
  /** The name of the action that is being tried. */
  let action: string | undefined;
  const evaluated = () => {
    if (++work % workBetweenCheckpoints === 0) checkpoint?.();
  };
  const listed = (count: number) => {
    evaluated();
    instances += count;
    if (action === undefined || instances <= maxInstances) return;
    const limit = maxInstances.toLocaleString("en");
    throw new TooManyInstances(`\`${action}\` has over ${limit} combinations of values to try: log its arguments`);
  };
  const observer = { evaluated, executed: () => {}, listed };
  const machine = withObservedChoices(createMachine(model, observer), observer);
  return {
    ...machine,
    take(state, wanted) {
      instances = 0;
      action = wanted.action.name;
      try {
        return withExhaustionAsFailure(machine.take(state, wanted), wanted);
      } finally {
        action = undefined;
      }
    },
  };
}
