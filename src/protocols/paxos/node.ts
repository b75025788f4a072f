/**
 * A node that is proposer, acceptor and learner (Lamport, "Paxos Made Simple", 2001). It persists the state that §2.5
 * requires (its last proposal number, its promise and its accepted proposal), and also the value that it has learned. A
 * crash abandons the current proposal.
 */
import { type Process, type Rules, rules, type Turn } from "lockstep";
import type { Acceptor, Learner, Proposer } from "./model.ts";

type Roles = Proposer<string> | Acceptor<string> | Learner<string>;
type Proposal = Acceptor<string>["state"]["accepted"];

export type State = Proposer<string>["state"] &
  Acceptor<string>["state"] &
  Learner<string>["state"] & {
    /** The latest proposal seen and the acceptors that accepted it. This has no counterpart in the model. */
    readonly tally?: { readonly number: number; readonly acceptors: readonly string[] } | undefined;
  };

interface Own {
  readonly state: State;
  readonly disk: Pick<State, "round" | "promised" | "accepted" | "decided">;
  /** The client request and its reply. */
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

  /** Phase 1 (a): an undecided proposer picks a new number and asks the acceptors for a promise. */
  prepare(turn) {
    if (turn.state.decided) return;
    const round = turn.state.round + 1;
    turn.keep({ round });
    turn.update({ phase: "Preparing", promises: [], highest: null });
    turn.send({ type: "Prepare", to: turn.me.nodes.Acceptor, number: numberOf(round, turn.me) });
    wait(turn);
  },

  /**
   * Phase 2 (a): once a majority has promised, proposes the value of the highest-numbered proposal that they reported,
   * or its own value if they reported none.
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
  /** Phase 1 (b): promises not to accept any lower number, and reports the proposal that it has accepted. */
  Prepare(turn, { from, number }) {
    if (number <= turn.state.promised) return;
    turn.keep({ promised: number });
    turn.send({ type: "Promise", to: from, number, accepted: turn.state.accepted });
  },

  /**
   * Phase 2 (b): accepts unless it has promised a higher number (P1a). A retransmitted request is acknowledged again.
   */
  Accept(turn, { number, value }) {
    const { promised, accepted } = turn.state;
    if (number < promised) return;
    if (number !== numberIn(accepted)) turn.keep({ promised: number, accepted: { number, value } });
    turn.send({ type: "Accepted", to: turn.me.nodes.Learner, number, value });
  },
};

const learning: Rules<Roles, Own> = {
  /** §2.3: learns a value once a majority has accepted the same proposal. */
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

/** Starts the timer after which this node makes a proposal, unless it has learned a decision by then. */
function wait({ me, later }: Turning): void {
  if (me.names.Proposer !== undefined) later({ type: "prepare", after: "patience" });
}

const numberIn = (proposal: Proposal): number => proposal?.number ?? 0;
const added = <Name extends string>(names: readonly Name[], name: Name): readonly Name[] =>
  [...new Set([...names, name])].sort();
const isMajority = (some: readonly string[], { me }: Turning): boolean => 2 * some.length > me.nodes.Acceptor.length;

/** This node's 1-based position among the proposers. */
const placeOf = ({ names, nodes }: Turning["me"]): number => nodes.Proposer.indexOf(names.Proposer!) + 1;
/**
 * The proposal number for a round. Proposers use disjoint numbers (§2.5): the first of two uses 1, 3, 5, …, and the
 * second 2, 4, 6, …
 */
export const numberOf = (round: number, me: Turning["me"]): number =>
  (round - 1) * me.nodes.Proposer.length + placeOf(me);
