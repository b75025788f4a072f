/** A client that follows redirects, remembers the head and the tail, and retries until it gets a reply (§2). */
import type { Client } from "lockstep";
import type { Answer } from "./server.ts";

const maxTries = 200;

export function* workload({ kind, ...fields }: { readonly kind: string }, client: Client) {
  const { name, operation: sequence, nodes, random, memory = {} } = client;
  const request =
    kind === "get"
      ? { type: "query", sequence, ...fields }
      : { type: "update", update: { client: name, sequence, ...fields } };
  const end = kind === "get" ? "tail" : "head";
  let hint: string | null = memory[end] ?? null;
  for (let tries = 0; tries < maxTries; tries++) {
    const to: string = hint ?? nodes.Server![Math.floor(random() * nodes.Server!.length)]!;
    let answer: Answer | undefined = yield { to, request, within: 300 };
    hint = answer?.type === "redirect" ? answer.server : null;
    // Repeated redirects mean that the chain is being reconfigured, so back off.
    if (answer?.type === "redirect" && tries > 0) answer = yield { within: 100 };
    while (answer?.type === "reply" && answer.sequence < sequence) answer = yield { within: 300 };
    memory[end] = to;
    if (answer?.type === "reply") return answer.result;
  }
  return undefined;
}
