/**
 * Bounds for lock-step. The model only asks which messages were sent, whereas each replica has received some subset of
 * them, and there are far too many subsets to explore. The search therefore follows a restricted set of delivery
 * orders. A step that leaves this set is still compared with the model, but its successors are not explored.
 */
import type { Protocol } from "lockstep";
import type { Client } from "./client.ts";
import type { State } from "./types.ts";

const sizeOf = (tally: object): number => Object.keys(tally).length;
const sizeOfAll = (tallies: object): number =>
  Object.values(tallies).reduce((sum: number, one) => sum + sizeOf(one), 0);

/** A measure of how many protocol phases a replica has completed. */
const progressOf = ({ view, active, checkpoint, preprepared, outbox, executed }: State): number =>
  100 * view +
  10 * checkpoint.sequence +
  (sizeOf(preprepared) || view * +active) +
  outbox.filter(({ type }) => type === "Commit").length +
  executed;

/** The number of logged messages that have had no effect yet. */
function pendingMessageCount({
  votes: { Prepare, Commit, Checkpoint },
  changes,
  pending,
  attempts,
  outbox,
}: State): number {
  const isAsked = pending.length > attempts + outbox.filter(({ type }) => type === "PrePrepare").length;
  return sizeOfAll(Prepare) + sizeOfAll(Commit) + sizeOfAll(Checkpoint) + (sizeOf(changes) % 2) + +isAsked;
}

/** Whether the replica's quorums consist of the lowest-numbered correct replicas. */
function usesFirstQuorum(
  { view, prepared, changes, attempts, outbox }: State,
  own: string,
  correct: readonly string[],
): boolean {
  for (const { view, proof } of Object.values(prepared)) {
    const signers = [own, ...correct.filter((name) => name !== own)].filter((name) => name !== `r${view}`);
    if (!signers.slice(0, 2).every((name) => proof.some((one) => one.startsWith(name)))) return false;
  }
  // A backup needs the view changes of other replicas only in order to join them.
  const counted = outbox.find((one) => one.type === "NewView")?.changes ?? changes;
  return Object.keys(counted).every((name) => correct.includes(name) && (attempts === 0 || own === `r${view}`));
}

type Within = NonNullable<Protocol["within"]>;

/** The model's own bounds, with no restriction on the delivery order. */
export const everyOrder: Within = (states, { MaxView, Sequences }) =>
  ![...states.values()].some(({ view, preprepared }) => view > MaxView || preprepared?.[Sequences + 1]);

export const within: Within = (states, parameters) => {
  if (!everyOrder(states, parameters)) return false;
  const { MaxView, Requests } = parameters;
  const names = [...states.keys()].filter((name) => name !== "client");
  const replicas: State[] = names.map((name) => states.get(name));
  const progress = replicas.map(progressOf);
  const next = Math.max(
    0,
    progress.findIndex((other) => other < progress[0]!),
  );
  const client: Client["state"] | undefined = states.get("client");
  // Count the messages that are waiting for the second member of their quorum. The client sends all requests first and
  // receives its replies last.
  let waiting = sizeOfAll(client?.open ?? {});
  if (waiting > 0 && (next > 0 || !replicas[0]!.executed)) return "edge";
  if (client && sizeOf(client.open) + client.believed.size < Requests && progress[0]! > 0) return "edge";
  for (const [at, replica] of replicas.entries()) {
    // No replica gets ahead of a lower-numbered one, and after a view change no replica is two phases behind.
    if (progress[at]! > progress[at - 1]! || (replica.view > 0 && progress[0]! - progress[at]! > 1)) return "edge";
    const heard = pendingMessageCount(replica);
    if (heard > 0 && at !== next && (at > 0 || MaxView + Requests > 1)) return "edge";
    waiting += heard;
  }
  return (waiting <= 1 && names.every((name) => usesFirstQuorum(states.get(name), name, names))) || "edge";
};
