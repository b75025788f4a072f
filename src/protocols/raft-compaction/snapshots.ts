/**
 * Snapshots, from §5.1 and figure 5.3 of the thesis. A snapshot replaces the applied entries, and is sent to followers
 * that lag behind.
 */
import { persistentMap } from "lockstep";
import { configurationAt, discarded, entriesAfter, entriesUpTo, hasEntry, termAt } from "../raft/log.ts";
import { leads } from "../raft/replication.ts";
import { follows } from "../raft/state.ts";
import type { Rules, ServerName, ServerParts, ServerState, Snapshot } from "../raft/types.ts";

type Message =
  | { readonly type: "InstallSnapshot"; readonly term: number; readonly snapshot: Snapshot }
  | { readonly type: "InstallSnapshotResponse"; readonly term: number; readonly matchIndex: number };

export interface Compaction {
  readonly inputs: (Message & { readonly from: ServerName }) | { readonly type: "takeSnapshot" };
  readonly sends: Message & { readonly to: ServerName };
}

/**
 * §5.1.2: how many times larger than the last snapshot the log may grow. This keeps snapshots a fixed fraction of all
 * writes.
 */
const expansionFactor = 2;

export const withSnapshots = (raft: ServerParts): ServerParts => ({
  /** A restarted server resumes from its snapshot. */
  recover(disk, me) {
    const { snapshot } = disk;
    const state = raft.recover(disk, me);
    if (!snapshot) return state;
    const snapshotSize = sizeOf(snapshot);
    return { ...state, snapshot, snapshotSize, commitIndex: snapshot.lastIndex, ...machineOf(snapshot) };
  },
  rules: { ...raft.rules, ...compaction(raft.rules) },
});

const compaction = (raft: ServerParts["rules"]): Rules<Compaction> => ({
  apply(turn, input) {
    raft.apply!(turn, input);
    const { state } = turn;
    if (state.lastApplied - discarded(state) > expansionFactor * (state.snapshotSize ?? 0))
      turn.later({ type: "takeSnapshot", after: 0 });
  },

  /**
   * Each server takes snapshots independently. The snapshot and the truncated log are written atomically, so a crash
   * cannot leave a gap between them.
   */
  takeSnapshot(turn) {
    const { state } = turn;
    if (state.lastApplied > discarded(state)) {
      const snapshot = snapshotOf(state);
      turn.keep({ snapshot, log: entriesAfter(state, state.lastApplied) });
      turn.update({ snapshotSize: sizeOf(snapshot) });
    }
  },

  /** A leader that has discarded the next entry that a follower needs sends its snapshot instead. */
  appendEntries(turn, input) {
    const { follower } = input;
    const { currentTerm: term, nextIndex, snapshot } = turn.state;
    if (!snapshot || nextIndex[follower]! > snapshot.lastIndex) return raft.appendEntries!(turn, input);
    if (!leads(turn, follower)) return;
    turn.send({ type: "InstallSnapshot", to: follower, term, snapshot });
    turn.later({ type: "appendEntries", follower, after: "retry" });
  },

  /** The receiver's rules from figure 5.3. Rules 2 to 4 concern chunking, which is not implemented. */
  InstallSnapshot(turn, { from: leader, term, snapshot }) {
    const answer = (matchIndex: number) =>
      turn.send({ type: "InstallSnapshotResponse", to: leader, term: turn.state.currentTerm, matchIndex });
    if (!follows(turn, term, leader)) return answer(0); // rule 1
    const { state } = turn;
    const { lastIndex, lastTerm } = snapshot;
    if (lastIndex <= discarded(state)) return answer(lastIndex); // rule 5
    const log = hasEntry(state, lastIndex, lastTerm) ? entriesAfter(state, lastIndex) : []; // rules 6 and 7
    turn.keep({ snapshot, log });
    turn.update({ snapshotSize: sizeOf(snapshot), commitIndex: Math.max(state.commitIndex, lastIndex) });
    if (state.lastApplied < lastIndex) turn.update(machineOf(snapshot)); // rule 8
    answer(lastIndex);
  },

  /** The follower now has every entry that the snapshot covers, so treat this as a successful AppendEntries. */
  InstallSnapshotResponse(turn, response) {
    const { from: follower } = response;
    const known = turn.state.matchIndex[follower]!;
    raft.AppendEntriesResponse!(turn, { ...response, success: true });
    // Send the rest of the log immediately. By the next heartbeat, a busy leader would have discarded that too.
    if (turn.state.matchIndex[follower]! > known) turn.later({ type: "appendEntries", follower, after: 0 });
  },
});

/** A snapshot includes the client sessions (§6.3). Without them, a retried command would be executed twice. */
function snapshotOf(state: ServerState): Snapshot {
  const { lastApplied: lastIndex, store } = state;
  const terms = { ...state.snapshot?.terms };
  for (const { term } of entriesUpTo(state, lastIndex)) terms[term] = (terms[term] ?? 0) + 1;
  return {
    lastIndex,
    lastTerm: termAt(state, lastIndex),
    configuration: configurationAt(state, lastIndex),
    values: Object.fromEntries(store.values),
    sessions: Object.fromEntries(store.sessions),
    terms,
  };
}

const machineOf = ({ lastIndex, values, sessions }: Snapshot) => ({
  lastApplied: lastIndex,
  store: { values: persistentMap(Object.entries(values)), sessions: persistentMap(Object.entries(sessions)) },
});

/** The number of items in the snapshot, each about the size of a log entry. */
const sizeOf = ({ values, sessions }: Snapshot): number => Object.keys(values).length + Object.keys(sessions).length;
