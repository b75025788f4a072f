/**
 * A loyal general in OM(m) (Lamport, Shostak & Pease 1982, §3). All recursive calls run concurrently: a lieutenant
 * relays each value on receipt and decides as soon as it has every value. It waits for the end of a round only when a
 * traitor stays silent.
 */
import { type NodeContext, type Process, type Rules, rules, type Turn } from "lockstep";
import {
  type Call,
  callsOf,
  commanderOf,
  isCommander,
  isInnermost,
  keyOf,
  type Order,
  othersIn,
  resultOf,
  takesPart,
  type Values,
} from "./calls.ts";
import type { General } from "./model.ts";

export interface State {
  /** 0 before `begin`. A value relayed by k lieutenants is due in round k + 1. */
  readonly round: number;
  readonly values: Values;
  /** For the commander, this is the order that it gave. */
  readonly decision: Order | null;
}

export interface Own {
  readonly state: State;
  readonly disk: State;
  readonly inputs: { readonly type: "remind" | "question" };
  readonly sends: { readonly type: "report"; readonly to: string; readonly decision: Order | null };
}

type Turning = Turn<General, Own>;

const oralMessages: Rules<General, Own> = {
  /**
   * §6: timeouts are measured from an agreed start time. A client announces the start to every general, because a
   * traitor could otherwise start some clocks early. OM(m), step (1): the commander sends its value to every
   * lieutenant.
   */
  begin(turn, { order = "Retreat" }) {
    if (turn.state.round > 0) return;
    if (isCommander(turn.me)) {
      turn.keep({ round: 1, decision: order });
      tell(turn, turn.me.peers);
    } else {
      turn.keep({ round: 1 });
      listen(turn);
    }
  },

  /**
   * A2: the receiver knows the sender, so a traitor cannot impersonate another general. Only the first value for a call
   * counts, because it may already have been relayed.
   */
  Oral(turn, { from, call, order }) {
    const { state, me } = turn;
    if (!isWaiting(state) || state.values[keyOf(call)]) return;
    if (from === commanderOf(call, me) && takesPart(call, me)) hear(turn, [call], order);
  },

  /** A3, step (2): a value that has not arrived by the end of its round defaults to RETREAT. */
  endRound(turn) {
    if (!isWaiting(turn.state)) return;
    const { round } = turn.state;
    turn.keep({ round: round + 1 });
    const missed = awaited(turn).filter(({ length }) => length < round);
    hear(turn, missed, "Retreat");
    if (isWaiting(turn.state)) turn.later({ type: "endRound", after: "round" });
  },

  question: ({ state, send }, { from }) => send({ type: "report", to: from, decision: state.decision }),
};

/**
 * A1 assumes reliable delivery, but real networks lose messages, so a lieutenant requests each missing value until it
 * arrives.
 */
const retransmission: Rules<General, Own> = {
  remind(turn) {
    if (!isWaiting(turn.state)) return;
    const debtors = new Set(awaited(turn).map((call) => commanderOf(call, turn.me)));
    ask(turn, [...debtors]);
  },

  Listening: (turn, { from }) => tell(turn, [from]),

  restart(turn) {
    if (isWaiting(turn.state)) listen(turn);
  },
};

export const recover: Process<General, Own>["recover"] = (disk) => ({ round: 0, values: {}, decision: null, ...disk });
export const step = rules<General, Own>({ ...oralMessages, ...retransmission });

/**
 * Step (2): records a value and relays it as the commander of OM(m − 1). If it was the last missing value, decides
 * (step (3)).
 */
function hear(turn: Turning, calls: readonly Call[], order: Order): void {
  const values = { ...turn.state.values, ...Object.fromEntries(calls.map((call) => [keyOf(call), order])) };
  // Persist before sending. A general that forgets a value and later relays a different one is effectively another
  // traitor.
  turn.keep({ values });
  if (awaited(turn).length === 0) turn.keep({ decision: resultOf([], values, turn.me) });
  for (const call of calls) passOn(turn, call, turn.me.peers);
}

function passOn({ state, me, send }: Turning, call: Call, listeners: NodeContext<General>["peers"]): void {
  const order = state.values[keyOf(call)];
  if (!order || isInnermost(call, me)) return;
  for (const to of othersIn(call, me))
    if (listeners.includes(to)) send({ type: "Oral", to, call: [...call, me.name], order });
}

/** Sends `listeners` every value that this general has for them so far. */
function tell(turn: Turning, listeners: NodeContext<General>["peers"]): void {
  const { state, me, send } = turn;
  if (!isCommander(me)) for (const call of callsOf(me)) passOn(turn, call, listeners);
  else if (state.decision) send({ type: "Oral", to: listeners, call: [], order: state.decision });
}

function listen(turn: Turning): void {
  ask(turn, turn.me.peers);
  turn.later({ type: "endRound", after: "round" });
}

function ask({ send, later }: Turning, to: NodeContext<General>["peers"]): void {
  send({ type: "Listening", to });
  later({ type: "remind", after: "remind" });
}

const isWaiting = ({ round, decision }: State): boolean => round > 0 && !decision;
const awaited = ({ state, me }: Turning): readonly Call[] => callsOf(me).filter((call) => !state.values[keyOf(call)]);
