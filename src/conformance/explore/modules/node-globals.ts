/** The global variables that one instance's modules create, as in `globalThis.client ??= …`. They exist only in its steps. */
import { userRealm } from "../runtime/index.ts";

type Key = string | symbol;

/** Objects that the platform defines as plain properties. */
const platformGlobals = new Set([
  "global",
  "console",
  "process",
  "performance",
  "crypto",
  "navigator",
  "window",
  "self",
]);

function define(key: Key, descriptor: PropertyDescriptor | undefined): void {
  if (descriptor) Reflect.defineProperty(userRealm(), key, descriptor);
  else Reflect.deleteProperty(userRealm(), key);
}

const describe = (key: Key) => Reflect.getOwnPropertyDescriptor(userRealm(), key);

export class NodeGlobals {
  /** Between steps, the instance's values. During a step, those that they hide. */
  readonly #swapped = new Map<Key, PropertyDescriptor | undefined>();
  /** The keys of the global object at the start of the step. */
  #keys: readonly Key[] = [];

  /** `hidden` are variables that another copy of the modules has created. Call `enter` next. */
  constructor(hidden: readonly Key[]) {
    for (const key of hidden) this.#swapped.set(key, undefined);
  }

  /** Between steps: the names and values of the variables. */
  get values(): readonly unknown[] {
    return [...this.#swapped].flatMap(([key, descriptor]) => (descriptor ? [key, descriptor.value] : []));
  }

  /** During a step: gives the instance its own copy of an existing variable. Data starts out undefined. */
  claim(key: string): void {
    const existing = describe(key);
    if (!existing?.configurable || this.#swapped.has(key) || !this.#keys.includes(key)) return;
    this.#swapped.set(key, existing);
    if (existing.enumerable && typeof existing.value === "object" && !platformGlobals.has(key)) define(key, undefined);
  }

  enter(): void {
    this.#swap();
    this.#keys = Reflect.ownKeys(userRealm());
  }

  leave(): void {
    const [before, now] = [this.#keys, Reflect.ownKeys(userRealm())];
    if (now.some((key, at) => key !== before[at]))
      for (const key of now)
        if (!before.includes(key) && !this.#swapped.has(key) && describe(key)!.configurable)
          this.#swapped.set(key, undefined);
    this.#swap();
  }

  #swap(): void {
    for (const [key, descriptor] of this.#swapped) {
      this.#swapped.set(key, describe(key));
      define(key, descriptor);
    }
  }
}
