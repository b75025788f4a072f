// @ts-check

/**
 * The server, as two pure functions. `step` does no I/O: the test or the runtime applies the effects that it returns.
 * @type {import("lockstep").Process}
 */
const server = {
  /** If the model gives the server actions, the code must perform each one that is requested and enabled. */
  matching: "exact",

  /** Builds the in-memory state from the disk, which is {} on the first start. */
  recover: (disk) => ({ holder: disk.holder }),

  /** Handles one input. Returns the effects, applied in the order `state`, `store`, `send`; or undefined to ignore it. */
  step(state, input) {
    if (input.type === "Release") return { state: { holder: null }, store: { holder: null } };
    if (input.type === "Check" && state.holder === input.from) return { send: { type: "Grant", to: input.from } };
    if (input.type !== "Request") return undefined;
    if (state.holder) return { send: { type: "Refuse", to: input.from } };
    const won = { holder: input.from };
    return { state: won, store: won, send: { type: "Grant", to: input.from } };
  },
};

/** @type {import("lockstep").Protocol} */
export default {
  model: "lock.spec",
  /** The code for each process type. The model runs the types without code, here the clients. */
  processes: { Server: server },
  /** The parameters that only keep the model small, and may grow to fit a run. Every other number is a rule. */
  grow: [],
  /** A warning fails the check. */

  // The remaining fields are optional. Uncomment an example to use it, along with any that its comment names.

  // Selects one of the model's checks, and overrides its parameters and fault budgets.
  // config: "default",
  // set: { Clients: 2, "crash.total": 2 },

  // Parameters for simulation and clusters, which can be larger than those of the exhaustive search.
  // runs: { Clients: 5 },

  // Other cluster sizes that simulation also tries. The default is a few larger ones, and [] means none.
  // sizes: [{ Clients: 4 }, { Clients: 6 }],

  // Maps the n-th value of a symmetric type in the model to a value in the code: `Value: (n) => ({ key: "x", n })`.
  // values: {},

  // For messages with extra fields, returns the fields that the model sees: `Copy: ({ data, ...seen }) => seen`.
  // messages: {},

  // Supplies those extra fields when a Byzantine process in the model forges a message.
  // forgery: ({ type, ...seen }, overheard) => ({ ...seen, data: overheard(type)[0]?.data }),

  // Bounds the exhaustive search, for code that has far more states than the model.
  // within: (states) => states.get("server")?.holder !== "c3",

  // The maximum number of product states (code and model) to explore, and whether reaching it counts as a pass.
  // maxStates: 1_000_000,
  // partial: false,

  // The maximum number of model states to visit in finding the model actions of one step of the code.
  // maxMatchStates: 10_000,

  // A request must match its own action, once. An entry such as `["pay:", "pay", "ship"]` lets it match other actions.
  // sequences: [],

  // The model's properties that are not meant to hold, and whether `within` also shortens the search for violations.
  // unchecked: [],
  // partialDesign: false,

  // Whether advice fails the check too, and the warnings that do not fail it.
  // strict: false,
  // accept: [],

  // Named searches, each of which adjusts the settings above. `lockstep compare` runs them all, and `--search NAME` one.
  // searches: {
  //   small: {},
  //   crowded: { set: { Clients: 3 }, within: null },
  // },

  // Postconditions of every step; each returns an error message or undefined. Finds missing replies and redundant writes.
  // contract: {
  //   "every request gets a reply": ({ input, steps }) =>
  //     input?.type === "Request" && !steps.some(({ send }) => send) ? `${input.from} got no reply` : undefined,
  // },

  // The requests that must be answered, and the state that must be reached, once faults stop. Finds code that makes no progress.
  // It needs `workload` in simulation, and code for Client in `lockstep compare`.
  // goal: {
  //   requests: [{ type: "Request" }],
  //   missing: (states) => (states.has("server") ? undefined : "the server is down"),
  // },

  // Checks of a finished run, given its final states and the clients' messages. Finds results that are wrong as a whole.
  // This example needs `goal`.
  // output: {
  //   "no request gets two replies": ({ requests, responses }) =>
  //     responses.length > requests.length ? "there are more replies than requests" : undefined,
  // },

  // Performs one client operation in simulation and clusters, instead of the model's clients. Finds bugs that need long runs.
  // This example needs `object`, which chooses the `kind` of each operation.
  // *workload({ kind }, { nodes: { Server: [to] } }) {
  //   const answer = yield { to, request: { type: kind === "acquire" ? "Request" : "Release" }, within: 100 };
  //   return answer && answer.type === "Grant";
  // },

  // The code that Byzantine nodes run in simulation and clusters, if the model has `fault byzantine`.
  // byzantine: { Server: { recover: () => ({}), step: (_, { from }) => ({ send: { type: "Grant", to: from } }) } },

  // The object that client histories must be linearizable for: register, kv, queue, lock or counter.
  // object: "lock",

  // Restricts the linearizability check to some values of the model's parameters.
  // linearizable: ({ Clients }) => Clients < 10,

  // Named timer durations in milliseconds. After `later: { type: "lease", after: "lease" }`, `step` receives `{ type: "lease" }`.
  // waits: { lease: [1000, 2000] },

  // For protocols that assume synchrony: the longest delay, in milliseconds, that a simulated fault may cause.
  // longestDelay: 500,

  // If the model has `fault drift`, simulated timers on a slow clock take up to 10% longer.
  // clockDrift: 0.1,

  // Postconditions that can read the simulated clock. Finds bugs such as a retry that comes too early.
  // timing: (now) => {
  //   let last = -1;
  //   return {
  //     "time never goes backwards": () => {
  //       const before = last;
  //       last = now();
  //       return last < before ? `time went from ${before} to ${last}` : undefined;
  //     },
  //   };
  // },

  // Invariants over the states of all nodes, checked in simulated runs beyond the model's bounds.
  // properties: () => ({
  //   "the holder has a name": (states) => (states.get("server")?.holder === "" ? "the name is empty" : undefined),
  // }),

  // Additional commands for the shell of `lockstep cluster`. Each yields requests as a workload does, and returns the text to print.
  // commands: {
  //   try: {
  //     usage: "try",
  //     help: "ask for the lock once",
  //     *run() {
  //       const answer = yield { to: "server", request: { type: "Request" }, within: 1000 };
  //       return answer?.type;
  //     },
  //   },
  // },

  // What the shell commands `join NODE` and `leave NODE` do, and which nodes start. By default, the membership is fixed.
  // membership: {
  //   initial: (nodes) => nodes.Server,
  //   *join(node) {
  //     return `${node} is the only server`;
  //   },
  //   *leave(node, client) {
  //     return client.fail(`${node} is the only server, so it cannot leave`);
  //   },
  // },

  // The fields of each request. A cluster refuses what does not match, before `step` sees it.
  // requests: (is) => ({ Server: { Request: {}, Release: {}, inspect: { limit: is.optional(is.integer(1)) } } }),

  // The parameters that may change while a cluster keeps its data folders.
  // tunable: ["Clients"],

  // Raise this when earlier code would misread the stored fields.
  // dataVersion: 1,

  // The data that must fit in one message, such as a history. A cluster refuses requests that would make it too large.
  // capacity: { data: (state) => ({ "the state": state }) },

  // How a cluster encodes messages and stored data. The default is JSON.
  // encoding: {
  //   encode: (value) => new TextEncoder().encode(JSON.stringify(value)),
  //   decode: (bytes) => JSON.parse(new TextDecoder().decode(bytes)),
  // },
};
