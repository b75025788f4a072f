/** The schedules of the directed lock-step searches. */
import type { Run, Schedule } from "./schedule.ts";

/** A server runs phase 1 with these acceptors, whose promises arrive in this order. */
function elect(run: Run, server: number, acceptors: readonly number[]): void {
  run.input("timeout", server);
  for (const acceptor of acceptors) {
    run.deliver("Prepare", server, acceptor);
    run.deliver("Promise", acceptor, server);
  }
}

/** The acceptors accept a leader's proposal for a slot, and the leader hears of each vote at once. */
function vote(run: Run, leader: number, slot: number, acceptors: readonly number[]): void {
  for (const acceptor of acceptors) {
    run.deliver("Accept", leader, acceptor, { slot });
    run.deliver("Accepted", acceptor, leader, { slot });
  }
}

/** Two leaders leave different values in slot 1, nothing in slot 2, and a value in slot 3. */
function leaveConflict(run: Run): void {
  elect(run, 1, [1, 2]);
  for (let slot = 1; slot <= 3; slot++) run.input("propose", 1);
  for (const slot of [1, 3]) run.deliver("Accept", 1, 1, { slot });
  elect(run, 2, [2, 3]);
  run.input("propose", 2);
  run.deliver("Accept", 2, 2);
}

/** The third leader hears of the newer proposal first. */
export const newerFirst: Schedule = (run) => {
  leaveConflict(run);
  elect(run, 3, [2, 1]);
};

/** The third leader hears of the older proposal first. Two more leaders follow, each of which knows a part of the log. */
export const olderFirst: Schedule = (run) => {
  leaveConflict(run);
  elect(run, 3, [1, 2]);
  // Votes for three proposals in one slot must not be added up.
  for (const acceptor of [1, 2]) run.deliver("Accepted", acceptor, 3, { slot: 1 });
  for (const slot of [3, 1, 2]) vote(run, 3, slot, [1, 3]);
  // p1 catches up in batches, but learns only slot 2, and takes over with a gap on either side of it.
  run.input("heartbeat", 3);
  run.deliver("Heartbeat", 3, 1);
  run.deliver("Learn", 1, 3);
  run.deliver("Chosen", 3, 1, { slot: 2 });
  elect(run, 1, [2, 3]);
  // p2 asks only about the slots after the first.
  run.deliver("Chosen", 3, 2, { slot: 1 });
  elect(run, 2, [1, 3]);
};

/** Each quorum of three grows by one vote at a time. One command is chosen for two slots. */
export const fiveServers: Schedule = (run) => {
  elect(run, 1, [1, 2, 3]);
  run.input("propose", 1);
  vote(run, 1, 1, [1, 5]);
  elect(run, 2, [2, 3, 4]);
  for (const slot of [1, 2]) {
    run.input("propose", 2);
    run.deliver("Accept", 2, 2, { slot });
  }
  // The highest proposal is neither the first, nor the last, nor the most frequent.
  elect(run, 3, [1, 2, 5]);
  for (const slot of [2, 1]) vote(run, 3, slot, [3, 4, 5]);
  // p4 has not led yet, and must skip a round to exceed p1's second number.
  run.deliver("Heartbeat", 3, 1);
  elect(run, 1, [4]);
  run.input("timeout", 4);
};
