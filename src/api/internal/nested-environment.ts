/** Runs the model checker as a part of `compare`: on the current thread, and under the limits of its runner. */
import type { Runner, Stop } from "../../base/row-search/index.ts";
import type { CheckerEnvironment } from "../../checker/driver/index.ts";
import { libraryEnvironment } from "../environment.ts";

/** The checker sees most limits of the runner as an interrupt, so `onStop` receives the real one. */
export function nestedEnvironment(runner: Runner, onStop?: (stop: Stop) => void): CheckerEnvironment {
  const own = libraryEnvironment(undefined);
  const handlers = new Set<() => void>();
  return {
    ...own,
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
      const result = runner.runBriefly(() => own.cancellable(work, milliseconds));
      if ("value" in result) return result.value;
      onStop?.(result.stop);
      return { ended: result.stop.limit === "time" ? "time" : "interrupted" };
    },
  };
}

function* nothing(): Generator<void> {}
