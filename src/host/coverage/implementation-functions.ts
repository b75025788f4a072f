/**
 * Finds the functions that a node's code can call, whether or not it did. The walk starts at `step`, `recover` and
 * `shows`, and follows the variables that each function uses. So it finds every handler in a table, but not a contract
 * that is declared in the same file.
 */

import type { Debugger } from "node:inspector";
import { types } from "node:util";
import { isPlainObject } from "../../base/support/index.ts";
import type { Processes } from "../../conformance/protocol/definition/index.ts";
import {
  Inspector,
  type Internals,
  isRequire,
  platformVariable,
  valueIn,
  variablesOf,
} from "../../instrumentation/interception/index.ts";
import { factsOf, isNative, type Reference } from "../../instrumentation/javascript/index.ts";

type AnyFunction = (...given: never[]) => unknown;
export type Use = Pick<Reference, "name" | "member">;

/**
 * Calls `visit` with each function that is found. It returns the variables from outside that the function uses, or
 * undefined if it does not know them.
 */
export function walkImplementation(
  processes: readonly Processes[string][],
  visit: (location: Debugger.Location) => readonly Use[] | undefined,
): void {
  const inspector = Inspector.open()!;
  /** Iterating a set includes the members that are added meanwhile. */
  const found = new Set<object>();
  const usesThis = new Map<AnyFunction, boolean>();
  const add = (value: unknown) => {
    if (Object(value) === value && value !== globalThis && !isBuiltIn(value) && !isRequire(value))
      found.add(value as object);
  };

  /** Follows the variables of a function, and returns whether it uses `this`. */
  function follow(fn: AnyFunction): boolean {
    const known = usesThis.get(fn);
    if (known !== undefined) return known;
    const location = inspector.locationOf(fn);
    const { scopes, bound } = inspector.internalsOf(fn);
    const uses = location ? (visit(location) ?? usesOf(fn, scopes)) : [];
    const isMethod = uses.some(({ name }) => name === "this");
    usesThis.set(fn, isMethod);
    if (bound) for (const value of [bound.target, bound.self, ...bound.given]) add(value);
    for (const { name, member } of uses) {
      if (platformVariable.test(name)) continue;
      const value = scopes.find(({ object }) => Object.hasOwn(object, name))?.object[name];
      if (member !== undefined && isPlainObject(value) && Object.hasOwn(value, member)) addMember(value, member);
      else add(value);
    }
    return isMethod;
  }

  /** Adds one member of an object, such as a module. A method may call the others through `this`. */
  function addMember(owner: object, name: string): void {
    const value = valueIn(owner, name);
    add(value);
    if (typeof value === "function" && follow(value as AnyFunction)) add(owner);
  }

  try {
    for (const process of processes) for (const name of ["step", "recover", "shows"]) addMember(process, name);
    const roots = new Set<object>(processes);
    for (const value of found) {
      if (types.isProxy(value)) continue;
      if (typeof value === "function") follow(value as AnyFunction);
      for (const part of partsOf(value, roots.has(value) ? ["inputs", "detector"] : [])) add(part);
      if (!isPlainObject(value) && !Array.isArray(value))
        for (const [, field] of inspector.privateFieldsOf(value)) add(field);
    }
  } finally {
    inspector.close();
  }
}

const isBuiltIn = (value: unknown): boolean =>
  typeof value === "function" && !String(value.name).startsWith("bound ") && isNative(value);

function usesOf(fn: AnyFunction, scopes: Internals["scopes"]): readonly Use[] {
  const names = variablesOf(fn, scopes).map(({ name }) => name);
  return (factsOf(fn).usesThis ? ["this", ...names] : names).map((name) => ({ name, member: undefined }));
}

/** The values of an object's properties and entries, its accessors, and its prototype. */
function partsOf(value: object, skipped: readonly string[]): readonly unknown[] {
  if (ArrayBuffer.isView(value)) return [];
  const isModule = Object.hasOwn(value, "__esModule");
  const properties = Reflect.ownKeys(value).flatMap((key) => {
    if (skipped.includes(key as string)) return [];
    // A compiled module may export through getters, so they are called.
    if (isModule) return [valueIn(value, key as string)];
    const { value: data, get, set } = Reflect.getOwnPropertyDescriptor(value, key)!;
    return [data, get, set];
  });
  const entries = types.isMap(value) || types.isSet(value) ? [...value.keys(), ...value.values()] : [];
  return [...properties, ...entries, Object.getPrototypeOf(value)];
}
