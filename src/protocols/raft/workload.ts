/**
 * A client of the replicated store. After a timeout or a `notLeader` reply, it tries the next server with the same
 * sequence number, so that the command is executed only once (§8). Eventually it gives up, although the command may
 * still take effect.
 */
import type { Client } from "lockstep";
import type { Command, Operation } from "./store.ts";
import type { Answer } from "./types.ts";

/** How long to keep trying, in milliseconds. */
const totalTimeout = 10_000;

export function* workload(operation: Operation, { name, operation: sequence, nodes, random }: Client) {
  const servers = nodes.Server!;
  const value: Command = { client: name, sequence, operation };
  const between = (from: number, to: number) => from + Math.floor(random() * (to - from));
  let next = between(0, servers.length);
  for (let waited = 0; waited < totalTimeout; ) {
    const to = servers[next++ % servers.length]!;
    let within = between(300, 700);
    let answer: Answer | undefined = yield { to, request: { type: "clientRequest", value }, within };
    // There may be no leader at the moment, so pause briefly.
    if (answer?.type === "notLeader") {
      within = between(5, 50);
      answer = yield { within };
    }
    if (answer?.type === "done" && answer.sequence === sequence) return answer.result;
    waited += within;
  }
  return undefined;
}
