/**
 * View changes (§4.4). Replicas that time out move to the next primary, and any request that may have committed keeps
 * its sequence number.
 */
import type { Rules } from "lockstep";
import { above, backupsOf, isPrimary, multicast, numbersOf, primaryOf, quorumOf } from "./log.ts";
import { vote } from "./ordering.ts";
import { nullRequest, type Request } from "./service.ts";
import { isSigned, type Statement, sign, verified } from "./signatures.ts";
import type { InternalAction, Named, Numbered, Replica, Turning, ViewChange } from "./types.ts";

export const viewChange: Rules<Replica> = {
  /** §4.5.2: each view that makes no progress doubles the timeout of the next. */
  suspect(turn) {
    const { attempts, waited } = turn.state;
    if (awaited(turn) === undefined) return;
    if (waited + 1 < 2 ** (attempts - 1)) {
      turn.update({ waited: waited + 1 });
      turn.later({ type: "suspect", after: "patience" });
    } else {
      turn.update({ attempts: attempts + 1 });
      leaveView(turn);
    }
  },

  ViewChange(turn, { from, view, stable, prepared, signature }) {
    const { state } = turn;
    const change = { view, stable, prepared, signature };
    const isNews = view > Math.max(state.changes[from]?.view ?? 0, state.active ? state.view : state.view - 1);
    if (isNews && isValid(turn, from, change)) turn.update({ changes: { ...state.changes, [from]: change } });
  },

  /** A backup verifies the primary's order by recomputing it, and then sends prepares for it. */
  NewView(turn, { from, view, ordered, changes }) {
    const { state, me } = turn;
    if (from !== primaryOf(view, me) || view !== state.view || state.active) return;
    const quorum = quorumIn(turn, changes);
    if (!quorum) return;
    const order = above(state.checkpoint.sequence, ordered);
    if (JSON.stringify(order) !== JSON.stringify(orderOf(turn, quorum))) return;
    enterView(turn, order);
    for (const sequence of numbersOf(order)) vote(turn, "Prepare", sequence, order[sequence]!);
  },
};

/**
 * The event that the view-change timer is waiting for: the oldest request or, during a view change, the new view. The
 * timer for a new view starts only once 2f + 1 replicas have requested it, so that no replica runs ahead alone
 * (§4.5.2).
 */
export function awaited({ state, me }: Pick<Turning, "state" | "me">): string | undefined {
  if (state.active) return state.pending[0] && `${state.pending[0].request} in view ${state.view}`;
  return viewsWanted(state.changes, state.view) + 1 >= quorumOf(me) ? `view ${state.view}` : undefined;
}

/**
 * §4.5.2: if f + 1 replicas have moved to later views, at least one of them is correct, so this replica follows, one
 * view at a time.
 */
export const follow: InternalAction = (turn) =>
  viewsWanted(turn.state.changes, turn.state.view + 1) > turn.me.parameters.F ? () => leaveView(turn) : undefined;

export const startView: InternalAction = (turn) => {
  const { state, me } = turn;
  if (state.active || !isPrimary(turn)) return undefined;
  const own = state.outbox.find((message) => message.type === "ViewChange")!;
  const changes = quorumIn(turn, { ...state.changes, [me.name]: own });
  if (!changes) return undefined;
  return () => {
    const ordered = orderOf(turn, changes);
    enterView(turn, ordered);
    multicast(turn, { type: "NewView", view: state.view, ordered, changes });
  };
};

export const statementOf = ({ view, stable, prepared }: Omit<ViewChange, "signature">): Statement => [
  "ViewChange",
  view,
  stable,
  ...Object.entries(prepared).flatMap(([sequence, { view, request }]) => [sequence, view, request]),
];

const viewsWanted = (changes: Named<ViewChange>, least: number): number =>
  Object.values(changes).filter(({ view }) => view >= least).length;

function leaveView(turn: Turning): void {
  const { state, me } = turn;
  const change = { view: state.view + 1, stable: state.checkpoint.sequence, prepared: state.prepared };
  turn.update({
    view: change.view,
    active: false,
    preprepared: {},
    votes: { ...state.votes, Prepare: {}, Commit: {} },
    outbox: state.outbox.filter(({ type }) => type === "Checkpoint"),
  });
  multicast(turn, { type: "ViewChange", ...change, signature: sign(me.name, statementOf(change)) });
}

function enterView({ state, update }: Turning, preprepared: Numbered<Request>): void {
  const later = Object.entries(state.changes).filter(([, { view }]) => view > state.view);
  update({ active: true, preprepared, changes: Object.fromEntries(later) });
}

const isValid = ({ me }: Turning, name: string, change: ViewChange): boolean =>
  isSigned(change.signature, name, statementOf(change)) &&
  Object.entries(change.prepared).every(([sequence, { view, request, proof }]) => {
    const prepares = verified(proof, backupsOf(view, me), ["Prepare", sequence, view, request]);
    return view < change.view && prepares.length >= 2 * me.parameters.F;
  });

/**
 * The set V: 2f + 1 valid view-change messages for the current view. A message says nothing about requests up to its
 * checkpoint, so it counts only if that checkpoint is also stable here. The checkpoint's proof arrives by state
 * transfer, not in the view-change message.
 */
function quorumIn(turn: Turning, changes: Named<ViewChange>): Named<ViewChange> | undefined {
  const { state, me } = turn;
  const names = me.nodes.Replica.filter((name) => {
    const change = changes[name];
    return change?.view === state.view && change.stable <= state.checkpoint.sequence && isValid(turn, name, change);
  });
  if (names.length < quorumOf(me)) return undefined;
  return Object.fromEntries(names.slice(0, quorumOf(me)).map((name) => [name, changes[name]!]));
}

/**
 * The set O: each sequence number up to max-s gets (1) the request that was prepared in the latest view or, if there is
 * none, (2) the null request.
 */
function orderOf({ state }: Turning, changes: Named<ViewChange>): Numbered<Request> {
  const claims = Object.values(changes).map(({ prepared }) => prepared);
  const last = Math.max(...claims.flatMap(numbersOf));
  const order: Record<number, Request> = {};
  for (let sequence = state.checkpoint.sequence + 1; sequence <= last; sequence++) {
    const [latest] = claims.flatMap((claim) => claim[sequence] ?? []).sort((one, other) => other.view - one.view);
    order[sequence] = latest?.request ?? nullRequest;
  }
  return order;
}
