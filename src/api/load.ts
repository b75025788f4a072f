/** `load("lock.spec")`: a model for those who write tools of their own: where it starts, how it goes on, and why not otherwise. */

import { createMachine } from "../checker/interpreter/index.ts";
import { explainEvent, type ModelEvent } from "../conformance/logs/index.ts";
import { reasonLines } from "../output/report/conform/index.ts";
import { callerOf } from "./caller.ts";
import type { ModelOptions } from "./internal/jobs.ts";
import { jobOf, type ModelText, width } from "./model-file.ts";
import { type ModelState, type ModelStep, modelState, stateFrom, stepData } from "./state-data.ts";

/** A model that can be walked through. Its states are plain data: they may be stored, compared and sent elsewhere. */
export interface LoadedModel {
  readonly name: string;
  readonly config: string;
  /** The initial states. */
  start(): readonly ModelState[];
  /** Everything that can happen in a state. Steps that a bound of the model cuts are left out. */
  steps(state: ModelState): readonly ModelStep[];
  /**
   * The states that an event can lead to. When there are none, `why` has the reasons, a line each: the guard that is false with
   * its values, or in what the nearest step differs. What the event does not tell may be anything.
   */
  explain(
    state: ModelState,
    event: ModelEvent,
  ): { readonly next: readonly ModelState[]; readonly why: readonly string[] };
}

export interface LoadOptions extends ModelOptions {
  /** Ends it: `load` rejects, and `start`, `steps` and `explain` throw, with its reason. */
  readonly signal?: AbortSignal;
}

const names = ["model", "config", "set", "signal"];

/**
 * Reads a model, so that a program can walk through its states. Rejects as `check` does when something is wrong with it.
 *
 *     const lock = await load("lock.spec");
 *     const [start] = lock.start();
 *     for (const { node, action, next } of lock.steps(start)) console.log(node, action, next.messages);
 */
export async function load(model: string | URL | ModelText, options: LoadOptions = {}): Promise<LoadedModel> {
  const { signal } = options;
  signal?.throwIfAborted();
  const job = jobOf(model, options, names, callerOf(load));
  const machine = createMachine(job.model);
  return {
    name: job.model.name,
    config: job.configuration.name,
    start() {
      signal?.throwIfAborted();
      const { states, failures } = machine.initialStates();
      if (failures[0]) throw new Error(failures[0].message);
      return states.map((state) => modelState(machine, state));
    },
    steps(state) {
      signal?.throwIfAborted();
      return machine.expand(stateFrom(machine, state)).steps.map((step) => stepData(machine, step));
    },
    explain(state, event) {
      signal?.throwIfAborted();
      const { explanations, ...reasons } = explainEvent(machine, stateFrom(machine, state), event);
      const next = explanations.map(({ target }) => modelState(machine, target));
      const why = next.length > 0 ? [] : reasonLines(reasons, machine, width);
      return { next, why: why.map((line) => line.replace(/^ {4}/, "")) };
    },
  };
}
