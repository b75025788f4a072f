/** Keeps what has been read from each table until its committed rows may change. Most polls of a worker change none. */
import { cached } from "../../../base/support/index.ts";

export class TableReads {
  /** By the id of a table, and by query. */
  readonly #results = new Map<string, Map<string, unknown>>();
  /** The tables with changes that may still be committed. */
  readonly #unsettled = new Set<string>();

  noteChange(oid: string): void {
    this.#results.delete(oid);
    this.#unsettled.add(oid);
  }

  /** Call it when no transaction is open. */
  settle(): void {
    this.#unsettled.clear();
  }

  /** Call it when a table has been reset. */
  forget(oid: string): void {
    this.#results.delete(oid);
  }

  async resultOf<Result>(oid: string, query: string, read: () => Promise<Result>): Promise<Result> {
    if (this.#unsettled.has(oid)) return read();
    const results = cached(this.#results, oid, () => new Map());
    if (!results.has(query)) results.set(query, await read());
    return results.get(query) as Result;
  }
}
