/** The clients of the counter: the workload, which insists on a real result, and a command that accepts a fallback. */
import type { Ask, Client, Protocol } from "lockstep";
import type { Answer, Key, Operation } from "./state.ts";

const maxTries = 100;
const within = 1000;
const longestPause = 300;

/** Returns the gateway's answer, or undefined if none arrives in time. */
function* ask(
  key: Key,
  operation: Operation,
  patience: number,
): Generator<Ask, Answer | undefined, Answer | undefined> {
  const request = { type: "request", ...key, operation };
  let answer = yield { to: "gateway", request, within: patience };
  while (answer && answer.sequence !== key.sequence) answer = yield { within: patience };
  return answer;
}

/** Repeats the same key after a fallback or a timeout, so that the operation takes effect once. */
export function* workload(operation: Operation, { name: session, operation: sequence, random }: Client) {
  for (let tries = 0; tries < maxTries; tries++) {
    const answer = yield* ask({ session, sequence }, operation, within);
    if (answer && !answer.isFallback) return answer.result;
    if (answer) yield { within: Math.ceil(random() * longestPause) };
  }
  return undefined;
}

export const commands: Protocol["commands"] = {
  peek: {
    usage: "peek",
    help: "read the counter once, and accept a fallback",
    *run(_words, { session, operation: sequence }) {
      const answer = yield* ask({ session, sequence }, { kind: "read" }, 10 * within);
      return answer && `${answer.result ?? "unavailable"}${answer.isFallback ? " (fallback)" : ""}`;
    },
  },
};
