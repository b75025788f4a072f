/**
 * States, inputs and what is on a disk are plain data. Their text is the same however they are written: in whatever order the
 * fields stand, and whether one that is undefined is there or not. So code that goes round for ever has finitely many states.
 */
import type { Map as ImmutableMap } from "immutable";

/** What the code does wrong before anybody asks the model; `details` show the call, a line for each. */
export class Complaint extends Error {
  override readonly name = "Complaint";
  readonly details: readonly string[];

  constructor(message: string, details: readonly string[] = []) {
    super(message);
    this.details = details;
  }
}

/** The code is not a pure function, so nothing that was found with it can be trusted. */
export class NoFunction extends Complaint {}

/** What the code of a node throws when it is called. A program that plays it complains by itself, with what it was asked. */
export const complaintOf = (node: string, thrown: unknown, call: string): Complaint =>
  thrown instanceof Complaint
    ? new Complaint(`${node}: ${thrown.message}`, thrown.details)
    : new Complaint(`${node} throws ${String(thrown)}`, [`call   ${call}`]);

/** Deeper than any data, but for what contains itself. */
const mostDepth = 100;

/** Most texts are names, for which `JSON.stringify` takes long. */
const needsEscape = /[^ !#-[\]-~]/;

/** Where something lies in data: written out only for a complaint. */
type Place = string | { readonly within: Place; readonly at: unknown };

/** "`log.0.lock` in what `recover` returns". */
function placeText(place: Place): string {
  const path: string[] = [];
  let outer = place;
  for (; typeof outer !== "string"; outer = outer.within) path.unshift(String(outer.at));
  const shown = path.length > maxPathLength ? `${path.slice(0, maxPathLength).join(".")}…` : path.join(".");
  return path.length === 0 ? outer : `\`${shown}\` in ${outer}`;
}

const maxPathLength = 8;

/** Throws if `result` is a promise or a generator, which would count as true or be dropped. `what`: "what `step` returns". */
export function refuseDeferred(result: unknown, what: string): void {
  if (typeof result !== "object" || result === null) return;
  const { then, [Symbol.toStringTag]: tag } = result as { then?: unknown; [Symbol.toStringTag]?: unknown };
  const isPromise = typeof then === "function";
  if (!isPromise && tag !== "Generator" && tag !== "AsyncGenerator") return;
  // The complaint reports the cause; a later rejection must not end the process.
  if (isPromise) then.call(result, undefined, () => {});
  throw new Complaint(`${what} is a ${isPromise ? "promise" : "generator"}: the function must be synchronous`, [
    'see    "When there is no such core" in docs/your-code.md',
  ]);
}

/** Equal for equal data, different for different; `what` it is, for the complaint about what is no data. */
export const dataText = (data: unknown, what: string): string => textOf(data, what, 0);

/** Fields, entries of maps and members of sets are sorted by their texts. */
function textOf(data: unknown, place: Place, depth: number): string {
  switch (typeof data) {
    case "string":
      return needsEscape.test(data) ? JSON.stringify(data) : `"${data}"`;
    case "number":
      return String(data + 0);
    case "bigint":
      return `${data}n`;
    case "boolean":
    case "undefined":
      return String(data);
    case "object":
      return data === null ? "null" : objectText(data, place, depth + 1);
    default:
      throw new Complaint(`${placeText(place)} is a ${typeof data}, and no plain data`);
  }
}

function objectText(data: object, place: Place, depth: number): string {
  if (depth > mostDepth) throw new Complaint(`${placeText(place)} contains itself, and is no plain data`);
  const text = (item: unknown, at: unknown) => textOf(item, { within: place, at }, depth);
  const listed = (texts: readonly string[]) => texts.toSorted().join(", ");
  if (Array.isArray(data)) return `[${data.map(text).join(", ")}]`;
  if (isPlain(data)) return fieldsText(data, place, depth);
  if (data instanceof Set) return `Set {${listed([...data].map(text))}}`;
  if (data instanceof Map || isPersistentMap(data))
    return `Map {${listed([...data].map(([key, item]) => `${text(key, "key")}: ${text(item, key)}`))}}`;
  if ("then" in data || "next" in data) refuseDeferred(data, placeText(place));
  return instanceText(data, place, depth);
}

function fieldsText(data: object, place: Place, depth: number): string {
  const names = Object.keys(data);
  let fields = "";
  for (const name of sorted(names)) {
    const item = (data as { readonly [name: string]: unknown })[name];
    if (item !== undefined)
      fields += `${fields === "" ? "" : ", "}${name}: ${textOf(item, { within: place, at: name }, depth)}`;
  }
  return fields === "" ? "{}" : `{ ${fields} }`;
}

/** In place. Of a few names, insertion sort is done before the built-in one has begun. */
function sorted(names: string[]): readonly string[] {
  if (names.length > 24) return names.sort();
  for (let next = 1; next < names.length; next++) {
    const name = names[next]!;
    let at = next;
    for (; at > 0 && names[at - 1]! > name; at--) names[at] = names[at - 1]!;
    names[at] = name;
  }
  return names;
}

/** Whatever realm it comes from: test runners have several. */
export function isPlain(data: object): boolean {
  const prototype = Object.getPrototypeOf(data) as object | null;
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null;
}

/**
 * Ours, or one of anybody's copy of `immutable`. Its `toJSON` does not tell all that it holds: it makes texts of the keys, and
 * leaves some out.
 */
export const isPersistentMap = (data: object): data is ImmutableMap<unknown, unknown> =>
  "@@__IMMUTABLE_MAP__@@" in data;

/** What private fields hold, nobody sees: two instances that differ in them must not be taken for equal. */
function instanceText(data: object, place: Place, depth: number): string {
  const { name } = data.constructor;
  if (ArrayBuffer.isView(data) && !(data instanceof DataView)) return `${name} [${(data as Uint8Array).join(", ")}]`;
  const { toJSON } = data as { readonly toJSON?: unknown };
  if (typeof toJSON === "function") return `${name} ${textOf(toJSON.call(data), place, depth)}`;
  throw new Complaint(`${placeText(place)} is an instance of ${name}, and no plain data`, [
    `instead  an object, or a \`toJSON\` of ${name} that tells all that it holds`,
  ]);
}

export const isRecord = (data: unknown): data is { readonly [name: string]: unknown } =>
  typeof data === "object" && data !== null && !Array.isArray(data);
