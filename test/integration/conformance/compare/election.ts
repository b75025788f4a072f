/** A node that is both candidate and voter. The last of the three nodes is only a voter. */
import type { Process } from "../../../../src/index.ts";

export const machine: Process = {
  also: ["Voter"],
  recover: ({ asked = false, leads = false, vote = null }) => ({ asked, leads, vote, votes: [] }),
  step(state, { type, from }, { names, nodes: { Voter } }) {
    const keep = (changes: object) => ({ state: { ...state, ...changes }, store: changes });
    if (type === "stand" && names.Candidate && !state.asked)
      return { ...keep({ asked: true }), send: { type: "Ask", to: Voter } };
    if (type === "Ask" && state.vote === null) return { ...keep({ vote: from }), send: { type: "Yes", to: from } };
    if (type !== "Yes") return undefined;
    const votes = [...new Set([...state.votes, from])].sort();
    const leads = state.leads || 2 * votes.length > Voter.length;
    return { state: { ...state, votes, leads }, store: { leads } };
  },
};
