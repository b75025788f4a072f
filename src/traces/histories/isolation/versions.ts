/**
 * Matches each read with the write that it saw, and finds the anomalies that need no cycle. A pending transaction counts
 * as committed if one of its writes was read. The others are left out, which can never cause an anomaly.
 */

import { cached } from "../../../base/support/index.ts";
import { type Datum, sameDatum } from "../datum.ts";
import { type Identity, identityOf, itemsOf, type Transaction, valueText, type Workload } from "./transaction.ts";

/** The state of a key after a write, or its initial state. */
export interface Version {
  readonly writer?: Transaction;
  /** The register's value, or the list's last item. */
  readonly value: Datum;
  /** The other transactions that read it. */
  readonly readers: Transaction[];
}

export interface Write extends Version {
  readonly writer: Transaction;
  /** The writer's previous write to this key. */
  readonly previous?: Write;
  isFinal: boolean;
}

export interface KeyVersions {
  readonly key: Datum;
  readonly initial: Version;
  readonly writes: Map<Identity, Write>;
  readonly finalWrites: Map<Transaction, Write>;
  /** For a list: the appends in its longest read, and the transaction of that read. */
  readonly observed: Write[];
  observer?: Transaction;
}

/** A read that no isolation level allows. `reason` calls the transactions T1 and T2. */
export interface InvalidRead {
  readonly name: "G1a" | "G1b" | "internal" | "unwritten value" | "duplicate item" | "incompatible order";
  readonly transactions: readonly Transaction[];
  readonly reason: string;
}

export class Versions {
  readonly keys = new Map<Identity, KeyVersions>();
  readonly committed = new Set<Transaction>();
  /** The first invalid read. An incompatible order is often the result of another anomaly, so the others come first. */
  readonly invalidRead: InvalidRead | undefined;
  readonly workload: Workload;

  constructor(transactions: readonly Transaction[], workload: Workload) {
    this.workload = workload;
    for (const transaction of transactions) this.#addWrites(transaction);
    for (const transaction of transactions) {
      if (transaction.operation.outcome !== "ok") continue;
      this.committed.add(transaction);
      const invalid = this.#addReads(transaction);
      this.invalidRead ??= invalid;
      if (invalid && invalid.name !== "incompatible order") {
        this.invalidRead = invalid;
        return;
      }
    }
  }

  #versionsOf(key: Datum): KeyVersions {
    this.workload.checkpoint?.();
    return cached(this.keys, identityOf(key), () => {
      const initial = { value: this.workload.initial, readers: [] };
      return { key, initial, writes: new Map(), finalWrites: new Map(), observed: [] };
    });
  }

  #addWrites(writer: Transaction): void {
    for (const { isWrite, key, value } of writer.accesses) {
      if (!isWrite) continue;
      const { writes, finalWrites } = this.#versionsOf(key);
      const previous = finalWrites.get(writer);
      if (previous) previous.isFinal = false;
      const write = { writer, value, readers: [], previous, isFinal: true };
      finalWrites.set(writer, write);
      // A client may retry a failed transaction with the same values.
      if (writer.operation.outcome !== "fail" || !writes.has(identityOf(value))) writes.set(identityOf(value), write);
    }
  }

  #addReads(reader: Transaction): InvalidRead | undefined {
    const written = new Map<KeyVersions, Datum[]>();
    for (const { isWrite, key, value } of reader.accesses) {
      const versions = this.#versionsOf(key);
      const own = written.get(versions) ?? [];
      if (isWrite) {
        own.push(value);
        written.set(versions, own);
        continue;
      }
      const read = { reader, versions, value, own };
      const invalid = this.workload.kind === "lists" ? this.#readList(read) : this.#readRegister(read);
      if (invalid) return invalid;
    }
    return undefined;
  }

  #readRegister(read: Read): InvalidRead | undefined {
    const { versions, value, own } = read;
    if (own.length > 0)
      return sameDatum(own.at(-1)!, value)
        ? undefined
        : invalidRead("internal", read, `it had written ${valueText(own.at(-1)!)}`);
    if (sameDatum(value, versions.initial.value)) return addReader(read, undefined);
    const write = this.#observe(read, value);
    return "reason" in write ? write : addReader(read, write);
  }

  #readList(read: Read): InvalidRead | undefined {
    const { reader, versions, own } = read;
    const { observed, observer } = versions;
    const items = itemsOf(read.value);
    const external = items.length - own.length;
    if (external < 0 || !own.every((item, at) => sameDatum(item, items[external + at]!)))
      return invalidRead("internal", read, `it had appended ${valueText(own)}`);
    let seen: Set<Write> | undefined;
    for (let at = 0; at < items.length; at++) {
      const known = observed[at];
      const write = known && sameDatum(known.value, items[at]!) ? known : this.#observe(read, items[at]!);
      if ("reason" in write) return write;
      if (write !== known) {
        const item = valueText(write.value);
        seen ??= new Set(observed.slice(0, at));
        if (seen.has(write)) return invalidRead("duplicate item", read, `${item} was appended only once`);
        if (write.previous && !seen.has(write.previous)) {
          const problem = `appended ${valueText(write.previous.value)} before ${item}`;
          return invalidRead("incompatible order", read, problem, write.writer);
        }
        if (known) {
          const problem = `read ${valueText(known.value)} instead of ${item} at position ${at + 1}`;
          return invalidRead("incompatible order", read, problem, observer);
        }
        seen.add(write);
        observed.push(write);
        versions.observer = reader;
      }
      if (at < external && write.writer === reader && !own.some((item) => sameDatum(item, write.value)))
        return futureRead(read, write);
    }
    return addReader(read, observed[external - 1]);
  }

  /** Finds the write of a value that was read, which shows that its transaction committed. */
  #observe(read: Read, value: Datum): Write | InvalidRead {
    const write = read.versions.writes.get(identityOf(value));
    if (!write) return invalidRead("unwritten value", read, `no transaction wrote ${valueText(value)}`);
    if (write.writer.operation.outcome === "fail")
      return invalidRead("G1a", read, `wrote ${valueText(value)} and aborted`, write.writer);
    this.committed.add(write.writer);
    return write;
  }
}

interface Read {
  readonly reader: Transaction;
  readonly versions: KeyVersions;
  readonly value: Datum;
  /** What the reader has written to the key so far. */
  readonly own: readonly Datum[];
}

/** Records a read of this write, or of the initial state. */
function addReader(read: Read, write: Write | undefined): InvalidRead | undefined {
  const { reader, versions } = read;
  if (write?.writer === reader) return futureRead(read, write);
  if (write && !write.isFinal) {
    const final = versions.finalWrites.get(write.writer)!;
    return invalidRead("G1b", read, `wrote ${valueText(write.value)} and then ${valueText(final.value)}`, write.writer);
  }
  const { readers } = write ?? versions.initial;
  if (readers.at(-1) !== reader) readers.push(reader);
  return undefined;
}

const futureRead = (read: Read, { value }: Write): InvalidRead =>
  invalidRead("internal", read, `it wrote ${valueText(value)} only afterwards`);

/** With `subject`, `problem` says what that transaction did. */
function invalidRead(
  name: InvalidRead["name"],
  { reader, versions, value }: Read,
  problem: string,
  subject?: Transaction,
): InvalidRead {
  const transactions = subject && subject !== reader ? [reader, subject] : [reader];
  const but = subject ? `T${transactions.length} ${problem}` : problem;
  return { name, transactions, reason: `T1 read ${valueText(value)} from key ${valueText(versions.key)}, but ${but}` };
}
