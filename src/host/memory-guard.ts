/** Watches the memory of a search that runs in JavaScript, so that it can stop before the process is killed. */
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from "node:v8";
import { OutOfMemory } from "../base/support/index.ts";
import { collectGarbage } from "./collect-garbage.ts";

/** A search stops if this fraction of a limit is still in use after a collection, or it would do little but collect. */
const fullFraction = 0.9;

function usedBytes(): { readonly heap: number; readonly total: number } {
  const { used_heap_size: heap, external_memory: external } = getHeapStatistics();
  return { heap, total: heap + external };
}

/** The bytes on the heap that have outlived the young generation. */
const oldBytes = (): number =>
  getHeapSpaceStatistics().reduce((sum, one) => sum + (one.space_name.startsWith("new_") ? 0 : one.space_used_size), 0);

/** The heap's capacity for long-lived objects. V8 reports it only together with the young generation. */
function oldGenerationLimit(): number {
  const flags = [process.env.NODE_OPTIONS ?? "", ...process.execArgv].join(" ");
  const megabytes = Number([...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1] ?? 0);
  const { heap_size_limit: limit } = getHeapStatistics();
  return megabytes > 0 ? Math.min(megabytes * 2 ** 20, limit) : 0.9 * limit;
}

/** Below this limit, the garbage that exists at the start would distort the measurement. */
const smallLimitBytes = 256 * 2 ** 20;

export class MemoryGuard {
  readonly #maxBytes: number;
  readonly #maxHeapBytes: number;
  readonly #initialBytes: number;
  /** The size of the old generation from which a full heap is worth another collection. */
  #nextOldBytes = 0;

  /** `maxBytes` limits what the process allocates from now on, on the heap and in typed arrays. */
  constructor(maxBytes: number) {
    if (maxBytes < smallLimitBytes) collectGarbage();
    this.#maxBytes = maxBytes;
    this.#maxHeapBytes = 0.85 * oldGenerationLimit();
    this.#initialBytes = usedBytes().total;
  }

  /** The memory that objects on the heap may take, in bytes. */
  get heapBytes(): number {
    return Math.min(this.#maxBytes, this.#maxHeapBytes);
  }

  /** For work that never yields. */
  readonly throwIfExceeded = (): void => {
    if (this.exceeded()) throw new OutOfMemory();
  };

  /** Returns the limit that is reached, if any: the given one, or that of V8's heap. Garbage does not count. */
  exceeded(): "given" | "heap" | undefined {
    const suspected = this.#exceeded(1);
    if (!suspected || (suspected === "heap" && this.#mayWait())) return undefined;
    // V8 aborts the process after a few collections that free little, and would count these.
    setFlagsFromString("--no-detect-ineffective-gcs-near-heap-limit");
    collectGarbage();
    const limit = this.#exceeded(fullFraction);
    this.#nextOldBytes = limit ? 0 : oldBytes() + (1 - fullFraction) * this.#maxHeapBytes;
    return limit;
  }

  /** In a small heap, short-lived garbage alone would cause one collection after another. All of it may survive, though. */
  #mayWait(): boolean {
    return oldBytes() < this.#nextOldBytes && usedBytes().heap < oldGenerationLimit();
  }

  #exceeded(fraction: number): "given" | "heap" | undefined {
    const { heap, total } = usedBytes();
    if (total - this.#initialBytes > fraction * this.#maxBytes) return "given";
    return heap > fraction * this.#maxHeapBytes ? "heap" : undefined;
  }
}
