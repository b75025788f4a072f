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

/** The data properties that Node gives `process`. */
const processNames = new Set(
  `title version versions arch platform release moduleLoadList domain config features env argv argv0 execArgv execPath pid
  ppid debugPort mainModule channel connected exitCode finalization permission report allowedNodeEnvironmentFlags stdin
  stdout stderr noDeprecation throwDeprecation traceDeprecation traceProcessWarnings _events _eventsCount _maxListeners
  _exiting _preload_modules _handleQueue _pendingMessage`.split(/\s+/),
);

/** The data properties that other code has added to `process`. It skips the keys in `known`, and adds all others to it. */
export const addedProcessKeys = (known: Set<string>): readonly string[] =>
  Object.getOwnPropertyNames(process).filter((key) => {
    if (known.size === known.add(key).size || processNames.has(key)) return false;
    const descriptor = Reflect.getOwnPropertyDescriptor(process, key)!;
    return "value" in descriptor && typeof descriptor.value !== "function";
  });

export const isGlobalObject = (value: unknown): value is typeof globalThis =>
  typeof value === "object" && value !== null && Object.hasOwn(value, "globalThis");
