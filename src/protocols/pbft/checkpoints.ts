/** Garbage collection (§4.3). A checkpoint signed by 2f + 1 replicas replaces all the messages that led to it. */
import type { Rules } from "lockstep";
import { above, certified, logVote, multicast, quorumOf } from "./log.ts";
import { apply, outcomeSince, type Service } from "./service.ts";
import { sign, verified } from "./signatures.ts";
import type { Disk, InternalAction, Replica, StableCheckpoint, Turning } from "./types.ts";

export const checkpoints: Rules<Replica> = {
  Checkpoint: (turn, { type, from, sequence, signature }) => logVote(turn, type, sequence, from, signature),

  /**
   * Catches up from a checkpoint, because the missed messages may have been discarded. The proof makes it safe to
   * accept the state from any replica.
   */
  StateTransfer(turn, { sequence, snapshot, proof: claimed }) {
    const { state, me } = turn;
    if (sequence <= state.checkpoint.sequence) return;
    const proof = verified(claimed, me.nodes.Replica, ["Checkpoint", sequence, snapshot]);
    if (proof.length < quorumOf(me)) return;
    if (sequence > state.executed) {
      const service: Service = JSON.parse(snapshot);
      const pending = state.pending.filter(({ request }) => !outcomeSince(service, request));
      turn.update({ executed: sequence, service, pending });
    }
    discardUpTo(turn, { sequence, snapshot, proof });
  },
};

export function takeCheckpoint(turn: Turning): void {
  const { executed: sequence, service } = turn.state;
  const signature = sign(turn.me.name, ["Checkpoint", sequence, JSON.stringify(service)]);
  multicast(turn, { type: "Checkpoint", sequence, signature });
}

export const stabilize: InternalAction = (turn) => {
  const { state, me } = turn;
  const snapshotAt = (sequence: number) =>
    JSON.stringify(sequence === state.executed ? state.service : serviceAt(sequence, state));
  const found = certified(turn, "Checkpoint", quorumOf(me), (n) => n <= state.executed && [snapshotAt(n)]);
  if (!found) return undefined;
  const { sequence, proof } = found;
  return () => discardUpTo(turn, { sequence, snapshot: snapshotAt(sequence), proof });
};

/** Rebuilds the service state at `sequence` from the stable checkpoint and the requests committed since. */
export const serviceAt = (sequence: number, disk: Disk): Service =>
  sequence > disk.checkpoint.sequence
    ? apply(serviceAt(sequence - 1, disk), disk.committed[sequence]!, sequence)
    : JSON.parse(disk.checkpoint.snapshot);

function discardUpTo({ state, me, update, send }: Turning, checkpoint: StableCheckpoint): void {
  const low = checkpoint.sequence;
  const { Prepare, Commit, Checkpoint } = state.votes;
  update({
    checkpoint,
    preprepared: above(low, state.preprepared),
    prepared: above(low, state.prepared),
    committed: above(low, state.committed),
    votes: { Prepare: above(low, Prepare), Commit: above(low, Commit), Checkpoint: above(low, Checkpoint) },
    outbox: state.outbox.filter((message) => !("sequence" in message) || message.sequence > low),
  });
  send({ type: "StateTransfer", to: me.peers, ...checkpoint });
}
