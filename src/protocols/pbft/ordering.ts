/**
 * Normal-case operation (§4.2). The pre-prepare, prepare and commit phases assign a request its sequence number, and
 * then it is executed.
 */
import type { Rules } from "lockstep";
import { takeCheckpoint } from "./checkpoints.ts";
import {
  certified,
  dropVotes,
  isInWindow,
  isPrimary,
  logVote,
  multicast,
  numbersOf,
  primaryOf,
  quorumOf,
} from "./log.ts";
import { apply, type Outcome, outcomeSince, type Request } from "./service.ts";
import { isSigned, sign } from "./signatures.ts";
import type { InternalAction, Replica, SignedRequest, Turning } from "./types.ts";

export const ordering: Rules<Replica> = {
  /** §4.1: for a request that was already executed, only the reply is resent. */
  RequestMessage(turn, { request, signature }) {
    const { service, pending } = turn.state;
    if (!isAuthentic(turn, { request, signature })) return;
    const outcome = outcomeSince(service, request);
    if (outcome) reply(turn, outcome);
    else if (!pending.some((one) => one.request === request))
      turn.update({ pending: [...pending, { request, signature }] });
  },

  /** Checks the four conditions under which a backup accepts a pre-prepare. */
  PrePrepare(turn, message) {
    const { from, view, sequence, request } = message;
    const { state, me } = turn;
    if (from !== primaryOf(view, me) || !isAuthentic(turn, message)) return;
    if (view !== state.view || !state.active) return;
    if (sequence in state.preprepared) return;
    if (!isInWindow(turn, sequence)) return;
    turn.update({ preprepared: { ...state.preprepared, [sequence]: request } });
    vote(turn, "Prepare", sequence, request);
  },

  /** Votes may arrive before their pre-prepare, so they are matched against it only when they are counted. */
  Prepare(turn, { type, from, view, sequence, signature }) {
    if (view === turn.state.view && !isPrepared(turn, sequence)) logVote(turn, type, sequence, from, signature);
  },

  Commit(turn, { type, from, view, sequence, signature }) {
    if (view === turn.state.view && !(sequence in turn.state.committed)) logVote(turn, type, sequence, from, signature);
  },
};

/** The primary assigns the next sequence number to the oldest request that has none. */
export const prePrepare: InternalAction = (turn) => {
  const { view, active, pending, preprepared, checkpoint } = turn.state;
  if (!active || !isPrimary(turn)) return undefined;
  const next = pending.find(({ request }) => !Object.values(preprepared).includes(request));
  const sequence = (numbersOf(preprepared).at(-1) ?? checkpoint.sequence) + 1;
  if (!next || !isInWindow(turn, sequence)) return undefined;
  return () => {
    turn.update({ preprepared: { ...preprepared, [sequence]: next.request } });
    multicast(turn, { type: "PrePrepare", view, sequence, ...next });
  };
};

/** prepared(m, v, n, i): the log has the pre-prepare and matching prepares from 2f backups. */
export const prepare: InternalAction = (turn) => {
  const { view, preprepared, prepared } = turn.state;
  const found = certified(
    turn,
    "Prepare",
    2 * turn.me.parameters.F,
    (n) => n in preprepared && [view, preprepared[n]!],
  );
  if (!found) return undefined;
  return () => {
    const { sequence, proof } = found;
    const request = preprepared[sequence]!;
    turn.update({ prepared: { ...prepared, [sequence]: { view, request, proof } } });
    dropVotes(turn, "Prepare", sequence);
    vote(turn, "Commit", sequence, request);
  };
};

/** committed-local(m, v, n, i): the request is prepared, and the log has 2f + 1 matching commits. */
export const commit: InternalAction = (turn) => {
  const { view, preprepared, committed } = turn.state;
  const found = certified(turn, "Commit", quorumOf(turn.me), (n) => isPrepared(turn, n) && [view, preprepared[n]!]);
  if (!found) return undefined;
  return () => {
    turn.update({ committed: { ...committed, [found.sequence]: preprepared[found.sequence]! } });
    dropVotes(turn, "Commit", found.sequence);
  };
};

/** Requests can commit in any order, but are executed in sequence-number order. */
export const execute: InternalAction = (turn) => {
  const { state } = turn;
  const executed = state.executed + 1;
  const request = state.committed[executed];
  if (request === undefined) return undefined;
  return () => {
    const service = apply(state.service, request, executed);
    const pending = state.pending.filter((one) => !outcomeSince(service, one.request));
    turn.update({ executed, service, pending, attempts: 0 });
    // A request from before data version 3 has no outcome if its client or its timestamp is malformed.
    const latest = service !== state.service && outcomeSince(service, request);
    if (latest) reply(turn, latest);
    if (executed % turn.me.parameters.Period === 0) takeCheckpoint(turn);
  };
};

export function vote(turn: Turning, type: "Prepare" | "Commit", sequence: number, request: Request): void {
  const { view } = turn.state;
  multicast(turn, { type, view, sequence, request, signature: sign(turn.me.name, [type, sequence, view, request]) });
}

const isPrepared = ({ state }: Turning, sequence: number): boolean => state.prepared[sequence]?.view === state.view;

const isAuthentic = ({ me }: Turning, { request, signature }: SignedRequest): boolean =>
  isSigned(signature, me.nodes.Client[0], [request]);

const reply = ({ me, send }: Turning, [request, result, value]: Outcome): void =>
  send({ type: "Reply", to: me.nodes.Client, request, result, value });
