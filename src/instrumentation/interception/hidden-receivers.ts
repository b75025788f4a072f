/**
 * Finds arrow functions whose `this` a traversal has missed. The inspector lists the variables of a closure but not its
 * `this`, so after `const { get, set } = new Slot()`, nothing leads to the instance.
 */
import { changedFieldsIn, factsOf, sourceOf, usesIn, variableNamed } from "../javascript/index.ts";
import { builtin } from "./builtins.ts";
import { packageOf } from "./call-site.ts";
import type { Inspector } from "./inspector.ts";
import type { AnyFunction } from "./interception.ts";
import type { Reachable } from "./reachable.ts";

/** The arrow functions among `values` that use the `this` of their surroundings. */
export const arrowsWithThis = (values: Iterable<unknown>): readonly AnyFunction[] =>
  [...values].filter((value): value is AnyFunction => typeof value === "function" && factsOf(value).capturesThis);

const functionsOf = (object: object): readonly object[] =>
  Object.values(Object.getOwnPropertyDescriptors(object))
    .flatMap(({ value, get, set }) => [value, get, set])
    .filter((value) => typeof value === "function");

/**
 * The arrow functions among `values` for which none of the values can be the `this`. An object can be if its class or one
 * of its methods contains the function, unless it has its own, different copy of the function in a field.
 * `isWanted` selects the arrow functions to examine, which is costly.
 */
export function arrowsWithHiddenThis(
  values: readonly unknown[],
  isWanted: (fn: AnyFunction) => boolean = () => true,
): readonly AnyFunction[] {
  const arrows = arrowsWithThis(values).filter(isWanted);
  if (arrows.length === 0) return arrows;
  const candidates = values.filter(isCandidate).map((object) => {
    const fields = functionsOf(object);
    // A class in a field, as in the exports of a module, is not a method.
    const code = fields.filter((fn) => !factsOf(fn).isClass);
    for (
      let parent = Object.getPrototypeOf(object);
      parent && Object.getPrototypeOf(parent);
      parent = Object.getPrototypeOf(parent)
    )
      code.push(...functionsOf(parent));
    return { fields, texts: code.filter((fn) => !factsOf(fn).capturesThis).map(sourceOf) };
  });
  return arrows.filter((arrow) => {
    const text = sourceOf(arrow);
    return !candidates.some(
      ({ fields, texts }) =>
        texts.some((outer) => outer.includes(text)) &&
        (fields.includes(arrow) || fields.every((field) => sourceOf(field) !== text)),
    );
  });
}

/**
 * The fields of a hidden `this` that the user's arrow functions both change and read, such as `this.value`. They cannot
 * be watched, so the text has to decide. Only the functions that `isUsed` selects count.
 */
export function unwatchedFields(
  inspector: Inspector,
  { references }: Reachable,
  isUsed: (fn: AnyFunction) => boolean = () => true,
): readonly string[] {
  const arrows = arrowsWithHiddenThis([...references.keys()], (fn) => {
    const file = isUsed(fn) && inspector.fileOf(fn);
    return !!file && !file.startsWith("node:") && packageOf(file) === undefined;
  });
  const isRead = (key: string) =>
    arrows.some((fn) => usesIn(fn, variableNamed(key, ["this"])).some((use) => use.startsWith("read")));
  return [...new Set(arrows.flatMap(changedFieldsIn))].filter(isRead).map((key) => `this.${key}`);
}

/** Leaves out prototypes, and lists and proxies, whose properties are costly to read. */
const isCandidate = (value: unknown): value is object =>
  Object(value) === value &&
  !builtin("node:util")?.types.isProxy(value) &&
  !Array.isArray(value) &&
  !ArrayBuffer.isView(value) &&
  !Object.hasOwn(value as object, "constructor");
