/**
 * Checks a bundled model without output while a child process waits, so that V8 has compiled the checker before the user's model
 * arrives. It gives way to other programs by sleeping: a process that lowered its priority could not raise it for the request.
 */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { cancellable } from "../../host/cancellable.ts";
import { createHost, type Host } from "../../host/host.ts";
import { main } from "./main.ts";

/** It has messages, bounds and a temporal property. Twice as much warm-up would make the request only a few percent faster. */
const model = "models/primary-backup.spec";
/**
 * After a slice of 50 ms, the warm-up sleeps for 200 ms. So it takes a fifth of an idle core, and less of a busy one, where a slice
 * includes waiting for the core.
 */
const sleepPerWork = 4;
/** In milliseconds. A long slice may also mean that the process was suspended. */
const maxSleep = 2000;

/** Ends early once `signal` is aborted. `entry` is the URL of `dist/child.js`. */
export async function warmUp(entry: string, signal: AbortSignal): Promise<void> {
  const silent = { write() {}, isTerminal: false, columns: 80 };
  const real = createHost(entry, silent, silent);
  let woken = real.now();
  const host: Host = {
    ...real,
    // Signals keep their default effect.
    withTermination: undefined,
    cancellable: (work, milliseconds) =>
      signal.aborted ? { ended: "interrupted" } : cancellable(work, milliseconds, false),
    onInterrupt(handler) {
      signal.addEventListener("abort", handler);
      return () => signal.removeEventListener("abort", handler);
    },
    async yieldToEventLoop() {
      const pause = Math.min(maxSleep, sleepPerWork * (real.now() - woken));
      // The timer rejects when the signal is aborted.
      await sleep(pause, undefined, { signal }).catch(() => {});
      woken = real.now();
    },
  };
  await main([join(host.packageFolder, model), "--workers", "1"], host);
}
