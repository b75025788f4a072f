/**
 * A lock with leases (Gray and Cheriton, SOSP 1989) and fencing tokens (the sequencers of Burrows, "The Chubby lock service",
 * OSDI 2006): the service, its clients, and the storage that the lock protects.
 */
import type { Call, NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { client, type State } from "./client.ts";
import { contract } from "./contract.ts";
import { LeaseLock } from "./model.ts";
import { service } from "./service.ts";
import { storage } from "./storage.ts";
import { workload } from "./workload.ts";

const shows = {
  isAsking: ({ pending }: State) => pending !== null,
  token: ({ lease }: State) => lease?.token ?? 0,
  spare: ({ lease }: State) => (lease?.expiry === "first" ? "Second" : "First"),
};

/** Lock-step requests, with one access for each token. The first lock holder writes and the second reads. */
const oneApplication = [
  { type: "acquire", from: "client" },
  { type: "access", from: "client", token: 1, sequence: 1, value: 7 },
  { type: "access", from: "client", token: 2, sequence: 2 },
  { type: "release", from: "client", token: 1 },
];

/** The requests for a single client that can obtain three tokens. Ann retries her write after Bob has written. */
const twoApplications = [
  { type: "acquire", from: "ann" },
  { type: "acquire", from: "bob" },
  { type: "access", from: "ann", token: 1, sequence: 1, value: 7 },
  { type: "access", from: "bob", token: 2, sequence: 1, value: 8 },
  { type: "access", from: "ann", token: 3, sequence: 1, value: 7 },
  { type: "release", from: "bob", token: 2 },
];

const inputs = ({ name, parameters: { Clients, MaxAsks } }: NodeContext) => [
  ...(Clients === 1 && MaxAsks > 2 ? twoApplications : oneApplication),
  { type: "ask", from: name },
  { type: "idle", from: name },
];

function timing() {
  let current: number | undefined;
  return {
    /** Checked only without process pauses. With pauses, only the fencing tokens protect the storage. */
    "a lease expires at the holder before it expires at the service": ({ me, before, after }: Call) => {
      if ("Service" in me.names) current = after.holder ? after.token : undefined;
      const stale = [before?.lease, after.lease].find((lease) => lease && lease.token !== current);
      return stale && me.parameters.Pauses === 0 ? `${me.name} still holds token ${stale.token}` : undefined;
    },
  };
}

const leaseLock: Protocol = {
  model: LeaseLock,
  grow: ["Pauses", "InFlight", "MaxAsks"],
  partialDesign: true,
  set: { Lease: 2, Margin: 1, InFlight: 1, "drift.total": 0, "crash.total": 0 },
  // A client releases a lock that its application does not use.
  sequences: [["idle:", "release"]],
  // A paused client may outlast its lease, and only fencing protects the storage then. `timing` checks the runs without pauses.
  unchecked: ["Honoured", "OneHolder"],
  searches: {
    small: { unchecked: [] },
    // A crash of the service, the storage or a client.
    crash: { set: { "crash.total": 1 }, unchecked: [] },
    // Requests and grants that are duplicated and overtake each other.
    reordering: { set: { InFlight: 2, "duplication.total": 1 }, unchecked: [] },
    // A second renewal, and a renewal that arrives after the lock has passed to the other client.
    "three-requests": { set: { MaxAsks: 3 }, unchecked: [] },
    // A slow clock and a pause, with a term that differs from the margin.
    "slow-clock": {
      set: { Clients: 1, Lease: 4, Pauses: 1, "drift.total": 1 },
      unchecked: ["Honoured"],
    },
    // Two applications that share a client, and a write that is retried with a later token.
    "two-applications": { set: { Clients: 1, MaxAsks: 3 }, unchecked: [] },
  },
  runs: {
    Clients: 3,
    Lease: 4,
    Margin: 2,
    // Set high because `check conform` restarts every time it has to double this bound.
    MaxAsks: 1_000_000,
    "drift.total": 1,
    "crash.total": 1,
    "duplication.total": 1,
    "partition.total": 1,
  },
  sizes: [{ Clients: 2, Pauses: 1 }, { Clients: 4, Pauses: 1 }, { Clients: 5 }],
  processes: { Service: service, Client: { ...client, inputs, shows }, Storage: storage },
  messages: { Access: ({ token }) => ({ token }) },
  contract,
  goal: {
    requests: [{ type: "acquire", to: "c1" }],
    isAnswer: ({ type }) => type === "acquired",
    missing: (states) => (states.get("service")?.holder ? "the lock has not been released" : undefined),
  },
  workload,
  requests: accepted,
  object: "counter",
  // One tick of drift in a term of two ticks, as in the model.
  clockDrift: 0.5,
  timing,
};
export default leaseLock;
