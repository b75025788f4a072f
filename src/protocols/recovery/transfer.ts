/** State transfer: a replica fetches the primary's checkpoint one part at a time, and then the log after it. */
import { type Checkpoint, decode, isIntact, joinParts, partOf } from "./checkpoint.ts";
import { hearsPrimary } from "./failure-detection.ts";
import { sendRecords, trustedEndOf } from "./replication.ts";
import { leadsIn, type ReplicaRules, type ReplicaTurn } from "./state.ts";
import { discardUpTo } from "./storage.ts";

export function fetchState({ state, send }: ReplicaTurn): void {
  const { primary, epoch } = state.config;
  send({ type: "Fetch", to: primary, epoch, after: trustedEndOf(state), part: state.staged.length + 1 });
}

export const transferRules: ReplicaRules = {
  Fetch(turn, { from, epoch, after, part }) {
    const { truncated, checkpoint } = turn.state;
    if (!leadsIn(turn, epoch)) return;
    if (after >= truncated) sendRecords(turn, [from], after);
    else turn.send({ type: "Chunk", to: from, epoch, part, ...partOf(checkpoint, part, turn.me.parameters.Parts) });
  },

  Chunk(turn, message) {
    const { position, data, checksum } = message as typeof message & Checkpoint;
    const { committed, staged } = turn.state;
    if (!hearsPrimary(turn, message) || position <= committed || message.part !== staged.length + 1) return;
    const current = staged[0]?.position ?? position;
    if (position < current) return;
    // If the primary has written a newer checkpoint, the transfer starts over.
    const parts = position > current ? [] : [...staged, { position, data, checksum }];
    if (parts.length < turn.me.parameters.Parts) turn.update({ staged: parts });
    else restore(turn, joinParts(parts));
    fetchState(turn);
  },
};

/** Replaces the checkpoint in one write. Later records stay in the log, because they may have been acknowledged. */
function restore(turn: ReplicaTurn, checkpoint: Checkpoint): void {
  turn.update({ staged: [] });
  if (!isIntact(checkpoint)) return;
  discardUpTo(turn, checkpoint.position);
  turn.keep({ checkpoint, committed: checkpoint.position });
  turn.update({ service: decode(checkpoint) });
}
