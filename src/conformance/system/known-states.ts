/**
 * Remembers what has been computed about recent states of the model. The runs of a system come back to the same states
 * many times, and evaluating the model costs more than calling a class.
 */
import { cached } from "../../base/support/index.ts";
import type { State } from "../../checker/interpreter/index.ts";

/** Everything is forgotten at this total size, so that a large model needs little memory. */
const maxSize = 4_000_000;
/** The size of an entry is this plus the length of its key. */
const sizeOfEntry = 100;

export class KnownStates<Facts> {
  readonly #keyOf: (state: State) => string;
  readonly #create: (state: State) => Facts;
  readonly #byKey = new Map<string, Facts>();
  readonly #byIdentity = new Map<State, Facts>();
  #size = 0;

  /** States with the same key share their facts, so it must cover every variable, including ghosts. */
  constructor(keyOf: (state: State) => string, create: (state: State) => Facts) {
    this.#keyOf = keyOf;
    this.#create = create;
  }

  of(state: State): Facts {
    const known = this.#byIdentity.get(state);
    if (known) return known;
    const key = this.#keyOf(state);
    this.count(key);
    const facts = cached(this.#byKey, key, () => this.#create(state));
    this.#byIdentity.set(state, facts);
    return facts;
  }

  /** Counts a new entry, which may also be one in a table among the facts. */
  count(key: string): void {
    this.#size += sizeOfEntry + key.length;
    if (this.#size < maxSize) return;
    this.#size = 0;
    this.#byKey.clear();
    this.#byIdentity.clear();
  }
}
