/** A replica's local storage: the write-ahead log, checkpoints, truncation and replay. */
import type { NodeContext } from "lockstep";
import { apply, type Request } from "../primary-backup/service.ts";
import {
  type Checkpoint,
  checksumOf,
  chunkSizeOf,
  decode,
  fullCopy,
  isIntact,
  nextCheckpoint,
  positionOf,
} from "./checkpoint.ts";
import { type Disk, forEachReplica, type ReplicaRules, type ReplicaTurn, type State, unconfigured } from "./state.ts";

export const endOf = ({ truncated, log }: Disk): number => truncated + log.length;

/** The records from position `after + 1` to position `upTo`. */
export const recordsOf = ({ truncated, log }: Disk, after: number, upTo?: number): readonly Request[] =>
  log.slice(after - truncated, upTo === undefined ? undefined : upTo - truncated);

export const emptyDisk = (me: NodeContext): Disk => ({
  disk: null,
  config: unconfigured(me),
  proposal: null,
  checkpoint: null,
  segments: [],
  truncated: 0,
  log: [],
  committed: 0,
  verified: true,
});

function readDisk(stored: Partial<Disk>, me: NodeContext): Disk {
  const { checkpoint, segments } = stored;
  const found = checkpoint ? [checkpoint] : segments;
  if (!found || !isIntact(found)) return emptyDisk(me);
  return {
    ...(stored as Disk),
    segments: checkpoint ? fullCopy(checkpoint.position, decode(found), chunkSizeOf(me)) : found,
  };
}

/**
 * Loads the checkpoint and replays the committed records after it. A crash before truncation leaves records that the
 * checkpoint already covers, and these are skipped. A disk whose checkpoint is missing or damaged counts as empty.
 */
export function recover(stored: Partial<Disk>, me: NodeContext): State {
  const disk = readDisk(stored, me);
  const service = recordsOf(disk, positionOf(disk.segments), disk.committed).reduce(apply, decode(disk.segments));
  return { ...disk, service, staged: [], copied: null, silences: [], acked: forEachReplica(me, 0) };
}

export function appendRecords(turn: ReplicaTurn, requests: readonly Request[]): void {
  turn.update({ log: [...turn.state.log, ...requests] });
  turn.append({ log: requests });
}

/** Advances the commit point and returns the records that this applied. */
export function applyUpTo(turn: ReplicaTurn, position: number): readonly Request[] {
  const { committed, segments, service } = turn.state;
  if (position <= committed) return [];
  const requests = recordsOf(turn.state, committed, position);
  turn.keep({ committed: position });
  turn.update({ service: requests.reduce(apply, service) });
  if (position - positionOf(segments) >= turn.me.parameters.Interval) writeCheckpoint(turn);
  return requests;
}

function writeCheckpoint(turn: ReplicaTurn): void {
  const { segments, committed, service } = turn.state;
  const records = recordsOf(turn.state, positionOf(segments), committed);
  saveCheckpoint(turn, nextCheckpoint(segments, records, service, chunkSizeOf(turn.me)));
  scheduleTruncation(turn);
}

/** Writes only the segments that the disk lacks, and returns them. */
export function saveCheckpoint(turn: ReplicaTurn, segments: Checkpoint): Checkpoint {
  const stored = turn.state.segments;
  const isExtension = checksumOf(segments, stored.length) === checksumOf(stored);
  const added = isExtension ? segments.slice(stored.length) : segments;
  turn.update({ segments });
  if (isExtension) turn.append({ segments: added });
  else turn.store({ segments });
  return added;
}

/** The log is truncated in a step of its own, once the checkpoint is on disk. */
export function scheduleTruncation({ state, later }: ReplicaTurn): void {
  if (state.truncated < positionOf(state.segments)) later({ type: "truncate", after: 0 });
}

export function discardUpTo(turn: ReplicaTurn, position: number): void {
  if (position > turn.state.truncated) turn.keep({ log: recordsOf(turn.state, position), truncated: position });
}

export const storageRules: ReplicaRules = {
  checkpoint(turn, { from }) {
    const { committed, segments } = turn.state;
    if (positionOf(segments) < committed) writeCheckpoint(turn);
    turn.send({ type: "checkpointed", to: from, replica: turn.me.name, position: committed });
  },

  truncate: (turn) => discardUpTo(turn, positionOf(turn.state.segments)),
};
