/** Test settings for PBFT. */
import { everyOrder } from "../../../../src/protocols/pbft/bounds.ts";
import { plantedBugs } from "../../../../src/protocols/pbft/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

const byzantine = (who: string, forges: string) => ({ "byzantine.who": `{${who}}`, "byzantine.forges": `{${forges}}` });

const waitedAtFirst = equivalent(
  "`waited` is read only during a wait; a recovered replica is not waiting, and every wait starts by setting it",
);

export const pbft: Subject = {
  code: ["checkpoints.ts", "client.ts", "log.ts", "ordering.ts", "replica.ts", "service.ts", "view-change.ts"],
  named: {
    small: 519,
    "every-order": 1305,
    "competing-certificates": 61,
    "forged-new-view": 33,
    "failed-views": 57,
    gaps: 43,
    "water-marks": 155,
    "checkpoint-in-view-change": 114,
    restarts: 188,
    "seven-replicas": 62,
  },
  searches: [
    [byzantine("r3", "PrePrepare, Prepare, Reply"), 52],
    [{ ...byzantine("r3", "Reply"), "restart.total": 1 }, 213],
    [{ ...byzantine("r3", "Commit, Checkpoint, StateTransfer"), Period: 1 }, 693],
    [{ ...byzantine("r0", "PrePrepare"), Requests: 2 }, 242],
    [{ ...byzantine("r0", "PrePrepare, ViewChange, NewView"), MaxView: 1 }, 666],
    [{ ...byzantine("r1", "ViewChange, NewView"), MaxView: 1 }, 597],
    [byzantine("r3", ""), 1305, everyOrder],
  ],
  seeds: 100,
  // 2 is the longest trace, 3 takes every action, 5 has a Byzantine primary and later views, and 22 crashes during a restart.
  traced: [2, 3, 5, 22],
  bounds: {
    2: { MaxView: 2, Sequences: 28, Requests: 28 },
    3: { Sequences: 12, Requests: 12 },
    5: { MaxView: 4, Sequences: 12, Requests: 8 },
    22: { Sequences: 8, Requests: 8 },
  },
  cluster: {
    options: ["--set", "Sequences=24", "--wait", "resend=500", "--wait", "patience=2000"],
    script:
      "put x 41; kill r0; load 4 2; put kept 42; kill r1; kill r2; kill r3; start r0; start r2; start r3; get kept",
    answers: /^42$/m,
    bounds: { MaxView: 4, Requests: 8 },
  },
  bugs: plantedBugs,
  explained: {
    "checkpoints.ts checkpoints.StateTransfer: shift boundary 3": equivalent(
      "a replica that has executed exactly that far installs the state that it already has, because correct replicas signed it",
    ),
    "replica.ts replica.recover: drop field 12": waitedAtFirst,
    "replica.ts replica.recover: off by one 2": waitedAtFirst,
    "replica.ts replica.step: drop early return 1": equivalent(
      "if the state is unchanged, no field differs, so nothing is written",
    ),
    "log.ts logVote: drop operand 1": {
      kind: "missed",
      why: "a duplicate vote only overwrites itself, and deferred actions run one step earlier",
    },
    "view-change.ts startView: drop operand 2": equivalent(
      "an active replica keeps no view changes from others for its current view, so there is no quorum",
    ),
    "view-change.ts quorumIn: drop change of a collection 2": {
      kind: "missed",
      why: "detecting it needs four simultaneous view changes, no three of which yield the same order",
    },
    "ordering.ts ordering.RequestMessage: drop early return 1": {
      kind: "missed",
      why: "in the model, replicas cannot send requests; only the test in the protocol's folder covers it",
    },
  },
};
