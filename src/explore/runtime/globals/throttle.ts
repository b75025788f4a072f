/** Stands in for `util.throttle` of Node 26, which reads the clock of the event loop where no hook can reach it. */
import { userRealm } from "../values/realm.ts";
import type { AnyFunction, Substitute } from "./patches.ts";

interface ThrottleOptions {
  readonly concurrency?: number;
  readonly maxPending?: number;
  readonly overflow?: "queue" | "drop";
  /** Whether the window slides. Otherwise, a window begins with the first call after the previous one has ended. */
  readonly strict?: boolean;
  readonly signal?: AbortSignal;
}

interface Call {
  readonly given: readonly unknown[];
  readonly promise: Promise<unknown>;
  resolve(value: unknown): void;
  reject(error: unknown): void;
}

const errorOf = (message: string, fields: object, cause?: unknown): Error =>
  Object.assign(new (userRealm().Error)(message, cause === undefined ? {} : { cause }), fields);

const abortError = (cause: unknown): Error =>
  errorOf("The operation was aborted", { name: "AbortError", code: "ABORT_ERR" }, cause);

export const throttle: Substitute = (
  { original },
  fn: AnyFunction,
  limit: number,
  interval: number,
  options: ThrottleOptions = {},
) => {
  // It throws Node's own errors for invalid arguments.
  original();
  const { concurrency = Infinity, maxPending = Infinity, overflow = "queue", strict = false, signal } = options;
  const realm = userRealm();
  const now = () => Math.floor(realm.performance.now());
  const pending: Call[] = [];
  /** When the calls of the current window began. */
  let starts: number[] = [];
  let windowStart = -Infinity;
  let [active, isReferenced] = [0, true];
  let timer: NodeJS.Timeout | undefined;

  const startsAt = (time: number): number[] =>
    strict ? starts.filter((start) => time - start < interval) : time - windowStart >= interval ? [] : starts;
  const mayStart = (): boolean => active < concurrency && startsAt(now()).length < limit;
  const hasImmediateCapacity = (): boolean => !signal?.aborted && pending.length === 0 && mayStart();

  function start({ given, resolve }: Call): void {
    const time = now();
    starts = [...startsAt(time), time];
    if (time - windowStart >= interval) windowStart = time;
    active++;
    let result: Promise<unknown>;
    try {
      result = realm.Promise.resolve(Reflect.apply(fn, throttled, given));
    } catch (error) {
      result = realm.Promise.reject(error);
    }
    resolve(result);
    const onSettled = () => {
      active--;
      drain();
    };
    result.then(onSettled, onSettled);
  }

  function drain(): void {
    while (pending.length > 0 && mayStart()) start(pending.shift()!);
    schedule();
  }

  function schedule(): void {
    if (timer || pending.length === 0 || active >= concurrency) return;
    const onTimeout = () => {
      timer = undefined;
      drain();
    };
    timer = realm.setTimeout(onTimeout, (strict ? startsAt(now())[0]! : windowStart) + interval - now());
    if (!isReferenced) timer.unref();
  }

  function cancel(reason?: unknown): void {
    realm.clearTimeout(timer);
    [timer, starts, windowStart] = [undefined, [], -Infinity];
    const error = abortError(reason);
    for (const call of pending.splice(0)) call.reject(error);
  }

  function throttled(...given: readonly unknown[]): Promise<unknown> {
    if (signal?.aborted) return realm.Promise.reject(abortError(signal.reason));
    const isImmediate = hasImmediateCapacity();
    const call = { given, ...Reflect.get(realm.Promise, "withResolvers").call(realm.Promise) } as Call;
    if (isImmediate) start(call);
    else if (overflow === "drop" || pending.length >= maxPending) {
      call.reject(errorOf("The call was dropped by the throttled function", { code: "ERR_THROTTLED" }));
      call.promise.catch(() => {});
    } else {
      pending.push(call);
      schedule();
    }
    return call.promise;
  }

  const referenced = (value: boolean) => () => {
    isReferenced = value;
    timer?.[value ? "ref" : "unref"]();
    return throttled;
  };
  signal?.addEventListener("abort", () => cancel(signal.reason), { once: true });
  Object.assign(throttled, { cancel, hasImmediateCapacity, ref: referenced(true), unref: referenced(false) });
  return Object.defineProperties(throttled, {
    pending: { get: () => pending.at(-1)?.promise ?? null },
    pendingCount: { get: () => pending.length },
    activeCount: { get: () => active },
    length: { value: fn.length },
    name: { value: fn.name },
  });
};
