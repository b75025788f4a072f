/** A worker thread whose answers the caller waits for, which turns asynchronous native work into a synchronous call. */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";

const programOf = (answer: string): string => `
  const { port, signal } = process.getBuiltinModule("node:worker_threads").workerData;
  const answer = ${answer};
  port.on("message", async (request) => {
    port.postMessage(await answer(request, port));
    Atomics.store(signal, 0, 1);
    Atomics.notify(signal, 0);
  });`;

export class BlockingThread<Reply> {
  readonly #answer: string;
  #thread: { readonly worker: Worker; readonly port: MessagePort; readonly signal: Int32Array } | undefined;

  /** `answer` is the source text of an async function that gets a request and the thread's port. It must not reject. */
  constructor(answer: string) {
    this.#answer = answer;
  }

  /** Starts the thread if necessary. The caller must be outside any activity. */
  ask(request: unknown): Reply {
    if (!this.#thread) {
      const { port1, port2 } = new MessageChannel();
      const signal = new Int32Array(new SharedArrayBuffer(4));
      const options = { eval: true, workerData: { port: port2, signal }, transferList: [port2], execArgv: [], env: {} };
      // Unpiped streams keep the worker from scheduling output in the node's step.
      const worker = new Worker(programOf(this.#answer), { ...options, stdout: true, stderr: true });
      this.#thread = { worker, port: port1, signal };
    }
    const { port, signal } = this.#thread;
    Atomics.store(signal, 0, 0);
    port.postMessage(request);
    while (Atomics.load(signal, 0) === 0) Atomics.wait(signal, 0, 0);
    return receiveMessageOnPort(port)!.message;
  }

  close(): void {
    this.#thread?.port.close();
    void this.#thread?.worker.terminate();
  }
}
