/**
 * The global variables that one instance creates or assigns, as in `globalThis.client ??= …`. They exist only in its steps.
 * They are found by comparing the global object before and after each step.
 */

import { type GlobalKey, isPlatformGlobal } from "../../instrumentation/interception/index.ts";
import { userRealm } from "../runtime/index.ts";
import { BuiltInWrappers } from "./built-in-wrappers.ts";

function define(key: GlobalKey, descriptor: PropertyDescriptor | undefined): void {
  if (descriptor) Reflect.defineProperty(userRealm(), key, descriptor);
  else Reflect.deleteProperty(userRealm(), key);
}

const describe = (key: GlobalKey) => Reflect.getOwnPropertyDescriptor(userRealm(), key);

/** The keys of the global object. `dataKeys` leaves out the getters, which would load parts of Node. */
interface Layout {
  readonly keys: readonly GlobalKey[];
  readonly dataKeys: readonly GlobalKey[];
}

/** Most steps find the same keys as the step before. */
let latestLayout: Layout = { keys: [], dataKeys: [] };

function currentLayout(): Layout {
  const [keys, known] = [Reflect.ownKeys(userRealm()), latestLayout.keys];
  if (keys.length !== known.length || keys.some((key, at) => key !== known[at]))
    latestLayout = { keys, dataKeys: keys.filter((key) => describe(key)?.writable) };
  return latestLayout;
}

export class NodeGlobals {
  /** Between steps, the instance's values. During a step, those that they hide. */
  readonly #swapped = new Map<GlobalKey, PropertyDescriptor | undefined>();
  readonly #wrappers = new BuiltInWrappers();
  readonly #written: Set<GlobalKey>;
  /** The global object at the start of the step. */
  #layout = latestLayout;
  #values: readonly unknown[] = [];

  /**
   * `hidden` are variables that another copy of the modules has created. The keys of the instance's own variables are
   * added to `written`. Call `enter` next.
   */
  constructor(hidden: readonly GlobalKey[], written: Set<GlobalKey>) {
    this.#written = written;
    for (const key of hidden) this.#swapped.set(key, undefined);
  }

  /** Between steps: the names and values of the variables. */
  get values(): readonly unknown[] {
    return [...this.#swapped].flatMap(([key, descriptor]) => (descriptor ? [key, descriptor.value] : []));
  }

  /**
   * During a step: gives the instance its own copy of an existing variable, which the test's copy of the same module has
   * probably created. An object starts out undefined. An object that nothing claims is watched as shared state.
   */
  claim(key: GlobalKey): void {
    const existing = describe(key);
    if (!existing?.configurable || this.#swapped.has(key) || !this.#layout.keys.includes(key)) return;
    this.#own(key, existing);
    if (typeof existing.value === "object" && !isPlatformGlobal(userRealm(), key)) define(key, undefined);
  }

  enter(): void {
    const realm = userRealm();
    this.#wrappers.enter();
    this.#swap();
    this.#layout = currentLayout();
    this.#values = this.#layout.dataKeys.map((key) => Reflect.get(realm, key));
  }

  leave(): void {
    const [realm, before, now] = [userRealm(), this.#layout, currentLayout()];
    if (now !== before) for (const key of now.keys) if (!before.keys.includes(key)) this.#own(key, undefined);
    for (const [at, key] of before.dataKeys.entries()) {
      const value = this.#values[at];
      if (Object.is(value, Reflect.get(realm, key))) continue;
      const { enumerable = true, configurable = true } = describe(key) ?? {};
      this.#own(key, { value, enumerable, configurable, writable: true });
    }
    this.#swap();
    this.#wrappers.leave();
  }

  /** `outside` is what the variable is between the instance's steps. */
  #own(key: GlobalKey, outside: PropertyDescriptor | undefined): void {
    if (this.#swapped.has(key) || describe(key)?.configurable === false) return;
    this.#swapped.set(key, outside);
    if (!isPlatformGlobal(userRealm(), key)) this.#written.add(key);
  }

  #swap(): void {
    for (const [key, descriptor] of this.#swapped) {
      this.#swapped.set(key, describe(key));
      define(key, descriptor);
    }
  }
}
