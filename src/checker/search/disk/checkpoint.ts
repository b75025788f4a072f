/**
 * The JSON value that a disk-backed search commits. With the files that it names, it is enough to continue.
 *
 * It has a hash of the generated code, which changes with the packing, the hash function and any correction that
 * affects the model. A search with other code starts again beside the old one, since fingerprints cannot be converted. The
 * model's syntax trees are compared too, and not their meaning, because the generated code leaves out the initial states.
 */
import { hashBytes } from "../../../base/support/index.ts";
import { type Assembly, randomKeys } from "../../engine/index.ts";
import type { KeyedEvent } from "../compiled/instance.ts";
import type { SearchStatistics } from "../generic/outcome.ts";
import type { SavedLog } from "./disk-log.ts";
import type { StepCounts } from "./expander.ts";
import type { Cursor, SavedQueue } from "./queue.ts";
import type { SearchStorage } from "./storage.ts";
import type { SavedVisitedSet } from "./visited-set.ts";

/** One check may need several searches. This says which one a checkpoint belongs to. */
export interface Attempt {
  /** Without symmetry reduction, with it, or without it again because it turned out to be unsound; or with dead-data removal. */
  readonly stage: "unreduced" | "reduced" | "fallback" | "dead-data";
  /** The capacities that the model was compiled with (`Layout.slots`), with null for none. */
  readonly slots: readonly (number | null)[];
  /** Whether its levels are sampled, so that it may still start again with dead-data removal. */
  readonly isSampled?: boolean;
  /** The version of the engine that started it, which selects its features (`featuresOf`). */
  readonly engineVersion: number;
}

/** Up to release 0.4.0, an attempt had flags in place of a version. */
interface StoredAttempt extends Omit<Attempt, "engineVersion"> {
  readonly engineVersion?: number;
  readonly countsCuts?: boolean;
  readonly skipsItems?: boolean;
}

/** The level that is being expanded. */
export interface Level {
  /** The depth of its states. It is 0 while the initial states are added. */
  readonly depth: number;
  /** The numbers of its states in the queue. */
  readonly start: number;
  readonly end: number;
  /** The statistics from before it was expanded. */
  readonly before: SearchStatistics;
}

export interface Identity {
  readonly attempt: StoredAttempt;
  /** Hashes of the generated code, which determines how states are computed, packed and fingerprinted. */
  readonly signature: string;
}

export interface Checkpoint extends Identity {
  readonly version: 1;
  /** The statistics so far, or the final ones. */
  readonly statistics: SearchStatistics;
  /** Whether the search has its verdict. The queue and the visited set have then been removed. */
  readonly isComplete: boolean;
  readonly level: Level;
  /** The first state that has not been expanded. */
  readonly next: Cursor;
  readonly counts: StepCounts;
  /** An event's position is the number of its state. */
  readonly events: readonly {
    readonly event: Omit<KeyedEvent, "words"> & { readonly words: readonly number[] };
    readonly level: number;
  }[];
  readonly marks: readonly number[];
  readonly approximate: boolean;
  readonly orderShows: boolean;
  readonly queue: SavedQueue;
  readonly log: SavedLog;
  readonly visited: SavedVisitedSet;
}

/** The host has verified that a committed value is intact, and belongs to this model with these options. */
function lastCheckpoint({ committed }: SearchStorage): Checkpoint | undefined {
  return (committed as Partial<Checkpoint> | undefined)?.version === 1 ? (committed as Checkpoint) : undefined;
}

/** Returns the attempt that the storage's checkpoint belongs to, so that earlier attempts can be skipped. */
export function savedAttempt(storage: SearchStorage): Attempt | undefined {
  const stored = lastCheckpoint(storage)?.attempt;
  if (!stored) return undefined;
  const { countsCuts, skipsItems, engineVersion = skipsItems ? 3 : countsCuts ? 2 : 1, ...rest } = stored;
  return { ...rest, engineVersion };
}

/** The storages in which this process has started an attempt. */
const attempted = new WeakSet<SearchStorage>();

/**
 * Returns the checkpoint to continue from. If there is none for this attempt and this code, empties the storage, or starts
 * beside a checkpoint that is not of an earlier attempt of this run. Up to release 0.4.0, a signature had only its
 * first hash. `trustsShortSignature` says whether that is enough for this model.
 * `earlier` has the signatures of other code that has the same results.
 */
export function checkpointFor(
  storage: SearchStorage,
  { attempt, signature }: Identity,
  trustsShortSignature: boolean,
  earlier: readonly string[] = [],
): Checkpoint | undefined {
  const saved = lastCheckpoint(storage);
  const isSameStage = saved?.attempt.stage === attempt.stage;
  const hasSameSlots = JSON.stringify(saved?.attempt.slots) === JSON.stringify(attempt.slots);
  // The first attempt of a run takes its stage and capacities from the checkpoint, unless another version wrote that.
  const isEarlier = attempted.has(storage) && !(isSameStage && hasSameSlots);
  attempted.add(storage);
  const signatures = [signature, ...earlier].flatMap((one) => (trustsShortSignature ? [one, one.split(" ")[0]] : one));
  if (isSameStage && hasSameSlots && signatures.includes(saved.signature)) return saved;
  if (isEarlier || storage.committed === undefined) storage.clear();
  else storage.startBeside();
  return undefined;
}

/** Returns a hash of the search module, its constant data and its first key, and one of the modules of refined models. */
export function signatureOf({ search, addresses, images }: Assembly, seed: number): string {
  const data = new TextEncoder().encode(JSON.stringify([addresses.tables, String(randomKeys(1, seed))]));
  return `${hashBytes([search, data])} ${hashBytes([...images.values()].map(({ abstract }) => abstract.bytes))}`;
}
