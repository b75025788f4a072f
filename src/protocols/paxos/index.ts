/** Paxos (Lamport, "Paxos Made Simple", 2001): several nodes choose one value, for ever. */
import type { Protocol, Workload } from "lockstep";
import { contract } from "./contract.ts";
import { Paxos } from "./model.ts";
import { node, type State } from "./node.ts";

type States = ReadonlyMap<string, State>;

const inputs: NonNullable<typeof node.inputs> = ({ names }) => [
  ...(names.Proposer === undefined ? [] : [{ type: "prepare", from: names.Proposer } as const]),
  { type: "question", from: "client" },
];

/** Asks one node after the other until somebody knows. */
const workload: Workload = function* (_operation, { nodes: { Learner = [] }, random }) {
  for (;;) {
    const to = Learner[Math.floor(random() * Learner.length)]!;
    const answer = yield { to, request: { type: "question" }, within: 50 };
    if (answer?.decided) return answer.decided;
    // An answer that comes late is not taken for the next one.
    yield { within: 20 };
  }
};

/** §2.1: only one value is chosen, and only that is learned, also by nodes that are never up together. */
const properties = () => {
  /** All acceptors. */
  const everybody = new Set<string>();
  /** By proposal: who has ever accepted it. */
  const votes = new Map<string, Set<string>>();
  const chosen = new Set<string>();
  return {
    Safety(states: States) {
      for (const [name, { accepted }] of states) {
        if (accepted !== undefined) everybody.add(name);
        if (!accepted) continue;
        const proposal = `${accepted.number} ${accepted.value}`;
        const acceptors = (votes.get(proposal) ?? new Set<string>()).add(name);
        votes.set(proposal, acceptors);
        if (2 * acceptors.size > everybody.size) chosen.add(accepted.value);
      }
      if (chosen.size > 1) return `${[...chosen].join(" and ")} are chosen`;
      const [hasty] = [...states].find(([, { decided }]) => decided && !chosen.has(decided)) ?? [];
      return hasty && `${hasty} has learned what is not chosen`;
    },
  };
};

const paxos: Protocol = {
  model: Paxos,
  /** One learner is enough to see what is chosen. A node that fails is three processes that do. */
  set: { Acceptors: 2, Learners: 1, "restart.total": 3 },
  runs: { Proposers: 3, Acceptors: 3, Learners: 3 },
  processes: { Proposer: { ...node, inputs } },
  contract,
  goal: {
    missing: (states: States) => {
      // Who is no learner has no `decided` at all.
      const [open] = [...states].find(([, { decided }]) => decided === null) ?? [];
      return open && `${open} has not learned what is chosen`;
    },
  },
  workload,
  /** Long, and drawn anew each time: two proposers that always interrupt each other would never be done (§2.4). */
  waits: { patience: [100, 700] },
  properties,
};
export default paxos;
