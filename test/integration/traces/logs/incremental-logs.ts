/** Compares incremental evaluation with the interpreter along the path that explains a log. */
import { expect } from "vitest";
import { createMachine, equal } from "../../../../src/checker/interpreter/index.ts";
import { isSameEnvelope } from "../../../../src/traces/logs/implementation-steps.ts";
import { rolled } from "../../../fuzz/soundness/dice.ts";
import { checkLog } from "../../../unit/traces/logs/logs.ts";
import { compareAlong, mixed } from "../../checker/interpreter/incremental-comparison.ts";

/** Returns the path that explains a log, as states of the full model including its ghost variables. */
function pathOf(model: string, log: string) {
  const outcome = checkLog(`models/${model}.spec`, log, { movesToKeep: Infinity });
  if (outcome.kind !== "held") throw new Error(`the log was ${outcome.kind}`);
  const { fitted, recent, path: report } = outcome.conformance;
  const machine = createMachine(fitted.whole);
  const [start] = recent;
  const path = machine
    .initialStates()
    .states.filter((state) => {
      const byzantine = fitted.whole.byzantine?.variable;
      return !byzantine || equal(state.get(byzantine), start!.state.get(byzantine));
    })
    .slice(0, 1);
  for (const { label } of recent.slice(1).flatMap(({ via }) => via?.steps ?? [])) {
    const { self, parameters, envelope, picks } = label;
    const { steps } = machine.take(path.at(-1)!, {
      action: fitted.whole.actions.find(({ id }) => id === label.action.id)!,
      self,
      parameters: new Map(parameters.map(({ name, value }) => [name, value])),
      ...(envelope && { envelope: (other) => isSameEnvelope(other, envelope), forgeries: [envelope] }),
    });
    path.push(steps.find((step) => picks.every(({ value }, at) => equal(value, step.label.picks[at]!.value)))!.target);
  }
  expect(path.length).toBe(report.states);
  return { machine, path };
}

export function compareOn(model: string, log: string): void {
  const { machine, path } = pathOf(model, log);
  const changes = rolled(
    (dice) => {
      const damaged = path.flatMap((state) =>
        dice.chance(15) ? [mixed(machine, state, dice.one(path), dice), state] : state,
      );
      return compareAlong(machine, damaged, dice, model);
    },
    1,
    0,
  );
  expect(changes).toBeGreaterThan(0);
}
