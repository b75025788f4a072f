/**
 * Shows nodes an idle process of constant size. Health checks and job queues such as pg-boss report these measurements,
 * and the real ones would differ each time that a step is repeated.
 */
import type { Realm } from "../values/realm.ts";
import type { Patches, Substitute } from "./patches.ts";

const mebibyte = 2 ** 20;
const [heapUsed, heapTotal, rss, available] = [32 * mebibyte, 64 * mebibyte, 128 * mebibyte, 1024 * mebibyte];

/** Returns the real function's object or array, in which every field is 0 unless `values` has it. */
const zerosExcept =
  (values: Readonly<Record<string, number>> = {}): Substitute =>
  ({ original }) => {
    const result = original() as Record<string, number>;
    for (const key of Object.keys(result)) result[key] = values[key] ?? 0;
    return result;
  };

export function hookResourceUsage(patches: Patches, realm: Realm): void {
  patches.hook(realm.process.memoryUsage, "rss", () => rss);
  patches.hookAll(realm.process, {
    cpuUsage: zerosExcept(),
    resourceUsage: zerosExcept({ maxRSS: rss / 1024 }),
    memoryUsage: zerosExcept({ rss, heapTotal, heapUsed }),
    availableMemory: () => available,
  });
  const os = process.getBuiltinModule("node:os");
  patches.hookAll(os, { freemem: () => os.totalmem() / 2, loadavg: zerosExcept() });
  patches.hookAll(process.getBuiltinModule("node:v8"), {
    getHeapStatistics: zerosExcept({
      used_heap_size: heapUsed,
      total_heap_size: heapTotal,
      total_available_size: available,
      heap_size_limit: available + heapUsed,
    }),
  });
  const hooks = process.getBuiltinModule("node:perf_hooks");
  for (const owner of [hooks, hooks.performance]) patches.hook(owner, "eventLoopUtilization", zerosExcept());
  // A histogram that is never enabled has no samples.
  patches.hook(hooks, "monitorEventLoopDelay", ({ original }) =>
    Object.assign(original() as object, { enable: () => true }),
  );
}
