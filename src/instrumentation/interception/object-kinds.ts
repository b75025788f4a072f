/** Recognizes the kinds of object that a traversal treats specially. */
import { tagOf } from "../../base/support/index.ts";
import { isNative } from "../javascript/index.ts";
import { builtin } from "./builtins.ts";

/** Reads a property, allowing for module bindings that throw before they are initialized. */
export function valueIn(object: object, name: string | symbol): unknown {
  try {
    return Reflect.get(object, name);
  } catch {
    return undefined;
  }
}

/** Whether a value is `require`, under any name. Its cache leads to every module in the process. */
export const isRequire = (value: unknown): value is NodeJS.Require =>
  typeof value === "function" && Object.hasOwn(value, "cache") && Object.hasOwn(value, "resolve");

export const isNamespace = (module: object): boolean =>
  builtin("node:util")?.types.isModuleNamespaceObject(module) ?? false;

export const isModule = (value: unknown): value is object =>
  typeof value === "object" &&
  value !== null &&
  !builtin("node:util")?.types.isProxy(value) &&
  (valueIn(value, "__esModule") === true || tagOf(value) === "Module");

/**
 * Whether this is a collection of `immutable`. These mutate themselves only to cache hashes, which is not hidden state.
 */
export const isImmutable = (object: object): boolean => "@@__IMMUTABLE_ITERABLE__@@" in object;

/** Whether this is a stream, a socket or a similar object of the runtime. */
export const isRuntimeObject = (object: object): boolean =>
  object instanceof builtin("node:events")! && ("pipe" in object || "_handle" in object);

/** Whether this is a promise or a timer. Node keeps the async context, such as a test's, in their symbol-keyed properties. */
export const isAsyncResource = (object: object): boolean =>
  "then" in object || "hasRef" in object || "asyncId" in object;

export function isUserClass(prototype: object): boolean {
  const made: unknown = Reflect.getOwnPropertyDescriptor(prototype, "constructor")?.value;
  return typeof made !== "function" || !isNative(made);
}

/** The function that a mock of Vitest or Jest calls, if the value is such a mock. */
export const mockImplementationOf = (value: object): unknown =>
  Object.hasOwn(value, "_isMockFunction") ? Reflect.get(value, "getMockImplementation")?.call(value) : undefined;

/** Whether a value can have state that no snapshot shows: a proxy, a mock, an iterator, a stream or WebAssembly. */
export function hidesState(value: unknown): boolean {
  if (builtin("node:util")?.types.isProxy(value)) return true;
  if (typeof value === "function")
    return Object.hasOwn(value, "_isMockFunction") || Object.hasOwn(value, "isSinonProxy");
  if (typeof value !== "object" || value === null) return false;
  const tag = valueIn(value, Symbol.toStringTag);
  if (typeof tag !== "string") return isRuntimeObject(value);
  // The `prototype` of a generator function has the tag of a generator.
  return (
    /Iterator|Stream|^WebAssembly\.(?:Memory|Instance|Global)/.test(tag) ||
    (builtin("node:util")?.types.isGeneratorObject(value) ?? false)
  );
}
