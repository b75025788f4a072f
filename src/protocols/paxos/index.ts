/**
 * Single-decree Paxos (Lamport, "Paxos Made Simple", 2001): a group of nodes chooses one value, which never changes.
 */
import type { Protocol, Workload } from "lockstep";
import { contract } from "./contract.ts";
import { Paxos } from "./model.ts";
import { node, type State } from "./node.ts";
import { searches } from "./searches.ts";

type States = ReadonlyMap<string, State>;

const inputs: NonNullable<typeof node.inputs> = ({ names }) => [
  ...(names.Proposer === undefined ? [] : [{ type: "prepare", from: names.Proposer } as const]),
  { type: "question", from: "client" },
];

/** Queries random learners until one of them reports a decision. */
const workload: Workload = function* (_operation, { nodes: { Learner = [] }, random }) {
  for (;;) {
    const to = Learner[Math.floor(random() * Learner.length)]!;
    const answer = yield { to, request: { type: "question" }, within: 50 };
    if (answer?.decided) return answer.decided;
    // Drain a late reply, so that it is not taken for the reply to the next query.
    yield { within: 20 };
  }
};

/**
 * §2.1: only one value is chosen, and only that value is learned. This also covers nodes that are never up at the same
 * time.
 */
const properties = () => {
  /** All acceptors. */
  const allAcceptors = new Set<string>();
  /** For each proposal, the acceptors that have ever accepted it. */
  const votes = new Map<string, Set<string>>();
  const chosen = new Set<string>();
  return {
    Safety(states: States) {
      for (const [name, { accepted }] of states) {
        if (accepted !== undefined) allAcceptors.add(name);
        if (!accepted) continue;
        const proposal = `${accepted.number} ${accepted.value}`;
        const acceptors = (votes.get(proposal) ?? new Set<string>()).add(name);
        votes.set(proposal, acceptors);
        if (2 * acceptors.size > allAcceptors.size) chosen.add(accepted.value);
      }
      if (chosen.size > 1) return `${[...chosen].join(" and ")} are chosen`;
      const [violator] = [...states].find(([, { decided }]) => decided && !chosen.has(decided)) ?? [];
      return violator && `${violator} has learned a value that was not chosen`;
    },
  };
};

const paxos: Protocol = {
  model: Paxos,
  grow: ["Values", "Rounds"],
  partialDesign: true,
  /**
   * One learner is enough to observe the chosen value. A node implements three processes of the model, so one node
   * failure counts as three.
   */
  set: { Acceptors: 2, Learners: 1, "restart.total": 3 },
  searches,
  runs: { Proposers: 3, Acceptors: 3, Learners: 3 },
  sizes: [{ Acceptors: 4 }, { Proposers: 5, Acceptors: 5, Learners: 5 }, { Proposers: 4, Acceptors: 6 }],
  processes: { Proposer: { ...node, inputs } },
  contract,
  goal: {
    missing: (states: States) => {
      // A node that is not a learner has no `decided` field.
      const [open] = [...states].find(([, { decided }]) => decided === null) ?? [];
      return open && `${open} has not learned the chosen value`;
    },
  },
  workload,
  // No request has fields.
  requests: () => ({}),
  /** A long, randomized timeout, so that two proposers do not keep preempting each other (§2.4). */
  waits: { patience: [100, 700] },
  properties,
};
export default paxos;
