/** The data of a package that all nodes share, which must be completely readable and must never change. */
import { Stream } from "node:stream";
import { types } from "node:util";
import { arrowsWithHiddenThis, type Inspector, isModule } from "../../interception/index.ts";
import { isNative } from "../../javascript/index.ts";
import { heldValues, isHook, OuterScope } from "../runtime/index.ts";

/** The built-in classes whose instances a snapshot describes completely. */
const readableClass =
  /^(?:Object|Function|Iterator|(?:Weak)?(?:Map|Set)|Date|RegExp|ArrayBuffer|DataView|\w*(?:Array|Error))$/;

export class PackageState {
  /** What the exports reach. */
  readonly scope: OuterScope;
  /** False if it reaches a generator, a proxy, a native object or anything else whose changes would go unnoticed. */
  readonly isReadable: boolean;
  readonly #shapes: readonly (readonly [object, readonly unknown[]])[];

  /** `values` are the exports of its modules, and its globals. `others` are the packages that it imports. */
  constructor(inspector: Inspector, values: readonly unknown[], others: readonly PackageState[]) {
    const modules = values.filter(isModule);
    const isExcluded = (value: object) => others.some(({ scope }) => scope.reaches(value));
    this.scope = new OuterScope(inspector, [...values, ...modules.flatMap(Object.values)], { isExcluded });
    const { references, objects, isPartial } = this.scope.reachable;
    const own = ([...references.keys()] as object[]).filter((value) => !isExcluded(value));
    this.isReadable =
      !isPartial && own.every((value) => isReadable(value, inspector)) && arrowsWithHiddenThis(own).length === 0;
    const whole = [...objects.keys()].flatMap(({ object, only }) =>
      only || ArrayBuffer.isView(object) ? [] : [object],
    );
    this.#shapes = [...whole, ...modules].map((object) => [object, shapeOf(object)]);
  }

  get hasChanged(): boolean {
    const differs = (before: readonly unknown[], now: readonly unknown[]) =>
      before.length !== now.length || before.some((part, at) => !Object.is(part, now[at]));
    return (
      this.scope.changes.findInData().length > 0 ||
      this.#shapes.some(([object, shape]) => differs(shape, shapeOf(object)))
    );
  }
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

function isReadable(value: object, inspector: Inspector): boolean {
  if (types.isProxy(value))
    return typeof value === "function" && (isHook(value as () => void) || heldValues.has(value));
  if (typeof value === "function" || Object.hasOwn(value, "constructor")) return true;
  if (types.isPromise(value)) {
    const { state, value: result } = inspector.promiseStateOf(value);
    return state !== "pending" && Object(result) !== result;
  }
  const isIterator = !Object.hasOwn(value, "next") && Object.prototype.toString.call(value).includes("Iterator");
  if (types.isGeneratorObject(value) || isIterator || value instanceof Stream) return false;
  for (let parent = Object.getPrototypeOf(value); parent; parent = Object.getPrototypeOf(parent)) {
    const made: unknown = Reflect.getOwnPropertyDescriptor(parent, "constructor")?.value;
    if (typeof made === "function" && isNative(made)) return readableClass.test(made.name);
  }
  return true;
}
