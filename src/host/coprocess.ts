/**
 * Synchronous line-by-line communication with a child program. A worker thread talks to the program while the caller
 * blocks until there is an answer, the program exits, or a timeout expires. The program ends when this process does,
 * however that happens.
 */
import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";
import type { ProgramConnection, Reply } from "../conformance/compare/index.ts";
import { type CoprocessData, type CoprocessRequest, runCoprocess } from "./coprocess-thread.ts";

export class Coprocess implements ProgramConnection {
  readonly #port: MessageChannel["port1"];
  /** The timeout for an answer. */
  readonly #seconds: number;
  readonly #signal = new Int32Array(new SharedArrayBuffer(8));
  #isClosed = false;

  constructor(words: CoprocessData["words"], folder: string, seconds: number) {
    const { port1, port2 } = new MessageChannel();
    const data: CoprocessData = { words, folder, port: port2, signal: this.#signal };
    // Some TypeScript loaders wrap every function in a call to `__name`.
    const text = `const __name = (named) => named;
(${runCoprocess})(require("node:child_process").spawn, require("node:worker_threads").workerData);`;
    new Worker(text, { eval: true, execArgv: [], workerData: data, transferList: [port2] }).unref();
    this.#port = port1;
    this.#seconds = seconds;
  }

  ask(line: string): Reply {
    return this.askAll([line]);
  }

  askAll(lines: readonly string[]): Reply {
    const reply: Reply = this.#exchange({ lines }) ?? {
      ...this.#exchange("flush"),
      problem: `did not answer within ${this.#seconds} s`,
      isSilent: true,
    };
    if (reply.problem !== undefined) this.kill();
    return reply;
  }

  end(): Reply {
    const reply = this.#exchange("end");
    this.kill();
    return reply ?? {};
  }

  #exchange(request: CoprocessRequest): Reply | undefined {
    if (this.#isClosed) return undefined;
    Atomics.store(this.#signal, 0, 0);
    Atomics.store(this.#signal, 1, 0);
    this.#port.postMessage(request);
    // A late notification for the previous reply may wake this thread early.
    while (Atomics.load(this.#signal, 0) === 0) {
      const answered = Atomics.load(this.#signal, 1);
      const isLate = Atomics.wait(this.#signal, 0, 0, this.#seconds * 1000) === "timed-out";
      // The timeout applies to each answer.
      if (isLate && Atomics.load(this.#signal, 1) === answered) return undefined;
    }
    return receiveMessageOnPort(this.#port)?.message as Reply | undefined;
  }

  /** The thread kills the program, and exits once it has reaped it. */
  kill(): void {
    this.#isClosed = true;
    this.#port.postMessage("kill" satisfies CoprocessRequest);
  }
}
