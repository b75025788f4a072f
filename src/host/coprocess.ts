/**
 * Synchronous line-by-line communication with a child program. A worker thread talks to the program while the caller
 * blocks until there is an answer, the program exits, or a timeout expires. The program ends when this process does,
 * however that happens.
 */

import { Worker } from "node:worker_threads";
import type { Cancellable } from "../base/support/index.ts";
import type { ProgramConnection, Reply } from "../conformance/compare/index.ts";
import { BlockingChannel, sendReply } from "../threads/index.ts";
import { ciCommandFilter } from "./ci-commands.ts";
import { type CoprocessData, type CoprocessRequest, runCoprocess } from "./coprocess-thread.ts";

/** The most characters in one answer. */
export const maxAnswerLength = 16 * 2 ** 20;
/** Most answers arrive within this time, and so do not pay for a cancellable wait. */
const briefSeconds = 0.05;

export class Coprocess implements ProgramConnection {
  readonly #channel = new BlockingChannel<CoprocessRequest, Reply>();
  /** The timeout for each answer. */
  readonly #seconds: number;
  readonly #cancellable: Cancellable;
  #isClosed = false;

  /** A caller that does not run as cancellable work passes `cancellable`, so that a limit ends a wait for an answer. */
  constructor(
    words: CoprocessData["words"],
    folder: string,
    seconds: number,
    cancellable: Cancellable = (work) => work(),
  ) {
    const data: CoprocessData = { words, folder, end: this.#channel.threadEnd, maxLineLength: maxAnswerLength };
    // Some TypeScript loaders wrap every function in a call to `__name`.
    const text = `const __name = (named) => named;
(${runCoprocess})(require("node:child_process").spawn, ${sendReply}, (${ciCommandFilter})(), require("node:worker_threads").workerData);`;
    new Worker(text, { eval: true, execArgv: [], workerData: data, transferList: [data.end.port] }).unref();
    this.#seconds = seconds;
    this.#cancellable = cancellable;
  }

  ask(line: string): Reply {
    return this.askAll([line]);
  }

  askAll(lines: readonly string[]): Reply {
    const reply: Reply = this.#answersTo(lines) ?? {
      ...this.#flush(),
      problem: `did not answer within ${this.#seconds} s`,
      isSilent: true,
    };
    if (reply.problem !== undefined) this.kill();
    return reply;
  }

  end(): Reply {
    const reply = this.#isClosed ? undefined : this.#channel.call("end", this.#seconds);
    this.kill();
    return reply ?? {};
  }

  #answersTo(lines: readonly string[]): Reply | undefined {
    if (this.#isClosed) return undefined;
    return this.#channel.call({ lines }, briefSeconds) ?? this.#cancellable(() => this.#channel.wait(this.#seconds));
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
