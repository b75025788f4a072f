/**
 * Memoization in a caller-supplied `Map` or `WeakMap`. Only new entries are written, because a write costs more than a
 * lookup.
 */
interface Table<Key, Item> {
  get(key: Key): Item | undefined;
  set(key: Key, item: Item): unknown;
}

/** Returns the entry for `key`, computing it with `make` on first use. */
export function cached<Key, Item>(table: Table<Key, Item>, key: Key, make: () => NoInfer<Item>): Item {
  const known = table.get(key);
  if (known !== undefined) return known;
  const made = make();
  table.set(key, made);
  return made;
}
