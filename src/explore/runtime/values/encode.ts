/**
 * Encodes the values that pass between nodes and stores as text, which copies them and makes them comparable. JSON data is its
 * own JSON text. Anything else is an object with a `$` tag; `decode.ts` has the list.
 */

import { types } from "node:util";
import { tagOf } from "../../../base/support/index.ts";
import { NodeError } from "../errors/node-error.ts";
import { classKey, errorClasses, isPlainPrototype } from "./classes.ts";
import { IteratorContents } from "./iterators.ts";

export type Encoded = string;

/** The handles of stores and nodes, with their names. A handle appears to have every method. */
export const handleNames = new WeakMap<object, string>();

/** Stands for a function among the arguments of a store's method. The function itself stays in the node. */
export const callbackMarker = Symbol("callback");

/** Whether encoded arguments include `callbackMarker`. In a string, the quotes would be escaped. */
export const hasCallback = (args: Encoded): boolean => /[[,]\{"\$":"callback"\}/.test(args);

const maxDepth = 500;
/** Built-in objects whose contents cannot be read at once. */
const opaqueTags =
  /^(?:Promise|Weak\w+|(?:Async)?Generator|.* Iterator|Iterator Helper|Response|Request|Blob|File|FormData|\w+Stream|CryptoKey|KeyObject)$/;

const tagged = (tag: string, value: string): string => `{"$":"${tag}","value":${value}}`;

/** Throws a `NodeError` for what cannot be copied, such as a function, a promise or a cycle. */
export const encode = (value: unknown): Encoded => new Encoder().text(value);

/** Encodes a thrown value. One that cannot be copied is replaced by the error that says so. */
export function encodeThrown(error: unknown): Encoded {
  try {
    return encode(error);
  } catch (problem) {
    return encode(new Error(`the thrown value cannot be copied: ${(problem as Error).message}`));
  }
}

/** Encodes a value if its copy cannot be told from it: it contains no errors, instances or functions. */
export function encodeData(value: unknown): Encoded | undefined {
  const encoder = new Encoder(true);
  try {
    return encoder.text(value);
  } catch {
    return undefined;
  }
}

class Encoder {
  readonly #above: object[] = [];
  readonly #path: string[] = [];
  readonly #isExact: boolean;

  constructor(isExact = false) {
    this.#isExact = isExact;
  }

  text(value: unknown): string {
    switch (typeof value) {
      case "string":
      case "boolean":
        return JSON.stringify(value);
      case "number":
        if (Object.is(value, -0)) return tagged("number", '"-0"');
        return Number.isFinite(value) ? String(value) : tagged("number", `"${value}"`);
      case "undefined":
        return '{"$":"undefined"}';
      case "bigint":
        return tagged("bigint", `"${value}"`);
      case "object":
        return value === null ? "null" : this.#nested(value);
      default:
        return value === callbackMarker ? '{"$":"callback"}' : this.#refuse(`a ${typeof value}`);
    }
  }

  #refuse(what: string): never {
    const where = this.#path.length === 0 ? "" : ` (in ${this.#path.slice(0, 8).join("")})`;
    throw new NodeError("value", `${what}${where} cannot be copied`);
  }

  #nested(value: object): string {
    if (handleNames.has(value)) this.#refuse(`the handle of ${handleNames.get(value)}`);
    if (this.#above.includes(value)) this.#refuse("an object that contains itself");
    if (this.#above.length > maxDepth) this.#refuse(`a value nested more than ${maxDepth} levels deep`);
    this.#above.push(value);
    const text = this.#object(value);
    this.#above.pop();
    return text;
  }

  #part(step: string, value: unknown): string {
    this.#path.push(step);
    const text = this.text(value);
    this.#path.pop();
    return text;
  }

  #items(items: Iterable<unknown>): string {
    return `[${Array.from(items, (item, at) => this.#part(`[${at}]`, item)).join(",")}]`;
  }

  #fields(value: object, keys = Object.keys(value)): string {
    if (this.#isExact && !hasOnlyDataFields(value)) this.#refuse("an object with hidden fields");
    return `{${keys.map((key) => `${JSON.stringify(key)}:${this.#part(`.${key}`, Reflect.get(value, key))}`).join(",")}}`;
  }

  #object(value: object): string {
    const prototype = Object.getPrototypeOf(value) as object | null;
    if (isPlainPrototype(prototype)) {
      if (Symbol.iterator in value || Symbol.asyncIterator in value) return tagged("iterable", this.#fields(value));
      if (prototype === null) return tagged("dictionary", this.#fields(value));
      return Object.hasOwn(value, "$") ? tagged("object", this.#fields(value)) : this.#fields(value);
    }
    if (value instanceof IteratorContents) return tagged("iterator", this.#fields(value));
    if (types.isNativeError(value) || tagOf(value) === "DOMException") return this.#error(value as Error);
    const name = prototype!.constructor?.name;
    const builtIn = this.#builtIn(value);
    // A view of a Buffer's pool and an array's indices are not fields.
    const keys = ArrayBuffer.isView(value) ? [] : Object.keys(value);
    const extra = Array.isArray(value) ? keys.filter((key) => !/^\d+$/.test(key)) : keys;
    const isStandard = name === tagOf(value) || Buffer.isBuffer(value);
    if (builtIn !== undefined && isStandard && extra.length === 0) return builtIn;
    if (this.#isExact) this.#refuse("an instance of a class");
    if (opaqueTags.test(tagOf(value))) this.#refuse(`a ${tagOf(value)}`);
    const base = builtIn === undefined ? "" : `"base":${builtIn},`;
    return `{"$":"instance","class":${JSON.stringify(classKey(prototype!))},${base}"value":${this.#fields(value, extra)}}`;
  }

  #builtIn(value: object): string | undefined {
    if (Array.isArray(value)) return this.#items(value);
    if (types.isDate(value)) return tagged("Date", this.text(value.getTime()));
    if (types.isMap(value)) return tagged("Map", this.#items(Map.prototype.entries.call(value)));
    if (types.isSet(value)) return tagged("Set", this.#items(Set.prototype.values.call(value)));
    if (types.isRegExp(value)) return tagged("RegExp", JSON.stringify([value.source, value.flags]));
    if (types.isAnyArrayBuffer(value)) return tagged("ArrayBuffer", `"${Buffer.from(value).toString("hex")}"`);
    const tag = tagOf(value);
    if (ArrayBuffer.isView(value)) {
      const bytes = Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString("hex");
      return `{"$":"bytes","class":"${Buffer.isBuffer(value) ? "Buffer" : tag}","value":"${bytes}"}`;
    }
    if (tag === "URL" || tag === "URLSearchParams") return tagged(tag, JSON.stringify(String(value)));
    if (tag === "Headers") return tagged(tag, this.#items(value as Iterable<unknown>));
    if (tag === "AbortSignal" && !this.#isExact) return tagged(tag, String((value as AbortSignal).aborted));
    return undefined;
  }

  /** Errors often refer to sockets and callbacks, so fields that cannot be copied are left out. The stack is left out too. */
  #error(error: Error): string {
    if (this.#isExact) this.#refuse("an error");
    const message = JSON.stringify(String(error.message));
    if (tagOf(error) === "DOMException") return tagged("DOMException", `[${message},${JSON.stringify(error.name)}]`);
    const prototype = Object.getPrototypeOf(error) as object;
    const name = prototype.constructor?.name;
    const isStandard = errorClasses.some((one) => one === name) && Object.hasOwn(prototype, "message");
    const [depth, length] = [this.#above.length, this.#path.length];
    const fields = Object.getOwnPropertyNames(error).flatMap((key) => {
      if (key === "stack" || key === "message") return [];
      try {
        return `${JSON.stringify(key)}:${this.text(Reflect.get(error, key))}`;
      } catch {
        [this.#above.length, this.#path.length] = [depth, length];
        return [];
      }
    });
    const key = JSON.stringify(isStandard ? name : classKey(prototype));
    return `{"$":"Error","class":${key},"message":${message},"value":{${fields.join(",")}}}`;
  }
}

const hasOnlyDataFields = (value: object): boolean =>
  Reflect.ownKeys(value).every((key) => {
    const descriptor = Reflect.getOwnPropertyDescriptor(value, key)!;
    return typeof key === "string" && descriptor.enumerable && "value" in descriptor;
  });
