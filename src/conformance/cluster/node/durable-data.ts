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
import type { DurableLine, NodeLog } from "../disk/node-log.ts";
import { either, record, type Shape } from "../outside/shape.ts";
import type { Codec } from "./encoding.ts";

/** A log record: one change, or a snapshot of all fields. */
export type Written = { readonly change: Json } | { readonly disk: Json };
type Change = StepPart & { readonly kind: "store" };

const json: Shape<Json> = (value) => value as Json | undefined;
export const writtenShape: Shape<Written> = either(record({ change: json }), record({ disk: json }));

/** A log is compacted once it exceeds both this many bytes and this multiple of the size of its content. */
const minCompactionBytes = 256 * 1024;
const maxGrowthFactor = 4;

export class DurableData {
  readonly #log: NodeLog<Written>;
  readonly #codec: Codec;
  #disk: DiskData;
  /** The log size that triggers the next compaction. */
  #limit: number;

  /** Replays the log. Throws an `ImplementationError` if a record cannot be decoded. */
  constructor(log: NodeLog<Written>, codec: Codec) {
    this.#log = log;
    this.#codec = codec;
    this.#disk = log.entries.reduce<DiskData>((before, { record: written }, at) => {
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

  /**
   * Appends a change and its trace lines, and returns once both are durable. `disk` is the whole state after the
   * change.
   */
  write({ fields, items }: Pick<Change, "fields" | "items">, disk: DiskData, lines: readonly DurableLine[]): void {
    const log = this.#log;
    const codec = this.#codec;
    // The trace lines of earlier records are already in the trace, so compaction may drop them.
    if (log.size > this.#limit) {
      log.compact({ disk: codec.store(this.#disk) });
      this.#limit = Math.max(minCompactionBytes, maxGrowthFactor * log.size);
    }
    log.append({ record: { change: codec.store({ store: fields, append: items }) }, events: lines });
    log.sync();
    this.#disk = disk;
  }
}
