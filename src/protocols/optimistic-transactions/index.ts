/**
 * Optimistic transactions (Kung and Robinson, "On Optimistic Methods for Concurrency Control", TODS 1981) on keys that
 * are sharded across several stores. The model tracks page versions, but not page contents.
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { accepts, operators } from "./conditions.ts";
import { contract } from "./contract.ts";
import { type CoordinatorState, coordinator } from "./coordinator.ts";
import { goal } from "./goal.ts";
import { ShardedTransactions } from "./model.ts";
import { versionsOf } from "./pages.ts";
import { properties } from "./properties.ts";
import { type StoreState, store } from "./store.ts";
import { comparisonsOf } from "./transaction.ts";
import { workload } from "./workload.ts";

/**
 * Lock-step transactions, distributed round-robin over the coordinators. The second writes the key that the condition
 * of the first reads.
 */
const transactions = [
  { type: "transact", from: "ann", sequence: 1, expect: { a: null }, put: { b: 1 } },
  { type: "transact", from: "bob", sequence: 1, put: { a: null } },
];

/**
 * The transactions for three or more pages. The first two use different pages, the third conflicts with both, and the
 * last is empty.
 */
const threePageTransactions = [
  { type: "transact", from: "ann", sequence: 1, get: ["a", "c"] },
  { type: "transact", from: "bob", sequence: 1, add: { b: 1 } },
  { type: "transact", from: "ann", sequence: 2, expect: { b: null }, put: { a: 1, c: 1 } },
  { type: "transact", from: "eve", sequence: 1 },
];

/** A write, and a conditional write for each operator and each order of the value and the operand. */
const conditionalTransactions = [
  { type: "transact", from: "ann", sequence: 1, put: { a: 9 } },
  ...Object.keys(operators).flatMap((operator) =>
    [8, 9, 10].map((operand) => ({
      type: "transact",
      from: "bob",
      sequence: 1,
      where: [["a", operator, operand]],
      put: { b: 1 },
    })),
  ),
];

function transactionsOf({ name, nodes: { Coordinator }, parameters: { Pages, Conditions } }: NodeContext) {
  if (Conditions > 0)
    return conditionalTransactions.filter(({ from }) => Coordinator.at(from === "ann" ? 0 : -1) === name);
  return (Pages < 3 ? transactions : threePageTransactions).filter(
    (_, at) => Coordinator[at % Coordinator.length] === name,
  );
}

function shownComparison({ phase, queue, copies }: CoordinatorState) {
  const all = phase === "Validating" ? comparisonsOf(queue[0]!.transaction, copies) : [];
  const decisive = all.find(({ operator, order }) => !accepts(operator, order)) ?? all.at(-1);
  return decisive ? { ...decisive, operator: operators[decisive.operator] } : null;
}

/** The properties that allow each coordinator only one transaction. */
const oneTransactionOnly = ["SerialExecution"];

const optimisticTransactions: Protocol = {
  model: { ...ShardedTransactions, config: "small" },
  grow: ["Attempts", "Conditions"],
  partialDesign: true,
  sequences: [["transact:", "begin", "read"]],
  dataVersion: 3,
  set: { GoesOn: true, "restart.total": 1 },
  searches: {
    small: {},
    // Copies, votes and decisions of one attempt that arrive during the next.
    retries: { set: { Coordinators: 1, Attempts: 2, "restart.total": 0 }, unchecked: oneTransactionOnly },
    // A restart between two attempts, or during one.
    recovery: { set: { Coordinators: 1, Stores: 1, Pages: 1, Attempts: 2 }, unchecked: oneTransactionOnly },
    // Two transactions that write the same page.
    "write-conflict": { set: { Stores: 1, Pages: 1 } },
    // Queued and out-of-order requests, and a store that is still in doubt about the previous transaction.
    queue: {
      set: { Coordinators: 1, Stores: 1, Pages: 3, Attempts: 2, "restart.total": 0 },
      unchecked: oneTransactionOnly,
    },
    // Validation against two active transactions, a read-only transaction, and a condition that is not met.
    "three-coordinators": {
      set: { Coordinators: 3, Stores: 1, Pages: 3, "restart.total": 0 },
      // The model allows any transaction, and has more than a million states.
      unchecked: "all",
    },
    // Each comparison operator, on a key that another transaction writes concurrently.
    conditions: { set: { Stores: 1, Conditions: 1, "restart.total": 0 } },
  },
  runs: { Stores: 3, Pages: 6 },
  sizes: [
    { Coordinators: 3, Stores: 2 },
    { Coordinators: 4, Stores: 4 },
    { Coordinators: 3, Stores: 5 },
  ],
  processes: {
    Coordinator: {
      ...coordinator,
      inputs: (me: NodeContext) => [
        ...transactionsOf(me),
        ...["begin", "resend", "abort"].map((type) => ({ type, from: me.name })),
      ],
      shows: {
        comparison: shownComparison,
        copies: ({ copies }: CoordinatorState) => versionsOf(copies),
        writes: ({ writes }: CoordinatorState) => Object.keys(writes),
      },
    },
    Store: {
      ...store,
      inputs: ({ name, nodes }: NodeContext) =>
        nodes.Coordinator.map((coordinator: string) => ({ type: "inquiry", from: name, coordinator })),
      shows: {
        pages: ({ pages }: StoreState) => versionsOf(pages),
        active: ({ active }: StoreState) =>
          Object.fromEntries(
            Object.entries(active).map(([name, { copies, writes }]) => [
              name,
              { reads: Object.keys(copies), writes: Object.keys(writes) },
            ]),
          ),
      },
    },
  },
  messages: {
    Read: ({ keys: _, ...seen }) => seen,
    Copy: ({ entries: _, ...seen }) => seen,
    Validate: ({ writes, ...seen }) => ({ ...seen, writes: Object.keys(writes) }),
  },
  contract,
  goal,
  workload,
  requests: accepted,
  object: "kv",
  waits: { resend: [80, 120], patience: [250, 300], backoff: [5, 150] },
  properties,
};
export default optimisticTransactions;
