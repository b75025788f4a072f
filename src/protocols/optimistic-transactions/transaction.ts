/** What a client wants done as a whole, and what that makes of copies of the pages (§2: all writes go to local copies). */

import type { Me } from "lockstep";
import { isSame } from "lockstep";
import { type Pages, pageOf } from "./pages.ts";

/** By key. `null` stands for a key that is not there: to put it is to delete. */
type Values<Value = unknown> = { readonly [key: string]: Value };

export interface Transaction {
  readonly get?: readonly string[];
  /** The condition: nothing is written unless these keys have these values. */
  readonly expect?: Values;
  readonly put?: Values;
  /** What is no number counts as 0. */
  readonly add?: Values<number>;
}

export interface Result {
  /** Whether the condition was met. */
  readonly met: boolean;
  /** Of `get`, before the writes. */
  readonly values: readonly unknown[];
}

/** A page is written as a whole, so it has to be read for that, too. */
export const readSetOf = ({ get = [], expect, put, add }: Transaction, me: Me): readonly string[] =>
  [...get, ...Object.keys({ ...expect, ...put, ...add }).sort()].map((key) => pageOf(key, me));

export function execute(transaction: Transaction, copies: Pages, me: Me): { result: Result; writes: Pages } {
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
