/** Postconditions for a server with snapshots, in addition to those of plain Raft, and a cluster-wide invariant. */

import { isSame } from "lockstep";
import { discarded } from "../raft/log.ts";
import type { Obligations, ServerCall } from "../raft/obligations.ts";
import { onStateChange } from "../raft/properties.ts";
import { limitsOf } from "../raft/replication.ts";
import type { Store } from "../raft/store.ts";
import type { ServerInput } from "../raft/types.ts";
import type { Compaction } from "./snapshots.ts";

type Call = ServerCall<ServerInput<Compaction>>;

export const withSnapshotObligations = (raft: Obligations): Obligations => ({
  messages(call: Call) {
    const { input, after } = call;
    if (input?.type === "InstallSnapshot") return [{ type: "InstallSnapshotResponse", to: input.from }];
    const lags = input?.type === "appendEntries" && after.nextIndex[input.follower]! <= discarded(after);
    return raft
      .messages(call)
      .map((expected) => (lags ? { ...expected, type: "InstallSnapshot", snapshot: after.snapshot } : expected));
  },
  timers(call: Call) {
    const { me, before, input, after } = call;
    const expected = [...raft.timers(call)];
    if (input?.type === "InstallSnapshotResponse" && before!.role === "Leader" && input.term === before!.currentTerm)
      if (
        input.matchIndex > before!.matchIndex[input.from]! ||
        // As after a full batch. A repeated response gets here if a late rejection has made the leader back up.
        input.matchIndex >= before!.nextIndex[input.from]! - 1 + limitsOf(me).BatchSize
      )
        expected.push({ type: "appendEntries", follower: input.from, after: 0 });
    if (input?.type === "InstallSnapshot" && input.term === after.currentTerm)
      expected.push({ type: "timeout", after: "election" });
    if (input?.type !== "apply") return expected;
    const { values = {}, sessions = {} } = after.snapshot ?? {};
    const needsSnapshot =
      after.lastApplied > discarded(after) + 2 * (Object.keys(values).length + Object.keys(sessions).length);
    return needsSnapshot ? [...expected, { type: "takeSnapshot", after: 0 }] : expected;
  },
});

export const contract = {
  "§5.1: a snapshot replaces all applied entries": ({ me, input, after }: Call) =>
    input?.type === "takeSnapshot" && discarded(after) !== after.lastApplied
      ? `${me.name} has applied ${after.lastApplied} entries but discarded ${discarded(after)}`
      : undefined,
};

const agree = (one: Store[keyof Store], other: Store[keyof Store]): boolean =>
  one === other || (one.size === other.size && one.every((item, key) => isSame(item, other.get(key))));

export const properties = () => {
  const stores = new Map<number, Store>();
  return {
    /**
     * Servers that have applied the same number of entries have the same values and sessions, whether they applied them
     * individually or installed a snapshot.
     */
    StoresAgree: onStateChange((name, { store, lastApplied }, before) => {
      if (store === before?.store) return undefined;
      const other = stores.get(lastApplied) ?? store;
      stores.set(lastApplied, other);
      return agree(store.values, other.values) && agree(store.sessions, other.sessions)
        ? undefined
        : `the store of ${name} after ${lastApplied} entries differs from that of another server`;
    }),
  };
};
