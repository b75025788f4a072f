/**
 * A client of the store. It starts at the server that it tried last, or else at a random one, follows
 * redirects, and keeps the same sequence number across retries.
 */
import type { Client } from "lockstep";
import type { Answer } from "./state.ts";
import type { Command, Operation } from "./store.ts";

/** Milliseconds until the client gives up. The command may still be chosen afterwards. */
const patience = 20_000;

export function* workload(operation: Operation, { name, operation: sequence, nodes, random, memory = {} }: Client) {
  const command: Command = { client: name, sequence, operation };
  const servers = nodes.Server!;
  let leader: string | undefined = memory.leader;
  for (let waited = 0, attempt = 0; waited < patience; attempt++) {
    const to = leader ?? servers[Math.floor(random() * servers.length)]!;
    let within = 400;
    let answer: Answer | undefined = yield { to, request: { type: "propose", command }, within };
    leader = undefined;
    if (answer?.type === "tryAgain") {
      if (answer.leader !== to) leader = answer.leader;
      // Back off, because an election may be in progress.
      within = Math.min(4 ** attempt, 200);
      answer = yield { within };
    }
    memory.leader = to;
    if (answer?.type === "done" && answer.sequence === sequence) return answer.result;
    waited += within;
  }
  return undefined;
}
