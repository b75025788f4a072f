/**
 * Skips the parts that a large collection shares with an earlier version of itself. Immutable stores a collection as a
 * tree, and an update copies only one path. Its API does not show that, so these functions read its private fields.
 */
import type { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";

/** A collection up to this size is as cheap to traverse in full. */
export const maxSmallSize = 32;

const bitsPerLevel = 5;

interface ListNode {
  /** Items in a leaf, and otherwise nodes. */
  readonly array: readonly unknown[];
}

/** The items have the indexes from `_origin` up to `_capacity`. The last leaf is `_tail`, outside the tree. */
interface ListTree {
  readonly _origin: number;
  readonly _capacity: number;
  readonly _level: number;
  readonly _root?: ListNode;
  readonly _tail?: ListNode;
}

type Entry = readonly [key: unknown, value: unknown];

interface HashNode {
  readonly nodes?: readonly (HashNode | undefined)[];
  readonly entries?: readonly Entry[];
  readonly entry?: Entry;
}

type Keyed<Key, Item> = ImmutableMap<Key, Item> | ImmutableSet<Key>;

const treeOf = (list: List<unknown>) => list as unknown as ListTree;

const rootOf = (keyed: object): HashNode | undefined =>
  (("_map" in keyed ? keyed._map : keyed) as { readonly _root?: HashNode })._root;

const entriesOf = (node: HashNode | undefined): readonly Entry[] =>
  node?.entry ? [node.entry] : (node?.entries ?? []);

function nodeAt({ _root, _level }: ListTree, index: number, wanted: number): ListNode | undefined {
  let node = _root;
  for (let level = _level; level > wanted; level -= bitsPerLevel)
    node = node?.array[(index >>> level) % 2 ** bitsPerLevel] as ListNode | undefined;
  return node;
}

/** Returns a number of leading items that are identical in both lists. Later items may be identical too. */
export function sharedPrefix(one: List<unknown>, other: List<unknown>): number {
  const [left, right] = [treeOf(one), treeOf(other)];
  if (left._origin !== right._origin) return 0;
  const end = Math.min(left._capacity, right._capacity);
  let index = 0;
  for (let level = Math.min(left._level, right._level); level >= 0; level -= bitsPerLevel) {
    const width = 2 ** (level + bitsPerLevel);
    while (index + width < end && nodeAt(left, index, level) === nodeAt(right, index, level)) index += width;
  }
  return Math.max(0, index - left._origin);
}

/** Returns all keys at which two maps or two sets differ. There may be others among them, and repeats. */
export function unsharedKeys<Key, Item>(one: Keyed<Key, Item>, other: Keyed<Key, Item>): readonly Key[] {
  const keys: Key[] = [];
  const visit = (left: HashNode | undefined, right: HashNode | undefined): void => {
    if (left === right) return;
    for (const [key] of entriesOf(left)) keys.push(key as Key);
    for (const [key] of entriesOf(right)) keys.push(key as Key);
    const children = Math.max(left?.nodes?.length ?? 0, right?.nodes?.length ?? 0);
    for (let at = 0; at < children; at++) visit(left?.nodes?.[at], right?.nodes?.[at]);
  };
  visit(rootOf(one), rootOf(other));
  return keys;
}

/**
 * Returns true only if all items pass `test`. Skips the nodes in `passed`, and adds those that pass. A slice may still
 * store items outside its ends, so false proves nothing.
 */
export function allItemsPass<Item>(list: List<Item>, passed: WeakSet<object>, test: (item: Item) => boolean): boolean {
  const visit = (node: ListNode | undefined, level: number): boolean => {
    if (!node || passed.has(node)) return true;
    for (const part of node.array)
      if (level > 0 ? !visit(part as ListNode, level - bitsPerLevel) : part !== undefined && !test(part as Item))
        return false;
    passed.add(node);
    return true;
  };
  const { _root, _level, _tail } = treeOf(list);
  return visit(_root, _level) && visit(_tail, 0);
}

/** The same for the entries of a map or the items of a set. */
export function allEntriesPass<Key, Item>(
  keyed: Keyed<Key, Item>,
  passed: WeakSet<object>,
  test: (key: Key, item: Item) => boolean,
): boolean {
  const visit = (node: HashNode | undefined): boolean => {
    if (!node || passed.has(node)) return true;
    const passes = node.nodes?.every(visit) ?? entriesOf(node).every(([key, item]) => test(key as Key, item as Item));
    if (passes) passed.add(node);
    return passes;
  };
  return visit(rootOf(keyed));
}

/** Returns a function that sums a number for each entry of a map or set, modulo 2⁵². It remembers the sum of each node. */
export function entrySummer<Key, Item>(
  numberOf: (key: Key, item: Item) => number,
): (keyed: Keyed<Key, Item>) => number {
  const modulus = 2 ** 52;
  const sums = new WeakMap<HashNode, number>();
  const visit = (node: HashNode | undefined): number => {
    if (!node) return 0;
    let sum = sums.get(node);
    if (sum !== undefined) return sum;
    sum = 0;
    for (const child of node.nodes ?? []) sum = (sum + visit(child)) % modulus;
    for (const [key, item] of entriesOf(node)) sum = (sum + (numberOf(key as Key, item as Item) % modulus)) % modulus;
    sums.set(node, sum);
    return sum;
  };
  return (keyed) => visit(rootOf(keyed));
}
