/**
 * Synchronous line-by-line communication with a child program. A worker thread talks to the program while the caller
 * blocks until there is an answer, the program exits, or a timeout expires. The program ends when this process does,
 * however that happens.
 */
import { Worker } from "node:worker_threads";
import type { ProgramConnection, Reply } from "../conformance/compare/index.ts";
import { BlockingChannel, sendReply } from "../threads/index.ts";
import { type CoprocessData, type CoprocessRequest, runCoprocess } from "./coprocess-thread.ts";

export class Coprocess implements ProgramConnection {
  readonly #channel = new BlockingChannel<CoprocessRequest, Reply>();
  /** The timeout for each answer. */
  readonly #seconds: number;
  #isClosed = false;

  constructor(words: CoprocessData["words"], folder: string, seconds: number) {
    const data: CoprocessData = { words, folder, end: this.#channel.threadEnd };
    // Some TypeScript loaders wrap every function in a call to `__name`.
    const text = `const __name = (named) => named;
(${runCoprocess})(require("node:child_process").spawn, ${sendReply}, require("node:worker_threads").workerData);`;
    new Worker(text, { eval: true, execArgv: [], workerData: data, transferList: [data.end.port] }).unref();
    this.#seconds = seconds;
  }

  ask(line: string): Reply {
    return this.askAll([line]);
  }

  askAll(lines: readonly string[]): Reply {
    const reply: Reply = this.#exchange({ lines }) ?? {
      ...this.#flush(),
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
    return this.#isClosed ? undefined : this.#channel.call(request, this.#seconds);
  }

  /** Gets the answers so far to a request that has timed out. */
  #flush(): Reply | undefined {
    if (this.#isClosed) return undefined;
    this.#channel.post("flush");
    return this.#channel.wait(this.#seconds);
  }

  /** The thread kills the program, and exits once it has reaped it. */
  kill(): void {
    this.#isClosed = true;
    this.#channel.post("kill");
  }
}
