/** The schedules of the directed lock-step searches. `searches.ts` says which replica is Byzantine in each. */
import { invocation } from "./invocations.ts";
import type { Run, Schedule } from "./schedule.ts";
import { requestOf } from "./service.ts";

/** The nth request, in the form of the model's messages. */
const ordered = (n: number) => ({ Do: [requestOf(invocation(n))] });
const phase = (view: number, sequence: number, n: number) => ({ view, sequence, request: ordered(n) });
const viewChange = (view: number, prepared = {}) => ({ view, stable: 0, prepared });

/** The replicas exchange their prepares and commits for a sequence number. */
function agree(run: Run, sequence: number, backups: string, replicas: string): void {
  run.deliver("Prepare", backups, replicas, { sequence });
  run.deliver("Commit", replicas, replicas, { sequence });
}

/** Sequence number 1 is prepared for request 1 in view 0, and for request 2 in view 1. View 2 must keep request 2. */
export const competingCertificates: Schedule = (run) => {
  run.request(1, "r3");
  // r2 gets no request. As primary, it could otherwise need a second sequence number, and that step would be cut.
  run.request(2, "r1");
  // r0 equivocates, and only r3 prepares.
  run.forge("PrePrepare", "r0", "r1", phase(0, 1, 2));
  run.forge("PrePrepare", "r0", "r2 r3", phase(0, 1, 1));
  run.deliver("Prepare", "r2", "r3");
  // View 1 starts without r3's certificate, and r1 executes request 2.
  run.suspect("r1");
  run.forge("ViewChange", "r0", "r1 r2", viewChange(1));
  run.deliver("ViewChange", "r1", "r2");
  run.deliver("ViewChange", "r2", "r1");
  run.deliver("NewView", "r1", "r2");
  run.deliver("PrePrepare", "r1", "r2");
  run.forge("Prepare", "r0", "r1", phase(1, 1, 2));
  run.deliver("Prepare", "r2", "r1");
  run.forge("Commit", "r0", "r1", phase(1, 1, 2));
  run.forge("Prepare", "r0", "r2", phase(1, 1, 2));
  run.deliver("Commit", "r2", "r1");
  // r3 gets the commits of view 1, but its certificate is from view 0.
  run.deliver("ViewChange", "r1 r2", "r3");
  run.deliver("NewView", "r1", "r3");
  run.deliver("PrePrepare", "r1", "r3");
  run.deliver("Commit", "r1 r2", "r3");
  // The older certificate comes first, last and most often.
  run.suspect("r3");
  run.deliver("ViewChange", "r3", "r2");
  run.forge("ViewChange", "r0", "r2", viewChange(2, { 1: { view: 0, request: ordered(1) } }));
  run.deliver("ViewChange", "r2 r3", "r1");
  run.deliver("NewView", "r2", "r1 r3");
  agree(run, 1, "r1 r3", "r1 r2 r3");
  run.deliver("Reply", "r1 r2", "client");
};

/** The Byzantine primary of view 2 can claim any order, and can present the view-change messages of view 1. */
export const byzantinePrimary: Schedule = (run) => {
  run.request(1, "r0 r1 r3");
  run.request(2);
  run.deliver("PrePrepare", "r0", "r1 r3");
  run.deliver("Prepare", "r3", "r1");
  run.suspect("r0 r1 r3");
  run.deliver("ViewChange", "r0 r1 r3", "r0 r1 r3");
  run.suspect("r0 r1 r3");
  run.forge("NewView", "r2", "r0 r1 r3", { view: 2, ordered: { 1: ordered(1) } });
  run.deliver("Prepare", "r0 r3", "r0 r1 r3");
  run.deliver("Commit", "r0 r1 r3", "r0 r1");
  run.deliver("Reply", "r0 r1", "client");
};

/** Views change until r0 leads again. It then has the newer of two certificates itself. */
export const failedViews: Schedule = (run) => {
  run.request(1, "r0");
  run.request(2, "r1 r2 r3");
  run.deliver("PrePrepare", "r0", "r2 r3");
  run.suspect("r1");
  run.deliver("Prepare", "r3", "r2");
  // View 1 starts without r2's certificate, and only r0 prepares request 2.
  run.suspect("r3");
  run.deliver("ViewChange", "r1 r3", "r0");
  run.deliver("ViewChange", "r0 r3", "r1");
  run.deliver("NewView", "r1", "r0 r3");
  run.deliver("PrePrepare", "r1", "r0 r3");
  run.deliver("Prepare", "r3", "r0");
  // The primary of view 2 is slow. r1 has left two views, so it waits twice as long.
  run.suspect("r0 r1 r3");
  run.deliver("ViewChange", "r0 r1 r3", "r0 r1 r3");
  run.suspect("r1 r1");
  // r2 is two views behind, and the replicas that it follows ask for different views.
  run.deliver("ViewChange", "r1 r3", "r2");
  run.suspect("r0");
  run.deliver("ViewChange", "r0", "r2");
  // The primary of view 3 is slow too.
  run.deliver("ViewChange", "r1 r2", "r0");
  run.suspect("r0 r0 r2");
  run.deliver("ViewChange", "r0 r2", "r1");
  run.deliver("ViewChange", "r1 r2", "r0");
  run.deliver("NewView", "r0", "r1 r2");
  run.deliver("Prepare", "r1 r2", "r0 r1");
  run.deliver("Prepare", "r1", "r2");
  run.deliver("Commit", "r0 r1 r2", "r0 r1");
  run.deliver("Reply", "r0 r1", "client");
};

/** r0 skips sequence number 1, and gives request 1 both 2 and 3. View 1 fills the gap, and continues with number 4. */
export const gapAndDuplicate: Schedule = (run) => {
  run.request(1, "r1");
  run.request(2, "r1 r2");
  run.forge("PrePrepare", "r0", "r2 r3", phase(0, 3, 1));
  run.forge("PrePrepare", "r0", "r1 r2", phase(0, 2, 1));
  run.deliver("Prepare", "r2", "r3", { sequence: 3 });
  run.deliver("Prepare", "r1 r2", "r1 r2", { sequence: 2 });
  run.deliver("Commit", "r1", "r2");
  run.forge("Commit", "r0", "r2", phase(0, 2, 1));
  run.suspect("r1 r2");
  run.deliver("ViewChange", "r1 r2 r3", "r3 r1");
  run.deliver("NewView", "r1", "r2 r3");
  for (const sequence of [3, 1, 2]) {
    run.deliver("Prepare", "r2 r3", "r1 r2 r3", { sequence });
    run.deliver("Commit", "r1 r2", "r3", { sequence });
  }
};

/** Three requests compete for a window of two sequence numbers. r2 falls behind, and catches up by state transfer. */
export const waterMarks: Schedule = (run) => {
  run.request(1, "r0 r2");
  run.request(2, "r0 r2");
  run.request(3, "r0");
  for (const sequence of [1, 2]) {
    run.deliver("PrePrepare", "r0", "r1", { sequence });
    run.forge("Prepare", "r3", "r0 r1", phase(0, sequence, sequence));
    run.deliver("Prepare", "r1", "r0");
    run.forge("Commit", "r3", "r0 r1", phase(0, sequence, sequence));
    run.deliver("Commit", "r0 r1", "r0 r1");
  }
  run.deliver("Reply", "r0", "client");
  // r2 has a quorum of checkpoint messages for a state that it has not reached.
  run.deliver("Checkpoint", "r0 r1", "r2", { sequence: 1 });
  run.deliver("PrePrepare", "r0", "r2", { sequence: 2 });
  // An earlier checkpoint becomes stable at r0, and the later one at r1.
  run.forge("Checkpoint", "r3", "r0", { sequence: 1 });
  run.deliver("Checkpoint", "r1", "r0", { sequence: 1 });
  run.forge("Checkpoint", "r3", "r1", { sequence: 2 });
  run.deliver("Checkpoint", "r0", "r1", { sequence: 2 });
  run.deliver("StateTransfer", "r0 r1", "r2");
  run.deliver("PrePrepare", "r0", "r1 r2");
  agree(run, 3, "r1 r2", "r0 r1 r2");
  run.deliver("Reply", "r1 r2", "client");
};

/** The view changes while r2 has a stable checkpoint that the others lack, and r1 has executed nothing. */
function splitByCheckpoint(run: Run): void {
  for (const [at, n] of [3, 1].entries()) {
    run.request(n, "r0");
    run.deliver("PrePrepare", "r0", "r2 r3");
    agree(run, at + 1, "r2 r3", "r0 r2 r3");
  }
  run.deliver("Checkpoint", "r0 r3", "r2");
  run.request(2, "r0 r2 r3");
  run.deliver("PrePrepare", "r0", "r2 r3");
  run.deliver("Prepare", "r3", "r2");
  run.suspect("r2 r3 r0");
  run.deliver("ViewChange", "r2 r3", "r1");
}

/** The new primary fetches the checkpoint first. r3 can accept the new view only once it has the checkpoint too. */
export const primaryAhead: Schedule = (run) => {
  splitByCheckpoint(run);
  run.deliver("StateTransfer", "r2", "r1");
  run.deliver("Checkpoint", "r0 r2", "r3");
  run.deliver("NewView", "r1", "r2 r3");
  agree(run, 3, "r2 r3", "r1 r2 r3");
  run.deliver("Reply", "r1 r2", "client");
};

/** The new primary starts without r2's message, and so proposes sequence numbers that r2 has discarded. */
export const primaryBehind: Schedule = (run) => {
  splitByCheckpoint(run);
  run.deliver("ViewChange", "r0", "r1");
  run.deliver("NewView", "r1", "r2 r3");
};

/** One request passes through a view change and a checkpoint, so that a restart can interrupt each phase. */
export const everyPhase: Schedule = (run) => {
  run.request(1, "r0 r2 r3");
  run.deliver("PrePrepare", "r0", "r2 r3");
  run.deliver("Prepare", "r3", "r2");
  run.suspect("r2 r3");
  run.deliver("ViewChange", "r2 r3", "r1");
  run.deliver("NewView", "r1", "r2 r3");
  agree(run, 1, "r2 r3", "r1 r2 r3");
  run.deliver("Reply", "r1 r2", "client");
  run.deliver("Checkpoint", "r2 r3", "r1");
};

/** Each kind of quorum grows by one vote at a time, and one node receives each vote as soon as it is sent. */
export const sevenReplicas: Schedule = (run) => {
  const others = ["r2", "r3", "r4"];
  run.request(1, "r0 r1 r2 r3");
  // Three backups, counting r6, are one too few for a certificate.
  run.deliver("PrePrepare", "r0", "r2 r3");
  for (const name of others) {
    if (name === "r4") run.deliver("ViewChange", "r1 r2 r3", name);
    else run.suspect(name);
    run.deliver("ViewChange", name, "r1");
    if (name === "r3") run.suspect("r1");
  }
  run.forge("ViewChange", "r6", "r1", viewChange(1));
  run.forge("Prepare", "r6", "r1", phase(1, 1, 1));
  for (const name of others) {
    run.deliver("NewView", "r1", name);
    run.deliver("PrePrepare", "r1", name);
    run.deliver("Prepare", name, "r1");
  }
  run.forge("Commit", "r6", "r1", phase(1, 1, 1));
  for (const name of others) {
    run.forge("Prepare", "r6", name, phase(1, 1, 1));
    run.deliver("Prepare", others.join(" "), name);
    run.deliver("Commit", name, "r1");
  }
  run.forge("Checkpoint", "r6", "r1", { sequence: 1 });
  run.forge("Reply", "r6", "client", { request: requestOf(invocation(1)), result: 1 });
  run.deliver("Reply", "r1", "client");
  for (const name of others) {
    run.forge("Commit", "r6", name, phase(1, 1, 1));
    run.deliver("Commit", "r1 r2 r3 r4", name);
    run.deliver("Checkpoint", name, "r1");
  }
  run.deliver("Reply", "r2", "client");
  run.deliver("StateTransfer", "r1", "r5");
};
