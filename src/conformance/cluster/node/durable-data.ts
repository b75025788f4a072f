/**
 * The disk of a node: fields of data, kept as a log of changes. When the log has grown far beyond what it holds, it is written anew
 * with one record of all fields.
 */

import type { Json } from "../../../base/log/index.ts";
import { Complaint, type DiskData, diskAfter, isRecord, type StepPart } from "../../protocol/runtime/index.ts";
import type { DurableLine, NodeLog } from "../disk/node-log.ts";
import { either, record, type Shape } from "../outside/shape.ts";
import type { Codec } from "./encoding.ts";

/** A change, or all that there is. */
export type Written = { readonly change: Json } | { readonly disk: Json };
type Change = StepPart & { readonly kind: "store" };

const json: Shape<Json> = (value) => value as Json | undefined;
export const writtenShape: Shape<Written> = either(record({ change: json }), record({ disk: json }));

/** Bytes of a log that is not worth the trouble, and how many times larger than its content another one may be. */
const least = 256 * 1024;
const mostTimes = 4;

export class DurableData {
  private readonly log: NodeLog<Written>;
  private readonly codec: Codec;
  private disk: DiskData;
  /** The size at which the log is written anew. */
  private limit: number;

  /** Throws a complaint when the log holds what makes no sense. */
  constructor(log: NodeLog<Written>, codec: Codec) {
    this.log = log;
    this.codec = codec;
    this.disk = log.entries.reduce<DiskData>((before, { record: written }, at) => {
      const found = codec.read("disk" in written ? written.disk : written.change);
      if (isRecord(found) && "disk" in written) return found;
      if (isRecord(found) && isRecord(found.store) && isRecord(found.append))
        return diskAfter(before, { kind: "store", fields: found.store, items: found.append });
      throw new Complaint(`record ${at + 1} of its log can't be read`, [
        "was it written with another `encoding`? Then give the node a new folder",
      ]);
    }, {});
    this.limit = log.size > least ? mostTimes * JSON.stringify(codec.store(this.disk)).length : least;
  }

  get content(): DiskData {
    return this.disk;
  }

  /** Returns when the change is durable, and with it what the trace has to tell of it. `disk`: all of it afterwards. */
  write({ fields, items }: Pick<Change, "fields" | "items">, disk: DiskData, lines: readonly DurableLine[]): void {
    const { log, codec } = this;
    // What earlier records say for the trace is in it by now.
    if (log.size > this.limit) {
      log.condense({ disk: codec.store(this.disk) });
      this.limit = Math.max(least, mostTimes * log.size);
    }
    log.append({ record: { change: codec.store({ store: fields, append: items }) }, events: lines });
    log.sync();
    this.disk = disk;
  }
}
