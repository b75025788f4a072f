/** The requests of clients, which retry until they are answered, and the random workload. */
import { type Client, isSame } from "lockstep";
import type { StreamEvent } from "./windows.ts";

const timeout = 300;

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

/** Emits a few events whose times roughly increase, so that some are late. Some clients also merge a single source for a moment. */
export function* workload(_operation: unknown, { name, operation, nodes, random, memory }: Client) {
  const below = (limit: number) => Math.floor(random() * limit);
  const sources = nodes.Source!;
  const to = sources[below(sources.length)]!;
  memory.changesMerge ??= random() < 0.15;
  if (memory.changesMerge && random() < 0.2) {
    const merge = (selected: readonly string[]) =>
      ask("coordinator", { type: "merge", selected }, (answer) => isSame(answer.sources, selected));
    yield* merge([to]);
    yield { within: timeout };
    return (yield* merge(sources))?.type;
  }
  const first = { time: operation * 3 + below(25), key: `${name}-${operation}` };
  const rest = Array.from({ length: below(3) }, () => ({ time: operation * 3 + below(25), key: "abc"[below(3)]! }));
  return (yield* append(to, name, operation, [first, ...rest]))?.type;
}
