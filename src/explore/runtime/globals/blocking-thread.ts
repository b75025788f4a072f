/** A worker thread whose answers the caller waits for, which turns asynchronous native work into a synchronous call. */
import { Worker } from "node:worker_threads";
import { BlockingChannel, sendReply } from "../../../threads/index.ts";

const programOf = (answer: string): string => `
  const end = process.getBuiltinModule("node:worker_threads").workerData;
  const answer = ${answer};
  const sendReply = ${sendReply};
  end.port.on("message", async ([call, request]) => sendReply(end, call, await answer(request, end.port)));`;

export class BlockingThread<Reply> {
  readonly #answer: string;
  #thread: { readonly worker: Worker; readonly channel: BlockingChannel<unknown, Reply> } | undefined;

  /** `answer` is the source text of an async function that gets a request and the thread's port. It must not reject. */
  constructor(answer: string) {
    this.#answer = answer;
  }

  /**
   * Starts the thread if necessary. The caller must be outside any activity. There is no timeout, because the work, such
   * as generating a key, may take any time.
   */
  ask(request: unknown): Reply {
    if (!this.#thread) {
      const channel = new BlockingChannel<unknown, Reply>();
      const workerData = channel.threadEnd;
      const options = { eval: true, workerData, transferList: [workerData.port], execArgv: [], env: {} };
      // Unpiped streams keep the worker from scheduling output in the node's step.
      const worker = new Worker(programOf(this.#answer), { ...options, stdout: true, stderr: true });
      this.#thread = { worker, channel };
    }
    return this.#thread.channel.call(request, Infinity)!;
  }

  close(): void {
    this.#thread?.channel.close();
    void this.#thread?.worker.terminate();
  }
}
