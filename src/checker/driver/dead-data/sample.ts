/**
 * Decides while a search runs whether it should start again and remove dead data: first from its first states, and then
 * from one level each time the number of states has grown fourfold.
 *
 * The decision changes the count that users see, so it must not depend on the workers, the storage or a resume. That is
 * why a sample is a whole level. A level shows only the merges between states of equal depth, so it understates the
 * gain. A restart discards all work, since the visited set holds only fingerprints and cannot be converted.
 */
import { type DeadData, deadDataOf, type Sort } from "../../../language/ir/index.ts";
import { type Layout, liveDataHasher } from "../../engine/index.ts";
import { createGenerator, type LevelObserver, type ObservedLevel } from "../../search/index.ts";

/** The removal must merge this share of the first states. The share grows with depth, so a small one is promising. */
const minFirstShare = 0.1;
const maxFirstStates = 20_000;
const maxFirstWords = 2 ** 20;

/** A later restart loses more work, so the removal must merge a larger share of a level. */
const minLevelShare = 0.25;
/** A level is sampled if the number of states passes one of these in it. */
const milestones = Array.from({ length: 9 }, (_none, at) => 2 ** 17 * 4 ** at);
/** One thread samples a level while the workers wait, so a larger one would cost too much. */
const maxLevelStates = 2 ** 20;
/** A subset with this many expected merges has fewer than `least` with a probability below 10⁻⁹. */
const subsetMerges = { expected: 200, least: 115 } as const;

export class DeadDataSample {
  /** Set once the removal has turned out to be worthwhile. */
  worthwhile: DeadData | undefined;
  readonly #checksDeadlock: boolean;
  /** Undefined once the first states need no decision. */
  #firstDecisionAt: number | undefined;
  /** The number of states at which the search was stopped. If it is repeated, it stops there again. */
  #stoppedAt = Number.POSITIVE_INFINITY;
  #analysis: { readonly dead: DeadData | undefined } | undefined;

  /** `firstDecisionAt` is the number of states at which the first states are judged. Without it, only levels are. */
  constructor(checksDeadlock: boolean, firstDecisionAt?: number) {
    this.#checksDeadlock = checksDeadlock;
    this.#firstDecisionAt = firstDecisionAt;
  }

  /** Returns the observer for a search with this layout and symmetry. It stops the search if the removal is worthwhile. */
  observer(layout: Layout, sorts: readonly Sort[] | undefined): LevelObserver {
    let first: FirstStates;
    let hashOf: ReturnType<typeof liveDataHasher> | undefined;
    const merges = (share: number, { size, chunks }: Pick<ObservedLevel, "size" | "chunks">): boolean => {
      this.#analysis ??= { dead: deadDataOf(layout.model, this.#checksDeadlock) };
      const { dead } = this.#analysis;
      if (!dead) return false;
      hashOf ??= liveDataHasher(layout, { ...dead, counters: new Map() }, sorts);
      if (isFarFromMerging(share * size, chunks(), layout.wordCount, hashOf)) return false;
      const most = (1 - share) * size;
      return distinctCount(chunks(), layout.wordCount, hashOf, most) <= most;
    };
    const isFirstWorthwhile = (level: ObservedLevel): boolean => {
      if (this.#firstDecisionAt === undefined) return false;
      if (level.depth === 1) first = new FirstStates(layout.wordCount);
      first.add(level);
      if (level.total < this.#firstDecisionAt) return false;
      this.#firstDecisionAt = undefined;
      return !first.isNearTheEnd && merges(minFirstShare, first);
    };
    return (level) => {
      if (!this.worthwhile && (isFirstWorthwhile(level) || (isDue(level) && merges(minLevelShare, level)))) {
        this.worthwhile = this.#analysis!.dead;
        this.#stoppedAt = level.total;
      }
      return level.total >= this.#stoppedAt ? "stop" : "continue";
    };
  }
}

/**
 * Whether to sample this level. One that is narrower than the average suggests that the search is near its end. No
 * history is used, because a resumed search has none.
 */
function isDue({ depth, size, total }: ObservedLevel): boolean {
  const isWide = size >= total / depth;
  return isWide && size <= maxLevelStates && milestones.some((count) => total - size < count && count <= total);
}

/** The first states of a search, and the sizes of its levels. */
class FirstStates {
  size = 0;
  readonly #wordCount: number;
  readonly #chunks: Uint32Array[] = [];
  readonly #levelSizes: number[] = [];
  #total = 0;

  constructor(wordCount: number) {
    this.#wordCount = wordCount;
  }

  readonly chunks = (): readonly Uint32Array[] => this.#chunks;

  add({ size, total, chunks }: ObservedLevel): void {
    const most = Math.min(maxFirstStates, Math.ceil(maxFirstWords / this.#wordCount));
    for (const chunk of chunks()) {
      if (this.size === most) break;
      const kept = chunk.slice(0, (most - this.size) * this.#wordCount);
      this.#chunks.push(kept);
      this.size += kept.length / this.#wordCount;
    }
    this.#levelSizes.push(size);
    this.#total = total;
  }

  /** Whether the levels are wide, but have shrunk twice in a row. */
  get isNearTheEnd(): boolean {
    const [last = 0, before = 0, earlier = 0] = this.#levelSizes.slice(-3).reverse();
    return last < before && before < earlier && earlier > this.#total / 100;
  }
}

/**
 * Whether a random subset shows that fewer than `merges` of the states are merged. If each state is drawn with
 * probability p, the subset is expected to keep at least p² of the merges.
 */
export function isFarFromMerging(
  merges: number,
  chunks: Iterable<Uint32Array>,
  wordCount: number,
  hashOf: ReturnType<typeof liveDataHasher>,
): boolean {
  const probability = Math.sqrt(subsetMerges.expected / merges);
  if (probability > 0.5) return false;
  const random = createGenerator(1, 1);
  const nextGap = () => Math.floor(Math.log1p(-random(2 ** 24) / 2 ** 24) / Math.log1p(-probability));
  const hashes = new Set<number>();
  let [drawn, at] = [0, nextGap() * wordCount];
  for (const chunk of chunks) {
    for (; at < chunk.length; at += (1 + nextGap()) * wordCount) {
      hashes.add(hashOf(chunk, at));
      drawn += 1;
    }
    at -= chunk.length;
  }
  return drawn - hashes.size < subsetMerges.least;
}

/** Counts the distinct hashes of some states, and stops once there are more than `most`. Collisions are too rare to matter. */
function distinctCount(
  chunks: Iterable<Uint32Array>,
  wordCount: number,
  hashOf: ReturnType<typeof liveDataHasher>,
  most: number,
): number {
  // An open-addressing table, in which 0 marks a free slot.
  const bits = Math.ceil(Math.log2(2 * most + 2));
  const table = new Int32Array(2 ** bits);
  let count = 0;
  for (const chunk of chunks)
    for (let at = 0; at < chunk.length; at += wordCount) {
      const hash = hashOf(chunk, at) || 1;
      let slot = hash >>> (32 - bits);
      while (table[slot] !== 0 && table[slot] !== hash) slot = (slot + 1) & (table.length - 1);
      if (table[slot] === hash) continue;
      table[slot] = hash;
      if (++count > most) return count;
    }
  return count;
}
