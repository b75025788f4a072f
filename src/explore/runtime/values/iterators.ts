/** Copies the iterator that a store returns. The caller gets an array of its items, which also works as an iterator. */
import { types } from "node:util";
import { isPlainPrototype } from "./classes.ts";
import { heldValues } from "./held-values.ts";

const maxItems = 1_000_000;

/** Returns the error for something that a copy cannot do. `what` continues a sentence about the running code. */
export type Refusal = (what: string) => Error;

export const isIterator = (value: unknown): value is Iterator<unknown> =>
  !types.isProxy(value) && Symbol.iterator in Object(value) && typeof Object(value).next === "function";

const memberNamesOf = (object: object): readonly string[] => {
  const parent: object | null = Object.getPrototypeOf(object);
  return [...Object.getOwnPropertyNames(object), ...(isPlainPrototype(parent) ? [] : memberNamesOf(parent!))];
};

/** Reads an iterator to its end. That runs the code of a generator, so it belongs to the store's step. */
export class IteratorContents {
  readonly items: unknown[] = [];
  /** The value that comes with `done`. */
  readonly result: unknown;
  readonly members: readonly string[];

  constructor(iterator: Iterator<unknown>, refusal: Refusal) {
    this.members = memberNamesOf(iterator).filter((name) => !(name in this.items));
    try {
      let step = iterator.next();
      for (; !step.done; step = iterator.next())
        if (this.items.push(step.value) > maxItems) throw refusal("returns an iterator that does not end");
      this.result = step.value;
    } catch (error) {
      throw this.items.length > 0 ? refusal(`returns an iterator that throws ${error} after some items`) : error;
    }
  }
}

/** Refuses each use of a member that a copy lacks. The code could catch a `TypeError`, and pass without doing its work. */
export function refusingMembers(copy: object, keys: readonly (string | symbol)[], refusal: Refusal): object {
  for (const key of keys.filter((one) => !(one in copy))) {
    const get = (): never => {
      throw refusal(`uses \`${typeof key === "symbol" ? key.description : key}\` of a copy, which has only the data`);
    };
    heldValues.set(get, () => []);
    Object.defineProperty(copy, key, { get });
  }
  return copy;
}

/** Adds the methods of an iterator to an array, as hidden properties. They remove the items that they have read. */
export function asIterator(items: unknown[], refusal: Refusal, result?: unknown): unknown[] {
  const end = (value: unknown) => {
    [items.length, result] = [0, undefined];
    return { value, done: true };
  };
  const chained =
    (method: (...given: never[]) => unknown) =>
    (...given: unknown[]) =>
      asIterator(Reflect.apply(method, items, given), refusal);
  const methods = {
    next(sent: unknown) {
      if (sent !== undefined) throw refusal("passes a value to a generator that has run to its end in the store");
      return items.length > 0 ? { value: items.shift(), done: false } : end(result);
    },
    return: end,
    toArray: () => items.splice(0),
    take: (count: number) => asIterator(items.splice(0, count), refusal),
    drop: (count: number) => asIterator(items.splice(0).slice(count), refusal),
    map: chained(items.map),
    filter: chained(items.filter),
    flatMap: chained(items.flatMap),
  };
  for (const [name, value] of Object.entries(methods)) {
    heldValues.set(value, () => [name, items, result]);
    Object.defineProperty(items, name, { value, writable: true, configurable: true });
  }
  return items;
}
