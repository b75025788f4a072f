/** Runs the model checker as a part of `compare`: on the current thread, and under the limits of its runner. */
import { performance } from "node:perf_hooks";
import type { Runner, Stop } from "../../base/row-search/index.ts";
import type { CheckerEnvironment } from "../../checker/driver/index.ts";
import { cancellable } from "../../host/cancellable.ts";
import { createComputer } from "../../host/host.ts";

/** The checker sees most limits of the runner as an interrupt, so `onStop` receives the real one. */
export function nestedEnvironment(runner: Runner, onStop?: (stop: Stop) => void): CheckerEnvironment {
  const handlers = new Set<() => void>();
  return {
    now: () => performance.now(),
    // With one core, no worker is started.
    computer: { ...createComputer(new URL("about:blank")), cores: 1 },
    onInterrupt(handler) {
      handlers.add(handler);
      return () => handlers.delete(handler);
    },
    async yieldToEventLoop() {
      const result = await runner.run(nothing());
      if ("value" in result) return;
      onStop?.(result.stop);
      for (const handler of handlers) handler();
    },
    cancellable(work, milliseconds) {
      const result = runner.runBriefly(() => cancellable(work, milliseconds, false));
      if ("value" in result) return result.value;
      onStop?.(result.stop);
      return { ended: result.stop.limit === "time" ? "time" : "interrupted" };
    },
  };
}

function* nothing(): Generator<void> {}
