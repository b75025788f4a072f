/**
 * Raft with both snapshots and membership changes, for `check simulate` and `check cluster`. No model covers both. The
 * snapshot model supplies the names, messages and faults, but lock-step and trace validation do not apply. All servers
 * are initial members.
 */
import type { Protocol } from "lockstep";
import { contractOf } from "../../../../src/protocols/raft/contract.ts";
import { obligations as raftDues } from "../../../../src/protocols/raft/obligations.ts";
import { baseServer, serverOf } from "../../../../src/protocols/raft/server.ts";
import { timingOf } from "../../../../src/protocols/raft/timing.ts";
import { properties, withSnapshotObligations } from "../../../../src/protocols/raft-compaction/contract.ts";
import compaction from "../../../../src/protocols/raft-compaction/index.ts";
import { withSnapshots } from "../../../../src/protocols/raft-compaction/snapshots.ts";
import { withMembershipObligations } from "../../../../src/protocols/raft-membership/contract.ts";
import membership from "../../../../src/protocols/raft-membership/index.ts";
import { withMembership } from "../../../../src/protocols/raft-membership/server.ts";

const obligations = withMembershipObligations(withSnapshotObligations(raftDues));
const { goal, workload, waits } = membership;

const both: Protocol = {
  ...compaction,
  runs: { ...compaction.runs, Servers: 4 },
  processes: { Server: serverOf(withMembership(withSnapshots(baseServer))) },
  contract: {
    ...compaction.contract,
    ...membership.contract,
    ...contractOf(obligations),
    "§5.1: a snapshot has the latest configuration among the entries that it replaces": ({
      me,
      before,
      input,
      after,
    }) => {
      if (input?.type !== "takeSnapshot") return undefined;
      const compacted = [before.snapshot, ...before.log.slice(0, before.log.length - after.log.length)];
      const expected = compacted.findLast((one) => one?.configuration)?.configuration ?? null;
      return (after.snapshot?.configuration ?? null) === expected
        ? undefined
        : `the snapshot of ${me.name} should have the configuration ${expected}`;
    },
  },
  goal,
  workload,
  waits,
  timing: timingOf(obligations, waits),
  properties: (parameters) => ({ ...membership.properties!(parameters), ...properties() }),
};
export default both;
