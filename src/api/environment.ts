/**
 * The checker's environment for library calls. It prints nothing and installs no signal handlers; the caller cancels
 * with an `AbortSignal`.
 */
import { join } from "node:path";
import { performance } from "node:perf_hooks";
import { scheduler } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import type { CheckerEnvironment } from "../checker/driver/index.ts";
import { cancellable } from "../host/cancellable.ts";
import { createComputer } from "../host/host.ts";
import { files } from "./model-file.ts";

/** A test runner's fake timers replace the global `performance` and `setImmediate`, but not the imported ones used here. */
export const libraryEnvironment = (signal: AbortSignal | undefined): CheckerEnvironment => ({
  now: () => performance.now(),
  onInterrupt(handler) {
    if (signal?.aborted) handler();
    signal?.addEventListener("abort", handler);
    return () => signal?.removeEventListener("abort", handler);
  },
  yieldToEventLoop: () => scheduler.yield(),
  cancellable: (work, milliseconds) => cancellable(work, milliseconds, false),
  computer: createComputer(pathToFileURL(join(files.packageFolder, "dist/worker.js"))),
});
