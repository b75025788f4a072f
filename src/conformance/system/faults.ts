/** Follows the faults of a run, to tell which unknown outcomes they explain. */
import { handlersOfFaults, isTime } from "./binding.ts";
import type { MadeCall } from "./orders.ts";

interface Step {
  readonly made: readonly MadeCall[];
}

export const hasFault = ({ made }: Step): boolean =>
  made.some(({ call: { handled } }) => handled.action.kind !== "action" && !isTime(handled.action));

/** Whether each crash, pause and partition has been followed by its repair. */
export function areFaultsOver(steps: readonly Step[]): boolean {
  const calls = steps.flatMap(({ made }) =>
    made.flatMap(({ call }) => (call.handled.action.kind === "action" ? [] : call)),
  );
  return Object.values(handlersOfFaults).every(([fault, repair]) => {
    const open = calls.reduce((count, { handled: { action } }) => {
      if (action.name === fault) return count + 1;
      return action.name === repair ? Math.max(count - 1, 0) : count;
    }, 0);
    return open === 0;
  });
}
