/**
 * A breadth-first search on one thread that stores every packed state in full, for callers that inspect states as it
 * goes or afterwards. The stored states are also its queue. A visitor expands them, and reports each step with `add`.
 */
import { TupleSet } from "../../../base/tuples/index.ts";

interface StoredSearchLimits {
  readonly bytes: number;
  /** The memory that the visitor needs for each state, which counts towards `bytes`. */
  readonly bytesPerState?: number;
  /** The number of levels that are visited. */
  readonly levels?: number | undefined;
}

export class StoredSearch {
  /** The states, numbered in the order in which they were found. */
  readonly rows: TupleSet;
  /** The first state of each level that has been entered. */
  readonly levels: number[] = [];
  readonly #limits: StoredSearchLimits;
  readonly #visit: (number: number) => void;
  #visited = 0;
  #levelEnd = 0;
  #transitions = 0;
  #crowded: number | undefined;

  constructor(wordCount: number, limits: StoredSearchLimits, visit: (number: number) => void) {
    this.rows = new TupleSet(wordCount);
    this.#limits = limits;
    this.#visit = visit;
  }

  /** The number of states that have been visited, which is also the number of the current or next one. */
  get visited(): number {
    return this.#visited;
  }

  /** The number of steps, including one to each initial state. */
  get transitions(): number {
    return this.#transitions;
  }

  /** The id of the first capacity that overflowed. The search must then be repeated with a larger layout. */
  get crowded(): number | undefined {
    return this.#crowded;
  }

  /** Why no state can be visited next, apart from an overflow. */
  get end(): "complete" | "memory" | "depth" | undefined {
    const { bytes, bytesPerState = 0, levels } = this.#limits;
    if (this.#visited === this.rows.size) return "complete";
    if (this.rows.bytes + this.rows.size * bytesPerState > bytes) return "memory";
    return this.#visited === this.#levelEnd && this.levels.length === levels ? "depth" : undefined;
  }

  /** Counts a step to a state, queues the state if it is new, and returns its number. */
  add(words: Uint32Array): number {
    this.#transitions += 1;
    return this.rows.intern(words);
  }

  /** Counts a step to a state that is not stored, such as one outside the constraints. */
  skip(): void {
    this.#transitions += 1;
  }

  noteOverflow(capacityId: number): void {
    this.#crowded ??= capacityId;
  }

  /** Visits the next state, which must exist. The caller checks `end` and `crowded` between visits. */
  visitNext(): void {
    if (this.#visited === this.#levelEnd) {
      this.levels.push(this.#visited);
      this.#levelEnd = this.rows.size;
    }
    this.#visit(this.#visited);
    this.#visited += 1;
  }
}
