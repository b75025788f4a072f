/** The named lock-step searches. The model's parameters start from the definition's `set`. */
import type { Protocol } from "lockstep";
import { along } from "./schedule.ts";
import * as schedules from "./schedules.ts";

const byzantine = (who: string, forges: string) => ({ "byzantine.who": `{${who}}`, "byzantine.forges": `{${forges}}` });

const noByzantine = { "byzantine.atOnce": 0 };

export const searches: Protocol["searches"] = {
  small: {},
  /** Every delivery order of the three phases, while one backup is silent. */
  "every-order": { set: byzantine("r3", ""), within: null },
  /** An equivocating primary, and certificates of two views for one sequence number. */
  "competing-certificates": {
    set: { ...byzantine("r0", "PrePrepare, Prepare, Commit, ViewChange"), Requests: 2, MaxView: 2 },
    within: along(schedules.competingCertificates),
  },
  /** New-view messages with a wrong order, or with stale or fake view-change messages. */
  "forged-new-view": {
    set: { ...byzantine("r2", "NewView"), Requests: 2, Sequences: 2, MaxView: 2 },
    within: along(schedules.byzantinePrimary),
  },
  /** Views that never start, longer timeouts, and a full rotation of the primary. */
  "failed-views": {
    set: { ...noByzantine, Requests: 2, Sequences: 2, MaxView: 4 },
    within: along(schedules.failedViews),
  },
  /** A null request, a request with two sequence numbers, and commits out of order. */
  gaps: {
    set: { ...byzantine("r0", "PrePrepare, Commit"), Requests: 2, Sequences: 4, MaxView: 1 },
    within: along(schedules.gapAndDuplicate),
  },
  /** A full window, two checkpoints and state transfer. */
  "water-marks": {
    set: {
      ...byzantine("r3", "Prepare, Commit, Checkpoint, StateTransfer, Reply"),
      Requests: 3,
      Sequences: 3,
      Period: 1,
    },
    within: along(schedules.waterMarks),
  },
  /** A view change among four correct replicas whose stable checkpoints differ. */
  "checkpoint-in-view-change": {
    set: { ...noByzantine, Requests: 3, Sequences: 3, Period: 2, MaxView: 1 },
    within: along(schedules.primaryAhead, schedules.primaryBehind),
  },
  /** A restart of any node, at any point of any phase. */
  restarts: {
    set: { ...noByzantine, Period: 1, MaxView: 1, "restart.total": 1 },
    within: along(schedules.everyPhase),
  },
  /** f = 2, where f + 1, 2f and 2f + 1 all differ. */
  "seven-replicas": {
    set: {
      ...byzantine("r6", "Prepare, Commit, Checkpoint, StateTransfer, ViewChange, Reply"),
      F: 2,
      Period: 1,
      MaxView: 1,
    },
    within: along(schedules.sevenReplicas),
  },
};
