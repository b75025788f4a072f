/** A client's transaction, and its execution on copies of the pages (§2: all writes go to local copies). */

import type { NodeContext } from "lockstep";
import { accepts, type Condition, orderOf } from "./conditions.ts";
import { fitsInMessage, fitsInReply } from "./limits.ts";
import { type Pages, pageOf, versionsOf, type Writes } from "./pages.ts";

/** Values by key. `null` means that the key is absent, so putting `null` deletes the key. */
type Values<Value = unknown> = { readonly [key: string]: Value };

export interface Transaction {
  readonly get?: readonly string[];
  /** The condition: nothing is written unless these keys have these values. */
  readonly expect?: Values;
  /** Further conditions, such as `["stock", ">=", 2]`. */
  readonly where?: readonly Condition[];
  readonly put?: Values;
  /** Amounts to add. A non-numeric value counts as 0. */
  readonly add?: Values<number>;
}

export interface Result {
  /** Whether all conditions were met. */
  readonly met: boolean;
  /** The values of the keys in `get`, before the writes. */
  readonly values: readonly unknown[];
  /** Why the transaction was refused, if it was. */
  readonly reason?: string;
}

export const keysOf = ({ get = [], where = [], expect, put, add }: Transaction): readonly string[] => [
  ...get,
  ...where.map(([key]) => key),
  ...Object.keys({ ...expect, ...put, ...add }).sort(),
];

/** The pages that a transaction reads. A write needs the page's version, so this includes the pages that it writes. */
export const readSetOf = (transaction: Transaction, me: NodeContext): readonly string[] =>
  keysOf(transaction).map((key) => pageOf(key, me));

const valuesOf = (copies: Pages) => new Map(Object.values(copies).flatMap(({ entries }) => entries ?? []));

export function comparisonsOf({ where = [] }: Transaction, copies: Pages) {
  const values = valuesOf(copies);
  return where.map(([key, operator, operand]) => ({ operator, order: orderOf(values.get(key), operand) }));
}

/** A refusal depends on the values that were read, so it is validated and recorded like a condition that is not met. */
const refusal = (reason: string) => ({ result: { met: false, values: [], reason }, writes: {} });

const tooLarge = "do not fit in a message; use fewer keys, or restart every node with a larger `--max-data`";

export function execute(transaction: Transaction, copies: Pages, me: NodeContext): { result: Result; writes: Writes } {
  const { get = [], expect = {}, put, add = {} } = transaction;
  if (Object.values(copies).some(({ entries }) => !entries)) return refusal(`the values of its keys ${tooLarge}`);
  const values = valuesOf(copies);
  const read = (key: string) => values.get(key);
  if (!fitsInReply(get.map(read), me)) return refusal("the values of `get` do not fit in a reply; get fewer keys");
  const met =
    Object.entries(expect).every(([key, value]) => orderOf(read(key), value) === "Same") &&
    comparisonsOf(transaction, copies).every(({ operator, order }) => accepts(operator, order));
  const sums = Object.entries(add).map(([key, amount]) => [key, numberOf(read(key)) + amount]);
  const overflow = met && sums.find(([, sum]) => !Number.isFinite(sum));
  if (overflow) return refusal(`the sum for \`${overflow[0]}\` is too large for a number`);
  const changes: Values = met ? { ...put, ...Object.fromEntries(sums) } : {};
  const writes: { [page: string]: { version: number; changes: [string, unknown][] } } = {};
  for (const key of Object.keys(changes).sort()) {
    const page = pageOf(key, me);
    writes[page] ??= { version: copies[page]!.version + 1, changes: [] };
    writes[page].changes.push([key, changes[key]]);
  }
  if (!fitsInMessage([versionsOf(copies), writes], me)) return refusal(`its writes ${tooLarge}`);
  return { result: { met, values: get.map(read) }, writes };
}

/** Converting an object could throw, and the transaction would then be retried forever. */
const numberOf = (value: unknown): number => (typeof value === "object" ? 0 : Number(value) || 0);
