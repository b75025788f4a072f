/** Starts the web UI's workers. They run the same script, and the worker's name selects the service. */

export interface StartedWorker {
  readonly worker: Worker;
  /** Resolves to the reason if the worker fails, which can happen before a connection is attached. */
  readonly failure: Promise<string>;
}

export function startService(name: "checker" | "language"): StartedWorker {
  const worker = new Worker("./worker.js", { type: "module", name });
  const failure = new Promise<string>((resolve) => {
    worker.onerror = ({ message }) => resolve(message ?? "worker.js could not be loaded.");
  });
  return { worker, failure };
}
