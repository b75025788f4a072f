/**
 * A client that sends its command to the server that it was redirected to, or else to the one that it tried last. Retries reuse the
 * sequence number. If the client gives up, the command may still take effect.
 */
import type { Client } from "lockstep";
import type { Operation } from "./store.ts";
import type { Answer } from "./types.ts";

/** Durations in milliseconds. */
const [totalTimeout, replyTimeout, electionDelay] = [60_000, 500, 50];

export function* workload(
  operation: Operation,
  { name: client, operation: sequence, nodes, random, memory = {} }: Client,
) {
  const servers = nodes.Server!;
  const request = { type: "propose", value: { client, sequence, operation } };
  let leader: string | null = null;
  for (let waited = 0; waited < totalTimeout; ) {
    const to: string =
      leader ?? (waited === 0 ? memory.leader : null) ?? servers[Math.floor(random() * servers.length)]!;
    let answer: Answer | undefined = yield { to, request, within: replyTimeout };
    // Skip late replies. Retrying on each one would multiply them.
    while (answer && answer.sequence !== sequence) answer = yield { within: replyTimeout };
    waited += answer ? electionDelay : replyTimeout;
    // Follow only one redirect in a row. If the named leader also refuses, an election is in progress.
    leader = answer?.type === "notPrimary" && !leader ? answer.leader : null;
    if (answer?.type === "notPrimary" && !leader) answer = yield { within: electionDelay };
    memory.leader = to;
    if (answer?.type === "done" && answer.sequence === sequence) return answer.result;
  }
  return undefined;
}
