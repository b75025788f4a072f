/**
 * Lets states of a store count as one if they differ only in the insertion order of its maps and sets. That is exact as
 * long as nothing looks at the order, so every way of doing so is hooked while a method or a condition runs. If
 * something does, the search starts again with exact states. That covers the whole store, because a method can move a
 * collection to another field.
 */
import { inspect, types } from "node:util";
import v8 from "node:v8";
import { PropertyPatches } from "../../instrumentation/interception/index.ts";
import { type AnyFunction, type EntryOrder, type OuterScope, Restart, userRealm } from "../runtime/index.ts";

const unorderedMembers = new Set<string | symbol>([
  "constructor",
  "get",
  "set",
  "has",
  "add",
  "delete",
  "clear",
  "size",
  Symbol.toStringTag,
]);

const isCollection = (value: unknown): value is Set<unknown> => types.isMap(value) || types.isSet(value);

/** Whether a method is one like `Map.prototype.get`. It needs no hooks, which are slow to install. */
export const isUnorderedAccess = (method: unknown): boolean =>
  typeof method === "function" &&
  unorderedMembers.has(method.name) &&
  [userRealm().Map, userRealm().Set].some(
    ({ prototype }) => Reflect.getOwnPropertyDescriptor(prototype, method.name)?.value === method,
  );

/**
 * Whether one of `roots` reaches a function that iterates and that was kept before it could be hooked, as in
 * `const { forEach } = Map.prototype` and `const clone = structuredClone`.
 */
export function keepsIterationFunction({ reachable }: OuterScope, roots: readonly unknown[]): boolean {
  const realm = userRealm();
  const methods = [realm.Map, realm.Set].flatMap(({ prototype }) =>
    Reflect.ownKeys(prototype).flatMap((key) => (unorderedMembers.has(key) ? [] : Reflect.get(prototype, key))),
  );
  const holders = new Set<unknown>([...methods, realm.structuredClone].filter(Boolean));
  for (const value of holders) for (const { holder } of reachable.references.get(value) ?? []) holders.add(holder);
  return roots.some((root) => holders.has(root));
}

export class CollectionOrders {
  readonly #ordered: Set<string>;
  readonly #isEnabled: boolean;
  /** The stores that have had a collection with several entries, and those in which two orders were merged. */
  readonly #sortable = new Set<string>();
  readonly #merged = new Set<string>();
  /** The store that each copied collection belongs to. */
  readonly #owners = new WeakMap<object, string>();
  /** The stores that a function creates. Their collections cannot be told from others. */
  readonly #created = new Set<string>();

  /** `ordered` has the stores whose order is observed. It outlives this object. */
  constructor(ordered: Set<string>, isEnabled: boolean) {
    this.#ordered = ordered;
    this.#isEnabled = isEnabled;
  }

  get hasMerged(): boolean {
    return this.#merged.size > 0;
  }

  /** The canonical order for the keys of a store. Undefined if its real order counts. */
  orderFor(store: string): EntryOrder | undefined {
    if (!this.#isEnabled || this.#ordered.has(store)) return undefined;
    return (entries) => {
      if (entries.length < 2 || entries.some(([key]) => Object(key) === key || typeof key === "symbol")) return entries;
      this.#sortable.add(store);
      const textOf = ([key]: readonly unknown[]) => `${typeof key} ${key}`;
      return entries.sort((one, other) => (textOf(one) < textOf(other) ? -1 : 1));
    };
  }

  noteMerge(store: string): void {
    this.#merged.add(store);
  }

  noteCopies(store: string, copies: Iterable<object>): void {
    for (const copy of copies) if (isCollection(copy)) this.#owners.set(copy, store);
  }

  noteCreated(store: string): void {
    this.#created.add(store);
  }

  /** From now on, the order of a store counts. Throws `Restart` if two orders have already been merged. */
  observe(store: string): void {
    this.#ordered.add(store);
    if (this.#merged.has(store)) throw new Restart();
  }

  /** Runs code that has access to these stores. */
  watch<Result>(stores: readonly string[], run: () => Result): Result {
    const watched = stores.filter((store) => this.#sortable.has(store) && !this.#ordered.has(store));
    if (watched.length === 0) return run();
    const observed: string[] = [];
    const patches = hookIteration((collection) => {
      const owner = this.#owners.get(collection);
      if (owner !== undefined) observed.push(owner);
      else if (collection.size > 1) observed.push(...watched.filter((store) => this.#created.has(store)));
    });
    let result: Result;
    try {
      result = run();
    } finally {
      patches.restore();
    }
    for (const store of observed) this.observe(store);
    return result;
  }
}

function hookIteration(onIterate: (collection: Set<unknown>) => void): PropertyPatches {
  const patches = new PropertyPatches();
  const hook = (owner: object, key: string | symbol, note: (self: unknown, first: unknown) => void) => {
    const original = Reflect.get(owner, key) as AnyFunction;
    patches.replace(owner, key, function (this: unknown, ...given: unknown[]) {
      note(this, given[0]);
      return Reflect.apply(original, this, given);
    });
  };
  const noteSelf = (self: unknown) => void (isCollection(self) && onIterate(self));
  /** Native serializers iterate without calling a method. */
  function noteAll(_self: unknown, root: unknown): void {
    const [all, seen] = [[root], new WeakSet<object>()];
    for (const value of all) {
      if (typeof value !== "object" || value === null || ArrayBuffer.isView(value) || seen.has(value)) continue;
      seen.add(value);
      for (const part of isCollection(value) ? value : Object.values(value)) all.push(part);
    }
  }
  for (const realm of userRealm() === globalThis ? [globalThis] : [globalThis, userRealm()]) {
    for (const { prototype } of [realm.Map, realm.Set]) {
      for (const key of Reflect.ownKeys(prototype)) if (!unorderedMembers.has(key)) hook(prototype, key, noteSelf);
      patches.interceptReads(prototype, inspect.custom, (real, self) => noteSelf(self) ?? real);
    }
    hook(realm, "structuredClone", noteAll);
  }
  hook(v8.Serializer.prototype, "writeValue", noteAll);
  return patches;
}
