/**
 * A node that is proposer, acceptor and learner in one (Lamport, "Paxos Made Simple", 2001). On its disk is what §2.5
 * asks for, its last number, its promise and what it has accepted, and what it has learned. A crash abandons a proposal.
 */
import { type Process, type Rules, rules, type Turn } from "lockstep";
import type { Acceptor, Learner, Proposer } from "./model.ts";

type Roles = Proposer<string> | Acceptor<string> | Learner<string>;
type Proposal = Acceptor<string>["state"]["accepted"];

export type State = Proposer<string>["state"] &
  Acceptor<string>["state"] &
  Learner<string>["state"] & {
    /** The latest proposal that it has heard of, and who has accepted that. The model has nothing to compare it with. */
    readonly tally?: { readonly number: number; readonly acceptors: readonly string[] } | undefined;
  };

interface Own {
  readonly state: State;
  readonly disk: Pick<State, "round" | "promised" | "accepted" | "decided">;
  /** What a client asks, and hears. */
  readonly inputs: { readonly type: "question" };
  readonly sends: {
    readonly type: "answer";
    readonly to: string;
    readonly decided: Learner<string>["state"]["decided"];
  };
}

type Turning = Turn<Roles, Own>;

const proposing: Rules<Roles, Own> = {
  start: wait,
  restart: wait,

  /** Phase 1 (a): who knows of no decision takes a new number, and asks the acceptors for a promise. */
  prepare(turn) {
    if (turn.state.decided) return;
    const round = turn.state.round + 1;
    turn.keep({ round });
    turn.update({ phase: "Preparing", promises: [], highest: null });
    turn.send({ type: "Prepare", to: turn.me.nodes.Acceptor, number: numberOf(round, turn.me) });
    wait(turn);
  },

  /**
   * Phase 2 (a): with promises from a majority it proposes the value of the highest-numbered proposal that they told it of, and
   * what it wants itself only if there is none.
   */
  Promise(turn, { from, number, accepted }) {
    const { round, phase, ...known } = turn.state;
    if (phase !== "Preparing" || number !== numberOf(round, turn.me)) return;
    const promises = added(known.promises, from);
    const highest = numberIn(accepted) > numberIn(known.highest) ? accepted : known.highest;
    turn.update({ promises, highest });
    if (!isMajority(promises, turn)) return;
    turn.update({ phase: "Accepting" });
    const value = highest?.value ?? `v${placeOf(turn.me)}`;
    turn.send({ type: "Accept", to: turn.me.nodes.Acceptor, number, value });
  },
};

const accepting: Rules<Roles, Own> = {
  /** Phase 1 (b): it promises to accept nothing below this number, and tells what it has accepted. */
  Prepare(turn, { from, number }) {
    if (number <= turn.state.promised) return;
    turn.keep({ promised: number });
    turn.send({ type: "Promise", to: from, number, accepted: turn.state.accepted });
  },

  /** Phase 2 (b): it accepts, unless it has promised otherwise (P1a). Who asks again is told again. */
  Accept(turn, { number, value }) {
    const { promised, accepted } = turn.state;
    if (number < promised) return;
    if (number !== numberIn(accepted)) turn.keep({ promised: number, accepted: { number, value } });
    turn.send({ type: "Accepted", to: turn.me.nodes.Learner, number, value });
  },
};

const learning: Rules<Roles, Own> = {
  /** §2.3: it finds out that a proposal has been accepted by a majority. */
  Accepted(turn, { from, number, value }) {
    const { decided, tally } = turn.state;
    if (decided || (tally && number < tally.number)) return;
    const acceptors = added(tally?.number === number ? tally.acceptors : [], from);
    if (!isMajority(acceptors, turn)) return turn.update({ tally: { number, acceptors } });
    turn.update({ tally: undefined });
    turn.keep({ decided: value });
  },

  question: ({ state, send }, { from }) => send({ type: "answer", to: from, decided: state.decided }),
};

export const node: Process<Roles, Own> = {
  also: ["Acceptor", "Learner"],
  recover: (disk, { names }) => ({
    ...{ round: 0, phase: "Idle", promises: [] },
    promised: 0,
    ...(names.Acceptor && { accepted: null }),
    ...(names.Learner && { decided: null }),
    ...disk,
  }),
  step: rules<Roles, Own>({ ...proposing, ...accepting, ...learning }),
};

/** For a decision, before it proposes something itself. */
function wait({ me, later }: Turning): void {
  if (me.names.Proposer !== undefined) later({ type: "prepare", after: "patience" });
}

const numberIn = (proposal: Proposal): number => proposal?.number ?? 0;
const added = <Name extends string>(names: readonly Name[], name: Name): readonly Name[] =>
  [...new Set([...names, name])].sort();
const isMajority = (some: readonly string[], { me }: Turning): boolean => 2 * some.length > me.nodes.Acceptor.length;

/** Among the proposers, from 1. */
const placeOf = ({ names, nodes }: Turning["me"]): number => nodes.Proposer.indexOf(names.Proposer!) + 1;
/** §2.5: each proposer has numbers of its own: the first of two has 1, 3, 5, …, and the second 2, 4, 6, … */
export const numberOf = (round: number, me: Turning["me"]): number =>
  (round - 1) * me.nodes.Proposer.length + placeOf(me);
