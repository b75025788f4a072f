/**
 * A coordinator. It runs its clients' transactions one at a time through the read, validation and write phases (§2),
 * and retries each until it commits. Validation is the prepare phase of a two-phase commit with presumed abort, so only
 * commits are recorded.
 */
import { type OneOrMany, type Process, rules, type Turn } from "lockstep";
import { isCondition, operators } from "./conditions.ts";
import type { Names, ToCoordinator, ToStore } from "./messages.ts";
import type { Coordinator } from "./model.ts";
import { homeOf, type Pages, pageOf, versionsOf, type Writes } from "./pages.ts";
import { execute, keysOf, type Result, readSetOf, type Transaction } from "./transaction.ts";

/** A client's last committed transaction. */
type Session = Result & { readonly sequence: number };

interface Disk {
  /** Attempt numbers are never reused, so that a reply cannot be matched to a later request. */
  readonly attempt: number;
  /**
   * For each store, the last committed attempt in which it took part. The store cannot be in doubt about an earlier
   * one.
   */
  readonly committed: { readonly [store: string]: number };
  readonly sessions: { readonly [client: string]: Session };
}

interface Request {
  readonly client: string;
  readonly sequence: number;
  readonly transaction: Transaction;
}

export interface CoordinatorState extends Disk {
  /** The first request is in progress. The queue is lost in a crash, and clients retry. */
  readonly queue: readonly Request[];
  readonly phase: Coordinator["state"]["phase"];
  readonly wanted: string | undefined;
  readonly copies: Pages;
  readonly writes: Writes;
  /** The stores that have not voted yet. */
  readonly awaited: readonly string[];
}

interface Own {
  readonly state: CoordinatorState;
  readonly disk: Disk;
  readonly inputs:
    | ToCoordinator
    | (Transaction & { readonly type: "transact"; readonly sequence: number })
    | { readonly type: "begin" | "resend" | "abort" };
  readonly sends: (ToStore | (Session & { readonly type: "done" | "refused" })) & { readonly to: OneOrMany<string> };
}

type Turning = Turn<Names<Coordinator>, Own>;

const idle = { phase: "Idle", wanted: undefined, copies: {}, writes: {}, awaited: [] } as const;

export const coordinator: Omit<Process<Names<Coordinator>, Own>, "shows"> = {
  recover(disk, { nodes }) {
    const committed = Object.fromEntries(nodes.Store.map((store) => [store, 0]));
    return { attempt: 0, committed, sessions: {}, ...disk, queue: [], ...idle };
  },

  step: rules<Names<Coordinator>, Own>({
    /**
     * A client numbers its transactions, has one outstanding at a time, and retries at the same coordinator until it
     * gets a reply.
     */
    transact(turn, { type: _, from: client, sequence, ...transaction }) {
      const { where = [] } = transaction;
      if (!Array.isArray(where) || !where.every(isCondition))
        throw new Error(
          `\`where\` must be a list of [KEY, OPERATOR, VALUE], with one of ${Object.keys(operators).join(" ")}`,
        );
      const { sessions, queue } = turn.state;
      const session = sessions[client];
      if (session && sequence <= session.sequence) return turn.send(replyOf(session, client));
      if (readSetOf(transaction, turn.me).length === 0)
        return turn.send({ type: "done", to: client, sequence, met: true, values: [] });
      if (queue.some((request) => request.client === client)) return;
      turn.update({ queue: [...queue, { client, sequence, transaction }] });
      if (queue.length === 0) begin(turn);
    },

    begin,

    Copy(turn, { attempt, page, version, entries }) {
      if (attempt !== turn.state.attempt || page !== turn.state.wanted) return;
      turn.update({ copies: { ...turn.state.copies, [page]: { version, entries } } });
      proceed(turn);
    },

    Vote(turn, { from, attempt, valid }) {
      const { phase, committed, awaited } = turn.state;
      if (phase === "Idle" || attempt !== turn.state.attempt) {
        if (valid) turn.send({ type: "Decision", to: from, attempt, commit: committed[from] === attempt });
        return;
      }
      if (!valid) return abort(turn);
      turn.update({ awaited: awaited.filter((store) => store !== from) });
      if (turn.state.awaited.length === 0) commit(turn);
    },

    resend(turn) {
      if (turn.state.phase !== "Idle") ask(turn);
    },

    /** Times out, so that a failed store blocks neither pages at other stores nor the queued transactions. */
    abort(turn) {
      if (turn.state.phase !== "Idle") abort(turn);
    },
  }),
};

/** §2, tbegin. */
function begin(turn: Turning): void {
  if (turn.state.phase !== "Idle" || turn.state.queue.length === 0) return;
  turn.keep({ attempt: turn.state.attempt + 1 });
  turn.update({ phase: "Reading" });
  proceed(turn);
}

/**
 * §2: tread of the next page, or tend. A read-only transaction is also validated, because its copies may be mutually
 * inconsistent.
 */
function proceed(turn: Turning): void {
  const { queue, copies } = turn.state;
  const { transaction } = queue[0]!;
  const wanted = readSetOf(transaction, turn.me).find((page) => !(page in copies));
  turn.update({ wanted });
  if (!wanted) {
    const { writes } = execute(transaction, copies, turn.me);
    turn.update({ phase: "Validating", writes, awaited: participants(turn) });
  }
  ask(turn);
  turn.later({ type: "abort", after: "patience" });
}

/** Sends the outstanding read or validation requests. */
function ask({ state: { attempt, queue, wanted, copies, writes, awaited }, me, send, later }: Turning): void {
  if (wanted) {
    const keys = [...new Set(keysOf(queue[0]!.transaction))].filter((key) => pageOf(key, me) === wanted);
    send({ type: "Read", to: homeOf(wanted, me), attempt, page: wanted, keys });
  }
  for (const to of awaited) {
    const own = <Item>(pages: { readonly [page: string]: Item }) =>
      Object.fromEntries(Object.entries(pages).filter(([page]) => homeOf(page, me) === to));
    send({ type: "Validate", to, attempt, copies: versionsOf(own(copies)), writes: own(writes) });
  }
  later({ type: "resend", after: "resend" });
}

/**
 * Commits and replies without waiting for the write phase. Until that phase ends, any transaction that read the old
 * pages fails validation.
 */
function commit(turn: Turning): void {
  const { attempt, committed, sessions, copies, queue } = turn.state;
  const { client, sequence, transaction } = queue[0]!;
  const stores = participants(turn);
  const session = { sequence, ...execute(transaction, copies, turn.me).result };
  turn.keep({
    committed: { ...committed, ...Object.fromEntries(stores.map((store) => [store, attempt])) },
    sessions: { ...sessions, [client]: session },
  });
  turn.send({ type: "Decision", to: stores, attempt, commit: true }, replyOf(session, client));
  turn.update({ ...idle, queue: queue.slice(1) });
  turn.later({ type: "begin", after: 0 });
}

/**
 * §3: aborts the transaction and moves it to the back of the queue. The backoff is random, so that two transactions do
 * not abort each other forever.
 */
function abort(turn: Turning): void {
  const { phase, attempt, queue } = turn.state;
  if (phase === "Validating") turn.send({ type: "Decision", to: participants(turn), attempt, commit: false });
  turn.update({ ...idle, queue: [...queue.slice(1), queue[0]!] });
  turn.later({ type: "begin", after: "backoff" });
}

const replyOf = (session: Session, to: string): Own["sends"] => ({
  type: session.reason ? "refused" : "done",
  to,
  ...session,
});

const participants = ({ state, me }: Turning): readonly string[] =>
  me.nodes.Store.filter((store) => Object.keys(state.copies).some((page) => homeOf(page, me) === store));
