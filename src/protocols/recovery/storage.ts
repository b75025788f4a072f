/** A replica's local storage: the write-ahead log, checkpoints, truncation and replay. */
import type { NodeContext } from "lockstep";
import { apply, type Request } from "../primary-backup/service.ts";
import { decode, emptyCheckpoint, encode, isIntact } from "./checkpoint.ts";
import { type Disk, forEachReplica, type ReplicaRules, type ReplicaTurn, type State, unconfigured } from "./state.ts";

export const endOf = ({ truncated, log }: Disk): number => truncated + log.length;

/** The records from position `after + 1` to position `upTo`. */
export const recordsOf = ({ truncated, log }: Disk, after: number, upTo?: number): readonly Request[] =>
  log.slice(after - truncated, upTo === undefined ? undefined : upTo - truncated);

export const emptyDisk = (me: NodeContext): Disk => ({
  disk: null,
  config: unconfigured(me),
  proposal: null,
  checkpoint: emptyCheckpoint,
  truncated: 0,
  log: [],
  committed: 0,
  verified: true,
});

/**
 * Loads the checkpoint and replays the committed records after it. A crash before truncation leaves records that the
 * checkpoint already covers, and these are skipped. A disk whose checkpoint is missing or damaged counts as empty.
 */
export function recover(stored: Partial<Disk>, me: NodeContext): State {
  const disk = stored.checkpoint && isIntact(stored.checkpoint) ? (stored as Disk) : emptyDisk(me);
  const service = recordsOf(disk, disk.checkpoint.position, disk.committed).reduce(apply, decode(disk.checkpoint));
  return { ...disk, service, staged: [], acked: forEachReplica(me, 0) };
}

export function appendRecords(turn: ReplicaTurn, requests: readonly Request[]): void {
  turn.update({ log: [...turn.state.log, ...requests] });
  turn.append({ log: requests });
}

/** Advances the commit point and returns the records that this applied. */
export function applyUpTo(turn: ReplicaTurn, position: number): readonly Request[] {
  const { committed, checkpoint, service } = turn.state;
  if (position <= committed) return [];
  const requests = recordsOf(turn.state, committed, position);
  turn.keep({ committed: position });
  turn.update({ service: requests.reduce(apply, service) });
  if (position - checkpoint.position >= turn.me.parameters.Interval) writeCheckpoint(turn);
  return requests;
}

function writeCheckpoint(turn: ReplicaTurn): void {
  turn.keep({ checkpoint: encode(turn.state.committed, turn.state.service) });
  scheduleTruncation(turn);
}

/** The log is truncated in a step of its own, once the checkpoint is on disk. */
export function scheduleTruncation({ state, later }: ReplicaTurn): void {
  if (state.truncated < state.checkpoint.position) later({ type: "truncate", after: 0 });
}

export function discardUpTo(turn: ReplicaTurn, position: number): void {
  if (position > turn.state.truncated) turn.keep({ log: recordsOf(turn.state, position), truncated: position });
}

export const storageRules: ReplicaRules = {
  checkpoint(turn, { from }) {
    const { committed, checkpoint } = turn.state;
    if (checkpoint.position < committed) writeCheckpoint(turn);
    turn.send({ type: "checkpointed", to: from, replica: turn.me.name, position: committed });
  },

  truncate: (turn) => discardUpTo(turn, turn.state.checkpoint.position),
};
