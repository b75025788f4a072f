/**
 * Serializes data with everything that code can observe but `canonicalText` omits: the order of keys and members,
 * `undefined` fields, holes, -0, prototypes, symbol keys, and aliasing.
 */
import { isNativeMap, isNativeSet, isPlainObject } from "../../../base/support/index.ts";
import { isPersistentMap } from "../../protocol/runtime/index.ts";

interface ExactOptions {
  /** Whether to record aliasing (default true). */
  readonly aliases?: boolean;
  /** Objects that the code also holds outside its state, and so can recognise with `===`. */
  readonly constants?: ReadonlyMap<object, number> | undefined;
}

/** The JSON that a child program wrote for an object, where `JSON.parse` has lost some of it. */
export const sourceTexts = new WeakMap<object, string>();

/** `canonicalText` rejects deeper data. */
const maxDepth = 110;

const isSimpleName = (key: string | symbol): key is string => typeof key === "string" && /^[\w$]+$/.test(key);

/** Never throws for non-plain data; rejecting that is left to `canonicalText`. */
export function exactText(data: unknown, { aliases = true, constants }: ExactOptions = {}): string {
  const seen = new Map<object, number>();
  let depth = 0;

  function textOf(value: unknown): string {
    if (typeof value === "string") return /[^ !#-[\]-~]/.test(value) ? JSON.stringify(value) : `"${value}"`;
    if (typeof value === "bigint") return `${value}n`;
    if (typeof value === "function") return "function";
    if (typeof value !== "object" || value === null) return Object.is(value, -0) ? "-0" : String(value);
    const earlier = seen.get(value);
    if (earlier !== undefined) return `<same as object ${earlier}>`;
    if (depth > maxDepth) return "…";
    seen.set(value, seen.size + 1);
    depth++;
    const text = sourceTexts.get(value) ?? objectText(value);
    depth--;
    if (!aliases) seen.delete(value);
    const constant = constants?.get(value);
    return constant === undefined ? text : `<constant ${constant}> ${text}`;
  }

  function objectText(value: object): string {
    if (Array.isArray(value)) return arrayText(value);
    if (isPlainObject(value))
      return `${Object.getPrototypeOf(value) === null ? "<no prototype> " : ""}${plainText(value)}`;
    const name = value.constructor?.name;
    if (isPersistentMap(value)) return `Immutable.${name} {${entriesText(value)}}`;
    if (isNativeMap(value)) return `${name} {${entriesText(value)}}${extrasText(value, Reflect.ownKeys(value))}`;
    if (isNativeSet(value)) return `${name} {${itemsText(value)}}${extrasText(value, Reflect.ownKeys(value))}`;
    if (ArrayBuffer.isView(value)) return `${name} [${itemsText(Array.from(value as Uint8Array))}]`;
    const { toJSON } = value as { readonly toJSON?: unknown };
    return typeof toJSON === "function" ? `${name} ${textOf(toJSON.call(value))}` : `<${name}>`;
  }

  function arrayText(array: readonly unknown[]): string {
    let text = "";
    let present = 0;
    for (let at = 0; at < array.length; at++) {
      const isPresent = at in array;
      if (isPresent) present++;
      text += `${at === 0 ? "" : ", "}${isPresent ? textOf(array[at]) : "<empty>"}`;
    }
    // The indices come first, then `length`.
    return `[${text}]${extrasText(array, Reflect.ownKeys(array).slice(present + 1))}`;
  }

  function fieldsText(value: object, keys = Reflect.ownKeys(value), isEnumerable = false): string {
    let text = "";
    for (const key of keys) {
      const name = isSimpleName(key) ? key : `[${textOf(key)}]`;
      const hidden = isEnumerable || Object.prototype.propertyIsEnumerable.call(value, key) ? "" : "<hidden> ";
      text += `${text === "" ? "" : ", "}${hidden}${name}: ${textOf(value[key as keyof object])}`;
    }
    return text === "" ? "{}" : `{ ${text} }`;
  }

  /** `Reflect.ownKeys` is slow, and almost every object has only enumerable string keys. */
  function plainText(value: object): string {
    const keys = Object.keys(value);
    const isOrdinary =
      Object.getOwnPropertyNames(value).length === keys.length && Object.getOwnPropertySymbols(value).length === 0;
    return isOrdinary ? fieldsText(value, keys, true) : fieldsText(value);
  }

  const extrasText = (value: object, keys: (string | symbol)[]) =>
    keys.length === 0 ? "" : ` ${fieldsText(value, keys)}`;
  const itemsText = (items: Iterable<unknown>) => Array.from(items, textOf).join(", ");
  const entriesText = (entries: Iterable<[unknown, unknown]>) =>
    Array.from(entries, ([key, item]) => `${textOf(key)}: ${textOf(item)}`).join(", ");

  return textOf(data);
}
