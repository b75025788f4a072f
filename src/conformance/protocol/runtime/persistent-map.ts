/**
 * A persistent map for large state. A step must not mutate its arguments, and copying a whole store on every write
 * would take linear time.
 */
import { Map as ImmutableMap } from "immutable";

/**
 * An immutable map. `set` and `delete` return a new map in logarithmic time. Keys are strings or numbers, and the
 * iteration order is unspecified.
 */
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

/**
 * Creates a {@link PersistentMap} (default: empty) for a node's in-memory state. To store or send one, convert it to
 * entries with `[...map]`.
 *
 * @example
 * const store = persistentMap<string, number>().set("x", 1);
 * store.get("y", 0); // 0
 */
export const persistentMap = <Key, Item>(entries?: Iterable<readonly [Key, Item]>): PersistentMap<Key, Item> =>
  ImmutableMap(entries);
