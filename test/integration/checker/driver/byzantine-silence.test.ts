/** Tests that a Byzantine process may stay silent, however the model looks at its messages. */
import { describe, expect, it } from "vitest";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { standardSample } from "../../../sample.ts";
import { warningsIn } from "../../../unit/checker/driver/vacuity/examine.ts";
import { outcomeOf, silenceTests } from "./byzantine-silence.suite.ts";

/** Each correct replica sends `Ok` once. None sends `Veto`. */
const voting = (client: string, claims: string, fault = "atOnce: 1"): string => `model M
  message Ok from Replica to Client
  message Veto from Replica to Client
  message Note { n: 0..20 } from Replica to Client
  network set
  process Replica as r[1..3] ${fault.includes("who") ? "ordered" : ""} {
    durable voted: Bool = False
    action vote when not voted { voted := True; send Ok to client }
  }
  process Client as client {
    durable done: Bool = False
    durable flag: Bool = False
    ${client}
  }
  define voters = { r for r in Replica where sent(Ok from r) }
  fault byzantine { of: Replica, ${fault} }
  ${claims}`;

const decide = (guard: string): string => `action decide when not done and ${guard} { done := True }`;
const safe = (formula: string): string => `terminal when True\ninvariant P: ${formula}`;
const live = (formula = "eventually client.done", strength = "weak"): string =>
  `terminal when True\nfair ${strength} Replica, Client\nproperty P: ${formula}`;
const ends = "terminal when client.done";
const isRecorded = (text: string): boolean => modelIn(text).variables.some(({ role }) => role === "forged");

describe.each([
  ["a guard", decide("len(voters) >= NEEDED"), false],
  ["a count", decide("not (count(r in Replica where sent(Ok from r)) < NEEDED)"), false],
  ["a domain", "action decide(s in subsets(voters)) when len(s) = NEEDED { done := True }", false],
  ["a leading `require`", "action decide { require len(voters) >= NEEDED; done := True }", false],
  ["a leading `let`", "action decide { let n = min(len(voters), 3); require n >= NEEDED; done := True }", false],
  ["a later `require`", "action decide { done := True; require len(voters) >= NEEDED }", true],
  ["a `pick`", "action decide { pick s in subsets(voters) where len(s) = NEEDED { done := True } }", true],
  ["a handler's guard", "on Ok when len(voters) >= NEEDED { done := True }", false],
])("waiting for votes in %s", (_title, client, needsRecord) => {
  it.each([
    ["deadlock", ends, "deadlock"],
    ["weak fairness", live(), "violated"],
    ["strong fairness", live(undefined, "strong"), "violated"],
  ])("relies only on the correct ones for %s", async (_what, claims, expected) => {
    const text = (needed: string) => voting(client.replace("NEEDED", needed), claims);
    expect([await outcomeOf(text("3")), await outcomeOf(text("2"))]).toEqual([expected, "holds"]);
    expect(isRecorded(text("3"))).toBe(needsRecord);
  });
});

const backed = safe("client.done => exists r in correct(Replica): r.voted");
const abort = "action abort when not done and sent(Veto) { done := True }";
const timed = (needed: number): string => `durable timer t: 0..1
  action arm when not flag and (forall r in correct(Replica): sent(Ok from r)) { flag := True; start t }
  urgent ${decide(`len(voters) >= ${needed}`)}`;

it.each([
  ["one message is forged and another is not", decide("sent(Ok) and not sent(Veto)"), backed, "violated"],
  ["a forged veto disables a fair step", decide("not sent(Veto)"), live(), "violated"],
  ["a forged veto causes a deadlock", decide("not sent(Veto)"), ends, "deadlock"],
  ["either of two opposite guards is true", `${decide("not sent(Veto)")} ${abort}`, ends, "holds"],
  ["either of two opposite guards is fair", `${decide("not sent(Veto)")} ${abort}`, live(), "holds"],
  ["a vote is one too many", decide("len(voters) = 2"), live(), "violated"],
  ["`if` tests a message", "action look { if sent(Veto) { done := True } }", live(), "violated"],
  ["a variable stores the answer", "action look { done := not sent(Veto) }", safe("not client.done"), "violated"],
  [
    "a message is sent late",
    `action early when not sent(Veto) { flag := True } ${decide("flag and sent(Veto)")}`,
    safe("not client.done"),
    "violated",
  ],
  [
    "a received message stays sent",
    `on Veto { flag := True } ${decide("flag and not sent(Veto)")}`,
    safe("not client.done"),
    "holds",
  ],
  ["an invariant claims a vote", decide("True"), safe("client.done => sent(Ok from r1)"), "violated"],
  ["an invariant repeats a guard", decide("sent(Ok from r1)"), safe("client.done => sent(Ok from r1)"), "holds"],
  ["a lemma is the only claim", "", "terminal when True\nlemma P: sent(Ok from r1)", "violated"],
  [
    "silence exposes an error",
    `durable x: Option<Bool> = None ${decide("(sent(Veto) or x.value)")}`,
    safe("True"),
    "error",
  ],
  ["a property awaits a vote", "", live("eventually voters = Replica"), "violated"],
  ["`terminal` awaits a vote", "", "terminal when voters = Replica", "deadlock"],
  ["a constraint forbids a veto", decide("True"), `constraint not sent(Veto)\n${backed}`, "violated"],
  ["`enabled` asks for a step", decide("sent(Veto)"), safe("client.done or enabled(client.decide)"), "violated"],
  ["an urgent step needs the traitor", timed(3), safe("expired(client.t) => client.done"), "violated"],
  ["an urgent step does not need it", timed(2), safe("expired(client.t) => client.done"), "holds"],
  [
    "an aided step starves another of its group",
    `action spin when sent(Veto) { flag := not flag } ${decide("True")}`,
    live(),
    "violated",
  ],
])("with a known traitor, %s", async (_title, client, claims, expected) => {
  expect(await outcomeOf(voting(client, claims, "who: {r1}"))).toBe(expected);
});

it("lets one traitor send while another is silent", async () => {
  const client = decide("count(r in Replica where sent(Veto from r)) = 1");
  expect(await outcomeOf(voting(client, safe("not client.done"), "who: {r1, r2}"))).toBe("violated");
});

it.each([
  "forall r in correct(Replica): r.voted <=> sent(Ok from r)",
  "forall r in Replica: client.done => byzantine(r) or sent(Ok from r)",
  "len(voters) < 4",
  "client.done => exists r in Replica: sent(Ok from r) and correct(r)",
])("records nothing for the invariant `%s`", (formula) => {
  expect(isRecorded(voting(decide("voters = Replica"), safe(formula)))).toBe(false);
});

it("says how `sent` is read", () => {
  const text = voting(decide("not sent(Veto)"), `${backed}\nlemma L: client.done => sent(Ok)`);
  expect(modelIn(text).byzantine!.remarks).toEqual([
    "states record forged Veto for the `sent` on line 13",
    "lemmas count forgeable messages as sent",
  ]);
});

it("warns of `sent` across a partition that the action only stores", () => {
  const text = voting("action look when sent(Ok) { flag := partitioned() }", "fault partition");
  expect(modelIn(text).warnings).toMatchObject([{ rule: "sent-and-fault" }]);
});

it("lets a scenario name a forging step", () => {
  const { runs } = modelIn(voting(decide("not sent(Veto)"), "run vetoed { forgeVeto(r1) }"));
  expect(runs[0]!.steps).toMatchObject([{ target: { actions: [{ isForgery: true }] } }]);
});

it("warns only if there are too many forgeries to record", async () => {
  const text = (query: string) => voting(decide(`not sent(${query})`), "terminal when True");
  expect(modelIn(text("Note { n: 1 }")).warnings).toMatchObject([{ rule: "silence-not-checked" }]);
  expect([modelIn(text("Note")).warnings, await warningsIn(text("Note"))]).toEqual([[], []]);
});

it.each([
  ["certified(n)", "n", "holds"],
  ["certified(n)", "1 - n", "violated"],
  ["True", "n", "violated"],
])("a message that is sent when %s, with %s, stands for a certificate: %s", async (guard, field, expected) => {
  const text = `model M
    message Vote { n: 0..1 } from Voter to Node
    message Go { n: 0..1 } from Node to Node
    network set
    process Voter as v { }
    process Node as p[1..2] {
      durable done: Bool = False
      action go(n in 0..1) when ${guard} { broadcast Go { n: ${field} } }
      on Go when certified(msg.n) { done := True }
    }
    define certified(n: 0..1) = sent(Vote { n: n })
    fault byzantine { of: Voter }
    terminal when True
    fair weak Node.on Go
    property P: sent(Go) ⇝ exists p in Node: p.done`;
  expect(await outcomeOf(text)).toBe(expected);
  const uninformed = text.replace("on Go when certified(msg.n)", "action see(n in 0..1) when certified(n)");
  expect(await outcomeOf(uninformed.replace("Node.on Go", "Node.see"))).toBe("violated");
});

it.each([
  [3, ends, "deadlock"],
  [2, ends, "holds"],
  [3, "terminal when True\nfair weak round\nproperty P: eventually client.done", "violated"],
  [2, "terminal when True\nfair weak round\nproperty P: eventually client.done", "holds"],
])("a round that requires %i votes, with `%s`: %s", async (needed, claims, expected) => {
  const text = `model M
    message Ok from Replica to Client
    network synchronous rounds 1
    process Replica as r[1..3] { on round 0 { send Ok to client } }
    process Client as client {
      durable done: Bool = False
      on round 1 { require count(r in Replica where inbox(Ok)[r] != None) >= ${needed}; done := True }
    }
    fault byzantine { of: Replica }
    ${claims}`;
  expect(await outcomeOf(text)).toBe(expected);
});

it.each([
  decide("len(voters) >= NEEDED"),
  "durable got: Set<Replica> = {}\non Ok from r { insert r into got; done := len(got) >= NEEDED }",
])("only correct votes end a timelock: %s", async (client) => {
  const polling = `durable timer t: 0..1 = 1\nurgent action poll when not done { flag := not flag }\n${client}`;
  const text = (needed: string) => voting(polling.replace("NEEDED", needed), ends);
  expect([await outcomeOf(text("3")), await outcomeOf(text("2"))]).toEqual(["error", "holds"]);
});

it.each([
  ["on Ok { }", safe("enabled(Client.on Ok)"), "atOnce: 1", true],
  [`on Ok { } ${decide("not enabled(Client.on Ok)")}`, ends, "atOnce: 1", true],
  ["on Ok { }", live("eventually enabled(Client.on Ok)"), "atOnce: 1", true],
  ["on Ok { }", safe("enabled(Client.on Ok)"), "forges: {Veto}", false],
  ["on Ok from r when not byzantine(r) { }", safe("enabled(Client.on Ok)"), "atOnce: 1", false],
])("warns if `enabled` counts a forged delivery: %s, %j, %s", (client, claims, fault, warns) => {
  const rules = modelIn(voting(client, claims, fault)).warnings.map(({ rule }) => rule);
  expect(rules).toEqual(warns ? ["silence-not-checked"] : []);
});

it.each([
  ["action decide { let n: 1..3 = len(voters); require n >= 2; done := True }", "True"],
  ["", "not (sent(Veto) or client.x.value) or not client.done"],
  [decide("(flag or (sent(Note) and (sent(Veto) or x.value)))"), "True"],
  [decide("(exists r in Replica: sent(Veto from r) or x.value)"), "True"],
])("finds the error that silence exposes in `%s` or `%s`", async (client, formula) => {
  expect(await outcomeOf(voting(`durable x: Option<Bool> = None\n${client}`, safe(formula), "who: {r1}"))).toBe(
    "error",
  );
});

it("records nothing for an operation that forging cannot skip", () => {
  const guard = "x != None and exists r in Replica: sent(Note { n: x.value } from r)";
  const { byzantine, warnings } = modelIn(voting(`durable x: Option<0..20> = None\n${decide(guard)}`, ends));
  expect([byzantine!.remarks ?? [], warnings]).toEqual([[], []]);
});

it.each([
  ["", safe("forall r in byzantine(Replica): r.t = Some(1)"), "holds"],
  ["", safe("forall r in correct(Replica): r.t = Some(1)"), "violated"],
  ["urgent action poll { flag := not flag }", safe("True"), "holds"],
])("only the timers of correct processes run: `%s`, %j", async (client, claims, expected) => {
  const text = voting(client, claims).replace("action vote", "durable timer t: 0..1 = 1\naction halt { stop t }\n$&");
  expect(await outcomeOf(text)).toBe(expected);
});

it.each([
  "property P: initially(not sent(Ok))",
  "property P: initially(not enabled(client.decide))",
  "refines Count with { n = len(voters) }\nmodel Count\nstate n: 0..3 = 0\naction add when n < 3 { n += 1 }",
])("nothing is forged at the start for %j", async (claim) => {
  expect(await outcomeOf(voting(decide("sent(Ok)"), `terminal when True\n${claim}`))).toBe("holds");
});

silenceTests(standardSample);
