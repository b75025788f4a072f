/**
 * The durable state of a node: named fields, stored as a log of changes. When the log has grown much larger than its
 * content, it is compacted to a single record of all fields.
 */

import type { Json } from "../../../base/log/index.ts";
import {
  type DiskData,
  diskAfter,
  ImplementationError,
  isRecord,
  type StepPart,
} from "../../protocol/runtime/index.ts";
import type { DurableLine, Entry, NodeLog } from "../disk/node-log.ts";
import { either, natural, record, type Shape } from "../outside/shape.ts";
import type { Codec } from "./encoding.ts";

/** A log record: one change, a snapshot of all fields, or the marker that `wipe` leaves with the number of starts before it. */
export type Written = { readonly change: Json } | { readonly disk: Json } | { readonly wipedAfter: number };
type Change = StepPart & { readonly kind: "store" };

const json: Shape<Json> = (value) => value as Json | undefined;
export const writtenShape: Shape<Written> = either(
  record({ change: json }),
  record({ disk: json }),
  record({ wipedAfter: natural }),
);

/** A log is compacted once it exceeds both this many bytes and this multiple of the size of its content. */
const minCompactionBytes = 256 * 1024;
const maxGrowthFactor = 4;

export class DurableData {
  readonly #log: NodeLog<Written>;
  readonly #codec: Codec;
  /** The state that is durable. */
  #disk: DiskData;
  /** The records that wait for `sync`, and the state after them. */
  #pending: { readonly entries: Entry<Written>[]; disk: DiskData } | undefined;
  /** The log size that triggers the next compaction. */
  #limit: number;

  /** Replays the log. Throws an `ImplementationError` if a record cannot be decoded. */
  constructor(log: NodeLog<Written>, codec: Codec) {
    this.#log = log;
    this.#codec = codec;
    this.#disk = log.entries.reduce<DiskData>((before, { record: written }, at) => {
      if ("wipedAfter" in written) return {};
      const found = codec.read("disk" in written ? written.disk : written.change);
      if (isRecord(found) && "disk" in written) return found;
      if (isRecord(found) && isRecord(found.store) && isRecord(found.append))
        return diskAfter(before, { kind: "store", fields: found.store, items: found.append });
      throw new ImplementationError(`record ${at + 1} of its log cannot be decoded`, [
        "if it was written with a different `encoding`, give the node a new data folder",
      ]);
    }, {});
    this.#limit =
      log.size > minCompactionBytes
        ? maxGrowthFactor * JSON.stringify(codec.store(this.#disk)).length
        : minCompactionBytes;
  }

  get content(): DiskData {
    return this.#disk;
  }

  /** Whether the data was wiped after the node's last start. */
  get isWiped(): boolean {
    const { entries, starts } = this.#log;
    return (
      starts.length > 0 && entries.some(({ record }) => "wipedAfter" in record && record.wipedAfter === starts.length)
    );
  }

  /** Adds a change and its trace lines, which become durable at the next `sync`. `disk` is the whole state after it. */
  write({ fields, items }: Pick<Change, "fields" | "items">, disk: DiskData, lines: readonly DurableLine[]): void {
    const change = this.#codec.store({ store: fields, append: items });
    this.#pending ??= { entries: [], disk };
    this.#pending.entries.push({ record: { change }, events: lines });
    this.#pending.disk = disk;
  }

  /** Returns once all changes are durable. */
  sync(): void {
    const log = this.#log;
    const pending = this.#pending;
    if (!pending) return;
    this.#pending = undefined;
    // The trace lines of earlier batches are already in the trace, so compaction may drop them.
    if (log.size > this.#limit) {
      log.compact({ disk: this.#codec.store(this.#disk) });
      this.#limit = Math.max(minCompactionBytes, maxGrowthFactor * log.size);
    }
    log.append(...pending.entries);
    log.sync();
    this.#disk = pending.disk;
  }
}
