/**
 * Another time and another place: a function answers there as it does here. Whoever reads a clock only to the minute, or draws a
 * random number that seldom matters, would otherwise pass for one.
 */
import { isPlain } from "../../runtime/index.ts";

/** Another year, month, day, hour, minute and second. */
const later = ((397 * 24 + 1) * 60 + 1) * 60_000 + 1001;
/** What decides most conditions on random numbers; after that they are random again, for those who draw until they like one. */
const dice = [0, 1 - Number.EPSILON, 0.5] as const;

/** `turn`: which of the dice comes first. */
export function elsewhere<Answer>(turn: number, call: () => Answer): Answer {
  const { Date: Here } = globalThis;
  const { random } = Math;
  const now = () => Here.now() + later;
  globalThis.Date = new Proxy(Here, {
    construct: (target, given, made) => Reflect.construct(target, given.length === 0 ? [now()] : given, made) as object,
    apply: () => new Here(now()).toString(),
    get: (target, name, self) => (name === "now" ? now : Reflect.get(target, name, self)),
  });
  let drawn = 0;
  Math.random = () => (drawn < dice.length ? dice[(turn + drawn++) % dice.length]! : random());
  try {
    return call();
  } finally {
    globalThis.Date = Here;
    Math.random = random;
  }
}

/** Equal data, written in another order: fields of objects, entries of maps and members of sets have none. */
export function rearranged(data: unknown, known: WeakMap<object, object> = new Map()): unknown {
  if (typeof data !== "object" || data === null) return data;
  if (known.has(data)) return known.get(data);
  const copy = emptyLike(data);
  known.set(data, copy);
  const inner = (item: unknown) => rearranged(item, known);
  if (copy instanceof Map)
    for (const [key, item] of [...(data as ReadonlyMap<unknown, unknown>)].reverse()) copy.set(inner(key), inner(item));
  else if (copy instanceof Set) for (const item of [...(data as ReadonlySet<unknown>)].reverse()) copy.add(inner(item));
  else if (Array.isArray(copy)) for (const item of data as readonly unknown[]) copy.push(inner(item));
  else if (copy !== data)
    for (const [name, item] of Object.entries(data).reverse())
      (copy as { [name: string]: unknown })[name] = inner(item);
  return copy;
}

function emptyLike(data: object): object {
  if (Array.isArray(data)) return [];
  if (data instanceof Map) return new Map();
  if (data instanceof Set) return new Set();
  return isPlain(data) ? {} : data;
}
