/**
 * Phase 3, broadcast. The primary proposes client commands, and each is delivered in order once a quorum has it on
 * disk. The paper assumes channels that lose nothing until they close. These channels continue after a loss, so a
 * follower checks for gaps itself, and treats a gap as a closed connection.
 */
import { lookForLeader, renewTimeout } from "./election.ts";
import { including, isQuorum, leadershipOf, othersOf, updateLeadership } from "./state.ts";
import { execute, resultOf } from "./store.ts";
import type { History, Name, Rules, State, Turn } from "./types.ts";

/** §III: a zxid consists of an epoch and a counter that restarts in each epoch. */
function nextCounter({ history, currentEpoch }: State): number {
  const last = history.at(-1);
  return last?.epoch === currentEpoch ? last.counter + 1 : 1;
}

const isSynchronized = ({ leader, phase, currentEpoch }: State, from: Name, epoch: number): boolean =>
  from === leader && phase !== "Discovery" && epoch === currentEpoch;

function accept({ state, update, append }: Turn, transaction: History[number]): void {
  update({ history: [...state.history, transaction] });
  append({ history: [transaction] });
}

/**
 * Records that `server` has the first `upTo` transactions of the leader's history, and returns whether a quorum has
 * them.
 */
export function acknowledge(turn: Turn, server: Name, upTo: number): boolean {
  const { accepted } = updateLeadership(turn, { accepted: { ...turn.state.leadership!.accepted, [server]: upTo } });
  const enough = Object.values(accepted).filter((length) => length >= upTo);
  return isQuorum(turn, enough);
}

export function commit(turn: Turn, upTo: number): void {
  const { leadership, currentEpoch: epoch } = turn.state;
  turn.send({ type: "Commit", to: othersOf(turn, Object.keys(leadership!.accepted)), epoch, upTo });
  deliver(turn, upTo);
}

/**
 * Delivers the history up to `upTo`. A primary replies only for commands that it proposed; clients of earlier epochs
 * retry.
 */
export function deliver({ state, update, send }: Turn, upTo: number): void {
  let { store } = state;
  for (const { epoch, value } of state.history.slice(state.delivered, upTo)) {
    store = execute(store, value);
    const result = resultOf(store, value);
    if (result && leadershipOf(state, epoch))
      send({ type: "done", to: value.client, sequence: value.sequence, result });
  }
  update({ phase: "Broadcast", store, delivered: Math.max(state.delivered, upTo) });
}

/** §IV: a leader remains in office as long as it keeps hearing from a quorum. */
function recordAlive(turn: Turn, follower: Name): void {
  const { alive } = updateLeadership(turn, { alive: including(turn.state.leadership!.alive, follower) });
  if (!isQuorum(turn, [turn.me.name, ...alive])) return;
  updateLeadership(turn, { alive: [] });
  renewTimeout(turn);
}

export const broadcast: Rules = {
  /**
   * l.3.1: the primary proposes with the next zxid. Reads are proposed too, because it may have been replaced without
   * knowing.
   */
  propose(turn, { value }) {
    const { state, me, send } = turn;
    const { leader, leadership, currentEpoch: epoch } = state;
    const { client: to, sequence } = value;
    const result = resultOf(state.store, value);
    if (result) return send({ type: "done", to, sequence, result });
    // §III, primary integrity: do not propose until the initial history has been delivered.
    if (!leadership || state.phase !== "Broadcast") return send({ type: "notPrimary", to, sequence, leader });
    const transaction = { epoch, counter: nextCounter(state), primary: me.name, value };
    accept(turn, transaction);
    acknowledge(turn, me.name, turn.state.history.length);
    send({ type: "Propose", to: othersOf(turn, leadership.followers), epoch, transaction });
  },

  /** f.3.1: a follower accepts proposals in order. */
  Propose(turn, { from, epoch, transaction }) {
    if (!isSynchronized(turn.state, from, epoch)) return;
    if (transaction.counter !== nextCounter(turn.state)) return lookForLeader(turn);
    accept(turn, transaction);
    turn.send({ type: "Ack", to: from, epoch, upTo: turn.state.history.length });
  },

  /** l.3.2: a proposal is committed once a quorum has accepted it. */
  Ack(turn, { from, epoch, upTo }) {
    if (leadershipOf(turn.state, epoch)?.accepted[from] === undefined) return;
    recordAlive(turn, from);
    if (acknowledge(turn, from, upTo) && upTo > turn.state.delivered) commit(turn, upTo);
  },

  /** f.2.2, f.3.2: a committed transaction is delivered after all that precede it. */
  Commit(turn, { from, epoch, upTo }) {
    if (!isSynchronized(turn.state, from, epoch)) return;
    if (upTo > turn.state.history.length) lookForLeader(turn);
    else deliver(turn, upTo);
  },
};
