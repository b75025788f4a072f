/** The named lock-step searches. The model's parameters start from the definition's `set`. */
import type { Protocol } from "lockstep";
import type { State } from "./node.ts";

type Within = NonNullable<Protocol["within"]>;

/**
 * Three proposers run one after the other. p1 reaches only a1 and a2, and only a1 accepts its value. p2 reaches only a2
 * and a3, and only a2 accepts. p3 is unrestricted. A step that breaks this pattern is compared but not followed.
 */
const conflictingProposals: Within = (states) => {
  const [p1, p2, p3] = [...states.values()] as [State, State, State];
  const isFirstOver = p1.accepted !== null;
  const isSecondOver = p2.accepted !== null;
  const holds =
    (isFirstOver || p2.round === 0) &&
    (isSecondOver || (p3.round === 0 && !p1.tally)) &&
    p1.promised !== 2 &&
    p3.promised !== 1 &&
    p2.accepted?.number !== 1 &&
    p3.accepted?.number !== 2;
  return holds || "edge";
};

/** Acceptors promise, and accept, in the order of their names. Messages to the proposer arrive in any order. */
const acceptorsInTurn: Within = (states) => {
  const progress = [...states.values()].map(({ promised, accepted }: State) => promised + (accepted?.number ?? 0));
  return progress.every((own, at) => at === 0 || own <= progress[at - 1]!) || "edge";
};

const noFaults = { "restart.total": 0 };

export const searches: Protocol["searches"] = {
  small: {},
  /** Two proposers retry with new numbers, and get stale promises. */
  retries: { set: { ...noFaults, Acceptors: 1, Rounds: 2 } },
  /** The third proposer must choose between two accepted values, and the learner sees votes for three proposals. */
  "conflicting-values": { set: { ...noFaults, Proposers: 3, Acceptors: 3 }, within: conflictingProposals },
  /** A quorum of three, where half of the acceptors is not enough. */
  "four-acceptors": { set: { ...noFaults, Proposers: 1, Acceptors: 4 } },
  /** A quorum of three that two acceptors are outside of. */
  "five-acceptors": { set: { ...noFaults, Proposers: 1, Acceptors: 5 }, within: acceptorsInTurn },
};
