/** Tells the global variables of the user's code and of its packages from those of the platform. */

export type GlobalKey = string | symbol;

/** What Node, browser emulations and test runners define, other than classes and namespaces such as `Map` and `Math`. */
const platformNames = new Set(
  `globalThis global self window document navigator console process performance crypto undefined eval escape unescape
  parseInt parseFloat isFinite isNaN decodeURI decodeURIComponent encodeURI encodeURIComponent atob btoa fetch gc
  structuredClone queueMicrotask setTimeout clearTimeout setInterval clearInterval setImmediate clearImmediate
  Date Buffer Intl Symbol require module exports __coverage__
  describe it test suite fit xit xtest fdescribe xdescribe before after beforeAll afterAll beforeEach afterEach
  aroundAll aroundEach onTestFailed onTestFinished expect expectTypeOf assert assertType chai vi vitest jest`.split(
    /\s+/,
  ),
);

const platformPattern =
  /^(?:__vitest|__jest|Symbol\((?:\W*jest|vitest|(?:asymmetric-)?matchers-object|expect-global|EVENT_HANDLERS|undici\.|nodejs\.|lockstep\.|Symbol\.))/i;

/** Whether a global variable is known to belong to the platform. Any other one may hold the user's state. */
export function isPlatformGlobal(realm: object, key: GlobalKey): boolean {
  const name = String(key);
  if (platformNames.has(name) || platformPattern.test(name)) return true;
  const descriptor = typeof key === "string" && /^[A-Z]/.test(key) && Reflect.getOwnPropertyDescriptor(realm, key);
  // Node defines some of its classes as getters that replace themselves.
  return descriptor ? !descriptor.enumerable || descriptor.get !== undefined : false;
}

export const isGlobalObject = (value: unknown): value is typeof globalThis =>
  typeof value === "object" && value !== null && Object.hasOwn(value, "globalThis");
