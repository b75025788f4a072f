/** The check's side of the preload: counts the file operations of its Node servers, and orders them to hold one. */
import { closeSync, fstatSync, openSync, readSync, writeSync } from "node:fs";
import { join } from "node:path";
import type { FilePoint, Hold, OperationCounts } from "../../conformance/system/index.ts";
import { type HoldOrder, type LogEntry, logFile, orderLength, ordersFile } from "./operation-files.ts";
import { sleep } from "./sleep.ts";

export class OperationLog {
  readonly #orders: number;
  readonly #log: number;
  #ids = 0;
  #order: HoldOrder | null = null;

  /** The caller must call `close`. */
  constructor(home: string) {
    this.#orders = openSync(join(home, ordersFile), "w");
    this.#log = openSync(join(home, logFile), "w+");
    this.#give(null);
  }

  /** It stays empty if no server runs on Node. */
  get isEmpty(): boolean {
    return fstatSync(this.#log).size === 0;
  }

  count(servers: readonly string[]): () => OperationCounts {
    const read = this.#reader();
    return () => {
      const own = read().flatMap((entry) => ("server" in entry && servers.includes(entry.server) ? entry : []));
      return { all: own.length, writes: own.filter(({ isWrite }) => isWrite).length };
    };
  }

  /** Replaces the previous order, which releases its operation. */
  hold(servers: readonly string[], point: FilePoint): Hold {
    const [order, read] = [{ ...point, id: ++this.#ids, servers }, this.#reader()];
    this.#give(order);
    const poll = async (): Promise<string | undefined> => {
      for (; this.#order === order; await sleep(1))
        for (const entry of read()) if ("heldFor" in entry && entry.heldFor === order.id) return entry.place;
      return undefined;
    };
    return { reached: poll(), release: () => this.#order === order && this.#give(null) };
  }

  /** Withdraws an order for a server that has been killed, or its next process would follow it. */
  releaseFor(server: string): void {
    if (this.#order?.servers.includes(server)) this.#give(null);
  }

  close(): void {
    this.#give(null);
    for (const file of [this.#orders, this.#log]) closeSync(file);
  }

  #give(order: HoldOrder | null): void {
    this.#order = order;
    writeSync(this.#orders, JSON.stringify(order).padEnd(orderLength), 0);
  }

  /** Returns a function that reads the entries since its last call, or at first since now. */
  #reader(): () => readonly LogEntry[] {
    let position = fstatSync(this.#log).size;
    return () => {
      const buffer = Buffer.alloc(fstatSync(this.#log).size - position);
      readSync(this.#log, buffer, 0, buffer.length, position);
      const end = buffer.lastIndexOf("\n") + 1;
      position += end;
      // A write that crosses a page can be seen in part, so the first line may be the rest of one.
      return (buffer.toString("utf8", 0, end).match(/^\{".*$/gm) ?? []).map((line) => JSON.parse(line));
    };
  }
}
