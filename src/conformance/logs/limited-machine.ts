/**
 * Wraps the interpreter so that a single step can neither exceed the time limit nor exhaust memory by enumerating
 * parameter values.
 */
import { createMachine, type Machine } from "../../checker/interpreter/index.ts";
import type { Model } from "../../language/ir/index.ts";

const workBetweenCheckpoints = 4096;

/** Thrown if trying an action would enumerate more than `maxInstances` combinations of values. */
export class TooManyInstances extends Error {}

export function limitedMachine(model: Model, checkpoint: (() => void) | undefined, maxInstances = Infinity): Machine {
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
  const machine = createMachine(model, { evaluated, executed: () => {}, listed });
  return {
    ...machine,
    take(state, wanted) {
      instances = 0;
      action = wanted.action.name;
      try {
        return machine.take(state, wanted);
      } finally {
        action = undefined;
      }
    },
  };
}
