/**
 * Replays the model steps of lock-step on the model with its ghosts. The search runs without them, so this is how a
 * claim that reads a ghost is evaluated in a product state.
 */
import { cached } from "../../base/support/index.ts";
import type { Machine, State, Step } from "../../checker/interpreter/index.ts";
import { leanStateOf } from "./model/lean-state.ts";
import { retake } from "./model/retake.ts";
import type { ModelSide } from "./product/model-side.ts";

/** A state of the model with ghosts. Equal states are the same object. */
export interface GhostState {
  readonly id: number;
  readonly state: State;
  /** The key of the same state without ghosts. */
  readonly leanKey: string;
}

export class GhostReplay {
  readonly #machine: Machine;
  readonly #lean: ModelSide;
  readonly #onState: (state: State, old?: State) => void;
  readonly #states = new Map<string, GhostState>();
  readonly #reported = new Set<GhostState>();
  readonly #initial: readonly GhostState[];

  /**
   * `machine` has the ghosts, and `lean` is the model of the search. `onState` is called once for each state that the code is found to reach,
   * including those between the model steps of one step of the code. For each model step, it is also called with `old`.
   */
  constructor(machine: Machine, lean: ModelSide, onState: (state: State, old?: State) => void) {
    this.#machine = machine;
    this.#lean = lean;
    this.#onState = onState;
    this.#initial = this.#machine.initialStates().states.map((state) => this.#interned(state));
  }

  /** The initial states that correspond to these initial states of the search. */
  start(states: readonly State[]): readonly GhostState[] {
    const keys = new Set(states.map((state) => this.#lean.projection.key(state)));
    const found = [...new Set(this.#initial)].filter(({ leanKey }) => keys.has(leanKey));
    for (const one of found) this.#report(one);
    return found;
  }

  /**
   * Takes the steps from `from`, and returns the results that correspond to one of `targets`. There may be several, as
   * a `pick` may affect only ghosts.
   */
  follow(from: GhostState, steps: readonly Step[], targets: readonly State[]): readonly GhostState[] {
    let paths: readonly (readonly GhostState[])[] = [[from]];
    for (const { label } of steps)
      paths = paths.flatMap((path) =>
        retake(this.#machine, path.at(-1)!.state, label).steps.map(({ target }) => [...path, this.#interned(target)]),
      );
    const keys = new Set(targets.map((state) => this.#lean.projection.key(state)));
    const matching = paths.filter((path) => keys.has(path.at(-1)!.leanKey));
    for (const one of matching.flat()) this.#report(one);
    for (const path of matching)
      for (const [at, { state }] of path.slice(1).entries()) this.#onState(state, path[at]!.state);
    return [...new Set(matching.map((path) => path.at(-1)!))];
  }

  #report(one: GhostState): void {
    if (this.#reported.has(one)) return;
    this.#reported.add(one);
    this.#onState(one.state);
  }

  #interned(state: State): GhostState {
    return cached(this.#states, this.#machine.key(state), () => ({
      id: this.#states.size,
      state,
      leanKey: this.#lean.projection.key(leanStateOf(this.#lean.machine, state)),
    }));
  }
}
