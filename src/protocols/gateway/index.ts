/**
 * A gateway with load balancing, health checks, retries, circuit breakers, fallbacks and auto-scaling, in front of
 * stateless backends and a store that holds a counter.
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { backend } from "./backend.ts";
import { commands } from "./clients.ts";
import { contract } from "./contract.ts";
import { gateway } from "./gateway.ts";
import { Gateway } from "./model.ts";
import type { State } from "./state.ts";
import { store } from "./store.ts";
import { lastCaller, workload } from "./workload.ts";

/** The requests in lock-step. The first operation of the first session is a read, and all others add different amounts. */
function inputs({ parameters: { Sessions, MaxSequence, Users, Backends, Resizable, Restrictable } }: NodeContext) {
  const users = Array.from({ length: Users }, (_, at) => `user${at + 1}`);
  const requests = Array.from({ length: Sessions * MaxSequence }, (_, at) => ({
    type: "request",
    session: `u${(at % Sessions) + 1}`,
    sequence: Math.floor(at / Sessions) + 1,
    operation: at === 0 ? { kind: "read" } : { kind: "add", value: at + 1 },
    ...(at < Users && { user: users[at] }),
  }));
  const access = [null, ...users].flatMap((user) =>
    [true, false].map((isAllowed) => ({ type: "setAccess", user, isAllowed })),
  );
  const malformed = { ...requests[0]!, operation: { kind: "add", value: "x" } };
  return [
    ...requests,
    ...(Resizable ? Array.from({ length: Backends }, (_, at) => ({ type: "resize", size: at + 1 })) : []),
    ...(Restrictable ? [...access, malformed, { type: "inspect" }] : []),
  ].map((input) => ({ from: "client", sequence: 1, ...input }));
}

/** A whole window has passed without load, and the gateway and the backends agree on which of them run. */
function missing(states: ReadonlyMap<string, unknown>): string | undefined {
  if (!states.has("gateway")) return "the gateway is down";
  const { requests, upstreams, peak } = states.get("gateway") as State;
  const down = upstreams.find(({ name }) => !states.has(name));
  if (down) return `${down.name} is down`;
  if (requests.length > 0 || peak > 0) return "the gateway has not become idle";
  const wrong = upstreams.find(
    ({ name, status }) => status !== ((states.get(name) as { isRunning: boolean }).isRunning ? "Ready" : "Stopped"),
  );
  return (
    wrong &&
    `${wrong.name} is ${wrong.status} at the gateway, but ${wrong.status === "Stopped" ? "still runs" : "does not serve"}`
  );
}

const unmanaged = { Managed: false };

/** Excludes failures, results, and a second start of a backend. */
const onlyScaling: Protocol["within"] = (states, { MaxId }) => {
  const { upstreams, issued, cached } = states.get("gateway") as State;
  return (
    issued <= MaxId &&
    cached === null &&
    upstreams.every(({ breaker, instance }, at) => breaker === "Closed" && instance <= at + 1)
  );
};

/** Excludes requests. */
const withoutLoad: Protocol["within"] = (states) => !(states.get("gateway") as State | undefined)?.peak;

/** Only b1 fails, and only for requests: no periodic health check is missed, and nothing reaches the store. */
const brokenBackend: Protocol["within"] = (states) =>
  states.get("store").effects === 0 &&
  (states.get("gateway") as State).upstreams.every(
    ({ missed, counters }, at) => missed === 0 && (at === 0 || counters.failed === 0),
  );

/** Excludes missed health checks, failed attempts and a second start. */
const withoutFailures: Protocol["within"] = (states) =>
  (states.get("gateway") as State).upstreams.every(
    ({ missed, counters, instance }) => missed + counters.failed === 0 && instance <= 1,
  );

const oneInstance: Protocol["within"] = (states, parameters) =>
  withoutLoad!(states, parameters) && (states.get("gateway")?.wanted ?? 0) <= 1;

/** Excludes requests and ejections. */
const healthyInstances: Protocol["within"] = (states, parameters) =>
  withoutLoad!(states, parameters) &&
  (states.get("gateway") as State).upstreams.every(({ status }) => status !== "Ejected");

const balancing = (Policy: string, set: object) => ({
  set: { ...unmanaged, Policy, Backends: 2, Threshold: 3, ...set },
});

const protocol: Protocol = {
  model: { ...Gateway, config: "small" },
  grow: ["Users", "Sessions", "MaxSequence", "InFlight", "MaxId"],
  partialDesign: true,
  dataVersion: 2,
  set: { Sessions: 1, "crash.total": 0 },
  // Without a healthy backend, a request is answered with a fallback at once.
  sequences: [["request:", "request", "degrade"]],
  searches: {
    small: {},
    // Two requests that overlap at one backend: late results, and a single probe.
    breaker: { set: { ...unmanaged, Sessions: 2, Attempts: 1, InFlight: 2 } },
    // Retries at another backend until the budget is used up.
    retries: { set: { ...unmanaged, Backends: 2, Attempts: 3, Threshold: 2, InFlight: 2 } },
    // Keys that are repeated, and that arrive after their successor; load shedding.
    keys: { set: { ...unmanaged, MaxSequence: 2, Threshold: 3, Capacity: 1, IdBlock: 2 } },
    // A crash of the gateway, a backend or the store.
    crash: { set: { "crash.total": 1, MinScale: 1, Attempts: 1 } },
    // An ejected backend is replaced and returns. Its replacement is drained, and taken back.
    scaling: { set: { Backends: 2, MaxId: 3, Attempts: 1, InFlight: 2 }, within: onlyScaling },
    // A backend whose breaker opens is replaced, and the retry waits for the replacement.
    replacement: { config: "replacement", set: { MaxId: 4 }, within: brokenBackend },
    // The operator's instance is kept running across an ejection and a crash.
    instances: { config: "instances", set: { "crash.total": 1 }, within: oneInstance },
    // The operator asks for two instances, or for one, in any order.
    "two-instances": { config: "instances", within: healthyInstances },
    // The policy changes while two callers compete for one place, and the gateway crashes.
    access: { set: { ...unmanaged, Restrictable: true, Sessions: 2, Capacity: 1, MaxId: 1, "crash.total": 1 } },
    // Two users get and lose their entries in the policy, in any order.
    "two-users": { set: { ...unmanaged, Restrictable: true, Users: 2, Sessions: 2, Capacity: 1, MaxId: 1 } },
    // Two requests wait for the same cold start, and are forwarded in one step.
    "shared-start": { set: { Sessions: 2, MaxId: 3, Attempts: 1, InFlight: 2, IdBlock: 3 }, within: withoutFailures },
    // Two requests back off at the same time, and share the retry budget.
    "shared-retries": { set: { ...unmanaged, Sessions: 2, MaxId: 3, Threshold: 3, RetryCost: 1 } },
    "least-connections": balancing("LeastConnections", { Sessions: 2, Attempts: 1 }),
    weighted: balancing("Weighted", { MaxId: 3 }),
    hashing: balancing("Hashing", { Sessions: 2, MaxId: 1 }),
  },
  tunable: ["Policy", "Threshold", "Capacity", "Target", "MinScale", "Resizable", "Restrictable"],
  runs: {
    Backends: 3,
    Capacity: 32,
    Attempts: 3,
    Budget: 50,
    RetryCost: 5,
    Threshold: 3,
    Target: 2,
    IdBlock: 1000,
    Resizable: true,
    Restrictable: true,
    // Set high because `check conform` restarts every time it has to double a bound.
    MaxId: 100_000_000,
    "crash.total": 1,
    "partition.total": 1,
  },
  sizes: [
    { Backends: 4, Policy: "LeastConnections", Target: 1 },
    { Backends: 3, Policy: "Weighted", MinScale: 3 },
    { Backends: 5, Policy: "Hashing", Managed: false },
    { Backends: 1, Capacity: 2, Budget: 5 },
  ],
  processes: { Gateway: { ...gateway, inputs }, Backend: backend, Store: store },
  messages: {
    Forward: ({ operation: _operation, ...key }) => key,
    Apply: ({ operation: _operation, ...key }) => key,
    Applied: ({ id }) => ({ id }),
    Reply: ({ id, isOk }) => ({ id, isOk }),
  },
  waits: { timeout: [600, 600], interval: [350, 400], cooldown: [800, 1000], window: [1500, 1500] },
  contract,
  goal: {
    requests: [
      {
        type: "request",
        to: "gateway",
        ...{ session: "last", sequence: 1, user: lastCaller, operation: { kind: "read" } },
      },
    ],
    isAnswer: ({ isFallback }) => !isFallback,
    missing,
  },
  workload,
  requests: accepted,
  commands,
  object: "counter",
};
export default protocol;
