/**
 * The durable state of a node: named fields, stored as a log of changes. When the log has grown much larger than its
 * content, it is compacted to a single record of all fields.
 */

import type { Json } from "../../../base/log/index.ts";
import {
  type DiskData,
  ImplementationError,
  invalidAppend,
  isRecord,
  type StorePart,
} from "../../protocol/runtime/index.ts";
import type { DurableLine, Entry, NodeLog } from "../disk/node-log.ts";
import { either, natural, record, type Shape } from "../outside/shape.ts";
import type { Codec } from "./encoding.ts";

/**
 * A log record: one change, a snapshot of all fields, the marker that `wipe` leaves with the number of starts before it,
 * or the `dataVersion` of the code that wrote the following records.
 */
export type Written =
  | { readonly change: Json }
  | { readonly disk: Json }
  | { readonly wipedAfter: number }
  | { readonly version: number };
type Change = Pick<StorePart, "fields" | "items">;

const json: Shape<Json> = (value) => value as Json | undefined;
export const writtenShape: Shape<Written> = either(
  record({ change: json }),
  record({ disk: json }),
  record({ wipedAfter: natural }),
  record({ version: natural }),
);

/** A log of at least this size is examined whenever it has quadrupled, and compacted if that would halve it. */
const minCompactionBytes = 256 * 1024;
const maxGrowthFactor = 4;
const minSavingFactor = 2;

export class DurableData {
  readonly #log: NodeLog<Written>;
  readonly #codec: Codec;
  /** The fields that are durable. They are changed in place, so that a write takes no time for the data before it. */
  readonly #fields = new Map<string, unknown>();
  /** The definition's `dataVersion`, and that of the log. */
  readonly #version: number;
  #storedVersion = 1;
  /** The changes that wait for `sync`. */
  #pending: { readonly change: Change; readonly entry: Entry<Written> }[] = [];
  /** The log size that triggers the next compaction. */
  #limit: number;

  /** Replays the log. Throws an `ImplementationError` if a record cannot be decoded, or the data has a later version. */
  constructor(log: NodeLog<Written>, codec: Codec, version = 1) {
    this.#log = log;
    this.#codec = codec;
    this.#version = version;
    for (const [at, entry] of log.entries.entries()) this.#replay(entry.record, at);
    this.#limit =
      log.size > minCompactionBytes ? maxGrowthFactor * sizeOf(codec.store(this.content)) : minCompactionBytes;
  }

  /** A copy of the durable fields. */
  get content(): DiskData {
    return Object.fromEntries(Array.from(this.#fields, ([name, value]) => [name, ownCopy(value)]));
  }

  /** Whether the data was wiped after the node's last start. */
  get isWiped(): boolean {
    const { entries, starts } = this.#log;
    return (
      starts.length > 0 && entries.some(({ record }) => "wipedAfter" in record && record.wipedAfter === starts.length)
    );
  }

  /** Returns the log record of a change. Throws an `ImplementationError` if the change cannot be stored. */
  encode(change: Change): Written {
    return { change: this.#codec.store({ store: change.fields, append: change.items }) };
  }

  /** Adds a change and its trace lines, which become durable at the next `sync`. */
  write(change: Change, lines: readonly DurableLine[], record: Written = this.encode(change)): void {
    this.#pending.push({ change, entry: { record, events: lines } });
  }

  /** Returns once all changes are durable. If one of them is invalid, throws and writes none. */
  sync(): void {
    const [log, pending, version] = [this.#log, this.#pending, this.#version];
    if (pending.length === 0) return;
    this.#pending = [];
    // The trace lines of earlier batches are already in the trace, so compaction may drop them.
    if (log.size > this.#limit) {
      const disk = this.#codec.store(this.content);
      // Rewriting a log that has grown with its content would only pause the node.
      if (log.size > minSavingFactor * sizeOf(disk)) this.#compact(disk, []);
      this.#limit = Math.max(minCompactionBytes, maxGrowthFactor * log.size);
    }
    let clearsField = false;
    for (const { change } of pending) {
      clearsField ||= this.#clearsField(change);
      this.#apply(change, invalidAppend);
    }
    const entries = pending.map(({ entry }) => entry);
    if (clearsField) {
      const events = entries.flatMap((entry) => entry.events);
      this.#compact(this.#codec.store(this.content), events);
      return;
    }
    if (this.#storedVersion < version) log.append({ record: { version }, events: [] });
    this.#storedVersion = version;
    log.append(...entries);
    log.sync();
  }

  /** Whether a change sets a field that has a value to `undefined`. JSON omits such a field, so it needs a snapshot. */
  #clearsField({ fields }: Change): boolean {
    return Object.keys(fields).some((name) => fields[name] === undefined && this.#fields.get(name) !== undefined);
  }

  #compact(disk: Json, events: readonly DurableLine[]): void {
    const version = this.#version;
    this.#log.compact(...(version > 1 ? [{ record: { version }, events: [] }] : []), { record: { disk }, events });
    this.#storedVersion = version;
  }

  #replay(written: Written, at: number): void {
    if ("version" in written) {
      if (written.version > this.#version) throw newerData(written.version, this.#version);
      this.#storedVersion = written.version;
      return;
    }
    if (!("change" in written)) this.#fields.clear();
    if ("wipedAfter" in written) return;
    const codec = this.#codec;
    const found = "disk" in written ? { store: codec.read(written.disk), append: {} } : codec.read(written.change);
    if (!isRecord(found) || !isRecord(found.store) || !isRecord(found.append)) throw undecodable(at);
    this.#apply({ fields: found.store, items: found.append }, () => undecodable(at));
  }

  #apply({ fields, items }: Change, invalid: (field: string) => Error): void {
    for (const [name, value] of Object.entries(fields)) this.#fields.set(name, ownCopy(value));
    for (const [name, added] of Object.entries(items)) {
      const list = this.#fields.get(name) ?? [];
      if (!Array.isArray(list) || !Array.isArray(added)) throw invalid(name);
      for (const item of added) list.push(item);
      this.#fields.set(name, list);
    }
  }
}

/** Lists grow in place, so they are not shared with the code. */
const ownCopy = (value: unknown): unknown => (Array.isArray(value) ? [...value] : value);

const newerData = (found: number, known: number) =>
  new ImplementationError(`its data has version ${found}, but the protocol's \`dataVersion\` is ${known}`, [
    "use the newer code that wrote it; the data was not changed",
  ]);

const undecodable = (at: number) =>
  new ImplementationError(`record ${at + 1} of its log cannot be decoded`, [
    "if it was written with a different `encoding`, give the node a new data folder",
  ]);

/** Estimates the length of a value's JSON without building it. */
function sizeOf(value: unknown): number {
  if (Array.isArray(value)) return value.reduce((sum, item) => sum + sizeOf(item), 2);
  return isRecord(value) ? sizeOf(Object.keys(value)) + sizeOf(Object.values(value)) : String(value).length + 2;
}
