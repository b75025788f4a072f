import { everyOrder } from "../../../../src/protocols/pbft/bounds.ts";
import { plantedBugs } from "../../../../src/protocols/pbft/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

const liar = (who: string, forges: string) => ({ "byzantine.who": `{${who}}`, "byzantine.forges": `{${forges}}` });

const waitedAtFirst = equivalent(
  "`waited` is read only while it waits; it recovers waiting for nothing, and each wait begins by setting it",
);

export const pbft: Subject = {
  code: ["checkpoints.ts", "client.ts", "log.ts", "ordering.ts", "replica.ts", "service.ts", "view-change.ts"],
  searches: [
    [liar("r3", "PrePrepare, Prepare, Reply"), 52],
    [{ ...liar("r3", "Reply"), "restart.total": 1 }, 213],
    [{ ...liar("r3", "Commit, Checkpoint, StateTransfer"), Period: 1 }, 429],
    [{ ...liar("r0", "PrePrepare"), Requests: 2 }, 242],
    [{ ...liar("r0", "PrePrepare, ViewChange, NewView"), MaxView: 1 }, 666],
    [{ ...liar("r1", "ViewChange, NewView"), MaxView: 1 }, 597],
    [liar("r3", ""), 1305, everyOrder],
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
  mistakes: plantedBugs,
  explained: {
    "checkpoints.ts checkpoints.StateTransfer: shift boundary 3": equivalent(
      "who has executed just as far takes the state that it has: correct replicas have signed it",
    ),
    "replica.ts replica.recover: drop field 12": waitedAtFirst,
    "replica.ts replica.recover: off by one 2": waitedAtFirst,
    "replica.ts replica.step: drop early return 1": equivalent(
      "no field of a state differs from itself: nothing is written",
    ),
    "log.ts logVote: drop operand 1": {
      kind: "missed",
      why: "a vote that comes again takes its own place, and duties that were put off are done a step sooner",
    },
    "view-change.ts startView: drop operand 2": equivalent(
      "who is active keeps no changes of others to its view, so that there is no quorum",
    ),
    "view-change.ts quorumIn: drop change of a collection 2": {
      kind: "missed",
      why: "it takes four view changes at once, of which no three give the same order",
    },
    "ordering.ts ordering.RequestMessage: drop early return 1": {
      kind: "missed",
      why: "the model lets no replica send a request: only the test in the protocol's folder does",
    },
  },
};
