/** Watches the memory of a search that runs in JavaScript, so that it can stop before the process is killed. */
import { getHeapStatistics } from "node:v8";
import { collectGarbage } from "./collect-garbage.ts";

/** A search stops if this fraction of a limit is still in use after a collection, or it would do little but collect. */
const fullFraction = 0.9;

function usedBytes(): { readonly heap: number; readonly total: number } {
  const { used_heap_size: heap, external_memory: external } = getHeapStatistics();
  return { heap, total: heap + external };
}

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

  /** `maxBytes` limits what the process allocates from now on, on the heap and in typed arrays. */
  constructor(maxBytes: number) {
    if (maxBytes < smallLimitBytes) collectGarbage();
    this.#maxBytes = maxBytes;
    this.#maxHeapBytes = 0.85 * oldGenerationLimit();
    this.#initialBytes = usedBytes().total;
  }

  /** Returns the limit that is reached, if any: the given one, or that of V8's heap. Garbage does not count. */
  exceeded(): "given" | "heap" | undefined {
    if (!this.#exceeded(1)) return undefined;
    collectGarbage();
    return this.#exceeded(fullFraction);
  }

  #exceeded(fraction: number): "given" | "heap" | undefined {
    const { heap, total } = usedBytes();
    if (total - this.#initialBytes > fraction * this.#maxBytes) return "given";
    return heap > fraction * this.#maxHeapBytes ? "heap" : undefined;
  }
}
