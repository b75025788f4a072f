/** A replica: it logs what comes, does what its log then allows, and has all of that on its disk before it says a word. */
import { type Process, type Rules, rules, type Step } from "lockstep";
import { checkpoints, serviceAt, stabilize } from "./checkpoints.ts";
import { commit, execute, ordering, prePrepare, prepare } from "./ordering.ts";
import type { Disk, Replica, Turning } from "./types.ts";
import { awaited, follow, startView, viewChange } from "./view-change.ts";

const blank: Disk = {
  view: 0,
  active: true,
  checkpoint: { sequence: 0, snapshot: "[[],[]]", proof: [] },
  preprepared: {},
  prepared: {},
  committed: {},
  executed: 0,
  outbox: [],
};
const durable = Object.keys(blank) as (keyof Disk)[];

const duties = [prepare, commit, execute, stabilize, follow, startView, prePrepare];
/** One message may set many duties free. With what the message does itself, the model follows three actions in a step. */
const dutiesAtOnce = 2;

function proceed(turn: Turning, left = dutiesAtOnce): void {
  const due = duties.reduce<(() => void) | undefined>((found, duty) => found ?? duty(turn), undefined);
  if (!due) return;
  if (left === 0) turn.later({ type: "proceed", after: 0 });
  else {
    due();
    proceed(turn, left - 1);
  }
}

/** §2: the network may lose anything, and so does a replica that is not ready for it. Checkpoints keep this short. */
function resend({ state: { checkpoint, outbox }, me, send, later }: Turning): void {
  if (checkpoint.sequence > 0) send({ type: "StateTransfer", to: me.peers, ...checkpoint });
  for (const message of outbox) send({ to: me.peers, ...message });
  later({ type: "resend", after: "resend" });
}

const table: Rules<Replica> = {
  ...ordering,
  ...checkpoints,
  ...viewChange,
  start: resend,
  restart: resend,
  resend,
  proceed() {},
};

function handle(turn: Turning, input: { readonly type: keyof typeof table; readonly from: string }): void {
  const { state: before, me } = turn;
  table[input.type]!(turn, input as never);
  // Most messages are repetitions.
  if (turn.state === before && input.from !== me.name) return;
  proceed(turn);
  const next = awaited(turn);
  if (next === undefined || next === awaited({ state: before, me })) return;
  turn.update({ waited: 0 });
  turn.later({ type: "suspect", after: "patience" });
}

const react = rules<Replica>(Object.fromEntries(Object.keys(table).map((type) => [type, handle])));

export const replica = {
  recover(stored) {
    const disk = { ...blank, ...stored };
    const votes = { Prepare: {}, Commit: {}, Checkpoint: {} };
    return {
      ...disk,
      service: serviceAt(disk.executed, disk),
      pending: [],
      votes,
      changes: {},
      attempts: 0,
      waited: 0,
    };
  },

  step(before, input, me) {
    // No rule writes, so that there is one step, and one write.
    const step = react(before, input, me) as Step<Replica> | undefined;
    const after = step?.state ?? before;
    if (after === before) return step;
    const store: Record<string, unknown> = {};
    for (const field of durable) if (after[field] !== before[field]) store[field] = after[field];
    return Object.keys(store).length > 0 ? { store, ...step } : step;
  },
} satisfies Process<Replica>;
