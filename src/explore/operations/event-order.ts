/**
 * Finds an outbox, a stream or another list of events whose last report of a value contradicts the stored value. Lists and
 * generated ids are otherwise compared without their order.
 *
 * A field of the events reports a stored value if it holds that value in the serial runs. An outcome contradicts itself if
 * an earlier value follows the current one in that field, which it does in no serial run.
 */

import { groupBy, without } from "../../base/support/index.ts";
import { accessorOf } from "../outcome/value-changes.ts";
import { pathOf } from "./comparison.ts";
import { type GeneratedValues, type Label, markers } from "./generated-values.ts";
import { finalReadNode } from "./options.ts";
import type { OutcomeDifference } from "./outcome.ts";
import { type Entry, entryPathOf, type RunOutcome } from "./run-outcome.ts";
import { isFields, type Leaf, List, type Tree, textOf } from "./trees.ts";

/** Returns the outcome of one run of each order, unless that run fails. */
export type Probe = (orders: readonly (readonly string[])[]) => readonly RunOutcome[];

/** A value, and its masked form. */
type Pair = readonly [Tree, Tree];

/** A row or an item. `texts` has its leaves by their paths. */
interface Event {
  readonly value: Tree;
  readonly texts: ReadonlyMap<string, string>;
}

/** A leaf of the stored data. */
interface Stored {
  /** The table or list that it is in, if any. */
  readonly log: string;
  readonly value: Leaf;
  readonly text: string;
}

/** A word in the name of a field whose values give the order of the events, so that a consumer need not rely on their positions. */
const versionWord = /\b(?:(?:row)?version|revision|seq(?:uence|no|num)?)\b/;
const logName = /outbox|event|histor|audit|log/i;

/** Writes `OrderPaid` and `order.paid` in the same way, and also `50.00` and `50`, with a `*` for each generated part. */
const wordsOf = (leaf: Leaf): string =>
  String(leaf)
    .replace(markers, "*")
    .replace(/\d\.\d+/g, (digits) => digits.replace(/\.?0+$/, ""))
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .replace(/(?<!\d)\.|\.(?!\d)|[^\p{L}\d*.-]|(?<=\p{L})-/gu, " ")
    .trim()
    .toLowerCase();

/** Calls `onList` for each unordered list, instead of entering it. */
function leavesIn(tree: Tree, path: string, onList?: (list: List, path: string) => void): (readonly [string, Leaf])[] {
  if (isFields(tree)) return [...tree].flatMap(([key, part]) => leavesIn(part, path + accessorOf(key), onList));
  if (!(tree instanceof List)) return [[path, tree]];
  if (tree.isOrdered || !onList) return tree.items.flatMap((item, at) => leavesIn(item, `${path}[${at}]`, onList));
  onList(tree, path);
  return [];
}

/** The lists and the values of one outcome. */
class History {
  /** By the entry of `ignore` that names each: the items of a list, or the new rows of a table by their ids. */
  readonly logs = new Map<string, readonly Event[]>();
  readonly stored = new Map<string, Stored>();

  constructor(outcome: Pick<RunOutcome, "entries" | "results">, initial: readonly Entry[], generated: GeneratedValues) {
    const data = outcome.entries.filter(
      ({ owner, effect }) => !effect && (owner === finalReadNode || !outcome.results.has(owner)),
    );
    const changed = new Set(without(data, initial, ({ key }) => key));
    for (const entries of groupBy(data, entryPathOf).values()) {
      const first = entries[0]!;
      const labels: Label[] = [];
      const masked = entries.map((entry) => generated.mask(entry, labels));
      const [place, path] = [masked[0]!.place, pathOf(first, false)];
      if (first.kind === "value") this.#addValue(masked[0]!.value, path, place, "");
      if (first.kind !== "row" && first.kind !== "item") continue;
      const items = masked.map(({ entry, value }) => [entry.value, value] as const);
      const rows = items.filter((_, at) => changed.has(entries[at]!));
      this.#addList(items, path, place, first.kind === "row" ? byId(rows, labels) : items);
    }
  }

  /** Equal for two outcomes if that list has the same order in both. */
  orderOf(log: string): string {
    return JSON.stringify(this.logs.get(log)?.map(({ texts }) => [...texts].sort()));
  }

  #addValue(tree: Tree, path: string, place: string, log: string): void {
    const onList = ({ items }: List, inner: string) => {
      const pairs = items.map((item) => [item, item] as const);
      if (log === "") this.#addList(pairs, inner, place + inner.slice(path.length), pairs);
    };
    for (const [inner, value] of leavesIn(tree, path, onList)) {
      const text = wordsOf(value);
      if (text !== "" && !text.includes("*")) this.stored.set(inner, { log, value, text });
    }
  }

  /** Unless an item is the only one, it is known by as many of its `keyPartsOf` as tell it from the others. */
  #addList(items: readonly Pair[], path: string, place: string, ordered: readonly Pair[]): void {
    const textsOf = (masked: Tree) => new Map(leavesIn(masked, "").map(([field, leaf]) => [field, wordsOf(leaf)]));
    this.logs.set(
      place,
      ordered.map(([value, masked]) => ({ value, texts: textsOf(masked) })),
    );
    const add = (all: readonly { masked: Tree; parts: readonly string[] }[], key: readonly string[]): void => {
      if (all.length === 1)
        this.#addValue(all[0]!.masked, key.length > 0 ? `${path}[${key.join(", ")}]` : path, place, place);
      else
        for (const [part, alike] of groupBy(all, ({ parts }) => parts[key.length]))
          if (part !== undefined) add(alike, [...key, part]);
    };
    add(
      items.map(([, masked]) => ({ masked, parts: keyPartsOf(masked) })),
      [],
    );
  }
}

/** The fields of an item that are not generated, as texts, with its id first. */
function keyPartsOf(masked: Tree): readonly string[] {
  const fields = isFields(masked) ? [...masked] : [];
  return [...fields.filter(([name]) => name === "id"), ...fields.filter(([name]) => name !== "id")]
    .map(([name, value]) => `${name} ${textOf(value)}`)
    .filter((part) => part.search(markers) < 0);
}

/** The new rows, sorted by the first column with a different generated id in each. Without one, they have no order. */
function byId(rows: readonly Pair[], labels: readonly Label[]): readonly Pair[] {
  const cellOf = (row: Tree, column: string) => String(isFields(row) && row.get(column));
  const isId = (cell: string) => {
    const [found] = cell.matchAll(markers);
    const label = found?.[0] === cell ? labels[Number(found[1])]! : {};
    return "kind" in label && label.kind !== "random";
  };
  const [first] = rows[0] ?? [];
  for (const column of isFields(first) ? ["id", ...first.keys()] : []) {
    const inserted = rows.filter(([, masked]) => isId(cellOf(masked, column)));
    const idOf = ([row]: Pair) => Number(cellOf(row, column));
    if (inserted.length > 0 && new Set(inserted.map(idOf)).size === inserted.length)
      return inserted.sort((one, other) => idOf(one) - idOf(other));
  }
  return [];
}

/** An event that follows the last report of a stored value, and has another value in its place. */
interface Suspect {
  /** The path of the stored value, and the text that the event has for it. */
  readonly path: string;
  readonly text: string;
  readonly difference: OutcomeDifference;
}

/** Whether the events of a log carry their own order: a version, or numbers that count up to `stored`, as on invoices. */
function isNumbered(log: string, events: readonly Event[], field: string, path: string, stored: Stored): boolean {
  const valuesOf = (name: string) => events.flatMap(({ texts }) => texts.get(name) ?? []).map(Number);
  const areDistinct = (values: readonly number[]) =>
    !values.some(Number.isNaN) && new Set(values).size === values.length;
  const fields = [...new Set(events.flatMap(({ texts }) => [...texts.keys()]))];
  if (
    fields.some((name) => versionWord.test(wordsOf(name)) && valuesOf(name).length > 1 && areDistinct(valuesOf(name)))
  )
    return true;
  const [values, last] = [valuesOf(field), Number(stored.text)];
  const areConsecutive = areDistinct(values) && values.every((value) => value <= last && value > last - values.length);
  return areConsecutive && !path.endsWith(field) && !logName.test(log);
}

/** `logs` are those whose order differs from that of the serial runs. A list may grow at either end. */
function* suspectsIn(actual: History, serials: readonly History[], logs: readonly string[]): Generator<Suspect> {
  for (const log of logs)
    for (const [path, stored] of actual.stored) {
      const events = actual.logs.get(log)!;
      const reports = events.flatMap(({ texts }) =>
        [...texts].filter(([, text]) => ` ${text} `.includes(` ${stored.text} `)),
      );
      for (const [field, report] of stored.log === log ? [] : reports) {
        const at = ` ${report} `.lastIndexOf(` ${stored.text} `);
        const [head, tail] = [report.slice(0, at), report.slice(at + stored.text.length)];
        const valueIn = ({ texts }: Event) => {
          const text = texts.get(field);
          return text?.startsWith(head) && text.endsWith(tail)
            ? text.slice(head.length, text.length - tail.length)
            : undefined;
        };
        for (const isReversed of isNumbered(log, events, field, path, stored) ? [] : [false, true]) {
          const laterIn = (history: History) => {
            const all = (history.logs.get(log) ?? []).filter((event) => valueIn(event) !== undefined);
            const ordered = isReversed ? all.toReversed() : all;
            return ordered.slice(ordered.map(valueIn).lastIndexOf(history.stored.get(path)?.text) + 1);
          };
          const usual = serials.flatMap(laterIn).map(valueIn);
          for (const event of laterIn(actual).filter((one) => !usual.includes(valueIn(one)))) {
            const texts = { actual: textOf(event.value).replace(markers, "*"), serial: textOf(stored.value) };
            yield { path, text: valueIn(event)!, difference: { path: log, ...texts, contradicts: path, ignore: log } };
          }
        }
      }
    }
}

export interface EventOrder {
  /** Set if an event contradicts the data. */
  readonly difference: OutcomeDifference | undefined;
  /** The lists and tables whose order differs from that of the serial runs with the same data. */
  readonly reordered: readonly string[];
}

/** `hasSameData` says whether `actual` has the data of a serial outcome, apart from the order of items. */
export function eventOrderOf(
  actual: RunOutcome,
  serials: readonly { readonly serial: RunOutcome; readonly hasSameData: boolean }[],
  initial: readonly Entry[],
  generated: GeneratedValues,
  probe: Probe,
): EventOrder {
  const historyOf = (outcome: Pick<RunOutcome, "entries" | "results">) => new History(outcome, initial, generated);
  const own = historyOf(actual);
  const others = serials.map(({ serial }) => historyOf(serial));
  const reordered = [...own.logs.keys()].filter((log) =>
    others.every((other, at) => !serials[at]!.hasSameData || other.orderOf(log) !== own.orderOf(log)),
  );
  const suspects = [...suspectsIn(own, others, reordered)];
  // The event must have a value that an operation really stores there.
  const isIn = ({ path, text }: Suspect, histories: readonly History[]) =>
    histories.some(({ stored }) => stored.get(path)?.text === text);
  let found = suspects.find((one) => isIn(one, others));
  if (!found && suspects.length > 0) {
    const singles = probe(actual.order.map((node) => [node])).map(historyOf);
    const before = historyOf({ entries: initial, results: new Map() });
    found = suspects.find((one) => isIn(one, singles) && !isIn(one, [before]));
  }
  return { difference: found?.difference, reordered };
}
