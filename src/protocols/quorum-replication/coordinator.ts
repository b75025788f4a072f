/**
 * A coordinator. It executes its clients' operations one at a time, collecting first a read quorum and then a write
 * quorum (Gifford). The operation is persisted and resumed after a crash, because a write that started over could take
 * effect twice. The first coordinator also adds and removes replicas, through a joint view.
 */
import { type Process, rules, type Turn } from "lockstep";
import type { Coordinator } from "./model.ts";
import { blank, type Copy, compare } from "./replica.ts";
import { isJoint, isQuorum, type View } from "./view.ts";

type Request = { readonly sequence: number } & (
  | { readonly type: "read" }
  | { readonly type: "write"; readonly value: Copy["value"] }
);

export type Answer = { readonly sequence: number } & (
  | { readonly type: "done"; readonly result: unknown }
  | { readonly type: "busy" }
);

/** The answer to `join` and `leave`. */
export interface Members {
  readonly type: "members";
  readonly replica: string;
  readonly members: readonly string[];
  /** Whether every coordinator uses these members and no others. */
  readonly isSettled: boolean;
}

/** `chosen` is the copy to store. It is set once a read quorum has replied. */
type Operation = Request & { readonly from: string; readonly chosen?: Copy };

interface Disk {
  readonly view: View;
  /** The view in which the current operation began. */
  readonly used: View;
  /** Whether the current operation completes a change. */
  readonly transfers: boolean;
  readonly round: number;
  readonly operation: Operation | null;
  /** Each client's last operation, for deduplication. */
  readonly sessions: { readonly [client: string]: { readonly sequence: number; readonly result: unknown } };
}

export interface State extends Disk {
  /** At the first coordinator: the others that use no earlier view. */
  readonly informed: readonly string[];
  /**
   * In the first phase, the copy that each replica reported. In the second phase, the replicas that hold the chosen
   * copy.
   */
  readonly replies: { readonly [replica: string]: Copy };
}

type Names = Omit<Coordinator, "inputs"> & {
  readonly inputs: Extract<
    Coordinator["inputs"],
    { readonly type: "Holds" | "Stored" | "Configure" | "Configured" | "join" | "leave" }
  >;
};

interface Own {
  readonly state: State;
  readonly disk: Disk;
  readonly inputs: Request | { readonly type: "retry" | "announce" };
  readonly sends: (Answer | Members) & { readonly to: string };
}

type Turning = Turn<Names, Own>;

export const coordinator: Omit<Process<Names, Own>, "shows"> = {
  recover(disk, { nodes }) {
    const view = { epoch: 0, members: nodes.Replica, next: nodes.Replica };
    return {
      view,
      used: view,
      transfers: false,
      round: 0,
      operation: null,
      sessions: {},
      ...disk,
      // An earlier release stored all fields of a request, even a `chosen` that is no copy.
      ...(disk.operation?.chosen && disk.operation.chosen.version === undefined && { operation: null }),
      replies: {},
      informed: [],
    };
  },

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

    join: changeMembers,
    leave: changeMembers,

    /** Repeats the view until the others have confirmed it. If no client's operation completes the change, a read does. */
    announce(turn) {
      if (!isFirst(turn) || isSettled(turn)) return;
      const { view, operation } = turn.state;
      const to = uninformed(turn);
      if (to.length > 0) turn.send({ type: "Configure", to, view });
      else if (!operation) begin(turn, { type: "read", from: turn.me.name, sequence: 0 });
      turn.later({ type: "announce", after: "retry" });
    },

    Configure(turn, { from, view }) {
      if (view.epoch > turn.state.view.epoch) adopt(turn, view);
      const { epoch } = turn.state.view;
      if (turn.state.used.epoch === epoch) turn.send({ type: "Configured", to: from, epoch });
    },

    Configured({ state, update }, { from, epoch }) {
      if (epoch === state.view.epoch) update({ informed: [...new Set([...state.informed, from])].sort() });
    },

    retry: ask,

    restart(turn) {
      ask(turn);
      scheduleAnnouncement(turn);
    },
  }),
};

export const newestOf = (copies: readonly Copy[]): Copy => copies.toSorted(compare).at(-1) ?? blank;

/** The replies that have the newest copy. */
export function currentOf(replies: State["replies"]): State["replies"] {
  const newest = newestOf(Object.values(replies));
  return Object.fromEntries(Object.entries(replies).filter(([, copy]) => compare(copy, newest) === 0));
}

const hasQuorum = ({ state }: Turning, level: "One" | "Quorum" | "All"): boolean =>
  isQuorum(Object.keys(state.replies), state.used, level);

const isFirst = ({ me }: Turning): boolean => me.name === me.nodes.Coordinator[0];
const uninformed = ({ state, me }: Turning) =>
  state.view.epoch === 0 ? [] : me.peers.filter((peer) => !state.informed.includes(peer));
/** Whether the first coordinator knows that no operation uses an earlier view. */
const isAnnounced = (turn: Turning): boolean =>
  isFirst(turn) && uninformed(turn).length === 0 && turn.state.used.epoch === turn.state.view.epoch;
const isSettled = (turn: Turning): boolean => isAnnounced(turn) && !isJoint(turn.state.view);

/** Starts a change unless one is in progress. The client repeats its request until the change is complete. */
function changeMembers(turn: Turning, { type, from, replica }: { type: string; from: string; replica: string }): void {
  const { epoch, members } = turn.state.view;
  const next = turn.me.nodes.Replica.filter((name) => (name === replica ? type === "join" : members.includes(name)));
  const isAllowed = type === "join" || next.length >= turn.me.parameters.MinReplicas;
  if (isSettled(turn) && isAllowed && next.length !== members.length) adopt(turn, { epoch: epoch + 1, members, next });
  turn.send({ type: "members", to: from, replica, members, isSettled: isSettled(turn) });
}

/** An operation keeps its view, because the new members may have sent their replies before they had the newest copy. */
function adopt(turn: Turning, view: View): void {
  turn.keep({ view, used: turn.state.operation ? turn.state.used : view });
  turn.update({ informed: [] });
  scheduleAnnouncement(turn);
}

function scheduleAnnouncement(turn: Turning): void {
  if (isFirst(turn) && !isSettled(turn)) turn.later({ type: "announce", after: 0 });
}

/** Starts an operation. A retried request is answered from the client's session. */
function begin(turn: Turning, request: Operation): void {
  const { round, operation, sessions } = turn.state;
  const { from: to, sequence } = request;
  const last = sessions[to];
  if (last && sequence <= last.sequence) turn.send({ type: "done", to, ...last });
  else if (operation) turn.send({ type: "busy", to, sequence });
  else {
    turn.keep({ round: round + 1, operation: request, transfers: isAnnounced(turn) && isJoint(turn.state.view) });
    ask(turn);
  }
}

/** Sends the request of the current phase to the replicas that have not replied, and schedules a retry. */
function ask({ state: { round, operation, replies, used }, me, send, later }: Turning): void {
  if (!operation) return;
  const to = me.nodes.Replica.filter((name) => !replies[name] && [...used.members, ...used.next].includes(name));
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
  const { view, transfers, sessions } = turn.state;
  if (!hasQuorum(turn, writes) && (type === "write" || AwaitsRepair || transfers)) return;
  turn.keep({ operation: null, used: view, transfers: false });
  turn.update({ replies: {} });
  if (transfers) adopt(turn, { epoch: view.epoch + 1, members: view.next, next: view.next });
  if (from === turn.me.name) return;
  const last = { sequence, result: type === "write" || chosen!.value };
  turn.keep({ sessions: { ...sessions, [from]: last } });
  turn.send({ type: "done", to: from, ...last });
}
