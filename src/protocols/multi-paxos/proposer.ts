/** §3, the proposer: it becomes leader by one phase 1 for all slots, and from then on needs only phase 2 for each command. */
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

  /** Phase 1 (a), with a number above all that it knows of. That is on the disk first, never to be used again (§2.5). */
  timeout(turn) {
    awaitLeader(turn);
    if (leads(turn)) return;
    const outbid = Math.floor((turn.state.promised - ownNumber(turn)) / turn.me.nodes.Server.length);
    const round = turn.state.round + Math.max(outbid, 0) + 1;
    turn.update({ ...noBallot, round, phase: "Preparing" });
    turn.store({ round });
    turn.send({ type: "Prepare", to: turn.me.nodes.Acceptor, number: ownNumber(turn), first: turn.state.executed + 1 });
  },

  /** P2c: in each slot, the highest-numbered proposal that a majority tells of may have been chosen. */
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

  /** A client's command gets the next slot, at most α ahead of what is known. Reads too: the leader may be deposed, and not know. */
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

  /** Any message may be lost: a leader repeats its proposals until it has learned their slots. */
  heartbeat(turn) {
    if (!leads(turn)) return;
    // One that took over from far behind has hundreds: repeating all of them would drown the answers.
    const oldest = [...turn.state.pending].sort(([one], [other]) => one - other).slice(0, turn.me.parameters.Window);
    for (const [slot, value] of oldest) issue(turn, slot, value);
    announce(turn);
  },

  /** §2.4: a server gives way to a leader with a higher number, and asks it for what it has missed. */
  Heartbeat(turn, { from, number, known }) {
    const { promised, executed } = turn.state;
    if (number < Math.max(promised, ownNumber(turn))) return;
    turn.update(noBallot);
    if (known > executed) turn.send({ type: "Learn", to: from, first: executed + 1 });
    awaitLeader(turn);
  },
};

/** It completes what earlier leaders have begun, and fills the gaps between with no-ops, so that all of it can be executed. */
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
