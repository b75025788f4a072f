/** Divides the memory limit of a disk-backed search among its data structures. */

export interface Budget {
  /** The maximum number of slots in the table of recent states. */
  readonly tableSlots: number;
  /** The size of the Bloom filter over the states on disk. */
  readonly filterBytes: number;
  /** The total size of the block indexes of the runs. */
  readonly indexBytes: number;
  /** The size of one I/O buffer. There are about eight. */
  readonly bufferBytes: number;
  /** The total size of the chunks that are being expanded, with their successors. */
  readonly chunkBytes: number;
}

/** Typed arrays are indexed with 32-bit integers, which limits the table and the filter to 8 GiB each. */
const maxArrayBytes = 2 ** 33 - 2 ** 20;

const between = (min: number, value: number, max: number): number => Math.floor(Math.max(min, Math.min(max, value)));

export function budgetOf(memoryBytes: number): Budget {
  return {
    tableSlots: Math.floor(between(512, 0.55 * memoryBytes, maxArrayBytes) / 16),
    filterBytes: between(64, 0.33 * memoryBytes, maxArrayBytes),
    indexBytes: Math.max(64, 0.01 * memoryBytes),
    bufferBytes: 48 * between(4, memoryBytes / 256 / 48, 2 ** 22 / 48),
    chunkBytes: between(2 ** 12, memoryBytes / 16, 2 ** 28),
  };
}
