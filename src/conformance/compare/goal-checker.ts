/**
 * Checks that the code reaches its goal from each explored product state, by following its single fault-free
 * continuation. States known to reach the goal are cached, so a run stops as soon as it meets one. A run that cycles,
 * or becomes quiescent before the goal, is a livelock. A run that exceeds `Goal.maxSteps` is abandoned and is
 * inconclusive. The `output` checks are evaluated wherever a run reaches the goal.
 */

import { IntList } from "../../base/row-search/index.ts";
import { TupleSet } from "../../base/tuples/index.ts";
import type { Goal, Protocol } from "../protocol/definition/index.ts";
import { ImplementationError } from "../protocol/runtime/index.ts";
import { FaultFreeCalls } from "./goal/fault-free-calls.ts";
import { FaultFreeRun, type FaultFreeStart, type Livelock } from "./goal/fault-free-run.ts";
import { TimedNodes } from "./goal/timed-nodes.ts";
import { FaultFreeStarts } from "./product/fault-free-starts.ts";
import type { Sides } from "./product/outcome.ts";
import type { TimerEffects } from "./product/running-timers.ts";
import type { Successors } from "./product/successors.ts";

const defaultMaxSteps = 3000;
/** On a lossy network, the number of times that time advances before messages are delivered again. */
const lossyTurns = 2;

/** How a run failed, and after how many steps. */
interface Failure extends Pick<Livelock, "ending" | "breach" | "wrongOutput" | "implementationError"> {
  readonly steps: number;
}

export class GoalChecker {
  readonly starts: FaultFreeStarts;
  /** The most steps that any run has needed to reach the goal. */
  longest = 0;
  readonly #run: FaultFreeRun;
  readonly #maxSteps: number;
  readonly #silences: readonly number[];
  /**
   * The states that runs have passed: the first one without in-flight messages, and each one in which time advances.
   * Caching the states in between would cost more than repeating them.
   */
  readonly #checkpoints: TupleSet;
  /** For each checkpoint: 1 plus the number of steps to the goal, 0 if that is unknown, or -1 during a run. */
  readonly #stepsToGoal = new IntList();
  /** Pairs of a checkpoint of the current run and the number of steps before it. */
  readonly #passed: number[] = [];

  constructor(
    sides: Sides,
    successors: Successors,
    timerEffects: TimerEffects,
    goal: Goal,
    output: Protocol["output"],
  ) {
    const { nodes, model, waits } = sides;
    const calls = new FaultFreeCalls(nodes, sides.calls, waits);
    const timed = new TimedNodes(calls);
    this.starts = new FaultFreeStarts(sides, successors, timerEffects, calls, timed);
    this.#run = new FaultFreeRun(nodes, calls, timed, goal, output);
    this.#maxSteps = goal.maxSteps ?? defaultMaxSteps;
    this.#checkpoints = new TupleSet(this.#run.keyLength);
    // A lossless network delivers everything.
    const isLossy = model.machine.model.faults.some(({ kind, total }) => kind === "loss" && total === undefined);
    this.#silences = !this.starts.deliversMessages ? [lossyTurns] : isLossy ? [0, lossyTurns] : [0];
  }

  /** Returns the run that fails to reach the goal from this start, if there is one. */
  from(start: FaultFreeStart): Livelock | undefined {
    for (const silence of this.#silences) {
      const failure = this.#follow(start, silence);
      if (failure) return this.#livelockOf(start, silence, failure);
    }
    const reordered = this.starts.withDroppedFirst(start);
    const failure = reordered && this.#follow(reordered, 0);
    return reordered && failure && this.#livelockOf(reordered, 0, failure);
  }

  #follow(start: FaultFreeStart, silence: number): Failure | undefined {
    const run = this.#run;
    const known = this.#stepsToGoal;
    const passed = this.#passed;
    let count = 0;
    let steps = 0;
    let failure: Failure | undefined;
    run.reset(start, silence);
    try {
      for (let isCheckpoint = true; ; ) {
        if (isCheckpoint && run.isAtRest) {
          const checkpoint = this.#checkpoints.intern(run.keyAtRest());
          const remaining = known.get(checkpoint);
          if (remaining < 0) failure = { ending: "round", steps };
          if (remaining > 0) steps += remaining - 1;
          if (remaining !== 0) break;
          known.set(checkpoint, -1);
          passed[count++] = checkpoint;
          passed[count++] = steps;
          isCheckpoint = false;
        }
        const step = run.advance();
        if (step) {
          steps++;
          if (step.call.breach) failure = { ending: "breach", steps, breach: step.call.breach };
          else if (steps > this.#maxSteps) failure = { ending: "endless", steps };
        } else if (run.isFinished()) {
          const wrongOutput = run.wrongOutput();
          if (!wrongOutput) break;
          failure = { ending: "output", steps, wrongOutput };
        } else if (run.isWaiting) {
          run.wait();
          isCheckpoint = true;
        } else failure = { ending: "rest", steps };
        if (failure) break;
      }
    } catch (implementationError) {
      if (!(implementationError instanceof ImplementationError)) throw implementationError;
      failure = { ending: "complaint", steps, implementationError };
    }
    for (let at = 0; at < count; at += 2) known.set(passed[at]!, failure ? 0 : steps - passed[at + 1]! + 1);
    if (!failure) this.longest = Math.max(this.longest, steps);
    return failure;
  }

  /** Replays a failed run to collect its steps. It ends at the first repeated state, which may be no checkpoint. */
  #livelockOf(start: FaultFreeStart, silence: number, { steps: count, ...failure }: Failure): Livelock {
    const run = this.#run;
    const steps: Livelock["steps"][number][] = [];
    const seen = new Set<string>();
    run.reset(start, silence);
    for (;;) {
      const key = run.key();
      if (seen.has(key)) failure = { ending: "round" };
      if (seen.has(key) || steps.length === count) break;
      seen.add(key);
      const { losesMessages } = run;
      const step = run.advance();
      if (step) steps.push({ ...step, losesMessages });
      else run.wait();
    }
    try {
      return { ...failure, steps, silence, missing: failure.ending === "complaint" ? "" : (run.missing() ?? "") };
    } catch (implementationError) {
      if (!(implementationError instanceof ImplementationError)) throw implementationError;
      return { ending: "complaint", implementationError, steps, silence, missing: "" };
    }
  }
}
