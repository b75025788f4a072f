/**
 * Serializes plain data (states, inputs, disk contents) to canonical text. The text does not depend on field order or
 * on fields that are `undefined`, so code that loops revisits the same states.
 */

import type { Map as ImmutableMap } from "immutable";
import { errorText, isNativeMap, isNativeSet, isPlainObject, tagOf } from "../../../base/support/index.ts";

/**
 * An error in the code under test that is detected without the model. Each entry of `details` is one line of context.
 */
export class ImplementationError extends Error {
  override readonly name = "ImplementationError";
  readonly details: readonly string[];
  /** Whether the code cannot be checked, which says nothing about whether it is right. */
  readonly isUncheckable: boolean;

  constructor(message: string, details: readonly string[] = [], isUncheckable = false) {
    super(message);
    this.details = details;
    this.isUncheckable = isUncheckable;
  }
}

/** The code or its definition does not meet a requirement of the check. */
export class UncheckableError extends ImplementationError {
  constructor(message: string, details?: readonly string[]) {
    super(message, details, true);
  }
}

/** The code is not a pure function, so no result obtained with it can be trusted. */
export class ImpureCodeError extends UncheckableError {}

/** A call has failed and taken the node's memory with it, so the node cannot continue from its previous state. */
export class LostStateError extends ImplementationError {}

/**
 * A limit keeps a step from being checked. It is an `ImplementationError` so that it ends the search at that step, with the
 * trace that leads there. It must not be reported as a violation.
 */
export class UndecidedError extends ImplementationError {}

/**
 * Wraps an exception thrown by a node's code. Errors from an external program already carry the request as their
 * details. `rules` and other copies of this package mark errors of other classes with `isUncheckable`.
 */
export const wrapThrown = (node: string, thrown: unknown, call: string): ImplementationError =>
  thrown instanceof ImplementationError
    ? new ([LostStateError, UndecidedError].find((kind) => thrown instanceof kind) ?? ImplementationError)(
        `${node}: ${thrown.message}`,
        thrown.details,
        thrown.isUncheckable,
      )
    : new ImplementationError(
        `${node} throws ${errorText(thrown)}`,
        [`call   ${call}`],
        Object(thrown).isUncheckable === true,
      );

/** The most levels of a state, a message or a program's answer. */
export const maxDataDepth = 100;

/** Most strings are simple names, for which `JSON.stringify` is needlessly slow. */
const needsEscape = /[^ !#-[\]-~]/;

/** A path into the data. It is formatted only when an error is reported. */
type DataPath = string | { readonly within: DataPath; readonly holder: object; readonly at: unknown };

/** Formats a path, as in "`log.0.lock` in the result of `recover`". */
function formatPath(location: DataPath): string {
  const path: string[] = [];
  let outer = location;
  for (; typeof outer !== "string"; outer = outer.within) path.unshift(String(outer.at));
  const shown = path.length > maxPathLength ? `${path.slice(0, maxPathLength).join(".")}…` : path.join(".");
  return path.length === 0 ? outer : `\`${shown}\` in ${outer}`;
}

const maxPathLength = 8;

/**
 * Throws if `result` is a promise or a generator, which would otherwise count as true or be dropped. `what` names the
 * result in the error message.
 */
export function assertSynchronous(result: unknown, what: string): void {
  if (typeof result !== "object" || result === null) return;
  const { then, [Symbol.toStringTag]: tag } = result as { then?: unknown; [Symbol.toStringTag]?: unknown };
  const isPromise = typeof then === "function";
  if (!isPromise && tag !== "Generator" && tag !== "AsyncGenerator") return;
  // The error below reports the cause; a later rejection must not end the process.
  if (isPromise) then.call(result, undefined, () => {});
  throw new UncheckableError(`${what} is a ${isPromise ? "promise" : "generator"}: the function must be synchronous`, [
    "instead  run async code unchanged with `explore` (`lockstep explain tutorials/async-code`),",
    "         or check it against the model with `system` (`lockstep explain code/system`) or `asyncProcess` (`lockstep explain code/async-process`)",
  ]);
}

/**
 * Returns the canonical text of `data`: two values have the same text if and only if they are equal. `what` names the
 * value in the error for anything that is not plain data.
 */
export const canonicalText = (data: unknown, what: string): string => textOf(data, what, 0);

/** Fields, map entries and set members are sorted by their text. */
function textOf(data: unknown, location: DataPath, depth: number): string {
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
      return data === null ? "null" : objectText(data, location, depth + 1);
    default:
      throw new UncheckableError(`${formatPath(location)} is a ${typeof data}, which is not plain data`);
  }
}

function objectText(data: object, location: DataPath, depth: number): string {
  if (depth > maxDataDepth) throw new UncheckableError(`${formatPath(location)} ${depthProblem(location)}`);
  const text = (item: unknown, at: unknown) => textOf(item, { within: location, holder: data, at }, depth);
  const listed = (texts: readonly string[]) => texts.toSorted().join(", ");
  if (Array.isArray(data)) return `[${data.map(text).join(", ")}]`;
  if (isPlainObject(data)) return fieldsText(data, location, depth);
  if (isNativeSet(data)) return `Set {${listed([...data].map(text))}}`;
  if (isNativeMap(data) || isPersistentMap(data))
    return `Map {${listed([...data].map(([key, item]) => `${text(key, "key")}: ${text(item, key)}`))}}`;
  if ("then" in data || "next" in data) assertSynchronous(data, formatPath(location));
  return instanceText(data, location, depth);
}

/** Says why a path has become too long. */
function depthProblem(location: DataPath): string {
  const holders: object[] = [];
  for (let outer = location; typeof outer !== "string"; outer = outer.within) holders.push(outer.holder);
  return new Set(holders).size < holders.length
    ? "contains a cycle, so it is not plain data"
    : `is nested deeper than the limit of ${maxDataDepth} levels`;
}

function fieldsText(data: object, location: DataPath, depth: number): string {
  const names = Object.keys(data);
  let fields = "";
  for (const name of sorted(names)) {
    const item = (data as { readonly [name: string]: unknown })[name];
    if (item !== undefined)
      fields += `${fields === "" ? "" : ", "}${name}: ${textOf(item, { within: location, holder: data, at: name }, depth)}`;
  }
  return fields === "" ? "{}" : `{ ${fields} }`;
}

/** Sorts in place. For a few names, insertion sort is much faster than the built-in sort. */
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

/** Recognizes maps from any copy of `immutable`. Their `toJSON` is lossy: it turns keys into strings and drops some. */
export const isPersistentMap = (data: object): data is ImmutableMap<unknown, unknown> =>
  "@@__IMMUTABLE_MAP__@@" in data;

/**
 * Private fields are invisible, so a class instance needs a `toJSON`; otherwise different instances would compare
 * equal.
 */
function instanceText(data: object, location: DataPath, depth: number): string {
  const { name } = data.constructor;
  if (ArrayBuffer.isView(data) && tagOf(data) !== "DataView") return `${name} [${(data as Uint8Array).join(", ")}]`;
  const { toJSON } = data as { readonly toJSON?: unknown };
  if (typeof toJSON === "function") return `${name} ${textOf(toJSON.call(data), location, depth)}`;
  throw new UncheckableError(`${formatPath(location)} is an instance of ${name}, which is not plain data`, [
    `instead  use a plain object, or give ${name} a \`toJSON\` that returns all of its state`,
    "or       run classes unchanged with `explore` (`lockstep explain tutorials/async-code`) or `asyncProcess` (`lockstep explain code/async-process`),",
    "         or in a definition with `system` (`lockstep explain code/system`)",
  ]);
}
