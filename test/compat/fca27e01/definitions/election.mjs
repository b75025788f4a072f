// Each node has two roles.
const machine = {
  also: ["Voter"],
  recover: (disk) => ({ asked: false, votes: [], vote: null, ...disk }),
  step(state, { type, from }, { names, nodes }) {
    const keep = (changes) => ({ state: { ...state, ...changes }, store: changes });
    if (type === "stand" && names.Candidate && !state.asked)
      return { ...keep({ asked: true }), send: { type: "Ask", to: nodes.Voter } };
    if (type === "Ask" && !state.vote) return { ...keep({ vote: from }), send: { type: "Yes", to: from } };
    if (type === "Yes") return keep({ votes: [...state.votes, from].sort() });
  },
};
export default { model: "election.spec", processes: { Candidate: machine } };
