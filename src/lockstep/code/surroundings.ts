/**
 * Another time and another place: a function answers there as it does here. Whoever reads a clock only to the minute, or draws a
 * random number that seldom matters, would otherwise pass for one.
 */
import { isPersistentMap, isPlain } from "../../runtime/index.ts";
import { cached } from "../../source/index.ts";

/** Another year, month, day, hour, minute and second. */
const later = ((397 * 24 + 1) * 60 + 1) * 60_000 + 1001;
/** What decides most conditions on random numbers; after that they are random again, for those who draw until they like one. */
const dice = [0, 1 - Number.EPSILON, 0.5] as const;

/** A test may bring a `Date` of its own at any time. */
let clocks: { readonly here: DateConstructor; readonly there: DateConstructor } | undefined;

/** `turn`: which of the dice comes first. */
export function elsewhere<Answer>(turn: number, call: () => Answer): Answer {
  const { Date: Here } = globalThis;
  const { random } = Math;
  if (clocks?.here !== Here) clocks = { here: Here, there: ahead(Here) };
  globalThis.Date = clocks.there;
  let drawn = 0;
  Math.random = () => (drawn < dice.length ? dice[(turn + drawn++) % dice.length]! : random());
  try {
    return call();
  } finally {
    globalThis.Date = Here;
    Math.random = random;
  }
}

function ahead(Here: DateConstructor): DateConstructor {
  const now = () => Here.now() + later;
  return new Proxy(Here, {
    construct: (target, given, made) => Reflect.construct(target, given.length === 0 ? [now()] : given, made) as object,
    apply: () => new Here(now()).toString(),
    get: (target, name, self) => (name === "now" ? now : Reflect.get(target, name, self)),
  });
}

/** Equal data, written in another order: fields of objects, entries of maps and members of sets have none. */
export function rearranged(data: unknown, known: Map<object, object> = new Map()): unknown {
  if (typeof data !== "object" || data === null) return data;
  return cached(known, data, () => reversed(data, (item) => rearranged(item, known)));
}

function reversed(data: object, inner: (item: unknown) => unknown): object {
  if (Array.isArray(data)) return data.map(inner);
  if (isPlain(data)) {
    const copy: { [name: string]: unknown } = {};
    for (const name of Object.keys(data).reverse()) copy[name] = inner(data[name as keyof object]);
    return copy;
  }
  if (data instanceof Set) return new Set([...data].reverse().map(inner));
  if (!(data instanceof Map || isPersistentMap(data))) return data;
  const entries = [...data].reverse().map(([key, item]): [unknown, unknown] => [inner(key), inner(item)]);
  return data instanceof Map ? new Map(entries) : data.clear().merge(entries);
}
