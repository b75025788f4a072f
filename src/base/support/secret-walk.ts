/** Masks the texts in a graph of objects, which may have cycles and any depth. */

import { isDate, isError, isNativeMap, isNativeSet, isUint8Array, tagOf } from "./built-in-values.ts";
import { cached } from "./cached.ts";

export interface WalkRules {
  /** Masks a string or a key. */
  readonly mask: (text: string) => string;
  /** Masks a message, which is never one of Lockstep's own names. */
  readonly maskMessage: (text: string) => string;
  /** How a console prints an object. */
  readonly inspect: (value: object) => string;
  /** The names of the fields that stay as they are. */
  readonly kept: readonly PropertyKey[];
}

type Field = readonly [key: string | symbol, descriptor: PropertyDescriptor];

/** How much of a `Buffer` is searched. A console prints only its start. */
const maxBytes = 2 ** 20;

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;
const isCollection = (value: object) => isNativeMap(value) || isNativeSet(value);
const changesInPlace = (value: object): boolean => isError(value) && !Object.isFrozen(value);

/** What an object shows beyond its fields, as a `URL`, `Headers` or a `Buffer` does. */
function hiddenTextOf(value: object, inspect: WalkRules["inspect"]): string | undefined {
  if (isUint8Array(value)) return new TextDecoder().decode(value.subarray(0, maxBytes));
  if (Array.isArray(value) || ArrayBuffer.isView(value) || isError(value) || isCollection(value) || isDate(value))
    return undefined;
  try {
    return tagOf(value) !== "Object" || Symbol.for("nodejs.util.inspect.custom") in value ? inspect(value) : undefined;
  } catch {
    // What cannot be printed shows nothing.
    return undefined;
  }
}

function fieldsOf(value: object): readonly Field[] {
  if (ArrayBuffer.isView(value)) return [];
  const fields = Reflect.ownKeys(value).map((key): Field => [key, Reflect.getOwnPropertyDescriptor(value, key) ?? {}]);
  if (!isError(value)) return fields;
  // Newer versions of V8 define `stack` as an accessor, and so does a `DOMException` its `message`.
  const computed = (["stack", "message"] as const).filter(
    (key) => !fields.some(([own, one]) => own === key && "value" in one),
  );
  return [...fields, ...computed.map((key): Field => [key, { value: value[key], writable: true, configurable: true }])];
}

/** An error changes in place. Any other object is copied if it leads to a secret, or replaced by its text if that hides one. */
export function maskedGraph(root: unknown, rules: WalkRules): unknown {
  const texts = new Map<string, string>();
  const mask = (text: string) => cached(texts, text, () => rules.mask(text));
  const keyIn = (value: object, key: string | symbol) =>
    typeof key === "string" && !Array.isArray(value) ? mask(key) : key;
  const isKept = (value: object, key: string | symbol) => rules.kept.includes(key) && !isError(value);
  const replacements = new Map<object, unknown>();
  const masked = (value: unknown) =>
    typeof value === "string" ? mask(value) : isObject(value) ? (replacements.get(value) ?? value) : value;

  const maskedField = (key: string | symbol, value: unknown) =>
    key === "message" && typeof value === "string" ? rules.maskMessage(value) : masked(value);

  // Both loops also visit the entries that they add.
  const holders = new Map<object, object[]>(isObject(root) ? [[root, []]] : []);
  const changed = new Set<object>();
  for (const value of holders.keys()) {
    const hidden = hiddenTextOf(value, rules.inspect);
    if (hidden !== undefined && mask(hidden) !== hidden) {
      replacements.set(value, mask(hidden));
      changed.add(value);
      continue;
    }
    const visit = (part: unknown, key: string | symbol = "") => {
      if (isObject(part)) cached(holders, part, () => []).push(value);
      else if (typeof part === "string" && maskedField(key, part) !== part) changed.add(value);
    };
    if (isNativeMap(value)) for (const entry of value) for (const part of entry) visit(part);
    else if (isNativeSet(value)) for (const item of value) visit(item);
    else
      for (const [key, field] of fieldsOf(value)) {
        if (keyIn(value, key) !== key) changed.add(value);
        if (!isKept(value, key)) visit(field.value, key);
      }
  }
  for (const value of changed)
    if (!changesInPlace(value)) for (const holder of holders.get(value)!) changed.add(holder);

  const copied = [...changed].filter((value) => !replacements.has(value));
  for (const value of copied) replacements.set(value, changesInPlace(value) ? value : emptyCopyOf(value));
  for (const value of copied) {
    const copy = replacements.get(value) as object;
    if (isNativeMap(value)) for (const [key, item] of value) (copy as typeof value).set(masked(key), masked(item));
    else if (isNativeSet(value)) for (const item of value) (copy as typeof value).add(masked(item));
    else
      for (const [key, field] of fieldsOf(value)) {
        const name = keyIn(value, key);
        if (name !== key) Reflect.deleteProperty(copy, key);
        const isMasked = "value" in field && !isKept(value, key);
        Reflect.defineProperty(copy, name, isMasked ? { ...field, value: maskedField(key, field.value) } : field);
      }
  }
  return masked(root);
}

function emptyCopyOf(value: object): object {
  if (isCollection(value)) return isNativeMap(value) ? new Map() : new Set();
  return Array.isArray(value) ? [] : Object.create(Object.getPrototypeOf(value));
}
