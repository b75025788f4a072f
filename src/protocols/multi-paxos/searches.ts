/** The named lock-step searches. The model's parameters start from the definition's `set`. */
import type { Protocol } from "lockstep";
import { along } from "./schedule.ts";
import { fiveServers, newerFirst, olderFirst } from "./schedules.ts";

const noFaults = { "restart.total": 0 };

export const searches: Protocol["searches"] = {
  small: {},
  /** Two slots in flight while leaders compete, so that logs have gaps. */
  pipeline: { set: { ...noFaults, Slots: 2, Window: 2, Commands: 1, News: 0 } },
  /** A leader restarts with a partial log, and runs phase 1 again. */
  restarts: { set: { Servers: 1, Rounds: 2, Slots: 2, Window: 2, Commands: 1 } },
  /** A quorum of three, where half of the acceptors is not enough. */
  "four-acceptors": { set: { ...noFaults, Servers: 1, Acceptors: 4, Commands: 1, News: 0 } },
  /** Five leaders in a row, conflicting reports, a no-op, and catching up in batches. */
  takeovers: {
    set: { ...noFaults, Servers: 3, Acceptors: 3, Rounds: 2, Slots: 4, Window: 3, Batch: 2, Commands: 3 },
    within: along(olderFirst, newerFirst),
  },
  /** Quorums of three among competing leaders, a command in two slots, and a skipped round. */
  "five-servers": {
    set: { ...noFaults, Servers: 5, Acceptors: 5, Rounds: 2, Slots: 2, Window: 2, News: 0 },
    within: along(fiveServers),
  },
};
