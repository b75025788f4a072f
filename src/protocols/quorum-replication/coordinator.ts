/**
 * A coordinator carries out its clients' operations, one at a time: it collects a read quorum, and then a write quorum (Gifford).
 * The operation is on its disk, and goes on after a crash: begun anew, a write could take effect twice.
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

/** `chosen`: what it stores, once a read quorum has answered. */
type Operation = Request & { readonly from: string; readonly chosen?: Copy };

interface Disk {
  readonly round: number;
  readonly operation: Operation | null;
  /** By client, its last operation. */
  readonly sessions: { readonly [client: string]: { readonly sequence: number; readonly result: unknown } };
}

export interface State extends Disk {
  /** What replicas have said that they hold; in the second phase, those that hold what is chosen. */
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
      // Asked twice, a replica may answer twice, and the later answer come first.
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

/** Those of the replies that are up to date. */
export function currentOf(replies: State["replies"]): State["replies"] {
  const newest = newestOf(Object.values(replies));
  return Object.fromEntries(Object.entries(replies).filter(([, copy]) => compare(copy, newest) === 0));
}

function hasQuorum({ state, me }: Turning, level: "One" | "Quorum" | "All"): boolean {
  const all = me.nodes.Replica.length;
  return Object.keys(state.replies).length >= { One: 1, Quorum: Math.floor(all / 2) + 1, All: all }[level];
}

/** A request that comes again is answered from the client's session. */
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

/** Those that have not replied in this phase, again and again. */
function ask({ state: { round, operation, replies }, me, send, later }: Turning): void {
  if (!operation) return;
  const to = me.nodes.Replica.filter((name) => !replies[name]);
  send(operation.chosen ? { type: "Store", to, round, copy: operation.chosen } : { type: "Query", to, round });
  later({ type: "retry", after: "retry" });
}

/** A write takes the next version. A read writes back what it has found (Attiya, Bar-Noy & Dolev): that is read repair. */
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

/** What a write quorum holds, every later read finds, if R + W > N. */
function finish(turn: Turning): void {
  const { type, from, sequence, chosen } = turn.state.operation!;
  const { writes, AwaitsRepair } = turn.me.parameters;
  if (!hasQuorum(turn, writes) && (type === "write" || AwaitsRepair)) return;
  const last = { sequence, result: type === "write" || chosen!.value };
  turn.keep({ operation: null, sessions: { ...turn.state.sessions, [from]: last } });
  turn.update({ replies: {} });
  turn.send({ type: "done", to: from, ...last });
}
