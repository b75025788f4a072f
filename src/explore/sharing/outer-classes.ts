/**
 * The classes that stores and conditions use. A node has its own copy of each class, so the two must be connected for
 * `instanceof` to hold.
 */
import { cached } from "../../base/support/index.ts";
import { PropertyPatches } from "../../instrumentation/interception/index.ts";
import { factsOf } from "../../instrumentation/javascript/index.ts";
import { classNameOf, keyOfClass, type OuterScope, prototypeOf } from "../runtime/index.ts";

export class OuterClasses {
  readonly #classes: { readonly name: string; readonly prototype: object }[];
  readonly #chosen = new Map<string, object | undefined>();
  readonly #patches = new PropertyPatches();

  /** Until `close`, an instance of a node's copy of a class is also an instance of the class itself. */
  constructor(scopes: readonly OuterScope[]) {
    const functions = new Set(scopes.flatMap(({ reachable }) => [...reachable.variables.keys()]));
    this.#classes = [...functions].filter((fn) => fn.prototype && isConstructor(fn));
    const own = new Set<unknown>(this.#classes.map(({ prototype }) => prototype));
    const ordinary = Function.prototype[Symbol.hasInstance];
    function hasInstance(this: { readonly name: string; readonly prototype: object }, value: unknown): boolean {
      if (Object(value) !== value) return false;
      for (let parent = Object.getPrototypeOf(value); parent; parent = Object.getPrototypeOf(parent))
        if (parent === this.prototype || (!own.has(parent) && isCopyOf(parent, this.prototype))) return true;
      return false;
    }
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
