/** Memoisation in a `Map` or `WeakMap` of the caller. It writes only what is new: writing costs more than looking up. */
interface Table<Key, Item> {
  get(key: Key): Item | undefined;
  set(key: Key, item: Item): unknown;
}

/** What the table has for the key, which is made the first time. */
export function cached<Key, Item>(table: Table<Key, Item>, key: Key, make: () => NoInfer<Item>): Item {
  const known = table.get(key);
  if (known !== undefined) return known;
  const made = make();
  table.set(key, made);
  return made;
}
