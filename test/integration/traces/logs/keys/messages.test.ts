/** Tests events that name the message which their handler received. */
import { describe, expect, it } from "vitest";
import type { LogEvent, Mapping } from "../../../../../src/index.ts";
import { conformWithOfferedGrow, outcomeOf } from "../../../../conform-result.ts";

const election = (network: string, more = "") => `model Election
param MaxTerm = 2
message Yes { term: 0..MaxTerm, isSure: Bool } from Voter to Counter
network ${network}
process Voter as v[1..2] {
  action vote(term in 0..MaxTerm) { send Yes { term, isSure: True } to counter }
}
process Counter as counter {
  durable isOpen: Bool = True
  on Yes from voter when isOpen { assert msg.term != 1, "term 1 is never counted" }
  action close when isOpen { isOpen := False }
}
${more}
terminal when True
`;

const check = (text: string, events: readonly object[], mapping: Mapping = {}) =>
  conformWithOfferedGrow(
    { file: "election.spec", text },
    { lines: events },
    { mapping: { read: (line) => line, grow: text.includes("MaxTerm") ? ["MaxTerm"] : undefined, ...mapping } },
  );
const vote = (node: string, term?: number): LogEvent => ({ action: "vote", node, args: term ? { term } : {} });
const count = (from?: string, term?: number): LogEvent => ({ action: "on Yes", from, args: term ? { term } : {} });

it("blames the node that cannot go on, and not the one that waits for its message", async () => {
  const model = election("set").replace(
    "action vote(term in 0..MaxTerm) {",
    "action vote(term in 0..MaxTerm) when term > 1 {",
  );
  const events = [
    { ...count("v1", 1), node: "counter", time: 0 },
    { ...vote("v1", 1), time: 3 },
  ];
  const { failures } = await check(model, events, { lag: 5 });
  expect(failures).toMatchObject([
    { lines: ["log:2"], example: { hints: [expect.stringContaining("Also blocked: log:1")] } },
  ]);
});

describe.each(["set", "unordered", "fifo"])("on a network that is %s", (network) => {
  const model = election(network);

  it("accepts a message that was sent, however much of it is logged", async () => {
    const named = { action: "on Yes", args: { voter: "v2", isSure: true } };
    for (const event of [count("v2", 57), count("v2"), count(undefined, 57), count(), named])
      expect((await check(model, [vote("v2", 57), event])).report).toBe("");
  });

  it("computes an omitted argument of the sender from the message", async () => {
    expect((await check(model, [vote("v2"), count("v2", 57)])).report).toBe("");
  });

  it.each<[object, string]>([
    [count("v1"), "No Yes from v1 to counter is in flight."],
    [{ action: "on Yes", args: { voter: "v1" } }, "No Yes from v1 to counter is in flight."],
    [count("v2", 57), "No Yes {term: 57} from v2 to counter is in flight."],
    [count(undefined, 57), "No Yes {term: 57} to counter is in flight."],
  ])("rejects %j, and names the messages in flight", async (event, reason) => {
    expect((await check(model, [vote("v2", 1), event])).failures).toMatchObject([
      {
        cause: "`on Yes` receives a message that is not in flight",
        lines: ["log:2"],
        example: { reasons: [`${reason} In flight: Yes {term: 1, isSure: True} from v2 to counter.`] },
      },
    ]);
  });

  it("blames the handler if the message is in flight", async () => {
    const closed = await check(model, [vote("v2", 2), { action: "close" }, count(undefined, 2)]);
    expect(closed.failures[0]?.cause).toContain("isOpen is false");
    expect(closed.report).not.toContain("Closest");
    expect((await check(model, [vote("v2", 1), count(undefined, 1)])).failures[0]?.kind).toBe("assertion");
  });

  it("excuses a key whose message was sent before the log, but not its contradictions", async () => {
    const excerpt = (...events: object[]) => check(model, events, { window: Infinity });
    expect((await excerpt(count("v1", 57))).unchecked).toEqual([{ reason: "began earlier", keys: [""] }]);
    expect((await excerpt({ action: "close" }, count("v1", 57))).failures[0]?.cause).toContain("isOpen is false");
  });
});

it("follows the order and the consumption of messages that the network has", async () => {
  const verdicts = (events: object[]) =>
    Promise.all(["set", "unordered", "fifo"].map(async (network) => (await check(election(network), events)).verdict));
  const sent = [vote("v1", 2), vote("v1", 3)];
  expect(await verdicts([...sent, count("v1", 3)])).toEqual(["accepted", "accepted", "rejected"]);
  expect(await verdicts([...sent, count("v1", 2), count("v1", 2)])).toEqual(["accepted", "rejected", "rejected"]);
});

it("accepts what a Byzantine sender may forge, beyond the model's bounds too", async () => {
  const model = election("set", "fault byzantine { of: Voter, atOnce: 1 }");
  expect(outcomeOf(await check(model, [count("v1", 57)], { loggedFaults: false }))).toBe("accepted");
  expect((await check(model, [count("v1", 57), count("v2", 57)], { loggedFaults: false })).verdict).toBe("rejected");
});

it("translates the sender, also if the log's names overlap the model's", async () => {
  const nodes = { v0: "v1", v1: "v2" };
  const verdict = async (event: object) => (await check(election("set"), [vote("v0", 2), event], { nodes })).verdict;
  expect(await verdict(count("v0"))).toBe("accepted");
  expect(await verdict(count(undefined, 2))).toBe("accepted");
  expect(await verdict(count("v1"))).toBe("rejected");
});

it.each<[object, string]>([
  [{ action: "on Yes", from: undefined }, "`from` is undefined; expected a value"],
  [{ action: "on Yes", from: "counter" }, '`from` is "counter"; expected one of v1, v2'],
  [{ action: "on Yes", args: { trem: 1 } }, "Yes has no field `trem`"],
  [{ action: "on Yes", from: "v1", args: { voter: "v2" } }, "names two senders"],
  [{ action: "close", from: "v1" }, "`close` is not the handler of one message"],
])("refuses %j", async (event, message) => {
  await expect(check(election("set"), [{}], { read: () => event as LogEvent })).rejects.toThrow(message);
});

it("takes a number and its digits for the same id or process", async () => {
  const model = `model M
    type Id = symmetric id[1..2]
    state owner: Option<(Id, Node)> = None
    state seen: Map<Id, Bool> = { one: False for one in Id }
    process Node as n[1..2] { action idle { } }
    action take(id in Id, host in Node) { owner := Some((id, host)); seen[id] := True }
    action give(id in Id, host in Node) when owner = Some((id, host)) { owner := None }`;
  const run = (id: string) => [
    { action: "take", args: { id: 7, host: 2 }, set: { seen: { 7: true, 8: false } } },
    { action: "give", args: { id, host: "2" } },
  ];
  expect((await check(model, run("7"), { nodes: { 2: "n2" } })).report).toBe("");
  expect((await check(model, run("8"), { nodes: { 2: "n2" } })).verdict).toBe("rejected");
});
