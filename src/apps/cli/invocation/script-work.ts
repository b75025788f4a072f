/** Tells whether a script that calls `explore` still has timers or I/O in progress. */

/** Returns a function that tells whether a timer, request or handle from after this moment keeps the process alive. */
export function watchWork(timers: readonly NodeJS.Timeout[]): () => boolean {
  const [first, earlier] = [timers.length, process.getActiveResourcesInfo()];
  return () =>
    timers.slice(first).some((timer) => timer.hasRef() && !Reflect.get(timer, "_destroyed")) ||
    hasResourcesBeyond(earlier);
}

/** Whether more requests or handles of some kind keep the process alive than in `earlier`. */
function hasResourcesBeyond(earlier: readonly string[]): boolean {
  const active = process.getActiveResourcesInfo().filter((kind) => kind !== "Timeout");
  const count = (kinds: readonly string[], kind: string): number => kinds.filter((one) => one === kind).length;
  return active.some((kind) => count(active, kind) > count(earlier, kind));
}

/**
 * Adds the timers that start during `work` to `timers`. Intervals are then unreferenced, because they would keep the
 * command from exiting.
 */
export async function recordTimers<Result>(timers: NodeJS.Timeout[], work: () => Promise<Result>): Promise<Result> {
  const intervals: NodeJS.Timeout[] = [];
  const sample = setTimeout(() => {});
  clearTimeout(sample);
  const prototype = Object.getPrototypeOf(sample);
  // Every new timer sets `_repeat`. With an async hook instead, Node would abort when a busy module is stopped.
  Object.defineProperty(prototype, "_repeat", {
    configurable: true,
    set(this: NodeJS.Timeout, value: number | null) {
      Object.defineProperty(this, "_repeat", { value, configurable: true, enumerable: true, writable: true });
      timers.push(this);
      if (value) intervals.push(this);
    },
  });
  return work().finally(() => {
    Reflect.deleteProperty(prototype, "_repeat");
    for (const interval of intervals) interval.unref();
  });
}
