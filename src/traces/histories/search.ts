/**
 * Searches for a linearization of the operations on one object, using the algorithm of Wing and Gong ("Testing and
 * verifying concurrent objects", 1993) with the memoization of Lowe ("Testing for linearizability", 2017): apply any
 * operation that was invoked before the earliest completion of a remaining operation, and backtrack when none is valid.
 *
 * These reductions skip choices that another choice dominates:
 * - A read-only operation is linearized as soon as it is valid.
 * - Among open operations with the same effect, the one that completes first goes first, and completed ones go before
 *   pending ones.
 * - A pending operation that changes nothing is omitted.
 * - A configuration is pruned if it differs from a visited one only by having used more pending operations.
 *
 * With `looksAhead`, a configuration is also pruned if a future read returns less than the state already contains and
 * nothing before it can remove anything, or if the object reports that its state is a dead end.
 */
import { type Datum, isList } from "./datum.ts";
import { fromStart, noSource, type OperationTable } from "./operation-table.ts";
import { QueueStates } from "./queue-states.ts";
import { noState, type States, StateTable } from "./state-table.ts";
import { VisitedConfigurations } from "./visited-configurations.ts";

/** A configuration that cannot be extended: the indexes of the linearized operations, in order, and the state. */
interface DeadEnd {
  readonly order: readonly number[];
  readonly state: number;
}

/** The result of a search so far. `reached` is the largest number of completions that were linearized together. */
export interface Linearization {
  readonly outcome: "explained" | "unexplainable" | "unfinished";
  readonly reached: number;
  /** The linearization, if one was found. */
  readonly order: readonly number[];
  /** For a search with a target: one dead end per object state, up to a small limit. */
  readonly deadEnds: readonly DeadEnd[];
  readonly configurations: number;
}

const maxDeadEnds = 8;
/**
 * Lookahead limits: the number of future reads to examine, and the number of future operations to check for a unique
 * source.
 */
const maxReadLookahead = 6;
const maxSourceLookahead = 64;
const start = -2;
const none = -1;

function statesFor(
  { effects, isViable, dequeueIntervalOf }: OperationTable,
  initial: Datum,
  mergesUnseen: boolean,
): States {
  const steps = effects.flatMap(({ queueStep }) => queueStep ?? []);
  const isQueue = isList(initial) && steps.length === effects.length && !isViable;
  return isQueue
    ? new QueueStates(steps, initial, dequeueIntervalOf, mergesUnseen)
    : new StateTable(effects, initial, isViable);
}

export class LinearizationSearch {
  readonly #table: OperationTable;
  /** Whether lookahead is active: it was requested, and the history offers something to prune on. */
  readonly looksAhead: boolean;
  readonly states: States;
  readonly #visited: VisitedConfigurations;
  readonly #slotWords: number;
  readonly #width: number;
  /**
   * The current configuration:
   *     word 0        the number of completions passed
   *     word 1        the object's state
   *     slotWords     one bit per slot: its open operation is linearized
   *     the rest      one bit per pending operation: it has been used
   */
  readonly #row: Int32Array;
  /**
   * A circular doubly linked list of the completed operations not yet linearized, in invocation order. Index `ended` is
   * the sentinel.
   */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #linearized: Uint8Array;
  readonly #trail: number[] = [];
  /** The stack of choice points: for each, the row, the length of the trail, and the last candidate tried. */
  #frameRows: Int32Array;
  readonly #frameTrail: number[] = [];
  readonly #frameTried: number[] = [];
  outcome: Linearization["outcome"] = "unfinished";
  readonly #target: number;
  #isEntering = true;
  #reached = 0;
  readonly #deadEnds = new Map<number, DeadEnd>();

  /**
   * With `target`, the search records the dead ends that pass that many completions. This is used when a search is
   * repeated to explain a violation.
   */
  constructor(table: OperationTable, initial: Datum, looksAhead: boolean, target = Number.POSITIVE_INFINITY) {
    this.#target = target;
    this.#table = table;
    this.looksAhead =
      looksAhead &&
      (table.grows || table.hasSources || table.isViable !== undefined || table.dequeueIntervalOf !== undefined);
    // The states of a search with a target are displayed, so they must contain the real items.
    this.states = statesFor(table, initial, this.looksAhead && target === Number.POSITIVE_INFINITY);
    this.#slotWords = Math.ceil(table.slots / 32);
    this.#width = 2 + this.#slotWords + Math.ceil(table.previousEquivalent.length / 32);
    this.#visited = new VisitedConfigurations(this.#width, 2 + this.#slotWords);
    this.#row = new Int32Array(this.#width);
    this.#row[1] = this.states.initial;
    this.#frameRows = new Int32Array(64 * this.#width);
    this.#next = Int32Array.from({ length: table.ended + 1 }, (_, at) => (at === table.ended ? 0 : at + 1));
    this.#previous = Int32Array.from({ length: table.ended + 1 }, (_, at) => (at === 0 ? table.ended : at - 1));
    this.#linearized = new Uint8Array(table.ended);
  }

  get progress(): Linearization {
    const { outcome } = this;
    const order = outcome === "explained" ? [...this.#trail] : [];
    return {
      outcome,
      reached: this.#reached,
      order,
      deadEnds: [...this.#deadEnds.values()].sort((a, b) => this.#score(b.order) - this.#score(a.order)),
      configurations: this.#visited.size,
    };
  }

  /** The largest number of completions linearized together so far. */
  get deepest(): number {
    return this.#reached;
  }

  /** The approximate memory used by the search. */
  get bytes(): number {
    return this.#visited.bytes + this.states.bytes;
  }

  get configurations(): number {
    return this.#visited.size;
  }

  /** Runs at most `steps` steps. A step visits a configuration or tries an operation. */
  advance(steps: number): void {
    for (let left = steps; left > 0 && this.outcome === "unfinished"; left--) {
      if (this.#isEntering) this.#enterConfiguration();
      else this.#tryNextCandidate();
    }
  }

  get #end(): number {
    return this.#row[0] ?? 0;
  }

  get #state(): number {
    return this.#row[1] ?? 0;
  }

  /**
   * Enters a new configuration: applies the forced moves, then pushes a choice point unless it is pruned or already
   * visited.
   */
  #enterConfiguration(): void {
    this.#isEntering = false;
    this.#applyForcedMoves();
    if (this.#end === this.#table.ended) {
      this.outcome = "explained";
      this.#reached = this.#end;
      return;
    }
    this.#reached = Math.max(this.#reached, this.#end);
    if ((this.looksAhead && this.#canPrune()) || !this.#visited.add(this.#row)) return;
    const frame = this.#frameTrail.length;
    if ((frame + 1) * this.#width > this.#frameRows.length) {
      const larger = new Int32Array(2 * this.#frameRows.length);
      larger.set(this.#frameRows);
      this.#frameRows = larger;
    }
    this.#frameRows.set(this.#row, frame * this.#width);
    this.#frameTrail.push(this.#trail.length);
    this.#frameTried.push(start);
  }

  /** Restores the last choice point and tries its next candidate. */
  #tryNextCandidate(): void {
    const frame = this.#frameTrail.length - 1;
    if (frame < 0) {
      this.outcome = "unexplainable";
      return;
    }
    const length = this.#frameTrail[frame] ?? 0;
    while (this.#trail.length > length) this.#undo(this.#trail.pop() ?? 0);
    this.#row.set(this.#frameRows.subarray(frame * this.#width, (frame + 1) * this.#width));
    const candidate = this.#candidateAfter(this.#frameTried[frame] ?? none);
    if (candidate === none) {
      if (this.#end >= this.#target) this.#recordDeadEnd();
      this.#frameTrail.pop();
      this.#frameTried.pop();
      return;
    }
    this.#frameTried[frame] = candidate;
    const after = this.states.next(this.#state, this.#table.effect[candidate] ?? 0);
    if (after === noState) return;
    if (candidate < this.#table.ended) this.#take(candidate);
    else if (after === this.#state) return;
    else this.#use(candidate);
    this.#row[1] = after;
    this.#isEntering = true;
  }

  /**
   * Repeatedly passes the completions of linearized operations and linearizes valid read-only operations, until neither
   * is possible.
   */
  #applyForcedMoves(): void {
    const { ended, byEnd, slot, isReadOnly, effect, begin, endOf } = this.#table;
    for (;;) {
      while (this.#end < ended && this.#linearized[byEnd[this.#end] ?? 0] === 1) {
        const bit = slot[byEnd[this.#end] ?? 0] ?? 0;
        const word = 2 + (bit >> 5);
        this.#row[word] = (this.#row[word] ?? 0) & ~(1 << (bit & 31));
        this.#row[0] = this.#end + 1;
      }
      if (this.#end === ended) return;
      const limit = endOf[this.#end] ?? 0;
      let at = this.#next[ended] ?? ended;
      while (at !== ended && (begin[at] ?? 0) < limit) {
        const following = this.#next[at] ?? ended;
        if (isReadOnly[at] === 1 && this.#isReady(at) && this.states.next(this.#state, effect[at] ?? 0) !== noState)
          this.#take(at);
        at = following;
      }
      if (this.#linearized[byEnd[this.#end] ?? 0] === 0) return;
    }
  }

  /** Whether lookahead shows that some future operation can never be valid. */
  #canPrune(): boolean {
    if (!this.states.isViable(this.#state)) return true;
    return (
      (this.#table.hasSources && this.#needsOverwrittenState()) || (this.#table.grows && this.#exceedsFutureRead())
    );
  }

  /** Whether a future operation needs a state that has been overwritten and cannot recur. */
  #needsOverwrittenState(): boolean {
    const { ended, source, effect } = this.#table;
    let examined = 0;
    for (
      let at = this.#next[ended] ?? ended;
      at !== ended && examined < maxSourceLookahead;
      at = this.#next[at] ?? ended
    ) {
      examined++;
      const from = source[at] ?? noSource;
      if (from === noSource) continue;
      const happened = from === fromStart || (from < ended ? this.#linearized[from] === 1 : this.#isUsed(from - ended));
      if (happened && this.states.next(this.#state, effect[at] ?? 0) === noState) return true;
    }
    return false;
  }

  /**
   * Whether the state already contains more than a future read returns, and can only grow until that read completes.
   */
  #exceedsFutureRead(): boolean {
    const { ended, begin, rank, endOf, effect, effects, nextReset, pendingResets } = this.#table;
    let at = this.#next[ended] ?? ended;
    let reset = nextReset[at] ?? ended;
    while (reset < ended && this.#linearized[reset] === 1) reset = nextReset[reset + 1] ?? ended;
    const free = pendingResets.find((pending) => !this.#isUsed(pending - ended));
    const answered = reset < ended ? (begin[reset] ?? 0) : Number.POSITIVE_INFINITY;
    const until = Math.min(answered, free === undefined ? Number.POSITIVE_INFINITY : (begin[free] ?? 0));
    for (
      let examined = 0;
      at !== ended && (begin[at] ?? 0) < until && examined < maxReadLookahead;
      at = this.#next[at] ?? ended
    ) {
      const observation = effects[effect[at] ?? 0];
      if (!observation?.canBecomeValid) continue;
      examined++;
      if ((endOf[rank[at] ?? 0] ?? 0) < until && !observation.canBecomeValid(this.states.state(this.#state)))
        return true;
    }
    return false;
  }

  /**
   * Returns the candidate after `tried`: first the operation that completes next, then the other open operations, then
   * pending ones.
   */
  #candidateAfter(tried: number): number {
    const { ended, byEnd, begin, endOf, operations } = this.#table;
    const due = byEnd[this.#end] ?? 0;
    if (tried === start) return due;
    const limit = endOf[this.#end] ?? 0;
    let pending = tried + 1;
    if (tried < ended) {
      let at = this.#next[tried === due ? ended : tried] ?? ended;
      while (at !== ended && (begin[at] ?? 0) < limit) {
        if (
          at !== due &&
          this.#table.isReadOnly[at] === 0 &&
          this.#isReady(at) &&
          !this.#hasEarlierEquivalent(at, limit)
        )
          return at;
        at = this.#next[at] ?? ended;
      }
      pending = ended;
    }
    for (; pending < operations.length && (begin[pending] ?? 0) < limit; pending++) {
      if (this.#isUsed(pending - ended)) continue;
      const equivalent = this.#table.previousEquivalent[pending - ended] ?? none;
      if ((equivalent === none || this.#isUsed(equivalent)) && !this.#isOpen(this.#table.effect[pending] ?? 0, limit))
        return pending;
    }
    return none;
  }

  /** Whether a completed operation with this effect could be linearized instead of a pending one. */
  #isOpen(wanted: number, limit: number): boolean {
    const { ended, begin, effect } = this.#table;
    for (let at = this.#next[ended] ?? ended; at !== ended && (begin[at] ?? 0) < limit; at = this.#next[at] ?? ended)
      if (effect[at] === wanted && this.#table.isChained[at] === 0) return true;
    return false;
  }

  /** Whether another open operation has the same effect and completes earlier. */
  #hasEarlierEquivalent(operation: number, limit: number): boolean {
    const { ended, begin, effect, rank, isChained } = this.#table;
    if (isChained[operation] === 1) return false;
    let at = this.#next[ended] ?? ended;
    while (at !== ended && (begin[at] ?? 0) < limit) {
      if (isChained[at] === 0 && effect[at] === effect[operation] && (rank[at] ?? 0) < (rank[operation] ?? 0))
        return true;
      at = this.#next[at] ?? ended;
    }
    return false;
  }

  /** Whether the operation's predecessors are linearized. */
  #isReady(operation: number): boolean {
    return this.#table.predecessors[operation]?.every((before) => this.#linearized[before] === 1) ?? true;
  }

  #isUsed(pending: number): boolean {
    return (((this.#row[2 + this.#slotWords + (pending >> 5)] ?? 0) >>> (pending & 31)) & 1) === 1;
  }

  /** Linearizes a completed operation. */
  #take(operation: number): void {
    const before = this.#previous[operation] ?? 0;
    const after = this.#next[operation] ?? 0;
    this.#next[before] = after;
    this.#previous[after] = before;
    this.#linearized[operation] = 1;
    const bit = this.#table.slot[operation] ?? 0;
    const word = 2 + (bit >> 5);
    this.#row[word] = (this.#row[word] ?? 0) | (1 << (bit & 31));
    this.#trail.push(operation);
  }

  /** Linearizes a pending operation. */
  #use(operation: number): void {
    const pending = operation - this.#table.ended;
    const word = 2 + this.#slotWords + (pending >> 5);
    this.#row[word] = (this.#row[word] ?? 0) | (1 << (pending & 31));
    this.#trail.push(operation);
  }

  /** Undoes the last linearization. The caller restores the row. */
  #undo(operation: number): void {
    if (operation >= this.#table.ended) return;
    this.#linearized[operation] = 0;
    this.#next[this.#previous[operation] ?? 0] = operation;
    this.#previous[this.#next[operation] ?? 0] = operation;
  }

  #recordDeadEnd(): void {
    const before = this.#deadEnds.get(this.#state);
    if (before ? this.#score(before.order) >= this.#score(this.#trail) : this.#deadEnds.size >= maxDeadEnds) return;
    this.#deadEnds.set(this.#state, { order: [...this.#trail], state: this.#state });
  }

  /** Scores an order: more completed operations are better, and then fewer pending ones. */
  #score(order: readonly number[]): number {
    const answered = order.reduce((sum, operation) => sum + (operation < this.#table.ended ? 1 : 0), 0);
    return answered * (this.#table.previousEquivalent.length + 1) - (order.length - answered);
  }
}
