/**
 * Estimates the length of a value's JSON. States are immutable and share most of their structure, so the size of the next
 * state can be derived from the parts that differ.
 */

import { isMap } from "immutable";
import { isPlainObject } from "../../../base/support/index.ts";
import { traceValue } from "./trace-values.ts";

/** Counts a comma after every item, so that sizes add up. An entry of a map counts as `"key":value,`. */
export function dataSize(value: unknown): number {
  if (value === undefined) return 0;
  if (typeof value === "string") return Buffer.byteLength(JSON.stringify(value)) + 1;
  if (typeof value !== "object" || value === null) return String(value).length + 1;
  let size = 3;
  if (Array.isArray(value)) for (const item of value) size += dataSize(item);
  else if (isPlainObject(value)) for (const name in value) size += entrySize(name, value[name]);
  else if (isMap(value)) for (const [key, item] of value) size += entrySize(key, item);
  else return dataSize(traceValue(value));
  return size;
}

/** Returns `dataSize(after) - dataSize(before)`, without visiting what they share. */
export function sizeChange(before: unknown, after: unknown): number {
  if (before === after) return 0;
  if (Array.isArray(before) && Array.isArray(after)) return listChange(before, after);
  if (isTrie(before) && isTrie(after)) return trieChange(before._root, after._root);
  if (!isPlainObject(before) || !isPlainObject(after)) return dataSize(after) - dataSize(before);
  let change = 0;
  for (const name in before) if (!Object.hasOwn(after, name)) change -= entrySize(name, before[name]);
  for (const name in after)
    change += Object.hasOwn(before, name) ? sizeChange(before[name], after[name]) : entrySize(name, after[name]);
  return change;
}

const entrySize = (key: unknown, item: unknown): number => dataSize(String(key)) + dataSize(item);

function listChange(before: readonly unknown[], after: readonly unknown[]): number {
  // A queue loses its first items.
  const dropped = Math.max(0, before.indexOf(after[0]));
  let change = 0;
  for (let at = 0; at < dropped; at++) change -= dataSize(before[at]);
  const common = Math.min(before.length - dropped, after.length);
  for (let at = 0; at < common; at++)
    if (before[dropped + at] !== after[at]) change += sizeChange(before[dropped + at], after[at]);
  for (let at = dropped + common; at < before.length; at++) change -= dataSize(before[at]);
  for (let at = common; at < after.length; at++) change += dataSize(after[at]);
  return change;
}

/** A node of the hash trie in a `persistentMap`. `immutable` has no public way to skip what two maps share. */
interface TrieNode {
  readonly nodes?: readonly (TrieNode | undefined)[];
  readonly entries?: readonly Entry[];
  readonly entry?: Entry;
}
type Entry = readonly [key: unknown, item: unknown];

const isTrie = (value: unknown): value is { readonly _root: TrieNode | undefined } => isMap(value) && "_root" in value;

function trieChange(before: TrieNode | undefined, after: TrieNode | undefined): number {
  if (before === after) return 0;
  let change = 0;
  if (before?.nodes && after?.nodes && before.nodes.length === after.nodes.length) {
    for (let at = 0; at < after.nodes.length; at++) change += trieChange(before.nodes[at], after.nodes[at]);
    return change;
  }
  const old = new Map(entriesOf(before));
  for (const [key, item] of entriesOf(after)) {
    change += old.has(key) ? sizeChange(old.get(key), item) : entrySize(key, item);
    old.delete(key);
  }
  for (const [key, item] of old) change -= entrySize(key, item);
  return change;
}

const entriesOf = (node: TrieNode | undefined): readonly Entry[] =>
  node?.nodes?.flatMap(entriesOf) ?? node?.entries ?? (node?.entry ? [node.entry] : []);
