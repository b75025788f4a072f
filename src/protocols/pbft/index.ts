/**
 * PBFT (Castro and Liskov, "Practical Byzantine Fault Tolerance", 1999): a key–value store on 3f + 1 replicas, of which
 * f may be Byzantine.
 */
import type { Protocol, Workload } from "lockstep";
import { forgery, messages, shows } from "./abstraction.ts";
import { accepted } from "./accepted.ts";
import { within } from "./bounds.ts";
import { byzantineReplica } from "./byzantine-replica.ts";
import { type Client, client } from "./client.ts";
import { contract } from "./contract.ts";
import { invocation } from "./invocations.ts";
import { missing, properties } from "./properties.ts";
import { replica } from "./replica.ts";
import { searches } from "./searches.ts";
import { requestOf } from "./service.ts";
import { clientStatus, replicaStatus } from "./status.ts";

/** An application. It retries, because the client node may have crashed. */
const workload: Workload = function* (operation, { name, operation: timestamp }) {
  const request = { type: "invoke", client: name, timestamp, operation };
  for (let attempt = 0; attempt < 60; attempt++) {
    const answer = yield { to: "client", request, within: 500 };
    if (answer?.timestamp === timestamp) return answer.value;
  }
  return undefined;
};

const pbft: Protocol = {
  model: "models/pbft.spec",
  grow: ["MaxView", "Requests", "Sequences"],
  partialDesign: true,
  // Like every timer, `suspect` takes the actions that an earlier step has deferred, even if it starts no view change.
  sequences: "prepare commit execute stabilize suspect startView prePrepare"
    .split(" ")
    .map((name) => ["suspect:", name]),
  dataVersion: 3,
  set: { Requests: 1, MaxView: 0 },
  searches,
  /** `Sequences` bounds the length of a trace. The implementation does not use it. */
  runs: { Period: 3, Sequences: 128, "restart.total": 1 },
  sizes: [{ F: 2 }],
  processes: {
    Replica: {
      ...replica,
      status: replicaStatus,
      shows,
      inputs: ({ name: from }) => [
        { type: "resend", from },
        { type: "suspect", from },
      ],
    },
    Client: {
      ...client,
      status: clientStatus,
      shows: { results: ({ believed }: Client["state"]) => believed.map(([, sequence]) => sequence) },
      inputs: ({ name: from, parameters }) => [
        { type: "resend", from },
        ...Array.from({ length: parameters.Requests }, (_, at) => ({ type: "invoke", from, ...invocation(at + 1) })),
      ],
    },
  },
  byzantine: { Replica: byzantineReplica },
  values: { Request: (n) => requestOf(invocation(n)) },
  messages,
  forgery,
  within,
  contract,
  goal: { missing },
  properties,
  workload,
  requests: accepted,
  object: "kv",
  waits: { resend: [150, 150], patience: [400, 400] },
  capacity: {
    data: ({ service }) => service && { "the state": [service[0], service[1], service[2]?.segments] },
    backlog: ({ open }) => open && Object.keys(open),
    mayUseReserve: ({ operation }) => operation?.kind === "get",
    timeouts: ["patience"],
  },
};
export default pbft;
