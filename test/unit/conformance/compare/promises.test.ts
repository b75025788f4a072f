/**
 * Checks that a promise or generator returned by user code is rejected wherever it would be treated as true or ignored.
 */
// @module-tag node
import { lockstep, type Process, type Protocol, rules, simulate, type Turn } from "lockstep";
import { expect, it } from "vitest";
import { failureOf } from "./failure.ts";
import { server, workload } from "./lock.ts";

const me = { name: "server", names: {}, peers: [], nodes: {}, parameters: {} };
const grant = (turn: Turn) => turn.send({ type: "Grant", to: "c1" });
/** Vitest fails the run on an unhandled rejection. */
const rejecting = (() => Promise.reject(new Error("late"))) as never;

it.each<[string, (turn: Turn) => unknown, string]>([
  ["is async", async (turn) => grant(turn), "a promise"],
  ["returns a promise that uses its turn", (turn) => Promise.resolve(turn).then(grant), "a promise"],
  ["returns a promise that rejects", rejecting, "a promise"],
  [
    "is a generator",
    function* (turn) {
      yield grant(turn);
    },
    "a generator",
  ],
])("refuses a rule that %s", async (_what, Request, kind) => {
  const report = await failureOf("lock.spec", { Server: { ...server, step: rules({ Request }) } });
  expect(report.replace(/\s+/g, " ")).toContain(`the rule \`Request\` returns ${kind}, but rules must be synchronous`);
});

it.each(["update", "store", "keep", "append", "send", "later", "action"] as const)(
  "throws when `%s` of a turn is called after its rule has returned",
  (name) => {
    const turns: Turn[] = [];
    rules({ Request: (turn) => void turns.push(turn) })({}, { type: "Request" }, me);
    expect(() => turns[0]![name]({} as never)).toThrow(
      "the turn of the rule `Request` is used after the rule has returned",
    );
  },
);

it("fails when a promise that a rule does not return uses the turn", async () => {
  const step = rules({ start: (turn) => void Promise.resolve(turn).then(grant) });
  const Server: Process = { ...server, step: (...given) => step(...given) ?? server.step(...given) };
  const report = await failureOf("lock.spec", { Server }, { set: { Clients: 1 } });
  expect(report.replace(/\s+/g, " ")).toContain("the turn of the rule `start` is used after the rule has returned");
});

const lock: Protocol = { model: "lock.spec", processes: { Server: server } };
const withServer = (parts: Partial<Process>) => ({ ...lock, processes: { Server: { ...server, ...parts } } });
const parcels: Protocol = {
  model: "parcel.spec",
  processes: {
    Sender: {
      recover: () => ({ posted: 0 }),
      step: ({ posted }, { type }) =>
        type === "post" && posted === 0
          ? { state: { posted: 1 }, send: { type: "Parcel", to: "receiver", weight: 3 } }
          : undefined,
    },
    Receiver: {
      recover: () => ({ weight: 0 }),
      step: (_state, { type, weight }) => (type === "Parcel" ? { state: { weight } } : undefined),
    },
  },
};

it.each<[string, Protocol]>([
  ["step", withServer({ step: rejecting })],
  ["recover", withServer({ recover: rejecting })],
  ["shows.holder", withServer({ shows: { holder: rejecting } })],
  ["inputs", withServer({ inputs: rejecting })],
  ["detector", withServer({ detector: rejecting })],
  ["within", { ...lock, within: rejecting }],
  ["contract.answers", { ...lock, contract: { answers: rejecting } }],
  ["messages.Parcel", { ...parcels, messages: { Parcel: rejecting } }],
  ["goal.missing", { ...parcels, goal: { missing: rejecting } }],
])("lock-step rejects a promise from `%s`", async (name, protocol) => {
  await expect(lockstep(protocol)).rejects.toThrow(new RegExp(`the return value of \`${name}\` is a promise`));
});

const served = { ...lock, workload, object: "lock" };

it.each<[string, Protocol]>([
  ["step", { ...served, ...withServer({ step: rejecting }) }],
  ["contract.answers", { ...served, contract: { answers: rejecting } }],
  ["properties", { ...served, properties: rejecting }],
  ["properties.safe", { ...served, properties: () => ({ safe: rejecting }) }],
  ["timing.early", { ...served, timing: () => ({ early: rejecting }) }],
  ["linearizable", { ...served, linearizable: rejecting }],
  ["goal.missing", { ...served, goal: { missing: rejecting } }],
  [
    "goal.isAnswer",
    { ...served, goal: { requests: [{ type: "Request" }], isAnswer: rejecting, missing: () => undefined } },
  ],
])("simulation rejects a promise from `%s`", async (name, protocol) => {
  await expect(simulate(protocol, { seeds: 1 })).rejects.toThrow(
    new RegExp(`(?:return\\s+value|result)\\s+of\\s+\`${name}\`\\s+is\\s+a\\s+promise`),
  );
});

it("reports the path of a value that is not plain data", async () => {
  const report = await failureOf("lock.spec", { Server: { ...server, recover: () => ({ locks: [new WeakSet()] }) } });
  expect(report).toContain("`locks.0` in the return value of `recover` is an instance of WeakSet");
});
