/**
 * A client that sends its request to a random primary, retries at another on timeout, and accepts the first result,
 * tentative or stable.
 */
import type { Client } from "lockstep";
import type { Answer } from "./primary.ts";

const maxTries = 100;
const within = 500;

export function* workload(operation: object, { operation: sequence, nodes, random }: Client) {
  for (let tries = 0; tries < maxTries; tries++) {
    const to = nodes.Primary![Math.floor(random() * nodes.Primary!.length)]!;
    let answer: Answer | undefined = yield { to, request: { type: "request", sequence, ...operation }, within };
    while (answer && answer.sequence < sequence) answer = yield { within };
    if (answer) return answer.result;
  }
  return undefined;
}
