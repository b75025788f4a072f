/** The liveness goal: once faults stop, every transaction commits with the correct result and no store is in doubt. */
import { type Goal, isSame } from "lockstep";
import type { States } from "./properties.ts";
import type { Transaction } from "./transaction.ts";

const get = ["i", "j", "k"];
const script: readonly (readonly [Transaction, met: boolean, values: readonly unknown[]])[] = [
  [{ expect: { i: null }, put: { i: 5, k: "text" }, add: { j: 2 } }, true, []],
  [{ get, expect: { i: 5, j: 0 }, put: { j: 9 } }, false, [5, 2, "text"]],
  [{ put: { j: null }, add: { i: -1, k: 3 } }, true, []],
  [{ get }, true, [4, null, 3]],
  [{}, true, []],
];

export const goal: Goal = {
  requests: script.map(([transaction], at) => ({ type: "transact", to: "c1", sequence: at + 1, ...transaction })),

  isAnswer: ({ sequence, met, values }, request) =>
    sequence === request.sequence && isSame([met, values], script[sequence - 1]!.slice(1)),

  missing(states: States) {
    for (const [name, state] of states) {
      if ("queue" in state && state.queue.length > 0) return `${name} has a transaction that has not committed`;
      if ("active" in state && Object.keys(state.active).length > 0) return `${name} is in doubt`;
    }
    return undefined;
  },
};
