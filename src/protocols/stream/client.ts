/** The requests of clients, which retry until they are answered. */
import type { StreamEvent } from "./windows.ts";

export const timeout = 300;

// biome-ignore lint/suspicious/noExplicitAny: each request has its own kind of answer
type Answer = any;
export type Exchange<T> = Generator<{ to?: string; request?: { type: string }; within: number }, T, Answer>;

/** Repeats a request until `isAnswer` accepts a message. Returns undefined if none arrives. */
export function* ask<Request extends { readonly type: string }>(
  to: string,
  request: Request,
  isAnswer: (answer: Answer) => boolean,
  maxTries = 60,
): Exchange<Answer> {
  for (let tries = 0; tries < maxTries; tries++) {
    let answer = yield { to, request, within: timeout };
    // Skip late answers to earlier requests.
    while (answer && !isAnswer(answer)) answer = yield { within: timeout };
    if (answer) return answer;
  }
  return undefined;
}

/** Appends a batch to a source. The answer is `appended` or `refused`. */
export const append = (
  to: string,
  producer: string,
  sequence: number,
  events: readonly StreamEvent[],
): Exchange<Answer> =>
  ask(to, { type: "append", producer, sequence, events }, (answer) => answer.sequence === sequence);
