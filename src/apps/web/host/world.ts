/** The checker's world in a worker of the browser. */
import type { World } from "../../../checker/checker/index.ts";
import type { StartWorker } from "../../../checker/explore/index.ts";

/** A browser does not say what is free, and closes a tab that takes much more. */
const memory = 2 * 2 ** 30;

export interface PageWorld extends World {
  /** Ends what is being checked at its next pause. Work that never pauses ends only with its worker. */
  interrupt(): void;
}

export function createWorld(showProgress?: World["showProgress"]): PageWorld {
  // A page that is not isolated may have memory of this kind, but neither its name nor a thread to share it with.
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
    breathe,
    endable: (work) => ({ value: work() }),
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

/** By a message: a timer takes four milliseconds at least. */
const breathe = (): Promise<void> =>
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
        handler(event.message ?? "it could not be started");
      });
    },
    end: async () => thread.terminate(),
  };
};
