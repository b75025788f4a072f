/**
 * Checks that a model refines another. The mapping gives each concrete state an image, which is a state of the
 * abstract model. Each step must either leave the image unchanged or be a step of the abstract model. Each
 * abstract state is expanded once, and the keys of its successors are cached.
 */
import { nearest } from "./actions/nearest.ts";
import type { Evaluator } from "./expressions/scope.ts";
import type { Evaluation, Image, Machine } from "./machine.ts";
import type { StoredState } from "./states/state.ts";
import type { ClosestAction, Failure, State } from "./states/steps.ts";

type Mapping = (state: State) => { readonly value: StoredState } | { readonly failure: Failure };

interface KeyedState {
  readonly state: StoredState;
  readonly key: string;
}

export class Refinement implements Image {
  readonly machine: Machine;
  readonly #evaluator: Evaluator;
  readonly #mapping: Mapping;
  readonly #images = new WeakMap<State, KeyedState>();
  /** The keys of the successors of each abstract state, by its key. */
  readonly #successors = new Map<string, ReadonlySet<string>>();
  #initial: ReadonlySet<string> | undefined;

  /** `evaluator` belongs to the abstract model. `mapping` computes the image of a concrete state. */
  constructor(machine: Machine, evaluator: Evaluator, mapping: Mapping) {
    this.machine = machine;
    this.#evaluator = evaluator;
    this.#mapping = mapping;
  }

  of(state: State): { readonly value: State } | { readonly failure: Failure } {
    const seen = this.#imageOf(state);
    return "failure" in seen ? seen : { value: seen.value.state };
  }

  holds(state: State, old?: State): Evaluation {
    const after = this.#imageOf(state);
    if ("failure" in after) return after;
    if (!old) return this.#startsAt(after.value.key);
    const before = this.#imageOf(old);
    if ("failure" in before) return before;
    return { value: this.#allows(before.value, after.value) };
  }

  nearest(before: State, after: State): ClosestAction | undefined {
    return nearest(this.#evaluator, before as StoredState, after as StoredState);
  }

  #allows(before: KeyedState, after: KeyedState): boolean {
    if (before.key === after.key) return true;
    let successors = this.#successors.get(before.key);
    if (!successors) {
      successors = new Set(this.machine.expand(before.state).steps.map(({ target }) => this.machine.key(target)));
      this.#successors.set(before.key, successors);
    }
    return successors.has(after.key);
  }

  #startsAt(key: string): Evaluation {
    if (!this.#initial) {
      const { states, failures } = this.machine.initialStates();
      const [failure] = failures;
      if (states.length === 0 && failure) return { failure };
      this.#initial = new Set(states.map((state) => this.machine.key(state)));
    }
    return { value: this.#initial.has(key) };
  }

  #imageOf(state: State): { readonly value: KeyedState } | { readonly failure: Failure } {
    const known = this.#images.get(state);
    if (known) return { value: known };
    const image = this.#mapping(state);
    if ("failure" in image) return image;
    const seen = { state: image.value, key: this.machine.key(image.value) };
    this.#images.set(state, seen);
    return { value: seen };
  }
}
