/**
 * Clients whose sessions continue across membership changes: the simulation workload, and the goal for the fault-free
 * phase.
 */
import type { Client, Protocol } from "lockstep";
import { isAnswer, missing, requests } from "../raft/goal.ts";
import type { Operation } from "../raft/store.ts";
import { workload as operate } from "../raft/workload.ts";

/** A client requests a membership change once in this many operations. */
const period = 5;
/** The smallest cluster that tolerates one failure. */
const minMembers = 3;

/**
 * Sends the request to each server once, without waiting for the change, so that it overlaps with commands and other
 * changes.
 */
export function* workload(operation: Operation, client: Client) {
  if (client.operation % period === 0) {
    const servers = client.nodes.Server!;
    const members = [...servers];
    while (members.length > minMembers && client.random() < 0.8)
      members.splice(Math.floor(client.random() * members.length), 1);
    for (const to of servers) yield { to, request: { type: "reconfigure", members }, within: 30 };
  }
  return yield* operate(operation, client);
}

const moveTo = (...members: readonly string[]) => ({ type: "reconfigure", members });

/** The cluster shrinks to one server between a command and its retry, and then grows again. */
export const goal: Protocol["goal"] = {
  requests: [requests[0]!, moveTo("s2"), requests[1]!, moveTo("s1", "s2"), requests[2]!],
  isAnswer: (answer, request) => (request.members ? answer.status === "done" : isAnswer(answer, request)),
  missing,
};
