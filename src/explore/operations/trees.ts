/** The form in which outcomes are compared: data without classes, in which some lists have no order. */

import { types } from "node:util";
import { tagOf } from "../../base/support/index.ts";
import { isModule, variablesOf } from "../../instrumentation/interception/index.ts";
import { isNative } from "../../instrumentation/javascript/index.ts";
import { type AnyFunction, attempt, describeValue, encode, type Runtime } from "../runtime/index.ts";

export type Leaf = string | number | boolean | null;
export type Fields = ReadonlyMap<string, Tree>;
export type Tree = Leaf | Fields | List;

export class List {
  readonly items: readonly Tree[];
  readonly isOrdered: boolean;

  constructor(items: readonly Tree[], isOrdered: boolean) {
    this.items = items;
    this.isOrdered = isOrdered;
  }
}

export const isFields = (tree: Tree | undefined): tree is Fields => tree instanceof Map;

/** Equal for two trees exactly if they have the same data. `rewrite` is applied to the text of each key and leaf. */
export function keyOf(tree: Tree, rewrite: (text: string) => string = (text) => text): string {
  if (isFields(tree))
    return `{${Array.from(tree, ([key, part]) => `${keyOf(key, rewrite)}:${keyOf(part, rewrite)}`).sort()}}`;
  if (!(tree instanceof List)) return rewrite(JSON.stringify(tree));
  const items = tree.items.map((item) => keyOf(item, rewrite));
  return `[${tree.isOrdered ? items : items.sort()}]`;
}

export const fieldText = (key: string, text: string): string => `${/^[\w$]+$/.test(key) ? key : textOf(key)}: ${text}`;

/** As JavaScript writes it. */
export function textOf(tree: Tree): string {
  if (tree instanceof List) return `[${tree.items.map(textOf).join(", ")}]`;
  if (!isFields(tree)) return JSON.stringify(tree);
  const fields = Array.from(tree, ([key, part]) => fieldText(key, textOf(part)));
  return fields.length === 0 ? "{}" : `{ ${fields.join(", ")} }`;
}

/** Includes the keys. */
export function leavesOf(tree: Tree): readonly Leaf[] {
  if (isFields(tree)) return [...tree].flatMap(([key, part]) => [key, ...leavesOf(part)]);
  return tree instanceof List ? tree.items.flatMap(leavesOf) : [tree];
}

/** The tree of JSON data, whose arrays are ordered. Applications keep JSON in strings too, so those are parsed. */
export function treeOfJson(json: unknown): Tree {
  const parsed = typeof json === "string" && /^[[{]/.test(json) ? attempt((): unknown => JSON.parse(json)) : undefined;
  if (parsed?.ok) return treeOfJson(parsed.value);
  if (Array.isArray(json)) return new List(Array.from(json, treeOfJson), true);
  if (typeof json !== "object" || json === null) return json as Leaf;
  return new Map(Object.entries(json).map(([key, part]) => [key, treeOfJson(part)]));
}

const keyText = (key: unknown): string => {
  const text = typeof key === "string" ? undefined : attempt(() => describeValue(encode(key)));
  return text?.ok ? text.value : String(key);
};

const opaqueTags = /Weak|Generator|Iterator|Promise|Stream/;

/**
 * The tree of an object store or of a result, with its private fields and the variables of its functions. Arrays are not
 * ordered. `onUnreadable` gets the path of each part that cannot be inspected.
 */
export function treeOfValue(
  root: unknown,
  name: string,
  { inspector, sharedScopes }: Runtime,
  onUnreadable: (path: string) => void,
): Tree {
  const above = new Set<unknown>();
  const weakMaps = sharedScopes.flatMap((scope) => [...scope.weakCollections]).filter(types.isWeakMap);

  function capturedBy(fn: AnyFunction): (readonly [string, unknown])[] {
    if (!inspector || isNative(fn)) return [];
    return variablesOf(fn, inspector.internalsOf(fn).scopes).map(({ name, value }) => [name, value]);
  }

  function partsOf(object: object): (readonly [string, unknown])[] {
    const own = Object.entries(Object.getOwnPropertyDescriptors(object));
    const isInstance = (Object.getPrototypeOf(object)?.constructor?.name ?? "Object") !== "Object";
    const functions = own.flatMap(([, { value, get }]) => [value, get].filter((one) => typeof one === "function"));
    return [
      ...functions.flatMap(capturedBy),
      ...(types.isMap(object) ? Array.from(object, ([key, item]) => [keyText(key), item] as const) : []),
      ...own.flatMap(([key, { value }]) =>
        key === "stack" && types.isNativeError(object) ? [] : [[key, value] as const],
      ),
      ...((isInstance && inspector?.privateFieldsOf(object)) || []),
      // Compilers keep private fields in such maps.
      ...[...new Set(weakMaps)].flatMap((map, at) => (map.has(object) ? [[`#${at}`, map.get(object)] as const] : [])),
    ].filter(([, part]) => part !== undefined && typeof part !== "function" && !isModule(part) && !above.has(part));
  }

  function read(value: unknown, path: string): Tree {
    if (typeof value === "string" || typeof value === "boolean" || Number.isFinite(value)) return treeOfJson(value);
    if (value === undefined || value === null || typeof value === "function" || above.has(value)) return null;
    if (typeof value !== "object") return String(value);
    if (types.isDate(value)) return value.toJSON();
    if (types.isProxy(value) || opaqueTags.test(tagOf(value))) {
      onUnreadable(path);
      return null;
    }
    if (ArrayBuffer.isView(value)) return Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString("hex");
    const isList = Array.isArray(value) || types.isSet(value);
    if (!isList && !/^(?:Object|Map|Error)$/.test(tagOf(value))) return keyText(value);
    above.add(value);
    const tree = isList
      ? new List(
          Array.from(value, (item) => read(item, path)),
          false,
        )
      : new Map(partsOf(value).map(([key, part]) => [key, read(part, `${path}.${key}`)]));
    above.delete(value);
    return tree;
  }

  try {
    return read(root, name);
  } finally {
    inspector?.releaseObjects();
  }
}
