/** One call of a tool, in a process of its own: files are read anew, and whatever the user's code does, the server goes on. */
import { resolve } from "node:path";
import { runApart } from "../../node/apart.ts";
import type { Host } from "../../node/host.ts";
import { reportLines, type ToolAnswer } from "./answer.ts";

export interface ToolCall {
  readonly args: readonly string[];
  readonly seconds: number;
  readonly suggestSeconds: number;
  /** `N=3`, as among `args`. */
  readonly settings: readonly string[];
  readonly unsaved?: { readonly path: string; readonly text: string };
}

/** The verdict comes first, and again with each suggestion: a candidate that hangs takes nothing away. */
export interface AnswerDraft {
  readonly answer: ToolAnswer;
  readonly isFinal: boolean;
}

/** Seconds for starting, and for ending by itself when time is up. */
const grace = 6;

/** A search takes all cores: among many more, each would run out of time. */
const mostAtOnce = 4;

/** The time of a call begins when it has its turn. */
export class CallQueue {
  readonly #running = new Set<Promise<unknown>>();
  readonly #unanswered = new Set<Promise<unknown>>();

  answer(...call: Parameters<typeof answerApart>): Promise<ToolAnswer> {
    const inTurn = async () => {
      while (this.#running.size >= mostAtOnce) await Promise.race(this.#running);
      return whilePending(this.#running, answerApart(...call));
    };
    return whilePending(this.#unanswered, inTurn());
  }

  async drained(): Promise<void> {
    await Promise.all(this.#unanswered);
  }
}

/** Keeps a promise in `pending` that resolves when `work` is over, however it ends. */
function whilePending<T>(pending: Set<Promise<unknown>>, work: Promise<T>): Promise<T> {
  const over: Promise<unknown> = Promise.allSettled([work]).then(() => pending.delete(over));
  pending.add(over);
  return work;
}

async function answerApart(
  call: ToolCall,
  host: Host,
  cancelled: AbortSignal,
  onProgress: (line: string) => void,
): Promise<ToolAnswer> {
  cancelled.throwIfAborted();
  const stop = new AbortController();
  const stopAfter = (seconds: number) => setTimeout(() => stop.abort(), (seconds + grace) * 1000);
  let timer = stopAfter(call.seconds);
  let answer: ToolAnswer | undefined;
  const { unsaved, ...question } = call;
  const { output, errors } = await runApart(call.args, host, {
    texts: unsaved && new Map([[resolve(unsaved.path), unsaved.text]]),
    signal: AbortSignal.any([cancelled, stop.signal]),
    onProgress,
    toolCall: question,
    onDraft(told) {
      const draft = told as AnswerDraft;
      if (!answer) {
        clearTimeout(timer);
        timer = stopAfter(call.suggestSeconds);
      }
      answer = draft.answer;
      if (draft.isFinal) stop.abort();
    },
  });
  clearTimeout(timer);
  const printed = [output, errors].flatMap((text) => reportLines(text.slice(-2000)).slice(-5));
  return { ...(answer ?? (stop.signal.aborted ? unfinished : ended)), printed };
}

const unfinished: ToolAnswer = {
  verdict: "inconclusive",
  next: "Time was up, and it had to be stopped from outside. Look for an endless loop in the code, or give more `seconds`.",
};

const ended: ToolAnswer = {
  verdict: "failed",
  next: "The process ended without a verdict: the code exits, throws outside of a step or waits for what never comes, or memory ran out. See `printed`, mend that, and call again.",
};
