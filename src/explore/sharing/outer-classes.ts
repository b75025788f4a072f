/**
 * The classes that stores and conditions use. A node has its own copy of each class, so the two must be connected for
 * `instanceof` to hold.
 */
import path from "node:path";
import { cached } from "../../base/support/index.ts";
import { PropertyPatches, packageOf, shortPath } from "../../instrumentation/interception/index.ts";
import { factsOf, sourceOf } from "../../instrumentation/javascript/index.ts";
import {
  classNameOf,
  copiedClasses,
  heldValues,
  keyOfClass,
  type OuterScope,
  prototypeOf,
  type Runtime,
} from "../runtime/index.ts";

export class OuterClasses {
  /** The names of the classes for which `instanceof` has accepted a copy. */
  readonly tested = new Set<string>();
  readonly #classes: { readonly name: string; readonly prototype: object }[];
  readonly #chosen = new Map<string, object | undefined>();
  readonly #patches = new PropertyPatches();

  /** Until `close`, an instance of a node's copy of a class is also an instance of the class itself. */
  constructor(scopes: readonly OuterScope[]) {
    const functions = new Set(scopes.flatMap(({ reachable }) => [...reachable.variables.keys()]));
    this.#classes = [...functions].filter((fn) => fn.prototype && isConstructor(fn));
    const own = new Set<unknown>(this.#classes.map(({ prototype }) => prototype));
    const { tested } = this;
    const ordinary = Function.prototype[Symbol.hasInstance];
    function hasInstance(this: { readonly name: string; readonly prototype: object }, value: unknown): boolean {
      if (Object(value) !== value) return false;
      for (let parent = Object.getPrototypeOf(value); parent; parent = Object.getPrototypeOf(parent))
        if (parent === this.prototype) return true;
        else if (!own.has(parent) && isCopyOf(parent, this.prototype)) {
          tested.add(this.name);
          return true;
        }
      return false;
    }
    // What it changes is no state of the class.
    heldValues.set(hasInstance, () => []);
    for (const made of this.#classes)
      if (Reflect.get(made, Symbol.hasInstance) === ordinary)
        this.#patches.replace(made, Symbol.hasInstance, hasInstance);
  }

  /** The prototype that a store gives to a copy. It is always the same one, because a store's state includes it. */
  prototypeOf(key: string): object | undefined {
    return cached(this.#chosen, key, () => {
      const named = this.#classes.filter(({ name }) => name === classNameOf(key));
      return named.find(({ prototype }) => keyOfClass(prototype) === key)?.prototype ?? prototypeOf(key);
    });
  }

  close(): void {
    this.#patches.restore();
  }
}

/**
 * The classes that several files declare, and whose copies can be confused. A package's class is copied by its text, so
 * it counts only if `instanceof` has `tested` that name.
 * If none of the `loaded` modules declares a class, its copies are matched by their text.
 */
export function ambiguousClasses(
  runtime: Runtime,
  loaded: readonly { readonly file: string; readonly compiled?: { readonly text: string } }[],
  tested: ReadonlySet<string> = new Set(),
): readonly string[] {
  const functions = runtime.outerScopes.flatMap(({ reachable }) => [...reachable.variables.keys()]);
  return [...new Set([...copiedClasses, ...tested])].filter((name) => {
    if (!/^\w{3,}$/.test(name) || name in globalThis) return false;
    const declaration = new RegExp(`\\bclass ${name} ?(?:extends\\b|\\{)|\\b${name} = class\\b`);
    const files = loaded.flatMap(({ file, compiled }) => (declaration.test(compiled!.text) ? file : []));
    const named = [...new Set(functions.filter((fn) => fn.name === name && factsOf(fn).isClass))];
    const outer = named.filter(
      (fn) => files.length > 0 || named.some((other) => other !== fn && sourceOf(other) === sourceOf(fn)),
    );
    if (files.length + outer.length < 2) return false;
    for (const fn of outer) files.push(path.resolve(shortPath(runtime.inspector!.fileOf(fn) ?? "")));
    return new Set(files.filter((file) => tested.has(name) || packageOf(file) === undefined)).size > 1;
  });
}

/** A minifier gives classes lower-case names. */
const isConstructor = (fn: { readonly name: string }): boolean => factsOf(fn).isClass || /^[A-Z]/.test(fn.name);

/** A test runner compiles a class to another text, so the name decides, unless it is one that a minifier gives to many. */
function isCopyOf(prototype: object, original: object): boolean {
  const name = original.constructor?.name ?? "";
  return (
    name !== "Object" &&
    prototype.constructor?.name === name &&
    (name.length > 2 || keyOfClass(prototype) === keyOfClass(original))
  );
}
