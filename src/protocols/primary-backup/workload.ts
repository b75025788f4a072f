/** A client that follows redirects to the primary, remembers it, and retries until it gets a response. */
import type { Client } from "lockstep";
import type { Answer } from "./replica.ts";

const maxTries = 200;

export function* workload(operation: object, { name, operation: sequence, nodes, random, memory = {} }: Client) {
  const request = { type: "request", request: { client: name, sequence, ...operation } };
  let primary: string | undefined = memory.primary;
  for (let tries = 0; tries < maxTries; tries++) {
    const to: string = primary ?? nodes.Replica![Math.floor(random() * nodes.Replica!.length)]!;
    let answer: Answer | undefined = yield { to, request, within: 300 };
    primary = answer?.type === "redirect" ? answer.primary : undefined;
    // Back off, because a failover may be in progress.
    if (primary && tries > 0) answer = yield { within: 100 };
    while (answer?.type === "response" && answer.sequence < sequence) answer = yield { within: 300 };
    memory.primary = to;
    if (answer?.type === "response") return answer.result;
  }
  return undefined;
}
