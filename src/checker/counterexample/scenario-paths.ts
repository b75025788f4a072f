/** The paths that follow the lines of a scenario so far. Paths that reach equal states after the same line are merged. */

import type { Machine, State, Step } from "../interpreter/index.ts";
import { lastState, type Trace } from "./behaviours/trace.ts";

/** One step of a path. The initial states have none. */
export interface Arrival {
  readonly from: State;
  readonly step: Step;
}

/** A state after a line, before merging. Equal states may differ in what `old` reads. */
export interface Visit {
  readonly state: State;
  readonly arrival?: Arrival;
}

interface Level {
  readonly visits: readonly Visit[];
  /** For each state of `visits`, the equal one from which the next line continues. */
  readonly merged: ReadonlyMap<State, State>;
}

export class ScenarioPaths {
  readonly machine: Machine;
  readonly #levels: Level[] = [];
  readonly #arrivals = new Map<State, Arrival>();

  constructor(machine: Machine) {
    this.machine = machine;
  }

  /** Returns the distinct states. */
  start(states: readonly State[]): readonly State[] {
    return this.#add(states.map((state) => ({ state })));
  }

  /** Adds the steps of one line, and returns their distinct targets. */
  extend(arrivals: readonly Arrival[]): readonly State[] {
    for (const arrival of arrivals) this.#arrivals.set(arrival.step.target, arrival);
    return this.#add(arrivals.map((arrival) => ({ state: arrival.step.target, arrival })));
  }

  /** Discards the other states of `reached`, and returns the distinct ones. */
  keep(states: readonly State[]): readonly State[] {
    const kept = new Set(states);
    return this.#add(this.#levels.pop()!.visits.filter(({ state }) => kept.has(state)));
  }

  #add(visits: readonly Visit[]): readonly State[] {
    const keys = visits.map(({ state }) => this.machine.key(state));
    const known = new Map(visits.map(({ state }, at) => [keys[at]!, state]));
    this.#levels.push({ visits, merged: new Map(visits.map(({ state }, at) => [state, known.get(keys[at]!)!])) });
    return [...known.values()];
  }

  /** The states after the last line, before merging. */
  get reached(): readonly State[] {
    return this.#levels.at(-1)!.visits.map(({ state }) => state);
  }

  before(state: State): State | undefined {
    return this.#arrivals.get(state)?.from;
  }

  traceTo(state: State): Trace {
    const path: Arrival[] = [];
    for (let last = this.#arrivals.get(state); last; last = this.#arrivals.get(last.from)) path.push(last);
    return {
      model: this.machine.model,
      initial: path.at(-1)?.from ?? state,
      steps: path.reverse().map(({ step }) => step),
    };
  }

  /** For each number of steps, the visits from which all later lines can be followed. */
  completeVisits(): readonly (readonly Visit[])[] {
    const complete: (readonly Visit[])[] = [];
    for (const { visits, merged } of this.#levels.toReversed()) {
      const sources = complete[0] && new Set(complete[0].map(({ arrival }) => arrival!.from));
      complete.unshift(visits.filter(({ state }) => sources?.has(merged.get(state)!) ?? true));
    }
    return complete;
  }

  /** Extends a trace that ends in one of `completeVisits` to the last line. */
  completed(trace: Trace): Trace {
    const steps = [...trace.steps];
    let state = lastState(trace);
    for (const visits of this.completeVisits().slice(steps.length + 1)) {
      const source = this.#levels[steps.length]!.merged.get(state);
      const next = visits.find(({ arrival }) => arrival!.from === source)!;
      steps.push(next.arrival!.step);
      state = next.state;
    }
    return { ...trace, steps };
  }
}
