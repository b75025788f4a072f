/**
 * The learner (§2.3). It learns chosen values from acceptors or from another learner, and executes them in order (§3).
 */
import { including, leads, type Rules, type State, type Turn, type Value } from "./state.ts";
import { type Command, execute } from "./store.ts";

export const learner: Rules = {
  /** A value is chosen when a majority has accepted it with the same proposal number. */
  Accepted(turn, { from, number, slot, value }) {
    const { log, tallies, quorum } = turn.state;
    const tally = tallies.get(slot);
    if (log.has(slot) || (tally && number < tally.number)) return;
    const acceptors = including(tally?.number === number ? tally.acceptors : [], from);
    if (acceptors.length >= quorum) learn(turn, slot, value);
    else turn.update({ tallies: tallies.set(slot, { number, acceptors }) });
  },

  /** A server that is far behind gets one batch, and requests more after the next heartbeat. */
  Learn({ state, me, send }, { from, first }) {
    for (let slot = first; slot <= state.executed && slot < first + me.parameters.Batch; slot++)
      send({ type: "Chosen", to: from, slot, value: state.log.get(slot)! });
  },

  Chosen(turn, { slot, value }) {
    if (!turn.state.log.has(slot)) learn(turn, slot, value);
  },
};

function learn(turn: Turn, slot: number, value: Value): void {
  const { log, tallies, pending } = turn.state;
  turn.update({ log: log.set(slot, value), tallies: tallies.delete(slot), pending: pending.delete(slot) });
  turn.append({ log: [[slot, value]] });
  const { commands, ...machine } = executeLog(turn.state);
  turn.update(machine);
  if (leads(turn)) for (const command of commands) answer(turn, command);
}

/** Executes the log up to its first gap. Later slots must wait. */
export function executeLog({ log, executed, store }: Pick<State, "log" | "executed" | "store">) {
  const commands: Command[] = [];
  while (log.has(executed + 1)) {
    const value = log.get(++executed)!;
    if (value !== "NoOp") commands.push(...value.Do);
  }
  return { commands, executed, store: commands.reduce(execute, store) };
}

/**
 * Replies with the result in the client's session. If the client has moved on to another command, it can tell from the
 * sequence number.
 */
export function answer({ state, send }: Turn, { client }: Command): void {
  send({ type: "done", to: client, ...state.store.sessions.get(client)! });
}
