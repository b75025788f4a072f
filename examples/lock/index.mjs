// @ts-check

/**
 * The server: two functions of plain data. What `step` returns is done by whoever calls it: a test, or a socket and a file.
 * @type {import("lockstep").Process}
 */
const server = {
  /** What it knows when it begins, from what is on its disk: {} at first. */
  recover: (disk) => ({ holder: disk.holder }),

  /** What an input does: the new `state` in memory, what to `store`, what to `send`, in this order. Nothing: undefined. */
  step(state, input) {
    if (input.type === "Release") return { state: { holder: null }, store: { holder: null } };
    if (input.type !== "Request") return undefined;
    if (state.holder) return { send: { type: "Refuse", to: input.from } };
    const won = { holder: input.from };
    return { state: won, store: won, send: { type: "Grant", to: input.from } };
  },
};

/** @type {import("lockstep").Protocol} */
export default {
  model: "lock.spec",
  /** Who has no code, as the clients here, is played by the model. */
  processes: { Server: server },

  // Each of the following finds more, or finds it faster. What begins with // may be taken in as it stands.

  // Within other bounds: one of the model's checks, and other values for its parameters and faults.
  // config: "default",
  // set: { Clients: 2, "crash.total": 2 },

  // In simulated runs and clusters, which need not be small.
  // runs: { Clients: 5 },

  // Where the model has interchangeable values, what the n-th of them is in the code.
  // values: { Value: (n) => ({ key: "x", value: n }) },

  // Where a message between nodes holds more than the model's, what the model sees of it: `Copy: ({ data, ...seen }) => seen`.
  // messages: {},

  // What such a message holds when the model forges it.
  // forgery: ({ type, ...seen }, overheard) => ({ ...seen, data: overheard(type)[0]?.data }),

  // Which states of the code lock-step looks at, where it has far more than the model.
  // within: (states) => states.get("server")?.holder !== "c3",

  // How many pairs of a state of the code and those of the model are looked at, and whether so many are enough.
  // pairs: 100_000,
  // partial: false,

  // What each step owes, and why it does not keep it. Finds what no model misses: a needless write, an answer that nobody gets.
  // contract: {
  //   "who asks is answered": ({ input, steps }) =>
  //     input?.type === "Request" && !steps.some(({ send }) => send) ? `${input.from} hears nothing` : undefined,
  // },

  // What it comes to when nothing fails any more. Finds code that waits for ever.
  // goal: {
  //   requests: [{ type: "Request" }],
  //   missing: (states) => (states.get("server").holder ? undefined : "nobody has the lock"),
  // },

  // What a client does in simulated runs and clusters, in place of the model's. Finds what only long runs show.
  // *workload({ kind }, { nodes: { Server: [to] } }) {
  //   const answer = yield { to, request: { type: kind === "acquire" ? "Request" : "Release" }, within: 100 };
  //   return answer && answer.type === "Grant";
  // },

  // Where the model has `fault byzantine`, what such nodes run in simulated runs and clusters.
  // liars: { Server: { recover: () => ({}), step: (_, { from }) => ({ send: { type: "Grant", to: from } }) } },

  // What clients see of it: register, kv, queue, lock or counter. Finds histories that are not linearizable.
  // object: "lock",

  // Where only some parameters of the model promise that.
  // linearizable: ({ Clients }) => Clients < 10,

  // Milliseconds of timers, by name: a step says `later: { type: "lease", after: "lease" }`, and `step` gets `{ type: "lease" }` then.
  // waits: { lease: [1000, 2000] },

  // Where it assumes synchrony: after so many milliseconds, no fault of a simulated run holds anything up.
  // longestDelay: 500,

  // Where the model has `fault drift`: in simulated runs, timers of a slow clock take up to a tenth longer.
  // clockDrift: 0.1,

  // What steps owe in time. Finds a retry that comes too early.
  // timing: (now) => {
  //   let last = -1;
  //   return {
  //     "time does not go back": () => {
  //       const before = last;
  //       last = now();
  //       return last < before ? `${last} comes after ${before}` : undefined;
  //     },
  //   };
  // },

  // What holds of all nodes together, in runs that are longer than the model's bounds.
  // properties: () => ({
  //   "a holder has a name": (states) => (states.get("server")?.holder === "" ? "it is empty" : undefined),
  // }),

  // What is on the wire and on the disk. JSON without it.
  // encoding: {
  //   encode: (value) => new TextEncoder().encode(JSON.stringify(value)),
  //   decode: (bytes) => JSON.parse(new TextDecoder().decode(bytes)),
  // },
};
