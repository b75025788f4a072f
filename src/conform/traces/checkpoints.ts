/** Puts checkpoints, at which a time limit is noticed, into reading the log and into the evaluation of a single step. */
import { createMachine, type Machine } from "../../interpreter/index.ts";
import type { Model } from "../../ir/index.ts";
import type { ByteSource } from "../input/index.ts";

const evaluationsBetweenCheckpoints = 4096;

export function machineWithCheckpoints(model: Model, checkpoint: (() => void) | undefined): Machine {
  if (!checkpoint) return createMachine(model);
  let evaluations = 0;
  const evaluated = () => {
    if (++evaluations % evaluationsBetweenCheckpoints === 0) checkpoint();
  };
  return createMachine(model, { evaluated, executed: () => {} });
}

export function withCheckpoints(open: ByteSource, checkpoint: (() => void) | undefined): ByteSource {
  if (!checkpoint) return open;
  return function* () {
    for (const chunk of open()) {
      checkpoint();
      yield chunk;
    }
  };
}
