/** The data of a package that all nodes share, which must be completely readable and must never change. */

import { Stream } from "node:stream";
import { types } from "node:util";
import { tagOf } from "../../base/support/index.ts";
import { arrowsWithHiddenThis, type Inspector, isModule } from "../../instrumentation/interception/index.ts";
import { isNative } from "../../instrumentation/javascript/index.ts";
import { heldValues, isHook, OuterScope } from "../runtime/index.ts";
import { isZodMethod, isZodSetup } from "./zod-setup.ts";

/** The built-in classes whose instances a snapshot describes completely. */
const readableClass =
  /^(?:Object|Function|Iterator|(?:Weak)?(?:Map|Set)|Date|RegExp|ArrayBuffer|DataView|\w*(?:Array|Error))$/;

export class PackageState {
  /** What the exports reach. */
  readonly scope: OuterScope;
  /** False if it reaches a generator, a proxy, a native object or anything else whose changes would go unnoticed. */
  readonly isReadable: boolean;
  readonly #shapes: Map<object, readonly unknown[]>;
  readonly #inspector: Inspector;
  readonly #isZod: boolean;
  /** The prototypes to which zod has added its methods. */
  readonly #extended = new Set<object>();

  /** `values` are the exports of its modules, and its globals. `others` are the packages that it imports. */
  constructor(inspector: Inspector, name: string, values: readonly unknown[], others: readonly PackageState[]) {
    this.#inspector = inspector;
    this.#isZod = name === "zod";
    const modules = values.filter(isModule);
    const isExcluded = (value: object) => others.some(({ scope }) => scope.reaches(value));
    this.scope = new OuterScope(inspector, [...values, ...modules.flatMap(Object.values)], { isExcluded });
    const { references, objects, isPartial } = this.scope.reachable;
    const own = ([...references.keys()] as object[]).filter((value) => !isExcluded(value) && !isLoaderFunction(value));
    this.isReadable =
      !isPartial && own.every((value) => isReadable(value, inspector)) && arrowsWithHiddenThis(own).length === 0;
    const whole = [...objects.keys()].flatMap(({ object, only }) =>
      only || ArrayBuffer.isView(object) ? [] : [object],
    );
    this.#shapes = new Map([...whole, ...modules].map((object) => [object, shapeOf(object)]));
  }

  get hasChanged(): boolean {
    for (const [object, shape] of this.#shapes)
      if (!hasShape(object, shape) && !(this.#isZod && this.#acceptMethods(object, shape))) return true;
    return this.scope.changes.findInData().some((change) => !(this.#isZod && isZodSetup(change, this.#extended)));
  }

  /** Records the new shape of an object if it has only gained methods of zod, and returns whether it has. */
  #acceptMethods(object: object, shape: readonly unknown[]): boolean {
    const keys = Reflect.ownKeys(object);
    const others = keys.filter((key) => shape.includes(key) || !isZodMethod(object, key, this.#inspector));
    if (!hasShape(object, shape, others)) return false;
    this.#shapes.set(object, shapeOf(object));
    this.#extended.add(object);
    return true;
  }
}

/** Whether `shapeOf` would return `shape`, if the object had only these keys. */
function hasShape(object: object, shape: readonly unknown[], keys = Reflect.ownKeys(object)): boolean {
  if (shape[0] !== Object.getPrototypeOf(object) || shape[1] !== Object.isExtensible(object)) return false;
  let at = 2;
  for (const key of keys) {
    const { value, get, set } = Reflect.getOwnPropertyDescriptor(object, key)!;
    if (shape[at++] !== key || !Object.is(shape[at++], get ?? value) || shape[at++] !== set) return false;
  }
  return at === shape.length;
}

/** All that reflection shows of an object. Unlike a snapshot, it includes accessors and the position of a pattern. */
function shapeOf(object: object): readonly unknown[] {
  const parts: unknown[] = [Object.getPrototypeOf(object), Object.isExtensible(object)];
  for (const key of Reflect.ownKeys(object)) {
    const { value, get, set } = Reflect.getOwnPropertyDescriptor(object, key)!;
    parts.push(key, get ?? value, set);
  }
  return parts;
}

/** For example `require`, or a getter of a module namespace. These lead only to exports, which are watched anyway. */
const isLoaderFunction = (value: object): boolean => typeof value === "function" && heldValues.has(value);

function isReadable(value: object, inspector: Inspector): boolean {
  if (types.isProxy(value)) return typeof value === "function" && isHook(value as () => void);
  if (typeof value === "function" || Object.hasOwn(value, "constructor")) return true;
  if (types.isPromise(value)) {
    const { state, value: result } = inspector.promiseStateOf(value);
    return state !== "pending" && Object(result) !== result;
  }
  const isIterator = !Object.hasOwn(value, "next") && tagOf(value).includes("Iterator");
  if (types.isGeneratorObject(value) || isIterator || value instanceof Stream) return false;
  for (let parent = Object.getPrototypeOf(value); parent; parent = Object.getPrototypeOf(parent)) {
    const made: unknown = Reflect.getOwnPropertyDescriptor(parent, "constructor")?.value;
    if (typeof made === "function" && isNative(made)) return readableClass.test(made.name);
  }
  return true;
}
