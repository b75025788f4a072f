import raft from "lockstep/protocols/raft";

export default {
  ...raft,
  model: "own-names.spec",
  sizes: [{ BatchSize: 3 }],
  contract: { ...raft.contract, "sees its own setting": ({ me }) => ([1, 3].includes(me.parameters.BatchSize) ? undefined : "it does not") },
};
