/** Reads the steps in an external program's answer. */

import { ImplementationError, isRecord, partsOfStep, stepsOf } from "../../protocol/runtime/index.ts";
import type { ProgramChannel } from "./program-channel.ts";

/** Returns the steps of `node` in `answer`, which is one step, a list or null. Ends the program if one is invalid. */
export function stepsIn(answer: unknown, node: string, channel: ProgramChannel): readonly object[] {
  const steps = stepsOf(answer).map(withoutNulls);
  try {
    for (const step of steps) partsOfStep(step, node);
  } catch (problem) {
    throw problem instanceof ImplementationError
      ? channel.failure(`answered with an invalid step: ${problem.message}`)
      : problem;
  }
  return steps;
}

/** Many languages write an absent member as `null`. */
const withoutNulls = (step: unknown): object =>
  isRecord(step) ? Object.fromEntries(Object.entries(step).filter(([, member]) => member !== null)) : (step as object);
