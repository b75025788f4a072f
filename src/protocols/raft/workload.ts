/**
 * A client of the replicated store (§8). It sends each request to the server that answered the last one, and follows a
 * refusal to the leader that it names. Retries keep their sequence number, so a command is executed only once.
 */
import type { Ask, Client } from "lockstep";
import type { Command, Operation } from "./store.ts";
import type { Answer } from "./types.ts";

/** How long to keep trying, in milliseconds. */
const totalTimeout = 10_000;

/**
 * Sends a request to the leader, and returns the first reply that `concerns` it and is not a refusal, which has the field
 * `leader`. Returns undefined if it gives up, although the request may still take effect.
 */
export function* askLeader<Reply extends object>(
  request: NonNullable<Ask["request"]>,
  concerns: (reply: Reply) => boolean,
  { nodes, random, memory = {} }: Client,
): Generator<Ask, Reply | undefined, Reply | undefined> {
  const servers = nodes.Server!;
  const between = (from: number, to: number) => from + Math.floor(random() * (to - from));
  let to: string = memory.leader ?? servers[between(0, servers.length)];
  for (let waited = 0, tries = 1; waited < totalTimeout; tries++) {
    const within = between(300, 700);
    let reply = yield { to, request, within };
    // Skip late replies to earlier requests. Retrying on each one would multiply them.
    while (reply && !concerns(reply)) reply = yield { within };
    if (reply && !("leader" in reply)) {
      memory.leader = to;
      return reply;
    }
    const leader = reply?.leader as string | null | undefined;
    to = leader ?? servers[(servers.indexOf(to) + 1) % servers.length]!;
    if (!reply) waited += within;
    // Without a leader, or after repeated refusals, an election is probably in progress.
    else if (!leader || tries > 1) {
      const pause = between(5, 50);
      waited += pause;
      const late = yield { within: pause };
      if (late && concerns(late) && !("leader" in late)) return late;
    }
  }
  return undefined;
}

export function* workload(operation: Operation, client: Client) {
  const { name, operation: sequence } = client;
  const value: Command = { client: name, sequence, operation };
  const request = { type: "clientRequest", value };
  const answer = yield* askLeader<Answer>(request, (reply) => reply.sequence === sequence, client);
  return answer?.type === "done" ? answer.result : undefined;
}
