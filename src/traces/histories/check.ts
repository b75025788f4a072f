/**
 * Checks a history for linearizability. If each key is an independent object, the per-key searches run round-robin with
 * growing time slices, so a hard key cannot starve the others and a violation on an easy key is found early. The check
 * stops at the first violation.
 */
import { canonical, type Datum } from "./datum.ts";
import type { Isolation } from "./isolation-levels.ts";
import type { InvalidOperation, Operation } from "./operation.ts";
import { Partition, type PartitionCheck, type PartitionResult } from "./partition.ts";
import type { Conventions, SequentialObject } from "./sequential-object.ts";

/** Starts the check of one object's transactions by their dependency graph. */
type GraphCheck = (key: Datum | undefined, operations: readonly Operation[], isolation: Isolation) => PartitionCheck;

export interface GraphSupport {
  /** Set if the dependency graph applies, at least to some keys. */
  readonly graph?: GraphCheck;
  /** For transactions: why the dependency graph cannot decide them. */
  readonly searchReason?: string;
}

export type GraphCheckFor = (
  operations: readonly Operation[],
  initial: Datum,
  conventions: Conventions,
) => GraphSupport;

/** The object for the linearization search, or the level for the dependency graph. */
export type HistoryCheckOptions = Limits &
  ({ readonly object: SequentialObject } | { readonly graph: GraphCheck; readonly isolation: Isolation });

interface Limits {
  /** The maximum number of configurations to store, across all keys. */
  readonly maxConfigurations?: number;
  /** The approximate memory limit for those configurations, in bytes. */
  readonly maxBytes?: number;
}

export interface HistoryResult {
  /** `unknown`: a limit was reached first. */
  readonly verdict: "linearizable" | "violated" | "unknown";
  readonly partitions: readonly PartitionResult[];
  readonly configurations: number;
  /** Operations that the object does not support. They are omitted, so the verdict covers only the others. */
  readonly misfits: readonly InvalidOperation[];
}

const firstSlice = 1024;
const defaultConfigurations = 20_000_000;
const defaultBytes = 2 ** 30;

/** An incremental check. It runs for a given number of steps at a time, so that the caller can enforce a time limit. */
export class HistoryCheck {
  readonly #partitions: readonly PartitionCheck[];
  readonly #maxConfigurations: number;
  readonly #maxBytes: number;
  /**
   * Round-robin state: this round's partitions, the current one, the slice length, the steps left in the slice, and the
   * next round's partitions.
   */
  #round: readonly PartitionCheck[];
  #current = 0;
  #slice = firstSlice;
  #left = firstSlice;
  #nextRound: PartitionCheck[] = [];
  #violated = false;
  #stored = 0;
  #bytes = 0;

  constructor(operations: readonly Operation[], options: HistoryCheckOptions) {
    this.#maxConfigurations = options.maxConfigurations ?? defaultConfigurations;
    this.#maxBytes = options.maxBytes ?? defaultBytes;
    const parts =
      "graph" in options || options.object.isOnePerKey ? byKey(operations) : [{ key: undefined, operations }];
    this.#partitions = parts.map(({ key, operations: own }) =>
      "graph" in options ? options.graph(key, own, options.isolation) : new Partition(key, own, options.object),
    );
    this.#round = this.#partitions;
  }

  /** Whether there is a verdict or a limit has been reached. */
  get finished(): boolean {
    return this.verdict !== "unknown" || this.limit !== undefined;
  }

  get verdict(): HistoryResult["verdict"] {
    if (this.#violated) return "violated";
    return this.#round.length === 0 ? "linearizable" : "unknown";
  }

  /** The limit that has been reached, if any. */
  get limit(): "configurations" | "bytes" | undefined {
    if (this.#stored >= this.#maxConfigurations) return "configurations";
    return this.#bytes >= this.#maxBytes ? "bytes" : undefined;
  }

  get configurations(): number {
    return this.#stored;
  }

  /** The number of completions linearized so far, and their total. */
  get progress(): { readonly reached: number; readonly ends: number } {
    const sum = (of: (partition: PartitionCheck) => number) =>
      this.#partitions.reduce((total, item) => total + of(item), 0);
    return { reached: sum((item) => item.reached), ends: sum((item) => item.ends) };
  }

  /** Runs about `steps` more search steps. */
  advance(steps: number): void {
    let remaining = steps;
    while (remaining > 0 && !this.finished) {
      const partition = this.#round[this.#current]!;
      // A step stores at most one configuration, so this enforces the limit exactly.
      const portion = Math.min(remaining, this.#left, this.#maxConfigurations - this.#stored);
      const { configurations, bytes } = partition;
      partition.advance(portion);
      this.#stored += partition.configurations - configurations;
      this.#bytes += partition.bytes - bytes;
      remaining -= portion;
      this.#left -= portion;
      if (partition.outcome === "unexplainable") this.#violated = true;
      else if (partition.outcome === "explained" || this.#left === 0) this.#nextPartition(partition);
    }
  }

  /** Switches to the next partition. The slice length doubles with each round. */
  #nextPartition(partition: PartitionCheck): void {
    if (partition.outcome === "unfinished") this.#nextRound.push(partition);
    this.#current++;
    if (this.#current === this.#round.length) {
      this.#round = this.#nextRound;
      this.#nextRound = [];
      this.#current = 0;
      this.#slice *= 2;
    }
    this.#left = this.#slice;
  }

  /** Returns the verdict and statistics, without explaining a violation. */
  summary(): HistoryResult {
    return this.#resultWith(this.#partitions.map((partition) => partition.summary()));
  }

  result(): HistoryResult {
    return this.#resultWith(this.#partitions.map((partition) => partition.result()));
  }

  #resultWith(partitions: readonly PartitionResult[]): HistoryResult {
    const misfits = this.#partitions.flatMap((partition) => partition.misfits);
    return {
      verdict: this.verdict,
      partitions,
      configurations: this.#stored,
      misfits: misfits.sort((a, b) => a.operation.begin - b.operation.begin),
    };
  }
}

/** Runs the whole check. `shouldContinue` is polled periodically and can stop it. */
export function checkHistory(
  operations: readonly Operation[],
  options: HistoryCheckOptions,
  shouldContinue: () => boolean = () => true,
): HistoryResult {
  const check = new HistoryCheck(operations, options);
  while (!check.finished && shouldContinue()) check.advance(16 * firstSlice);
  return check.result();
}

/** Groups operations by key, in order of first appearance. A key of `null` is the same as none. */
function byKey(
  operations: readonly Operation[],
): readonly { readonly key?: Datum; readonly operations: readonly Operation[] }[] {
  const found = new Map<string, { readonly key?: Datum; readonly operations: Operation[] }>();
  for (const operation of operations) {
    const { key } = operation.call;
    const name = canonical(key ?? null);
    const partition = found.get(name) ?? { ...(key === undefined ? {} : { key }), operations: [] };
    partition.operations.push(operation);
    found.set(name, partition);
  }
  return [...found.values()];
}
