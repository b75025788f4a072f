/**
 * Runs each tool call in its own process, so that files are always reloaded and the user's code cannot crash the
 * server.
 */

import { resolve } from "node:path";
import type { Diagnostic } from "../../base/source/index.ts";
import type { Variables } from "../../base/support/index.ts";
import { processBytes, workerCount } from "../../checker/driver/index.ts";
import type { Host } from "../../host/host.ts";
import { secretMask } from "../../host/secrets.ts";
import { Subprocesses } from "../../host/subprocess.ts";
import { reportLines, type ToolAnswer } from "./answer.ts";

export interface ToolCall {
  readonly args: readonly string[];
  readonly seconds: number;
  /** Absent for a tool that makes no suggestions. */
  readonly suggestSeconds?: number;
  /** The parameter and fault overrides in `args`, such as `N=3`. */
  readonly settings: readonly string[];
  /** Errors about arguments that `args` leaves out. */
  readonly errors?: readonly Pick<Diagnostic, "rule" | "message">[];
  readonly unsaved?: { readonly path: string; readonly text: string };
}

/**
 * A provisional answer. The verdict is sent first and again with each suggestion, so a candidate edit that hangs loses
 * nothing.
 */
export interface AnswerDraft {
  readonly answer: ToolAnswer;
  readonly isFinal: boolean;
}

/** Extra seconds for the process to start, and to exit on its own at the time limit. */
const graceSeconds = 6;

/** The maximum number of concurrent calls. Each search uses all CPU cores, so more would make them time out. */
const maxConcurrentCalls = 4;

/** Limits the number of concurrent calls. A call's time limit starts when it leaves the queue. */
export class CallQueue {
  readonly #running = new Set<Promise<unknown>>();
  readonly #unanswered = new Set<Promise<unknown>>();
  readonly #capacity: number;
  readonly #children: Subprocesses;

  constructor(host: Host) {
    this.#children = new Subprocesses(host);
    this.#children.prepare();
    this.#capacity = workerCount(
      { workers: maxConcurrentCalls },
      host.computer?.freeMemory() ?? Infinity,
      processBytes,
    );
  }

  answer(call: ToolCall, cancelled: AbortSignal, onProgress: (line: string) => void): Promise<ToolAnswer> {
    const inTurn = async () => {
      while (this.#running.size >= this.#capacity) await Promise.race(this.#running);
      return whilePending(this.#running, answerInChildProcess(call, this.#children, cancelled, onProgress));
    };
    return whilePending(this.#unanswered, inTurn());
  }

  async drained(): Promise<void> {
    await Promise.all(this.#unanswered);
  }

  close(): void {
    this.#children.close();
  }
}

/** Tracks `work` in `pending` until it settles. The tracked promise never rejects. */
function whilePending<T>(pending: Set<Promise<unknown>>, work: Promise<T>): Promise<T> {
  const over: Promise<unknown> = Promise.allSettled([work]).then(() => pending.delete(over));
  pending.add(over);
  return work;
}

async function answerInChildProcess(
  call: ToolCall,
  children: Subprocesses,
  cancelled: AbortSignal,
  onProgress: (line: string) => void,
): Promise<ToolAnswer> {
  cancelled.throwIfAborted();
  const stop = new AbortController();
  const stopAfter = (seconds: number) => setTimeout(() => stop.abort(), (seconds + graceSeconds) * 1000);
  let timer = stopAfter(call.seconds);
  let answer: ToolAnswer | undefined;
  const { unsaved, ...question } = call;
  const environments: Variables[] = [process.env];
  const { output, errors } = await children.run(call.args, {
    texts: unsaved && new Map([[resolve(unsaved.path), unsaved.text]]),
    signal: AbortSignal.any([cancelled, stop.signal]),
    onProgress,
    toolCall: question,
    onVariables: (variables) => environments.push(variables),
    onDraft(message) {
      const draft = message as AnswerDraft;
      if (!answer) {
        clearTimeout(timer);
        timer = stopAfter(call.suggestSeconds ?? 0);
      }
      answer = draft.answer;
      if (draft.isFinal) stop.abort();
    },
  });
  clearTimeout(timer);
  const mask = secretMask(environments);
  const printed = [output, errors].flatMap((text) => reportLines(mask.text(text).slice(-2000)).slice(-5));
  return { ...(answer ?? (stop.signal.aborted ? timedOutAnswer : crashedAnswer)), printed };
}

const timedOutAnswer: ToolAnswer = {
  verdict: "inconclusive",
  next: "The call timed out and was killed. Look for an infinite loop in the code, or raise `maxTime`.",
};

const crashedAnswer: ToolAnswer = {
  verdict: "failed",
  next: "The process ended without a verdict: the code exited, threw outside a step or awaited a promise that never settles, or memory ran out. See `printed`, fix the cause, and call again.",
};
