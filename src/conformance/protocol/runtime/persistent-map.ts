/** For what grows in a state: a step may not change its arguments, and to copy a store for each write takes ever longer. */
import { Map as ImmutableMap } from "immutable";

/** A map that never changes. `set` and `delete` return another one, in logarithmic time. Keys are texts or numbers, in no order. */
export interface PersistentMap<Key, Item> extends Iterable<[Key, Item]> {
  readonly size: number;
  get(key: Key): Item | undefined;
  get<Otherwise>(key: Key, otherwise: Otherwise): Item | Otherwise;
  has(key: Key): boolean;
  set(key: Key, item: Item): PersistentMap<Key, Item>;
  delete(key: Key): PersistentMap<Key, Item>;
  keys(): IterableIterator<Key>;
  values(): IterableIterator<Item>;
  map<Other>(change: (item: Item, key: Key) => Other): PersistentMap<Key, Other>;
  filter(stays: (item: Item, key: Key) => boolean): PersistentMap<Key, Item>;
  some(holds: (item: Item, key: Key) => boolean): boolean;
  every(holds: (item: Item, key: Key) => boolean): boolean;
  findKey(holds: (item: Item, key: Key) => boolean): Key | undefined;
}

/** For the memory of a node. Its disk and its messages take the entries: `[...map]`. */
export const persistentMap = <Key, Item>(entries?: Iterable<readonly [Key, Item]>): PersistentMap<Key, Item> =>
  ImmutableMap(entries);
