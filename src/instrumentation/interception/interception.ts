/**
 * Replaces clocks, random sources, timers and I/O functions with hooks that notice when user code calls them.
 *
 * Replacing them for each call would be slow, so the hooks are installed by the first call of user code and removed in the next
 * microtask. Outside user code a hook only forwards to the original, so one that a module has captured stays harmless.
 */

import { cached } from "../../base/support/index.ts";
import { builtin } from "./builtins.ts";
import { framesAbove, isRuntimeCall, requireCaller, siteOf, userFrame } from "./call-site.ts";
import { type IoFunction, ioFunctions, isSourceRead, isStandardOutput } from "./io-functions.ts";
import { PropertyPatches } from "./property-patches.ts";
import { currentSources, type Readings, type Source } from "./sources.ts";

export type AnyFunction = (...given: never[]) => unknown;

/** A warning about the code under test, such as a side effect that a pure function would not have. */
export interface CodeWarning {
  /** A whole sentence, which includes the location. */
  readonly message: string;
  /** What it is about, if its rule does not say so: a function that was called, such as `Math.random`, a variable or a property. */
  readonly call?: string;
  readonly file?: string;
  readonly line?: number;
  /** The id to pass to `lockstep explain`. */
  readonly rule?: string;
  /** How to resolve it. */
  readonly hint?: string;
  /** A `warning` fails the check, `advice` fails only a strict one, and a `note` never does. */
  readonly severity?: "warning" | "advice" | "note";
  /** For a warning: the line that accepts it. */
  readonly accept?: string;
}

/** The interception settings and findings for one definition. */
export class Observer {
  /** Warnings, keyed by call site. */
  readonly warnings = new Map<string, CodeWarning>();
  /** Whether named imports of Node's modules must be hooked too, which is slow. */
  hooksImports = false;
  /** Properties of the user's objects that hold a source, as in `const clock = { now: Date.now }`. */
  readonly captured: Source[] = [];
  /** The error with which a promise from the code was rejected for using a turn after its rule had returned. */
  lateUse: Error | undefined;

  /** `isLateUse` recognizes that error. */
  constructor(readonly isLateUse: (problem: unknown) => problem is Error) {}
}

/** The observer of the user code that is currently running. */
let running: Observer | undefined;
/** The probe that is running. */
let readings: Readings | undefined;
/** The clocks and random sources that the current call has read. */
let reads: readonly CodeWarning[] = [];
/** The promises that the current call has created. */
const created: Promise<unknown>[] = [];
let installed: { readonly observer: Observer; readonly patches: PropertyPatches; stop(): void } | undefined;

const hooks = new WeakMap<AnyFunction, AnyFunction>();
/** The exports of the timer modules before any test has faked them. */
const timerModules = [builtin("node:timers"), builtin("node:timers/promises")].map((owner) => ({
  owner: (owner ?? {}) as Record<string, unknown>,
  real: { ...owner } as Record<string, unknown>,
}));

/** Calls user code with the hooks in place. */
export function observed<Result>(observer: Observer, call: () => Result): Result {
  if (installed?.observer !== observer) {
    install(observer);
    void Promise.resolve().then(uninstall);
  }
  const outer = running;
  running = observer;
  try {
    return call();
  } finally {
    running = outer;
    if (!outer && created.length > 0) for (const promise of created.splice(0)) watchRejection(promise, observer);
  }
}

/** Handles a rejection so that it does not end the process. A warning about the promise has already been recorded. */
function watchRejection(promise: Promise<unknown>, observer: Observer): void {
  promise.catch((problem: unknown) => {
    if (observer.isLateUse(problem)) observer.lateUse ??= problem;
  });
}

function onPromise(promise: Promise<unknown>): void {
  if (running && record({ name: "Promise", kind: "promise" }, false, onPromise)) created.push(promise);
}

/** While `call` runs, sources return these values in place of real ones. */
export function withReadings<Result>(values: Readings, call: () => Result): Result {
  const outer = readings;
  readings = values;
  try {
    return call();
  } finally {
    readings = outer;
  }
}

export const isProbing = (): boolean => readings !== undefined;

/** The result of `call`, and where it has read clocks and random sources. */
export function sourceCalls<Result>(call: () => Result): { result: Result; calls: readonly CodeWarning[] } {
  if (reads.length > 0) reads = [];
  const result = call();
  return { result, calls: reads };
}

/** Removes all hooks. Also call it after code was terminated from outside, which skips `finally`. */
export function removeHooks(): void {
  running = undefined;
  readings = undefined;
  created.length = 0;
  uninstall();
}

/** Loads a module with the hooks in place, so that `const now = Date.now` in it captures a hook. */
export async function loadingWithHooks<Result>(load: () => Promise<Result>): Promise<Result> {
  const patches = new PropertyPatches();
  hookAll(patches, currentSources(), hookFor);
  try {
    return await load();
  } finally {
    patches.restore();
    syncImports();
  }
}

function install(observer: Observer): void {
  uninstall();
  const patches = new PropertyPatches();
  const stop = builtin("node:v8")?.promiseHooks?.onInit(onPromise);
  installed = { observer, patches, stop: () => stop?.() };
  hookAll(patches, [...currentSources(), ...observer.captured], hookFor);
  hookAll(patches, [...ioFunctions(), { owner: globalThis, key: "fetch", what: "calls `fetch`" }], ioHookFor);
  if (observer.hooksImports) syncImports();
}

function uninstall(): void {
  if (!installed) return;
  installed.stop();
  installed.patches.restore();
  if (installed.observer.hooksImports) syncImports();
  installed = undefined;
}

function hookAll<Entry extends Source | IoFunction>(
  patches: PropertyPatches,
  entries: readonly Entry[],
  hookOf: (entry: Entry, original: AnyFunction) => AnyFunction,
): void {
  for (const entry of entries) {
    const original: unknown = Reflect.get(entry.owner, entry.key);
    if (typeof original === "function" && !isHook(original as AnyFunction))
      patches.replace(entry.owner, entry.key, hookOf(entry, original as AnyFunction));
  }
}

/** Updates named imports of Node's modules. Fake timers must not get into them, since nothing would take them out again. */
export function syncImports(): void {
  const faked = timerModules.flatMap(({ owner, real }) =>
    Object.entries(owner).flatMap(([key, fake]) =>
      isFake(fake, real[key]) ? [{ owner, key, fake, real: real[key] }] : [],
    ),
  );
  for (const { owner, key, real } of faked) owner[key] = real;
  builtin("node:module")?.syncBuiltinESMExports();
  for (const { owner, key, fake } of faked) owner[key] = fake;
}

/** The fake timers of vitest and Jest have a `clock`. Those of `node:test` are only known by not being the real ones. */
const isFake = (value: unknown, real: unknown): boolean =>
  typeof value === "function" && (Object.hasOwn(value, "clock") || (value !== real && !isHook(value as AnyFunction)));

export const isHook = (value: AnyFunction): boolean => hooks.get(value) === value;

export const hookFor = (source: Source, original: AnyFunction): AnyFunction =>
  hooks.get(original) ?? newHook(original, source.name === "Date" ? dateTraps(source) : traps(source));

const ioHookFor = (io: IoFunction, original: AnyFunction): AnyFunction =>
  hooks.get(original) ?? newHook(original, ioTraps(io));

function newHook(original: AnyFunction, handler: ProxyHandler<AnyFunction>): AnyFunction {
  const hook = new Proxy(original, handler);
  hooks.set(original, hook).set(hook, hook);
  return hook;
}

/** The I/O still happens, because the code may need its result. Printing gets no warning. */
function ioTraps({ what }: IoFunction): ProxyHandler<AnyFunction> {
  function warn(hook: AnyFunction): void {
    const observer = running!;
    unobserved(() => {
      const frames = framesAbove(hook);
      const caller = requireCaller(frames);
      if (caller) warningAt(observer, caller, "require", `loads a module, ${advices.module}`);
      else if (!isSourceRead(frames) && !isRuntimeCall(frames, false))
        warningAt(observer, frames, "I/O", `${what}, ${advices.io}`);
    });
  }
  function apply(original: AnyFunction, self: unknown, given: readonly unknown[]): unknown {
    if (running && !isStandardOutput(given[0]) && !isStandardOutput(Object(self).fd)) warn(apply);
    return unobserved(() => Reflect.apply(original, self, given));
  }
  function construct(original: AnyFunction, given: readonly unknown[], target: object): object {
    if (running) warn(construct);
    return unobserved(() => Reflect.construct(original, given, target as AnyFunction) as object);
  }
  return { apply, construct };
}

function traps(source: Source): ProxyHandler<AnyFunction> {
  function apply(original: AnyFunction, self: unknown, given: readonly unknown[]): unknown {
    // With a callback, a random source calls it later, as a timer does.
    const isTimer = source.kind === "timer" || typeof given.at(-1) === "function";
    if (!running || !record(source, isTimer, apply)) return Reflect.apply(original, self, given);
    if (source.kind === "timer") return unobserved(() => source.substitute(readings as Readings, given));
    if (isTimer) return undefined;
    return readings ? source.substitute(readings, given) : unobserved(() => Reflect.apply(original, self, given));
  }
  return { apply };
}

/** Only `Date()` and `new Date()` without arguments read the clock. */
function dateTraps(source: Source): ProxyHandler<AnyFunction> {
  function construct(original: AnyFunction, given: readonly unknown[], target: object): object {
    const isRead = running && given.length === 0 && record({ ...source, name: "new Date" }, false, construct);
    const time = isRead && readings ? [readings.time()] : given;
    return unobserved(() => Reflect.construct(original, time, target as AnyFunction) as object);
  }
  function apply(original: AnyFunction): unknown {
    const isRead = running && record(source, false, apply);
    return isRead && readings ? String(Reflect.construct(original, [readings.time()])) : unobserved(original);
  }
  return { construct, apply };
}

/** The definition may come from another copy of this package, so the symbol is a global one. */
const programCall = Symbol.for("lockstep.programCall");

/** Marks a function that calls a child program. Its clocks and variables are Lockstep's own, and are not watched. */
export const asProgramCall = <Fn extends AnyFunction>(fn: Fn): Fn =>
  Object.assign(((...given) => unobserved(() => fn(...given))) as Fn, { [programCall]: true });

export const isProgramCall = (fn: AnyFunction): boolean => programCall in fn;

/** Suspends observation, because one source may be implemented in terms of another. */
function unobserved<Result>(call: () => Result): Result {
  const outer = running;
  running = undefined;
  try {
    return call();
  } finally {
    running = outer;
  }
}

/** Records a warning for the call, and returns whether it comes from user code. */
function record(
  { name, kind }: { readonly name: string; readonly kind: keyof typeof advices },
  isTimer: boolean,
  hook: AnyFunction,
): boolean {
  // The call sites are known from the run before the probes.
  if (readings && !isTimer) return true;
  const observer = running!;
  return unobserved(() => {
    const frames = framesAbove(hook);
    if (isRuntimeCall(frames, isTimer)) return false;
    const what = kind === "promise" ? "creates a promise" : `calls \`${name}()\``;
    const warning = warningAt(observer, frames, name, `${what}, ${isTimer ? advices.timer : advices[kind]}`);
    if (!isTimer && kind !== "promise" && !reads.includes(warning)) reads = [...reads, warning];
    return true;
  });
}

/** Returns the one warning for calls of this name at the user's innermost line. */
function warningAt(
  { warnings }: Observer,
  frames: readonly NodeJS.CallSite[],
  call: string,
  text: string,
): CodeWarning {
  const frame = userFrame(frames);
  return cached(warnings, `${call} ${frame?.getFileName()}:${frame?.getLineNumber()}`, () => {
    const site = siteOf(frame);
    return { message: `${site.file === undefined ? "the code" : `${site.file}:${site.line}`} ${text}`, call, ...site };
  });
}

const advices = {
  io: "and this real I/O is repeated each time the step is tried: return `store` or `send` from the step instead",
  module: "whose variables and side effects are not checked: import it at the top of the file",
  clock: "a clock, and only some of its values are tried: declare the time in `readings`, and take it from the input",
  "random source":
    "a random source, and only some of its values are tried: declare the value in `readings`, and take it from the input",
  timer: "whose callback is not run or checked: return a timer with `later`",
  promise: "and what happens after it settles is not checked: a step must do everything before it returns",
} as const;
