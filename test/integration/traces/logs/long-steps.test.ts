/** Tests events that stand for many model actions, or whose parameters follow only from the messages that they send. */
import { describe, expect, it } from "vitest";
import { type CheckOptions, checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

const model = `model Replicate
param Peers = 2
param MaxLog = 2
type Index = 0..MaxLog
message Append { prev: Index, entries: Seq<Bool, MaxLog> } from Leader to Peer
network unordered capacity 1
process Leader as leader {
  durable log: Seq<Bool, MaxLog> = []
  durable dial: 0..99999 = 1
  action write { append True to log }
  action replicate(peer in Peer, prev in 0..len(log), last in prev..len(log)) {
    send Append { prev, entries: log[prev+1..last] } to peer
  }
  action double { dial := (2 * dial) mod 100000 }
  action triple { dial := (3 * dial + 1) mod 100000 }
}
process Peer as p[1..Peers] { on Append {} }
`;

const peers = Array.from({ length: 12 }, (_none, at) => `p${at + 1}`);
const entries = (count: number) => Array<boolean>(count).fill(true);
const append = (to: string, prev: number, count: number) => ({
  message: "Append",
  from: "leader",
  to,
  fields: { prev, entries: entries(count) },
});

/** Enumerating the parameters of `replicate` once would exceed this limit. */
const limits = { instances: 100 };

function check(events: readonly object[], options: CheckOptions = {}, variables = ["log", "dial"]) {
  const header = {
    trace: "lockstep/1",
    model: "Replicate",
    constants: { Peers: peers.length },
    nodes: ["leader", ...peers],
    logged: { variables: { leader: variables }, args: false, msg: true, pre: false, faults: true, steps: true },
    order: ["lines"],
  };
  const end = { ...Object.fromEntries(peers.map((peer) => [peer, 0])), leader: events.length };
  const lines = [header, ...events.map((event, at) => ({ node: "leader", i: at + 1, ...event })), { end }];
  const mapping = { maxMatchStates: 200, ...options.mapping };
  const outcome = checkLog(model, lines.map((line) => `${JSON.stringify(line)}\n`).join(""), {
    limits,
    ...options,
    mapping,
  });
  return { verdict: verdictOf(outcome), conformance: outcome.kind === "held" ? outcome.conformance : undefined };
}

const written = { set: { log: entries(28) } };
const sent = peers.map((peer, at) => append(peer, at, 28 - 2 * at));

describe.each([
  ["an unnamed event", undefined],
  ["an event that names its actions", peers.map(() => "replicate")],
])("%s with a message to each of 12 peers", (_title, action) => {
  it("takes the parameters from the messages", () => {
    expect(check([written, { action, msg: { sent } }]).verdict).toBe("accepted");
  });

  it("is rejected if one message is impossible", () => {
    const wrong = sent.with(7, append("p8", 20, 9));
    expect(check([written, { action, msg: { sent: wrong } }]).verdict).toMatch(/^rejected/);
  });
});

it("takes the parameters of a single named action from its message", () => {
  expect(check([written, { action: "replicate", msg: { sent: [append("p3", 5, 7)] } }]).verdict).toBe("accepted");
});

it("is inconclusive if the search for the actions of an event reaches its limit", () => {
  const { verdict, conformance } = check([{ set: { dial: 99_999 } }]);
  expect(verdict).toMatch(/^unknown/);
  expect(JSON.stringify(conformance?.result.limits)).toContain("raise `maxMatchStates` in the mapping");
});

it("limits the actions without a logged effect, and names that limit", () => {
  const events = [{ msg: { sent: [append("p1", 0, 5)] } }];
  const { verdict, conformance } = check(events, { settings: "MaxLog = 8" }, ["dial"]);
  expect(verdict).toMatch(/^unknown/);
  expect(JSON.stringify(conformance?.result.limits)).toContain("raise `silentAtMost`");
  expect(check(events, { mapping: { silentAtMost: 5 } }, ["dial"]).verdict).toBe("accepted");
});
