/**
 * A coordinator. It executes its clients' operations one at a time, collecting first a read quorum and then a write
 * quorum (Gifford). The operation is persisted and resumed after a crash, because a write that started over could take
 * effect twice.
 */
import { type Process, rules, type Turn } from "lockstep";
import type { Coordinator } from "./model.ts";
import { blank, type Copy, compare } from "./replica.ts";

type Request = { readonly sequence: number } & (
  | { readonly type: "read" }
  | { readonly type: "write"; readonly value: Copy["value"] }
);

export type Answer = { readonly sequence: number } & (
  | { readonly type: "done"; readonly result: unknown }
  | { readonly type: "busy" }
);

/** `chosen` is the copy to store. It is set once a read quorum has replied. */
type Operation = Request & { readonly from: string; readonly chosen?: Copy };

interface Disk {
  readonly round: number;
  readonly operation: Operation | null;
  /** Each client's last operation, for deduplication. */
  readonly sessions: { readonly [client: string]: { readonly sequence: number; readonly result: unknown } };
}

export interface State extends Disk {
  /**
   * In the first phase, the copy that each replica reported. In the second phase, the replicas that hold the chosen
   * copy.
   */
  readonly replies: { readonly [replica: string]: Copy };
}

type Names = Omit<Coordinator, "inputs"> & {
  readonly inputs: Extract<Coordinator["inputs"], { readonly type: "Holds" | "Stored" }>;
};

interface Own {
  readonly state: State;
  readonly disk: Disk;
  readonly inputs: Request | { readonly type: "retry" };
  readonly sends: Answer & { readonly to: string };
}

type Turning = Turn<Names, Own>;

export const coordinator: Omit<Process<Names, Own>, "shows"> = {
  recover: (disk) => ({ round: 0, operation: null, sessions: {}, ...disk, replies: {} }),

  step: rules<Names, Own>({
    read: begin,
    write: begin,

    Holds(turn, { from, round, copy }) {
      const { operation, replies } = turn.state;
      if (round !== turn.state.round || !operation || operation.chosen) return;
      // After a retransmission a replica may reply twice, and the replies may be reordered.
      turn.update({ replies: { ...replies, [from]: newestOf([copy, replies[from] ?? blank]) } });
      if (hasQuorum(turn, turn.me.parameters.reads)) propagate(turn, operation);
    },

    Stored(turn, { from, round }) {
      const { operation, replies } = turn.state;
      if (round !== turn.state.round || !operation?.chosen) return;
      turn.update({ replies: { ...replies, [from]: operation.chosen } });
      finish(turn);
    },

    retry: ask,
    restart: ask,
  }),
};

export const newestOf = (copies: readonly Copy[]): Copy => copies.toSorted(compare).at(-1) ?? blank;

/** The replies that have the newest copy. */
export function currentOf(replies: State["replies"]): State["replies"] {
  const newest = newestOf(Object.values(replies));
  return Object.fromEntries(Object.entries(replies).filter(([, copy]) => compare(copy, newest) === 0));
}

function hasQuorum({ state, me }: Turning, level: "One" | "Quorum" | "All"): boolean {
  const all = me.nodes.Replica.length;
  return Object.keys(state.replies).length >= { One: 1, Quorum: Math.floor(all / 2) + 1, All: all }[level];
}

/** Starts an operation. A retried request is answered from the client's session. */
function begin(turn: Turning, request: Operation): void {
  const { round, operation, sessions } = turn.state;
  const { from: to, sequence } = request;
  const last = sessions[to];
  if (last && sequence <= last.sequence) turn.send({ type: "done", to, ...last });
  else if (operation) turn.send({ type: "busy", to, sequence });
  else {
    turn.keep({ round: round + 1, operation: request });
    ask(turn);
  }
}

/** Sends the request of the current phase to the replicas that have not replied, and schedules a retry. */
function ask({ state: { round, operation, replies }, me, send, later }: Turning): void {
  if (!operation) return;
  const to = me.nodes.Replica.filter((name) => !replies[name]);
  send(operation.chosen ? { type: "Store", to, round, copy: operation.chosen } : { type: "Query", to, round });
  later({ type: "retry", after: "retry" });
}

/**
 * Starts the second phase. A write uses the next version number. A read writes back the newest copy (Attiya, Bar-Noy &
 * Dolev), which is read repair.
 */
function propagate(turn: Turning, operation: Operation): void {
  const { state, me } = turn;
  const copies = Object.values(state.replies);
  const newest = newestOf(copies);
  if (operation.type === "write") {
    const writer = me.nodes.Coordinator.indexOf(me.name) + 1;
    const chosen = { version: newest.version + 1, writer, round: state.round, value: operation.value };
    turn.keep({ operation: { ...operation, chosen } });
    turn.update({ replies: {} });
    ask(turn);
  } else {
    turn.keep({ operation: { ...operation, chosen: newest } });
    turn.update({ replies: currentOf(state.replies) });
    const isStale = copies.some((copy) => compare(copy, newest) < 0);
    if (isStale || !hasQuorum(turn, me.parameters.writes)) ask(turn);
    finish(turn);
  }
}

/** Completes the operation once a write quorum holds the copy. If R + W > N, every later read will see it. */
function finish(turn: Turning): void {
  const { type, from, sequence, chosen } = turn.state.operation!;
  const { writes, AwaitsRepair } = turn.me.parameters;
  if (!hasQuorum(turn, writes) && (type === "write" || AwaitsRepair)) return;
  const last = { sequence, result: type === "write" || chosen!.value };
  turn.keep({ operation: null, sessions: { ...turn.state.sessions, [from]: last } });
  turn.update({ replies: {} });
  turn.send({ type: "done", to: from, ...last });
}
