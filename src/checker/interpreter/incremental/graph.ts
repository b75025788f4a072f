/**
 * The dependency graph of incremental evaluation. A change to an input marks all of its transitive dependents as
 * suspect. When the result of a suspect computation is needed, its sources are brought up to date in the order in which
 * it read them, and it reruns only if one of them actually changed.
 */

/** Something that a computation can read: a part of the state, or the result of another computation. */
export class Source {
  /** The revision in which its value last changed. */
  changedAt = 0;
  /**
   * The computations that read this source. Duplicates and stale entries cost a verification, but never give a wrong
   * result.
   */
  dependents: Computation[] = [];
  /** Scratch space for removing duplicates from a list. */
  mark = 0;
}

export abstract class Computation extends Source {
  sources: readonly Source[] = [];
  /** `dirty`: it has to run, because a source has changed or its last run was abandoned. */
  status: "clean" | "suspect" | "dirty" = "dirty";
  verifiedAt = 0;

  /** Runs again, and returns whether the result differs. */
  abstract rerun(): boolean;
}

/** The approximate memory for which one unit of a graph's size stands. */
export const bytesPerUnit = 16;

export interface CacheSettings {
  /** The graph stops growing at this size. */
  readonly maxSize: number;
  /** A graph below this size is never discarded. */
  readonly smallSize: number;
  /** A result that took less work than this is recomputed instead of cached. */
  readonly minWork: number;
  /** Loops over more values than this are split into blocks, each of which is cached. */
  readonly blockSize: number;
}

/** The approximate memory of a source without its edges, in the units of `maxSize`. */
const sourceSize = 16;

export class Graph {
  readonly settings: CacheSettings;
  size = 0;
  #revision = 1;
  #mark = 0;
  /** The sources that the running computations have read so far, with the innermost computation last. */
  readonly #reads: Source[] = [];
  /** Where the reads of the innermost computation begin. */
  #start = 0;
  /** A computation with more reads than this has its duplicates removed. */
  #maxReads = 4096;

  constructor(settings: CacheSettings) {
    this.settings = settings;
  }

  get isFull(): boolean {
    return this.size >= this.settings.maxSize;
  }

  /** Accounts for a new source that holds `items` values of its own. */
  grow(items = 0): void {
    this.size += sourceSize + 2 * items;
  }

  /** Starts a new revision. Call it before changing the inputs for the next state. */
  nextRevision(): void {
    this.#revision += 1;
  }

  /** Forgets the reads of the last evaluation, which may have been abandoned midway. */
  beginEvaluation(): void {
    this.#reads.length = 0;
    this.#start = 0;
  }

  read(source: Source): void {
    const reads = this.#reads;
    if (reads.length > this.#start && reads[reads.length - 1] === source) return;
    reads.push(source);
    this.#compactReads();
  }

  /** Starts recording the reads of a computation. Pass the result to `keep` or `inline`. */
  enter(): number {
    const outer = this.#start;
    this.#start = this.#reads.length;
    return outer;
  }

  /** Ends a computation that is not cached: its reads become those of the enclosing one. */
  inline(outer: number): void {
    this.#start = outer;
    this.#compactReads();
  }

  /** Ends a computation that is cached, and makes it depend on what it has read. */
  keep(computation: Computation, outer: number): void {
    this.#deduplicate(this.#reads, this.#start);
    const sources = this.#reads.splice(this.#start);
    this.#start = outer;
    const registered = ++this.#mark;
    for (const source of computation.sources) source.mark = registered;
    for (const source of sources) {
      if (source.mark === registered) continue;
      // Most sources have one dependent, and a first `push` would reserve room for many.
      if (source.dependents.length === 0) source.dependents = [computation];
      else source.dependents.push(computation);
      this.size += 1;
    }
    computation.sources = sources;
    computation.status = "clean";
    computation.verifiedAt = this.#revision;
  }

  /** Records that an input has a new value. */
  change(source: Source): void {
    source.changedAt = this.#revision;
    this.#suspect(source);
  }

  /** Brings a computation up to date. */
  update(computation: Computation): void {
    if (computation.status === "clean") return;
    if (computation.status === "suspect" && !this.#hasChangedSource(computation)) {
      computation.status = "clean";
      computation.verifiedAt = this.#revision;
      return;
    }
    computation.status = "dirty";
    const outer = this.enter();
    if (computation.rerun()) computation.changedAt = this.#revision;
    this.keep(computation, outer);
  }

  /**
   * Deduplicates the reads periodically, because a long loop that caches nothing reads the same few sources repeatedly.
   */
  #compactReads(): void {
    if (this.#reads.length - this.#start <= this.#maxReads) return;
    this.#deduplicate(this.#reads, this.#start);
    this.#maxReads = Math.max(this.#maxReads, 2 * (this.#reads.length - this.#start));
  }

  /** Stops at the first change: a new run might not read the later sources, and evaluating them might fail. */
  #hasChangedSource({ sources, verifiedAt }: Computation): boolean {
    for (const source of sources) {
      if (source instanceof Computation) this.update(source);
      if (source.changedAt > verifiedAt) return true;
    }
    return false;
  }

  #suspect({ dependents }: Source): void {
    if (dependents.length > 1) this.size -= this.#deduplicate(dependents, 0);
    for (const dependent of dependents) {
      if (dependent.status !== "clean") continue;
      dependent.status = "suspect";
      this.#suspect(dependent);
    }
  }

  /** Keeps the first occurrence of each item from `start` on, and returns how many were removed. */
  #deduplicate(list: Source[], start: number): number {
    const mark = ++this.#mark;
    let end = start;
    for (let at = start; at < list.length; at++) {
      const source = list[at]!;
      if (source.mark === mark) continue;
      source.mark = mark;
      list[end++] = source;
    }
    const removed = list.length - end;
    if (removed > 0) list.length = end;
    return removed;
  }
}
