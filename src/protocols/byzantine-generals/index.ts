/**
 * The Byzantine generals problem (Lamport, Shostak & Pease, 1982). With more than 3m generals, the loyal ones agree on
 * an order despite m traitors.
 */
import type { Process, Protocol, Workload } from "lockstep";
import { accepted } from "./accepted.ts";
import type { Order } from "./calls.ts";
import { contract } from "./contract.ts";
import { type Own, recover, type State, step } from "./general.ts";
import { type General, OralMessages } from "./model.ts";
import { traitor } from "./traitor.ts";

type States = ReadonlyMap<string, State>;

const callsWith = ({ values }: State, orders: readonly Order[]) =>
  Object.entries(values).flatMap(([key, order]) => (orders.includes(order) ? [key.split(" via ").slice(1)] : []));

const general: Process<General, Own> = {
  recover,
  step,
  inputs: ({ name }) => [
    { type: "begin", from: "client", order: "Attack" },
    { type: "begin", from: "client", order: "Retreat" },
    { type: "question", from: "client" },
    { type: "endRound", from: name },
    { type: "remind", from: name },
  ],
  shows: {
    heard: (state) => callsWith(state, ["Attack", "Retreat"]),
    heardAttack: (state) => callsWith(state, ["Attack"]),
    usesAttack: () => [],
  },
};

/**
 * Sends `begin` to every general and accepts the decision that a majority reports. A majority includes at least one
 * loyal general.
 */
const workload: Workload = function* (_operation, { nodes: { General: generals = [] }, random }) {
  const begin = { type: "begin", order: random() < 0.5 ? "Attack" : "Retreat" };
  const reports = new Map<string, Order>();
  const asks = [
    ...[begin, { type: "question" }].flatMap((request) => generals.map((to) => ({ to, request, within: 5 }))),
    // Each reply ends one wait, so wait once per general.
    ...generals.map(() => ({ within: 60 })),
  ];
  for (;;)
    for (const ask of asks) {
      const { from, decision } = (yield ask) ?? {};
      if (!decision) continue;
      reports.set(from, decision);
      if (2 * [...reports.values()].filter((order) => order === decision).length > generals.length) return decision;
    }
};

/** Describes a disagreement between one of the generals in `names` and any other loyal general, if there is one. */
function dissent(states: States, names: readonly string[]): string | undefined {
  const decided = [...states].filter(([, { decision }]) => decision);
  const one = decided.find(([name]) => names.includes(name));
  const other = one && decided.find(([, { decision }]) => decision !== one[1].decision);
  return other && `${one[0]} says ${one[1].decision}, and ${other[0]} says ${other[1].decision}`;
}

/** The settings of a lock-step search with these traitors and no restarts. */
const army = (Generals: number, traitors: string) => ({
  Generals,
  "byzantine.who": `{${traitors}}`,
  "restart.total": 0,
});

const byzantineGenerals: Protocol = {
  model: OralMessages,
  grow: [],
  partialDesign: true,
  /** Three generals are too few for agreement, but enough to exercise every step. */
  set: { Generals: 3 },
  unchecked: ["IC2"],
  searches: {
    small: {},
    /** The smallest army that tolerates a traitor, who is a lieutenant. */
    "four-generals": { set: army(4, "g4"), unchecked: [] },
    /** Three loyal lieutenants must agree, whatever the commander tells each of them. */
    "traitorous-commander": { set: army(4, "g1"), unchecked: [] },
    /** OM(2) at one lieutenant, who receives every combination of values. */
    "nested-calls": { set: { ...army(4, "g1, g3, g4"), M: 2, "byzantine.forges": "{Oral}" }, unchecked: [] },
    /** A majority of three among four values, and ties, at one lieutenant. */
    "five-generals": { set: army(5, "g1, g3, g4, g5"), unchecked: [] },
  },
  runs: { Generals: 4 },
  sizes: [{ Generals: 5 }, { Generals: 6 }, { Generals: 7, M: 2 }],
  processes: { General: general },
  byzantine: { General: traitor },
  contract,
  goal: {
    requests: [{ type: "begin", once: true, ...{ order: "Attack" } }],
    missing: (states: States) => {
      const [open] = [...states].find(([, { decision }]) => !decision) ?? [];
      return open && `${open} has not decided`;
    },
  },
  workload,
  requests: accepted,
  /**
   * §6: a round must be longer than the maximum delay, plus the time to send `begin` to every general, plus one
   * retransmission round trip.
   */
  waits: { round: [2000, 2000], remind: [400, 500] },
  longestDelay: 500,
  properties: () => ({
    IC2: (states: States) => dissent(states, ["g1"]),
    IC1: (states: States) => dissent(states, [...states.keys()]),
  }),
};
export default byzantineGenerals;
