/** The workers of the window: one program, whose name says what it does. */

export interface StartedWorker {
  readonly worker: Worker;
  /** Why it has failed, which may be before anybody listens. */
  readonly failure: Promise<string>;
}

export function startService(name: "checker" | "language"): StartedWorker {
  const worker = new Worker("./worker.js", { type: "module", name });
  const failure = new Promise<string>((resolve) => {
    worker.onerror = ({ message }) => resolve(message ?? "worker.js could not be loaded.");
  });
  return { worker, failure };
}
