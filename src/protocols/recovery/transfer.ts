/** State transfer: a replica fetches the primary's checkpoint one part at a time, and then the log after it. */
import { type Checkpoint, checksumOf, chunkSizeOf, decode, isIntact, positionOf } from "./checkpoint.ts";
import { hearsPrimary } from "./failure-detection.ts";
import { sendRecords, trustedEndOf } from "./replication.ts";
import { leadsIn, type ReplicaRules, type ReplicaTurn } from "./state.ts";
import { discardUpTo, saveCheckpoint } from "./storage.ts";

/** What a `Fetch` adds to the model's message: the segments that its sender has. */
interface Progress {
  readonly count: number;
  readonly checksum: number;
}

/** What a `Chunk` adds: the segments from the index `start`, for the replica whose `Fetch` had this `checksum`. */
interface Piece {
  readonly checksum: number;
  readonly start: number;
  readonly segments: Checkpoint;
  readonly hasMore: boolean;
}

/**
 * The segments that need not be sent again. Less than one message's worth does not count, so the messages for a small
 * checkpoint depend only on their fields in the model, as lock-step requires.
 */
function heldBy({ state, me }: ReplicaTurn): Checkpoint {
  const held = state.copied ?? state.segments;
  return held.reduce((sum, { data }) => sum + data.length, 0) < chunkSizeOf(me) ? [] : held;
}

export function fetchState(turn: ReplicaTurn): void {
  const { state, send } = turn;
  const { primary, epoch } = state.config;
  const held = heldBy(turn);
  const progress: Progress = { count: held.length, checksum: checksumOf(held) };
  send({ type: "Fetch", to: primary, epoch, after: trustedEndOf(state), part: state.staged.length + 1, ...progress });
}

/** Takes segments until they have `size` characters. It starts over if the other replica has those of another chain. */
function pieceOf(all: Checkpoint, { count, checksum }: Progress, size: number): Piece {
  const start = checksumOf(all, count) === checksum ? count : 0;
  let end = start;
  for (let length = 0; end < all.length && length < size; end++) length += all[end]!.data.length;
  return { checksum, start, segments: all.slice(start, end), hasMore: end < all.length };
}

export const transferRules: ReplicaRules = {
  Fetch(turn, message) {
    const { from, epoch, after, part, ...progress } = message as typeof message & Progress;
    const { truncated, segments } = turn.state;
    if (!leadsIn(turn, epoch)) return;
    if (after >= truncated) return sendRecords(turn, [from], after);
    const piece = pieceOf(segments, progress, chunkSizeOf(turn.me));
    turn.send({ type: "Chunk", to: from, epoch, part, position: positionOf(segments), ...piece });
  },

  Chunk(turn, message) {
    const { position, part, checksum, start, segments, hasMore } = message as typeof message & Piece;
    const { committed, staged } = turn.state;
    if (!hearsPrimary(turn, message) || position <= committed || part !== staged.length + 1) return;
    const held = heldBy(turn);
    const current = staged[0] ?? position;
    if (position < current || checksum !== checksumOf(held)) return;
    const copied = [...held.slice(0, start), ...segments];
    if (!isIntact(copied, start)) return;
    turn.update({ copied });
    // If the primary has written a newer checkpoint, the parts start over, but the segments so far still count.
    if (position > current) turn.update({ staged: [] });
    else if (part < turn.me.parameters.Parts) turn.update({ staged: [...staged, position] });
    // The last part takes as many messages as the checkpoint needs.
    else if (!hasMore) restore(turn, copied);
    fetchState(turn);
  },
};

/** Replaces the checkpoint in one write. Later records stay in the log, because they may have been acknowledged. */
function restore(turn: ReplicaTurn, checkpoint: Checkpoint): void {
  turn.update({ staged: [], copied: null });
  discardUpTo(turn, positionOf(checkpoint));
  turn.keep({ committed: positionOf(checkpoint) });
  const added = saveCheckpoint(turn, checkpoint);
  turn.update({ service: decode(added, turn.state.service) });
}
