// @ts-check
import { Account } from "./account.mjs";

/** @type {import("lockstep").SystemDefinition<Account>} */
export default {
  model: "account.spec",
  // The parameters for `simulate`, which can be larger than those for `compare`.
  runs: { Limit: 5 },
  system: {
    // Returns a new system for each run. Add `stop` if it holds a socket or a process.
    start: ({ Limit }) => new Account("secret", Limit),

    // One handler for each action. It is also called while the model disables the action, and must then change nothing.
    actions: {
      login: (account, { correct }) => account.login(correct ? "secret" : "guess"),
      unlock: (account) => account.unlock(),
    },

    // Compared with the model's variables after each call.
    shows: (account) => ({ locked: account.isLocked }),
    // The model still follows these, so a wrong count fails when the account locks too early or too late.
    uncompared: ["misses"],
    // The action `login` assigns this variable, so its handler must return the same value.
    answers: ["answer"],
  },
};
