/** The memory that the loop of guided walks shares with its caller. All entries are 32-bit words. */
import type { ViewLayout } from "../layout/views.ts";
import { type Code, i32 } from "../wasm/instructions.ts";

/** The addresses of single words. They are in the probe's first KiB. */
export const walkFields = {
  /** Set by the caller to end the walk. */
  isHalted: 16,
  /** Set by the caller: whether to hash states, and whether to call `followRoute` instead of `drawStep`. */
  countsStates: 20,
  hasRoute: 24,
  /** Set by the caller: the walk's number, and the sum of `weights`. */
  walk: 28,
  totalWeight: 32,
  /** The number of states in the walk so far. */
  length: 36,
  /** Nonzero while the loop runs actions. */
  isExpanding: 40,
  /** The number of successors that the loop has computed. The caller resets it. */
  successors: 44,
  /** The ends of the used parts of `log`, `records` and `touched`. The caller resets them when it has read these. */
  logEnd: 48,
  recordsEnd: 52,
  touchedEnd: 56,
  /** The number of entries in `table`. The caller resets it when it clears the table. */
  viewCount: 60,
} as const;

export type WalkField = keyof typeof walkFields;

export const field = (name: WalkField): Code => i32.load(i32.const(walkFields[name]));
export const setField = (name: WalkField, value: Code): Code => i32.store(i32.const(walkFields[name]), value);
export const addToField = (name: WalkField, amount: Code): Code => setField(name, i32.add(field(name), amount));

/** Byte offsets in an entry of `log`: the step to a state, and the state's hashes. A walk's first state has no step. */
export const logEntry = { action: 0, index: 4, high: 8, low: 12, bytes: 16 } as const;
/** In an entry of `records`: a state that entered a view. */
export const recordEntry = { walk: 0, length: 4, words: 8 } as const;
/**
 * In an entry of `table`. `key` is the view plus 1, or 0 if the entry is free. `length` is the least with which the view
 * was entered. `record` is the address of the latest such state, or 0.
 */
export const viewEntry = { key: 0, visits: 4, length: 8, record: 12, bytes: 16 } as const;
/** In an entry of `successors`. `sum` is the total weight of the action's steps up to and including this one. */
export const successorEntry = { sum: 0, index: 4, isInside: 8, words: 16 } as const;

/** A range of addresses. */
export interface Region {
  readonly from: number;
  readonly to: number;
}

export interface WalkMemory {
  /** The weight of each action, and a copy in which the actions without a step are 0. */
  readonly weights: Region;
  readonly untried: Region;
  /** The weight of each owner's steps. */
  readonly speeds: Region;
  readonly successors: Region;
  readonly log: Region;
  readonly records: Region;
  /** A hash table of views, with open addressing. */
  readonly table: Region;
  /** The addresses of the entries of `table` that have visits. */
  readonly touched: Region;
  /** The loop pauses when `table` has this many entries. */
  readonly maxViews: number;
  readonly end: number;
}

const sizes = { successorBytes: 2 ** 18, recordBytes: 2 ** 20, logEntries: 2 ** 10, tableEntries: 2 ** 17 };

export const successorBytes = (wordCount: number): number => successorEntry.words + ((4 * wordCount + 15) & ~15);
export const recordBytes = (wordCount: number): number => recordEntry.words + 4 * wordCount;

/** No region limits a walk: the loop pauses when one is full, and runs an action again if its successors do not fit. */
export function walkMemoryAt(start: number, views: ViewLayout, wordCount: number, actionCount: number): WalkMemory {
  let end = start;
  const take = (count: number, bytes: number): Region => {
    const from = (end + 15) & ~15;
    end = from + count * bytes;
    return { from, to: end };
  };
  const fill = (total: number, bytes: number): Region => take(Math.max(2, Math.floor(total / bytes)), bytes);
  // One step can enter a view for each group and owner.
  const viewsPerStep = views.groupCount * views.ownerCount;
  const tableEntries = Math.max(sizes.tableEntries, 2 ** Math.ceil(Math.log2(4 * viewsPerStep)));
  const regions = {
    weights: take(actionCount, 4),
    untried: take(actionCount, 4),
    speeds: take(views.ownerCount, 4),
    successors: fill(sizes.successorBytes, successorBytes(wordCount)),
    log: take(sizes.logEntries, logEntry.bytes),
    records: fill(sizes.recordBytes, recordBytes(wordCount)),
    table: take(tableEntries, viewEntry.bytes),
    touched: take(tableEntries, 4),
  };
  return { ...regions, maxViews: tableEntries / 2, end };
}
