/** A test protocol for `ballot.spec`, with a choice of how its code finds the other voters and counts a majority. */

export const ballot = ({ peersOf = (me) => me.peers, isMajority = (count, all) => 2 * count > all, ...more } = {}) => ({
  model: new URL("ballot.spec", import.meta.url),
  processes: {
    Voter: {
      recover: () => ({ asked: false, votes: [], won: false }),
      step(state, { type, from }, me) {
        if (type === "ask" && !state.asked)
          return { state: { ...state, asked: true }, send: { type: "Ask", to: peersOf(me) } };
        if (type === "Ask") return { send: { type: "Yes", to: from } };
        if (type !== "Yes") return undefined;
        const votes = [...state.votes, from].sort();
        return { state: { ...state, votes, won: isMajority(votes.length + 1, peersOf(me).length + 1) } };
      },
    },
  },
  properties: () => ({ Any: () => undefined }),
  ...more,
});

/** Fails if a voter wins without a majority. */
export const majorities = ({ Voters }) => ({
  Majority: (states) =>
    [...states.values()].some(({ won, votes }) => won && 2 * (votes.length + 1) <= Voters)
      ? "a minority won"
      : undefined,
});
