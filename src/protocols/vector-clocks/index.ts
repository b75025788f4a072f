/**
 * Vector clocks (Mattern, "Virtual Time and Global States of Distributed Systems", 1989) and version vectors (Parker et al.,
 * IEEE TSE 1983): sites that share a file, order their events, and detect conflicting updates.
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import { VectorClocks } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { type Copy, type State, site } from "./site.ts";
import { workload } from "./workload.ts";

/** The inputs for the lock-step check, including clients that have read one of the first versions. */
const inputs = ({ name, peers }: NodeContext) => [
  ...[{}, { n1: 1 }].map((base) => ({ type: "update", from: "client", base, content: name })),
  { type: "reconcile", from: "client", base: { n1: 1, n2: 1 }, content: "both" },
  { type: "update", from: "client", content: name },
  { type: "read", from: "client" },
  { type: "order", from: "client", event: 1 },
  ...[1, 2].map((event) => ({ type: "order", from: "client", event, clock: { n1: 2 } })),
  ...peers.map((peer) => ({ type: "send", from: name, peer })),
];

const receivesOf = ({ journal }: State): number => journal.filter(({ cause }) => cause).length;

/** Excludes a site whose first event is not an update, and a send before the previous copy was received. */
function takeTurns(states: ReadonlyMap<string, State>): boolean {
  let unreceived = 0;
  for (const [name, state] of states) {
    const updates = state.file.version[name]!;
    if (state.journal.length > 0 && updates === 0) return false;
    unreceived += state.journal.length - updates - 2 * receivesOf(state);
  }
  return unreceived <= 1;
}

/** Excludes sends by `n3`. The other sites receive nothing, and update and send in turn. */
const onlyThirdReceives = (states: ReadonlyMap<string, State>): boolean =>
  [...states].every(([name, state]) =>
    name === "n3"
      ? receivesOf(state) + state.file.version.n3! === state.journal.length
      : receivesOf(state) === 0 && state.file.version[name] === Math.ceil(state.journal.length / 2),
  );

const shows = { version: ({ file }: State) => file.version, rival: ({ rival }: State) => rival?.version ?? null };

const vectorClocks: Protocol = {
  model: VectorClocks,
  grow: ["Events", "InFlight"],
  partialDesign: true,
  set: { Sites: 2, Events: 5, InFlight: 1 },
  searches: {
    small: {},
    // A restart at any point, including between a write and its message.
    restart: { set: { Events: 3, "restart.total": 1 } },
    // A copy that arrives twice.
    duplicates: { set: { Events: 3, InFlight: 2, "duplication.total": 1 } },
    // Clocks that arrive through a third site.
    "three-sites": { set: { Sites: 3, Events: 4 } },
    // A reconciled copy returns to a site that has also detected the conflict.
    reconciliation: { set: { Events: 9 }, within: takeTurns },
    // A site that has a rival receives newer, older and further conflicting copies.
    rivals: { set: { Sites: 3, Events: 11, InFlight: 2 }, within: onlyThirdReceives },
  },
  runs: { Sites: 3, "restart.total": 1, "duplication.total": 1 },
  sizes: [{ Sites: 2 }, { Sites: 4 }, { Sites: 5 }],
  processes: { Site: { ...site, inputs, shows } },
  messages: { Copy: ({ content: _, ...seen }: Copy) => seen },
  contract,
  goal: { missing },
  workload,
  requests: accepted,
  waits: { gossip: [200, 300] },
  properties,
};
export default vectorClocks;
