/**
 * Clients whose sessions continue across membership changes: the workload, the shell's `join` and `leave`, and
 * the goal for the fault-free phase.
 */
import type { Client, CommandClient, CommandRun, Protocol } from "lockstep";
import { isAnswer, missing, requests } from "../raft/goal.ts";
import type { Operation } from "../raft/store.ts";
import { askLeader, workload as operate } from "../raft/workload.ts";
import type { Membership } from "./server.ts";

/** A simulated client requests a membership change once in this many operations. */
const period = 5;
/** The smallest cluster that tolerates one failure. */
const minMembers = 3;

/**
 * Sends the request to each server once, without waiting for the change, so that it overlaps with commands and other
 * changes.
 */
export function* workload(operation: Operation, client: Client) {
  if (client.isSimulated && client.operation % period === 0) {
    const servers = client.nodes.Server!;
    const members = [...servers];
    while (members.length > minMembers && client.random() < 0.8)
      members.splice(Math.floor(client.random() * members.length), 1);
    for (const to of servers) yield { to, request: { type: "reconfigure", members }, within: 30 };
  }
  return yield* operate(operation, client);
}

/** In milliseconds: how long `join` and `leave` wait for a change to commit, and the delay between their requests. */
const [changeTimeout, pollInterval] = [30_000, 20];

function* change(type: "addServer" | "removeServer", server: string, client: CommandClient): CommandRun {
  const request = { type, server };
  for (const end = client.now() + changeTimeout; client.now() < end; yield { within: pollInterval }) {
    const reply = yield* askLeader<Membership["sends"]>(request, ({ type }) => type === "membership", client);
    if (!reply) break;
    if (reply.status === "invalid") client.reject(`${server} is the only member, so it cannot leave`);
    if (reply.status === "done") return `${server} ${type === "addServer" ? "has joined" : "has left"}`;
  }
  return undefined;
}

export const membership: Protocol["membership"] = {
  join: (server, client) => change("addServer", server, client),
  leave: (server, client) => change("removeServer", server, client),
};

const moveTo = (...members: readonly string[]) => ({ type: "reconfigure", members });

/** The cluster shrinks to one server between a command and its retry, and then grows again. */
export const goal: Protocol["goal"] = {
  requests: [requests[0]!, moveTo("s2"), requests[1]!, moveTo("s1", "s2"), requests[2]!],
  isAnswer: (answer, request) => (request.members ? answer.status === "done" : isAnswer(answer, request)),
  missing,
};
