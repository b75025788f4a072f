/** Synchronous log shipping: the primary responds to a request once every standby has it on disk. */
import type { Request } from "../primary-backup/service.ts";
import { hearsPrimary, propose, watch } from "./failure-detection.ts";
import { isPrimary, leadsIn, type ReplicaRules, type ReplicaTurn, type State, standbysOf } from "./state.ts";
import { appendRecords, applyUpTo, endOf, recordsOf } from "./storage.ts";

/** The end of the part of the log that the primary is known to share. */
export const trustedEndOf = (state: State): number => (state.verified ? endOf(state) : state.committed);

export const replicationRules: ReplicaRules = {
  /** A retried request is answered from its session, which checkpoints preserve, and is not logged again. */
  request(turn, { request }) {
    const { state } = turn;
    const { client, sequence } = request;
    if (!isPrimary(turn)) return turn.send({ type: "redirect", to: client, primary: state.config.primary });
    if (sequence <= (state.service.sessions.get(client)?.sequence ?? 0)) return respond(turn, request);
    if (recordsOf(state, state.committed).some((other) => other.client === client && other.sequence >= sequence))
      return;
    appendRecords(turn, [request]);
    commit(turn);
    sendRecords(turn, turn.me.peers, endOf(state));
  },

  Records(turn, message) {
    const { state } = turn;
    const trusted = trustedEndOf(state);
    if (!hearsPrimary(turn, message) || message.after > trusted) return;
    const unknown = message.requests.slice(trusted - message.after);
    // The uncommitted records of an earlier epoch are replaced in one write, because some may have been acknowledged.
    if (!state.verified)
      turn.keep({ log: [...recordsOf(state, state.truncated, trusted), ...unknown], verified: true });
    else if (unknown.length > 0) appendRecords(turn, unknown);
    else return;
    acknowledge(turn);
  },

  Ack(turn, { from, epoch, disk, position }) {
    const { config, acked, committed, proposal } = turn.state;
    if (!leadsIn(turn, epoch)) return;
    if (config.members[from] === disk) {
      watch(turn, [from]);
      if (position <= acked[from]!) return;
      turn.update({ acked: { ...acked, [from]: position } });
      commit(turn);
    } else if (position >= committed && !proposal) propose(turn, { ...config.members, [from]: disk });
  },

  Commit(turn, message) {
    const { state } = turn;
    if (hearsPrimary(turn, message) && state.verified) applyUpTo(turn, Math.min(message.position, endOf(state)));
  },
};

/** A proposed member may take over before the primary learns of its admission, so commits wait for the decision. */
export function commit(turn: ReplicaTurn): void {
  const { config, proposal, acked } = turn.state;
  if (proposal) return;
  const applied = applyUpTo(turn, Math.min(endOf(turn.state), ...standbysOf(config).map((name) => acked[name]!)));
  for (const request of applied) respond(turn, request);
  if (applied.length > 0) sendCommit(turn);
}

function respond({ state, send }: ReplicaTurn, { client }: Request): void {
  send({ type: "response", to: client, ...state.service.sessions.get(client)! });
}

export function sendRecords({ state, send }: ReplicaTurn, to: ReplicaTurn["me"]["peers"], after: number): void {
  send({ type: "Records", to, epoch: state.config.epoch, after, requests: recordsOf(state, after) });
}

export function sendCommit({ state, me, send }: ReplicaTurn): void {
  send({ type: "Commit", to: me.peers, epoch: state.config.epoch, position: state.committed });
}

export function acknowledge({ state, send }: ReplicaTurn): void {
  const { primary, epoch } = state.config;
  send({ type: "Ack", to: primary, epoch, disk: state.disk!, position: endOf(state) });
}
