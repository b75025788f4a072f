/** Converts the journals and logs of release 0f38c42. Only `cluster` and `node` load this file. */
import { singleServer } from "./single-server.ts";

/** The record of one step: the first `keep` entries of the log are kept, and `entries` are appended. */
interface OldRecord {
  readonly currentTerm: number;
  readonly votedFor?: string;
  readonly keep: number;
  readonly entries: readonly { readonly term: number; readonly value: { readonly operation: object } }[];
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;

function isOldRecord(value: unknown): value is OldRecord {
  const { currentTerm, votedFor = "", keep, entries } = (value ?? {}) as Partial<OldRecord>;
  const hasEntries = Array.isArray(entries) && entries.every((entry) => isCount(entry?.term) && entry.value?.operation);
  return isCount(currentTerm) && typeof votedFor === "string" && isCount(keep) && hasEntries;
}

/** The store and the client sessions are not in the journal: a server rebuilds them from its log. There were no snapshots. */
function restore(records: readonly unknown[]) {
  if (!records.every(isOldRecord)) return undefined;
  const log: object[] = [];
  for (const { keep, entries } of records) {
    if (keep > log.length) return undefined;
    log.length = keep;
    for (const entry of entries) log.push(convertValues(entry));
  }
  const { currentTerm = 0, votedFor = null } = records.at(-1) ?? {};
  return { currentTerm, votedFor, log };
}

/**
 * The old `put x 1` stored the string "1", whereas the current one stores a number. Without this conversion,
 * `cas x 1 2` would not match an old value. Only strings that print the same afterwards are converted, so distinct
 * values stay distinct and every old `cas` keeps its result.
 */
function convertValues(data: object): object {
  const convert = (name: string, value: unknown): unknown => {
    if (name !== "value" && name !== "expected") return value;
    if (value === "true" || value === "false") return value === "true";
    return typeof value === "string" && Number.isFinite(Number(value)) && String(Number(value)) === value
      ? Number(value)
      : value;
  };
  return JSON.parse(JSON.stringify(data), convert);
}

export default { name: "raft", restore, convertLine: convertValues, singleNode: singleServer };
