/** The limit on the number of states of the exhaustive search and of the delay-bounded search. */

import type { Settings } from "../scenario/options.ts";
import type { System } from "../system/system.ts";
import { formatCount, type Inconclusive, smallerSearchAdvice } from "./findings.ts";

/**
 * These apply unless the user limits states or time. Rows are cheap, but each state of a node runs its code, often
 * after a replay of its history, so code that never ends is stopped by the last two.
 */
const defaultLimits = { states: 20_000_000, nodeStates: 100_000, nodeSteps: 2_000_000 };

export class StateLimit {
  readonly #system: System;
  readonly #settings: Settings;
  readonly #maxStates: number;
  readonly #isDefault: boolean;

  constructor(system: System, settings: Settings) {
    this.#system = system;
    this.#settings = settings;
    this.#isDefault = settings.maxStates === undefined && settings.maxTime === undefined;
    this.#maxStates = settings.maxStates ?? (this.#isDefault ? defaultLimits.states : Number.POSITIVE_INFINITY);
  }

  /** Why a search that has checked this many states must not check another. Undefined if it may. */
  after(checked: number): Inconclusive | undefined {
    if (checked >= this.#maxStates) return this.#reached(`there are more than ${formatCount(this.#maxStates)} states`);
    if (!this.#isDefault || checked % 64 !== 0) return undefined;
    let [states, steps] = [0, 0];
    for (const { table } of this.#system.nodes) {
      states += table.statistics.states;
      steps += table.statistics.steps + table.statistics.replayedSteps;
    }
    if (states < defaultLimits.nodeStates && steps < defaultLimits.nodeSteps) return undefined;
    return this.#reached(`the nodes have ${formatCount(states)} states of their own, and more remain`);
  }

  #reached(reason: string): Inconclusive {
    const advice = `raise ${this.#settings.option("maxStates")}, ${smallerSearchAdvice(this.#settings)}`;
    return { cause: "maxStates", reason, advice, mayBeEndless: true };
  }
}
