/** The checker's host environment inside a browser worker. */
import type { CheckerEnvironment } from "../../../checker/driver/index.ts";
import type { StartWorker } from "../../../checker/search/index.ts";

/** A fixed memory budget. Browsers do not report free memory, and kill a tab that uses much more. */
const memory = 2 * 2 ** 30;

export interface BrowserEnvironment extends CheckerEnvironment {
  /**
   * Stops the current check the next time it yields. Work that never yields can be stopped only by terminating its
   * worker.
   */
  interrupt(): void;
}

export function createBrowserEnvironment(showProgress?: CheckerEnvironment["showProgress"]): BrowserEnvironment {
  // A page that is not cross-origin isolated can still create shared WebAssembly memory, but it has no
  // `SharedArrayBuffer` global and cannot share the memory with other threads.
  globalThis.SharedArrayBuffer ??= new WebAssembly.Memory({ initial: 0, maximum: 0, shared: true }).buffer
    .constructor as SharedArrayBufferConstructor;
  const handlers = new Set<() => void>();
  return {
    now: () => performance.now(),
    interrupt() {
      for (const handler of handlers) handler();
    },
    onInterrupt(handler) {
      handlers.add(handler);
      return () => handlers.delete(handler);
    },
    yieldToEventLoop,
    cancellable: (work) => ({ value: work() }),
    showProgress,
    computer: {
      cores: crossOriginIsolated ? navigator.hardwareConcurrency : 1,
      freeMemory: () => memory,
      cpuSeconds: () => undefined,
      peakMemory: () => undefined,
      sleep: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
      startWorker,
    },
  };
}

/** Yields through a message channel, because a timer takes at least four milliseconds. */
const yieldToEventLoop = (): Promise<void> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(undefined);
  });

const startWorker: StartWorker = (task) => {
  const thread = new Worker("./thread.js", { type: "module" });
  thread.postMessage(task);
  return {
    send: (order) => thread.postMessage(order),
    onReport: (handler) => thread.addEventListener("message", ({ data }) => handler(data)),
    onEnd(handler) {
      thread.addEventListener("error", (event) => {
        event.preventDefault();
        handler(event.message ?? "the thread could not be started");
      });
    },
    end: async () => thread.terminate(),
  };
};
