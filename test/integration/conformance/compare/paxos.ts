/**
 * Paxos with all three roles in one node, sharing one memory and one disk. `heard` is not in the model, whose learner
 * inspects the network instead.
 */
import type { Process } from "../../../../src/index.ts";

const add = (list: readonly string[], item: string): readonly string[] => [...new Set([...list, item])].sort();

export const node: Process = {
  also: ["Acceptor", "Learner"],
  recover: (disk) => ({
    round: 0,
    phase: "Idle",
    promises: [],
    highest: null,
    promised: 0,
    accepted: null,
    heard: {},
    ...disk,
  }),
  step(state, input, { names, nodes: { Proposer, Acceptor, Learner } }) {
    const keep = (changes: object) => ({ state: { ...state, ...changes }, store: changes });
    const own = Number(names.Proposer?.slice(1) ?? 0);
    const numberOf = (round: number) => (round - 1) * Proposer.length + own;
    const { type, from, number } = input;
    if (type === "prepare" && own > 0)
      return {
        ...keep({ round: state.round + 1, phase: "Preparing", promises: [], highest: null }),
        send: { type: "Prepare", to: Acceptor, number: numberOf(state.round + 1) },
      };
    if (type === "Prepare" && number > state.promised)
      return { ...keep({ promised: number }), send: { type: "Promise", to: from, number, accepted: state.accepted } };
    if (type === "Promise" && state.phase === "Preparing" && number === numberOf(state.round)) {
      const promises = add(state.promises, from);
      const highest = (input.accepted?.number ?? 0) > (state.highest?.number ?? 0) ? input.accepted : state.highest;
      if (2 * promises.length <= Acceptor.length) return keep({ promises, highest });
      return {
        ...keep({ promises, highest, phase: "Accepting" }),
        send: { type: "Accept", to: Acceptor, number, value: highest?.value ?? `v${own}` },
      };
    }
    if (type === "Accept" && number >= state.promised) {
      const accepted = { number, value: input.value };
      return { ...keep({ promised: number, accepted }), send: { type: "Accepted", to: Learner, ...accepted } };
    }
    if (type !== "Accepted") return undefined;
    const heard = { ...state.heard, [number]: add(state.heard[number] ?? [], from) };
    return keep({ heard, ...(2 * heard[number].length > Acceptor.length ? { decided: input.value } : {}) });
  },
};
