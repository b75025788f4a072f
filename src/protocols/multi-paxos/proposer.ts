/**
 * The proposer (§3). It becomes leader by running phase 1 once for all slots, and then needs only phase 2 for each
 * command.
 */
import { persistentMap } from "lockstep";
import { answer } from "./learner.ts";
import { awaitLeader, type Ballot, including, leads, ownNumber, type Rules, type Turn, type Value } from "./state.ts";
import { isExecuted } from "./store.ts";

export const noBallot: Ballot = {
  phase: "Idle",
  promises: [],
  highest: persistentMap(),
  next: 1,
  pending: persistentMap(),
};

export const proposer: Rules = {
  start: awaitLeader,
  restart: awaitLeader,

  /**
   * Phase 1 (a), with a number higher than any this node has seen. The number is persisted first, so that it is never
   * reused (§2.5).
   */
  timeout(turn) {
    awaitLeader(turn);
    if (leads(turn)) return;
    const outbid = Math.floor((turn.state.promised - ownNumber(turn)) / turn.me.nodes.Server.length);
    const round = turn.state.round + Math.max(outbid, 0) + 1;
    turn.update({ ...noBallot, round, phase: "Preparing" });
    turn.store({ round });
    turn.send({ type: "Prepare", to: turn.me.nodes.Acceptor, number: ownNumber(turn), first: turn.state.executed + 1 });
  },

  /** P2c: in each slot, the highest-numbered proposal reported by a majority may already have been chosen. */
  Promise(turn, { from, number, accepted }) {
    if (turn.state.phase !== "Preparing" || number !== ownNumber(turn)) return;
    let { highest } = turn.state;
    for (const [key, proposal] of Object.entries(accepted)) {
      const slot = Number(key);
      if (proposal && proposal.number > (highest.get(slot)?.number ?? 0)) highest = highest.set(slot, proposal);
    }
    turn.update({ highest, promises: including(turn.state.promises, from) });
    if (turn.state.promises.length >= turn.state.quorum) takeOver(turn);
  },

  /**
   * Assigns a client's command to the next slot, at most α slots ahead of the executed prefix. Reads also go through
   * the log, because the leader may have been deposed without knowing it.
   */
  propose(turn, { command }) {
    const { store, next, executed, promised } = turn.state;
    const { nodes, parameters } = turn.me;
    if (isExecuted(store, command)) answer(turn, command);
    else if (leads(turn) && next <= executed + parameters.Window) {
      turn.update({ next: next + 1 });
      issue(turn, next, { Do: [command] });
    } else
      turn.send({ type: "tryAgain", to: command.client, leader: nodes.Server[(promised - 1) % nodes.Server.length] });
  },

  /** Any message may be lost, so a leader resends its proposals until it learns their slots. */
  heartbeat(turn) {
    if (!leads(turn)) return;
    // A leader that took over from far behind can have hundreds of pending slots. Resending them all would crowd out
    // the replies.
    const oldest = [...turn.state.pending].sort(([one], [other]) => one - other).slice(0, turn.me.parameters.Window);
    for (const [slot, value] of oldest) issue(turn, slot, value);
    announce(turn);
  },

  /** §2.4: a server yields to a leader with a higher number, and requests the slots that it has missed. */
  Heartbeat(turn, { from, number, known }) {
    const { promised, executed } = turn.state;
    if (number < Math.max(promised, ownNumber(turn))) return;
    turn.update(noBallot);
    if (known > executed) turn.send({ type: "Learn", to: from, first: executed + 1 });
    awaitLeader(turn);
  },
};

/**
 * Becomes leader. Completes the proposals of earlier leaders and fills the gaps between them with no-ops, so that the
 * whole log can be executed.
 */
function takeOver(turn: Turn): void {
  const { highest, log, executed } = turn.state;
  const last = [...highest.keys()].reduce((most, slot) => Math.max(most, slot), executed);
  turn.update({ phase: "Leading", next: last + 1 });
  for (let slot = executed + 1; slot <= last; slot++)
    if (!log.has(slot)) issue(turn, slot, highest.get(slot)?.value ?? "NoOp");
  announce(turn);
}

/** Phase 2 (a). */
function issue(turn: Turn, slot: number, value: Value): void {
  turn.update({ pending: turn.state.pending.set(slot, value) });
  turn.send({ type: "Accept", to: turn.me.nodes.Acceptor, number: ownNumber(turn), slot, value });
}

function announce(turn: Turn): void {
  const to = turn.me.nodes.Server.filter((server) => server !== turn.me.name);
  turn.send({ type: "Heartbeat", to, number: ownNumber(turn), known: turn.state.executed });
  turn.later({ type: "heartbeat", after: "heartbeat" });
}
