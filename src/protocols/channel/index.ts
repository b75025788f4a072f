/**
 * Authenticated, reliable messaging through relays. Each link resumes by sequence numbers after a reconnection, as in XMPP
 * stream management (XEP-0198), and each message is confirmed by its target (XEP-0184).
 */
import type { NodeContext, Protocol } from "lockstep";
import { forgery, messages, shows } from "./abstraction.ts";
import { accepted } from "./accepted.ts";
import { output, workload } from "./client.ts";
import { commands } from "./commands.ts";
import { contract } from "./contract.ts";
import { node } from "./node.ts";
import type { State } from "./state.ts";

type States = ReadonlyMap<string, State>;

/** The requests in lock-step. Each can be repeated, and a message to the node itself is invalid. */
function inputs({ name, nodes, peers, parameters: { AllPairs, MaxPosts, Values } }: NodeContext) {
  const targets = AllPairs ? peers : name === "n1" ? nodes.Node!.slice(-1) : [];
  const posts = [...targets, name].flatMap((target) =>
    Array.from({ length: Math.min(MaxPosts, 2) }, (_, at) => ({
      type: "post",
      id: `${target}/${at}`,
      target,
      text: `v${(at % Values) + 1}`,
    })),
  );
  const replays = peers.flatMap((peer) =>
    [false, true].map((renumber) => ({ type: "replay", id: "", peer, renumber })),
  );
  const queries = [
    { type: "inbox", id: "" },
    { type: "progress", id: "", target: peers[0] },
  ];
  return [...posts, ...replays, ...queries].map((request) => ({ ...request, from: "client" }));
}

function missing(states: States): string | undefined {
  for (const [name, { links, flows }] of states) {
    const [peer] = Object.entries(links).find(([, { queue }]) => queue.length > 0) ?? [];
    if (peer) return `${name} still has frames for ${peer}`;
    const [target] = Object.entries(flows).find(([, { posted, confirmed }]) => posted !== confirmed) ?? [];
    if (target) return `${name} lacks a receipt from ${target}`;
  }
  return undefined;
}

/** The model has the same bound, but it is cheaper to cut these steps before they are compared. */
const within = (states: States, { MaxNonce }: NodeContext["parameters"]): boolean =>
  [...states.values()].every(({ nonces }) => nonces <= MaxNonce);

/** Allows each link one handshake in each direction. */
const oneHandshake = (states: States): boolean =>
  [...states.values()].every(({ nonces, links }) => nonces <= 2 * Object.keys(links).length);

/** Allows no second call on a link: every nonce is still in use. */
const withoutRetries = (states: States): boolean =>
  [...states.values()].every(
    ({ nonces, connections }) =>
      nonces ===
      Object.values(connections)
        .flatMap(({ calling, outgoing, incoming }) => [calling, outgoing, incoming])
        .filter(Boolean).length,
  );

/** Both messages are posted first and in order, and no receipt returns through the relay. */
function twoAtOnce(states: States): boolean {
  const [source, relay, target] = ["n1", "n2", "n3"].map((name) => states.get(name)!);
  const { posted, isDetour } = source!.flows.n3!;
  const isInOrder = posted === 0 || source!.requests[0]!.id === "n3/0";
  const hasBegun = isDetour || target!.nonces > 0;
  return withoutRetries(states) && isInOrder && (posted === 2 || !hasBegun) && !relay!.connections.n3?.incoming;
}

const channel: Protocol = {
  model: "models/channel.spec",
  grow: ["Values", "InFlight", "MaxPosts", "MaxNonce"],
  partialDesign: true,
  dataVersion: 2,
  set: { MaxPosts: 1, Values: 1, MaxNonce: 2, "attacker.active": false, "disconnect.total": 0 },
  within,
  searches: {
    small: { set: { MaxPosts: 2, Backlog: 1 } },
    // Every packet that the attacker can replay, reflect or redirect, during a message and its receipt.
    attacker: { set: { "attacker.active": true } },
    // Two frames in flight, of which either may be lost.
    loss: { set: { MaxPosts: 2, Values: 2, "loss.total": 1 } },
    // A connection that breaks at any point, such as between delivery and acknowledgement.
    reset: { set: { MaxNonce: 3, "disconnect.total": 1 } },
    crash: { set: { MaxNonce: 3, "crash.total": 1, "loss.total": 1 } },
    relay: { set: { Nodes: 3, MaxNonce: 4, "disconnect.total": 1 }, within: oneHandshake },
    // A message takes the other route of a ring, and either copy arrives first.
    ring: { set: { Nodes: 3, Ring: true, MaxNonce: 4 }, within: withoutRetries },
    // Two messages in a ring, of which either or both take the other route.
    "ring-two-messages": { set: { Nodes: 3, Ring: true, MaxNonce: 4, MaxPosts: 2, Values: 2 }, within: twoAtOnce },
    // Two messages in opposite directions, so that a link carries a message and a receipt at once.
    "both-ways": { set: { AllPairs: true, MaxPosts: 2, Backlog: 1 } },
  },
  runs: {
    Nodes: 3,
    AllPairs: true,
    Backlog: 32,
    // Set high because `check conform` restarts every time it has to double a bound.
    MaxPosts: 1_000_000,
    MaxNonce: 1_000_000,
    "attacker.active": true,
    "disconnect.total": 1,
    "crash.total": 1,
    "loss.total": 1,
  },
  sizes: [{ Nodes: 2, Backlog: 2 }, { Nodes: 4 }, { Nodes: 4, Ring: true }],
  processes: { Node: { ...node, inputs, shows } },
  messages,
  forgery,
  contract,
  goal: { missing },
  output,
  workload,
  requests: accepted,
  commands,
  waits: { retry: [400, 600], receipt: [1500, 2000] },
};
export default channel;
