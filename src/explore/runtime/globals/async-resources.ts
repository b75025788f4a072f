/**
 * Watches the async resources that user code creates, which shows what no hook on a function can. A timer that was set through
 * a kept reference becomes virtual, an exception in a tick becomes an effect, and any resource that is not known to be
 * controlled is refused.
 */
import { type AsyncHook, AsyncResource, createHook } from "node:async_hooks";
import { looksUpHost, startsProcess, startsThread } from "../../../instrumentation/interception/index.ts";
import { callerSite, callingPackages, currentFrames } from "../errors/source-lines.ts";
import { type Activity, currentActivity, type NodeServices, outsideActivity } from "../step/activity.ts";
import { ownNativeWork } from "../step/owners.ts";
import { standInAdvice } from "../step/stand-in-advice.ts";
import { immediate } from "../step/steps.ts";
import type { Patches } from "./patches.ts";
import { fileBinding, noteImport, refuseIo } from "./real-io.ts";
import { adopted } from "./timers.ts";

type Callback = (...given: unknown[]) => void;

/** The fields of Node's `Timeout` and `Immediate`. */
interface RealTimer {
  readonly _onTimeout?: Callback;
  readonly _onImmediate?: Callback;
  readonly _idleTimeout?: number;
  readonly _repeat?: number | null;
  readonly _timerArgs?: unknown[];
  readonly _argv?: unknown[];
  close?(): void;
  hasRef(): boolean;
}

/** After this many promises and ticks in one step, the running line is noted in case the step never ends. */
const busyMicrotasks = 50_000;

/** Besides promises, ticks, timers and the jobs of `crypto`, only these resources never run code outside a step. */
const controlledResources = new Set([
  // `thread-pool.ts` makes each write a task.
  "ZLIB",
  // The HTTP parsers, which read from virtual sockets.
  "HTTPINCOMINGMESSAGE",
  "HTTPCLIENTREQUEST",
  // Posting a message and listening for `close` are refused, so a port stays silent.
  "MESSAGEPORT",
  // `monitorEventLoopDelay`, which has no callback.
  "ELDHISTOGRAM",
]);

/** Descriptions of Node's other resources, for the refusal. */
const nativeResources: readonly (readonly [RegExp, string])[] = [
  [/^(?:FS|FILEHANDLE|DIRHANDLE|STATWATCHER)[A-Z]*$/, "uses the file system"],
  [/^(?:GETADDRINFO|GETNAMEINFO|QUERY|DNS)[A-Z]+$/, looksUpHost],
  [/^(?:TCP|UDP|TLS|PIPE|HTTP2|QUIC|SHUTDOWN|WRITE)[A-Z0-9_]+$/, "uses a socket"],
  [/^PROCESSWRAP$/, startsProcess],
  [/^WORKER$/, startsThread],
  [/^SIGNALWRAP$/, "listens for a signal"],
  [/^BLOBREADER$/, "reads a Blob"],
];

const keptFunctionAdvice = "It would finish in another thread. Get the module that calls it with the node's `load`.";
const unknownWorkAdvice =
  "The search cannot control when it ends. If the test imports a native add-on, get the module that uses it with the node's `load` instead. That controls the add-on's functions, but not the methods of its classes.";

export const createResourceHook = (): AsyncHook => createHook({ init });

/** An exception here would end the process, so a refusal is only recorded. */
function init(id: number, type: string, _trigger: number, resource: object): void {
  const activity = currentActivity();
  if (!activity) return;
  if (type === "PROMISE" || type === "TickObject" || type === "Microtask") {
    if (++activity.microtasks >= busyMicrotasks && activity.microtasks < busyMicrotasks + 8 && !activity.busySite?.file)
      activity.busySite = outsideActivity(callerSite);
    if (activity.tracksImports && !activity.importSite) noteImport(activity);
    if (type !== "PROMISE" && activity.node) guardCallback(resource, activity, activity.node);
  } else if (type === "Timeout" || type === "Immediate") adopt(resource as RealTimer, activity);
  // Node creates the request before it calls the binding, whose hook makes the operation a task.
  else if (type === "FSREQCALLBACK" && fileBinding) return;
  else if (type === "RANDOMBYTESREQUEST")
    activity.refuse(
      "nondeterminism",
      "draws real random bytes",
      "It calls a function of `crypto` that cannot be made virtual. Get the module that calls it with the node's `load`, pass the value in, or call `crypto.randomBytes` directly.",
    );
  else if (/^(?:SCRYPT|PBKDF2|ARGON2|DERIVEBITS|HASH|CIPHER|SIGN|VERIFY|KEY\w+|\w+PRIME)REQUEST$/.test(type))
    // Only a job that runs in the thread pool gets a callback, after it has been announced.
    Object.defineProperty(resource, "ondone", {
      configurable: true,
      set(value) {
        activity.refuse("io", "calls a function of `crypto` that was kept before the search", keptFunctionAdvice);
        Object.defineProperty(resource, "ondone", { value });
      },
    });
  // An `AsyncResource` only carries a context: JavaScript decides when its callbacks run.
  else if (!(resource instanceof AsyncResource) && !controlledResources.has(type)) noteNativeWork(activity, type, id);
}

function noteNativeWork(activity: Activity, type: string, id: number): void {
  const what = nativeResources.find(([pattern]) => pattern.test(type))?.[1];
  if (what) refuseIo(activity, what);
  else if (activity.onNativeWork) activity.onNativeWork();
  else {
    ownNativeWork(id, activity.owner);
    activity.refuse(
      "io",
      `starts the asynchronous work \`${type}\``,
      `${unknownWorkAdvice} ${standInAdvice(activity)}`,
    );
  }
}

export const platformListenerRefusal = (activity: Activity, what: string): Error =>
  activity.refuse("io", what, `The search cannot control when Node calls the listener. ${standInAdvice(activity)}`);

/** Handles the listeners that Node itself would call, outside any step. */
export function hookPlatformListeners(patches: Patches, assumptions: Set<string>): void {
  // The garbage collector has no async context, and never guarantees to call back.
  patches.hook(FinalizationRegistry.prototype, "register", () => {});
  const { PerformanceObserver } = process.getBuiltinModule("node:perf_hooks");
  patches.hook(PerformanceObserver.prototype, "observe", ({ activity }, options?: Record<string, unknown>) => {
    // Metrics libraries, such as prom-client, start an observer when the application starts.
    const isPackage = outsideActivity(() => callingPackages(currentFrames())).length > 0;
    if (!isPackage && String(options?.type ?? options?.entryTypes) !== "gc")
      throw platformListenerRefusal(activity, "starts a `PerformanceObserver`");
    assumptions.add("a `PerformanceObserver` gets no entries");
  });
}

/** Node sets the callback of a microtask only after it has announced the resource. */
function guardCallback(resource: { callback?: Callback }, activity: Activity, node: NodeServices): void {
  let { callback } = resource;
  function guarded(this: unknown, ...given: unknown[]): void {
    // The step was terminated, and its ticks must not go on without it.
    if (currentActivity() !== activity) return;
    try {
      callback!.apply(this, given);
    } catch (error) {
      node.threw("callback", error);
    }
  }
  if (callback) resource.callback = guarded;
  else Object.defineProperty(resource, "callback", { get: () => guarded, set: (given) => (callback = given) });
}

function adopt(real: RealTimer, activity: Activity): void {
  const key = real._onImmediate ? "_onImmediate" : "_onTimeout";
  const [callback, given = []] = [real[key]!, real._timerArgs ?? real._argv];
  const { close } = real;
  // An immediate has no `close`, and is left to run a callback that does nothing.
  activity.deferred.push(() => close?.call(real));
  const { node } = activity;
  if (!node) {
    activity.refuse("usage", "sets a timer", "Only a node can wait: stores and checks must return at once.");
    Object.assign(real, { [key]: () => {} });
    return;
  }
  const timer = node.timers.create({
    callback: () => callback.apply(real, given),
    delay: Math.trunc(real._idleTimeout ?? 0),
    repeats: Boolean(real._repeat),
    ...(key === "_onImmediate" && { task: immediate }),
  });
  if (!real.hasRef()) timer.unref();
  adopted.set(real, timer);
  // The real functions that clear a timer reset its callback. So does Node, outside the step, when it discards the real timer.
  const clear = () => void (currentActivity()?.node === node && timer.close());
  Object.defineProperty(real, key, { get: () => () => {}, set: clear });
  for (const method of ["ref", "unref", "refresh", "close"] as const)
    Object.defineProperty(real, method, { value: () => timer[method]() && real });
  Object.defineProperty(real, "hasRef", { value: () => timer.hasRef() });
  Object.defineProperty(real, Symbol.toPrimitive, { value: () => Number(timer) });
}
