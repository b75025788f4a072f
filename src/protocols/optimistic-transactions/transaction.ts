/** A client's transaction, and its execution on copies of the pages (§2: all writes go to local copies). */

import type { NodeContext } from "lockstep";
import { isSame } from "lockstep";
import { type Pages, pageOf } from "./pages.ts";

/** Values by key. `null` means that the key is absent, so putting `null` deletes the key. */
type Values<Value = unknown> = { readonly [key: string]: Value };

export interface Transaction {
  readonly get?: readonly string[];
  /** The condition: nothing is written unless these keys have these values. */
  readonly expect?: Values;
  readonly put?: Values;
  /** Amounts to add. A non-numeric value counts as 0. */
  readonly add?: Values<number>;
}

export interface Result {
  /** Whether the condition was met. */
  readonly met: boolean;
  /** The values of the keys in `get`, before the writes. */
  readonly values: readonly unknown[];
}

/** The pages that a transaction reads. Pages are written whole, so this includes the pages that it writes. */
export const readSetOf = ({ get = [], expect, put, add }: Transaction, me: NodeContext): readonly string[] =>
  [...get, ...Object.keys({ ...expect, ...put, ...add }).sort()].map((key) => pageOf(key, me));

export function execute(transaction: Transaction, copies: Pages, me: NodeContext): { result: Result; writes: Pages } {
  const { get = [], expect = {}, put, add = {} } = transaction;
  const read = (key: string) => new Map(copies[pageOf(key, me)]!.entries).get(key) ?? null;
  const met = Object.entries(expect).every(([key, value]) => isSame(read(key), value));
  const sums = Object.entries(add).map(([key, amount]) => [key, (Number(read(key)) || 0) + amount]);
  const changes: Values = met ? { ...put, ...Object.fromEntries(sums) } : {};
  let writes: Pages = {};
  for (const key of Object.keys(changes).sort()) {
    const page = pageOf(key, me);
    const entries = new Map((writes[page] ?? copies[page]!).entries);
    if (changes[key] === null) entries.delete(key);
    else entries.set(key, changes[key]);
    writes = { ...writes, [page]: { version: copies[page]!.version + 1, entries: [...entries] } };
  }
  return { result: { met, values: get.map(read) }, writes };
}
