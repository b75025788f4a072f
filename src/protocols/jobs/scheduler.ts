/** Assigns ready tasks to the workers' slots. Jobs take turns, and a slow task gets a backup attempt (§3.6). */
import { blocksFor } from "./job.ts";
import { type MasterTurn, type Placement, readyTasks, runningJob, type State } from "./master-state.ts";
import { isSameWork, sorted, type Work, type WorkerName } from "./messages.ts";
import { isStored, needsSplit, upTo } from "./program.ts";

type Slot = Omit<Placement, "work">;

export const attemptOf = ({ failures }: State, work: Work): number =>
  failures.filter((failed) => isSameWork(failed, work)).length;

export const placementIn = ({ placements }: State, { worker, slot }: Slot): Placement | undefined =>
  placements.find((placement) => placement.worker === worker && placement.slot === slot);

/** The free slots, with those of the least busy workers first. */
function freeSlots({ state, me }: MasterTurn): readonly Slot[] {
  const load = ({ worker }: Slot) => state.placements.filter((placement) => placement.worker === worker).length;
  return me.nodes.Worker.filter((worker) => !state.suspected.includes(worker))
    .flatMap((worker) => upTo(me.parameters.Slots).map((slot) => ({ worker, slot })))
    .filter((slot) => !placementIn(state, slot))
    .sort((one, other) => load(one) - load(other));
}

export function vacate(turn: MasterTurn, isOver: (placement: Placement) => boolean): void {
  const { placements } = turn.state;
  for (const { worker, slot } of placements.filter(isOver))
    turn.later({ type: "unanswered", worker, slot, after: null }, { type: "overdue", worker, slot, after: null });
  turn.update({ placements: placements.filter((placement) => !isOver(placement)) });
}

/** Fills the free slots. Call it after every change. A worker whose attempt has just `failed` is the last choice. */
export function schedule(turn: MasterTurn, failed?: WorkerName): void {
  const ready = readyTasks(turn);
  // A task whose input is lost gives up its slot too: it could block the task that recomputes that input.
  vacate(turn, ({ work }) => !ready.some((other) => isSameWork(other, work)));
  for (;;) {
    const { state } = turn;
    const numberOf = ({ job }: Work) => runningJob(state, job)!.number;
    const waiting = ready.filter((work) => !state.placements.some((placement) => isSameWork(placement.work, work)));
    const work = waiting.find((one) => numberOf(one) > state.turn) ?? waiting[0];
    const free = freeSlots(turn);
    if (!work || free.length === 0) return;
    const home = state.homes.find(({ job, task }) => job === work.job && task === work.task)?.worker;
    const preferred = free.filter(({ worker }) => worker !== failed);
    const slot = preferred.find(({ worker }) => worker === home) ?? preferred[0] ?? free[0]!;
    turn.action("assign");
    turn.update({ turn: numberOf(work) });
    place(turn, { work, ...slot }, slot.worker === home && work.stage > 1);
  }
}

/** No task is waiting if a slot is free, so a backup attempt never delays a first one. */
export function backUp(turn: MasterTurn, { work, worker, slot }: Placement): void {
  const attempts = turn.state.placements.filter((placement) => isSameWork(placement.work, work));
  const spare = freeSlots(turn).find((free) => free.worker !== worker);
  turn.later({ type: "overdue", worker, slot, after: "backup" });
  if (!spare || attempts.length > 1) return;
  turn.action("backUp");
  place(turn, { work, ...spare }, false);
}

function place(turn: MasterTurn, placement: Placement, cached: boolean): void {
  const placements = sorted([...turn.state.placements, placement], ({ worker, slot }) => `${worker} ${slot}`);
  turn.update({ placements });
  sendAssignment(turn, placement, cached);
  turn.later({ type: "overdue", worker: placement.worker, slot: placement.slot, after: "backup" });
}

/** An assignment is repeated until its task is done. That also makes the worker repeat its fetches, or its report. */
export function sendAssignment(
  { state, send, later }: MasterTurn,
  { work, worker, slot }: Placement,
  cached: boolean,
): void {
  const { kind, program, input, checkpoint } = runningJob(state, work.job)!;
  send({
    type: "Assign",
    to: worker,
    work,
    slot,
    kind,
    attempt: attemptOf(state, work),
    sources: state.locations
      .filter((location) => location.work.job === work.job && isStored(kind, work.stage))
      .sort((one, other) => one.work.task - other.work.task)
      .map((location) => location.worker),
    cached,
    program,
    split: needsSplit(kind, work.stage) && !cached ? input!.splits[work.task - 1]! : "",
    blocks: isStored(kind, work.stage) ? [] : blocksFor(checkpoint, () => work.task),
  });
  later({ type: "unanswered", worker, slot, after: "resend" });
}
