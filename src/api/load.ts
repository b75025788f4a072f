/** The `load` function: step through a model from a program, to build custom tools. */

import { createMachine } from "../checker/interpreter/index.ts";
import { diagnosticText, printableLines } from "../output/report/index.ts";
import { reasonLines } from "../output/report/traces/index.ts";
import type { ModelOptions } from "../runs/jobs.ts";
import { explainEvent, type ModelEvent } from "../traces/logs/index.ts";
import { callerOf } from "./caller.ts";
import { refusingDeepModels } from "./deep-models.ts";
import { jobOf, type ModelText, paint, refuseIgnoredProperties, width } from "./model-file.ts";
import { readOptions } from "./options.ts";
import { type ModelState, type ModelStep, modelState, stateFrom, stepData } from "./state-data.ts";

/**
 * A model that can be executed step by step. Its states are plain data, which can be stored, compared and serialized.
 */
export interface LoadedModel {
  readonly name: string;
  readonly config: string;
  /** Returns the initial states. */
  start(): readonly ModelState[];
  /**
   * Returns every step that is enabled in `state`, except those that would exceed a bound of the model. A step that ends
   * in a model error or a failed assertion has no next state, so it is omitted too, with one warning for each place.
   */
  steps(state: ModelState): readonly ModelStep[];
  /**
   * Matches an event against the model. `next` lists the states that the event can lead to from `state`; fields that
   * the event omits match anything. If `next` is empty, `why` has one line per reason: a guard that is false, with its
   * values, or how the closest step differs.
   */
  explain(
    state: ModelState,
    event: ModelEvent,
  ): { readonly next: readonly ModelState[]; readonly why: readonly string[] };
}

/** Options of {@link load}. */
export interface LoadOptions extends ModelOptions {
  /** Once aborted, `load` rejects and `start`, `steps` and `explain` throw, all with the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Loads a model so that a program can step through its states. Paths are resolved, and an invalid model rejects, as for
 * {@link check}.
 *
 * @example
 * const lock = await load("lock.spec");
 * const [start] = lock.start();
 * for (const { node, action, next } of lock.steps(start)) console.log(node, action, next.messages);
 */
export async function load(model: string | URL | ModelText, options: LoadOptions = {}): Promise<LoadedModel> {
  const caller = callerOf(load);
  const { signal, ...selection } = readOptions("load", options, caller);
  signal?.throwIfAborted();
  refuseIgnoredProperties(model, caller);
  const job = jobOf(model, selection, caller);
  const machine = createMachine(job.model);
  const reported = new Set<string>();
  const loaded: LoadedModel = {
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
      const { steps, failures } = machine.expand(stateFrom(machine, state));
      for (const { label, failure } of failures) {
        const { rule, span } = failure;
        const place = `${span.source.path}:${span.start}`;
        if (reported.has(place)) continue;
        reported.add(place);
        const message = `\`steps\` omits a step of \`${label.action.name}\` that fails: ${failure.message}`;
        const text = diagnosticText({ rule, span, message }, paint, width, "warning");
        process.emitWarning(printableLines(text), "LockstepWarning");
      }
      return steps.map((step) => stepData(machine, step));
    },
    explain(state, event) {
      signal?.throwIfAborted();
      const { explanations, ...reasons } = explainEvent(machine, stateFrom(machine, state), event);
      const next = explanations.map(({ target }) => modelState(machine, target));
      const why = next.length > 0 ? [] : reasonLines(reasons, machine, width);
      return { next, why: why.map((line) => line.replace(/^ {4}/, "")) };
    },
  };
  return {
    ...loaded,
    start: refusingDeepModels(loaded.start),
    steps: refusingDeepModels(loaded.steps),
    explain: refusingDeepModels(loaded.explain),
  };
}
