/** Turns the text of `encode.ts` into a fresh value, made with the constructors that the user's code sees. */
import { classNameOf, errorClasses, prototypeOf } from "./classes.ts";
import { callbackMarker, type Encoded } from "./encode.ts";
import { asIterator, type Refusal, refusingMembers } from "./iterators.ts";
import { userRealm, withoutFakeClass } from "./realm.ts";

export type Json = null | boolean | number | string | readonly Json[] | Fields;
export type Fields = { readonly [key: string]: Json };

export type Tagged =
  | { readonly $: "undefined" | "callback" }
  | { readonly $: "number" | "bigint" | "ArrayBuffer" | "URL" | "URLSearchParams"; readonly value: string }
  | { readonly $: "Date"; readonly value: Json }
  | { readonly $: "Map" | "Set" | "Headers"; readonly value: readonly Json[] }
  | { readonly $: "RegExp" | "DOMException"; readonly value: readonly [string, string] }
  | { readonly $: "AbortSignal"; readonly value: boolean }
  | { readonly $: "bytes"; readonly class: string; readonly value: string }
  /** An object with a field named `$`, one without a prototype, and a plain one with a method for iteration. */
  | { readonly $: "object" | "dictionary" | "iterable"; readonly value: Fields }
  | { readonly $: "iterator"; readonly value: Readonly<Record<"items" | "result" | "members", Json>> }
  | { readonly $: "instance"; readonly class: string; readonly base?: Json; readonly value: Fields }
  | { readonly $: "Error"; readonly class: string; readonly message: string; readonly value: Fields };

/** Returns the prototype of the receiver's own copy of a class, if it has one. */
type ClassLookup = (key: string) => object | undefined;

const iterationKeys = [Symbol.iterator, Symbol.asyncIterator];

export function decode(text: Encoded, ownClass?: ClassLookup, refusal: Refusal = TypeError): unknown {
  const classOf: ClassLookup = (key) => ownClass?.(key) ?? prototypeOf(key);
  return text.includes('{"$":') ? revived(JSON.parse(text), classOf, refusal) : userRealm().JSON.parse(text);
}

function revived(json: Json, classOf: ClassLookup, refusal: Refusal): unknown {
  if (typeof json !== "object" || json === null) return json;
  const realm = userRealm();
  const revive = (part: Json) => revived(part, classOf, refusal);
  /** Defines the fields, since assignment would run setters, including that of `__proto__`. */
  function withFields(object: object, fields: Fields, hidden: readonly string[] = []): object {
    for (const [key, part] of Object.entries(fields)) {
      const enumerable = !hidden.includes(key);
      Object.defineProperty(object, key, { value: revive(part), enumerable, writable: true, configurable: true });
    }
    return object;
  }
  if (Array.isArray(json)) return realm.Array.from(json, revive);
  if (!Object.hasOwn(json, "$")) return withFields(new realm.Object(), json as Fields);
  const tagged = json as Tagged;
  switch (tagged.$) {
    case "undefined":
      return undefined;
    case "callback":
      return callbackMarker;
    case "number":
      return Number(tagged.value);
    case "bigint":
      return BigInt(tagged.value);
    case "Date":
      return withoutFakeClass(new realm.Date(revive(tagged.value) as number));
    case "Map":
      return new realm.Map(tagged.value.map(revive) as [unknown, unknown][]);
    case "Set":
      return new realm.Set(tagged.value.map(revive));
    case "Headers":
      return new Headers(tagged.value as [string, string][]);
    case "RegExp":
      return new realm.RegExp(...tagged.value);
    case "DOMException":
      return new DOMException(...tagged.value);
    case "URL":
      return new URL(tagged.value);
    case "URLSearchParams":
      return new URLSearchParams(tagged.value);
    case "AbortSignal":
      return tagged.value ? AbortSignal.abort() : new AbortController().signal;
    case "ArrayBuffer":
      return bufferOf(tagged.value);
    case "bytes":
      if (tagged.class === "Buffer") return Buffer.from(bufferOf(tagged.value));
      return new realm[tagged.class as "Uint8Array"](bufferOf(tagged.value));
    case "object":
      return withFields(new realm.Object(), tagged.value);
    case "dictionary":
      return withFields(Object.create(null), tagged.value);
    case "iterable":
      return refusingMembers(withFields(new realm.Object(), tagged.value), iterationKeys, refusal);
    case "iterator": {
      const { items, result, members } = tagged.value;
      const iterator = asIterator(revive(items) as unknown[], refusal, revive(result));
      return refusingMembers(iterator, members as string[], refusal);
    }
    case "instance": {
      const object = tagged.base === undefined ? new realm.Object() : (revive(tagged.base) as object);
      const prototype = classOf(tagged.class);
      return withFields(prototype ? Object.setPrototypeOf(object, prototype) : object, tagged.value);
    }
    case "Error":
      return withFields(errorOf(tagged.class, tagged.message, classOf), tagged.value, ["cause", "errors"]);
  }
}

const bufferOf = (hex: string): ArrayBuffer => userRealm().Uint8Array.from(Buffer.from(hex, "hex")).buffer;

function errorOf(key: string, message: string, classOf: ClassLookup): Error {
  const realm = userRealm();
  const error = new realm.Error(message);
  const standard = errorClasses.find((name) => name === key);
  const prototype = standard ? realm[standard].prototype : classOf(key);
  if (prototype) Object.setPrototypeOf(error, prototype);
  else error.name = classNameOf(key);
  // The stack of a copy would show only Lockstep, and would differ between a step and its replay.
  return Object.defineProperty(error, "stack", { value: `${classNameOf(key)}: ${message}`, writable: true });
}
