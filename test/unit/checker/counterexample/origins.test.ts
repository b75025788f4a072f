/** Tests that a counterexample names the steps that wrote its values, and the forgeries that it relies on. */
import { describe, expect, test } from "vitest";
import { explainFinding, type Finding, lastState } from "../../../../src/checker/counterexample/index.ts";
import { briefExplanation, causeJson, remarksOf } from "../../../../src/output/report/index.ts";
import { liveFinding } from "../../../../src/output/view/run/counterexamples.ts";
import { mermaid } from "../../../../src/output/view/run/index.ts";
import { machineOf, walk } from "./fixtures.ts";

/** Explains the step that fails after `steps`, or else the first property. A temporal one stutters at the end. */
function explained(text: string, steps = "") {
  const machine = machineOf(text);
  const trace = walk(machine, ...steps.split(" ").filter(Boolean));
  const [[failed], [property], [temporal]] = [
    machine.expand(lastState(trace)).failures,
    machine.model.properties,
    machine.model.behaviours.properties,
  ];
  const result = property && machine.property(property, lastState(trace));
  const error = failed ?? (result && "failure" in result ? result : undefined);
  const finding: Finding = error
    ? { kind: "error", ...error, trace }
    : property
      ? { kind: "violated", property, trace }
      : { kind: "liveness", property: temporal!, trace: { ...trace, loop: trace.steps.length } };
  const explanation = explainFinding(finding, machine);
  return {
    explanation,
    remarks: remarksOf(explanation, "test.spec"),
    run: () => liveFinding(finding, machine, true).data,
  };
}

describe("last writes", () => {
  const store = (claim: string): string => `model Store
type Pair = { a: 0..3, b: 0..3 }
state m: Map<1..2, Pair> = { k: { a: 0, b: 0 } for k in 1..2 }
state log: Seq<0..3, 9> = []
state best: Option<Pair> = None
process P as p[1..2] ordered {
  volatile v: 0..3 = 0
  action set { v := 1 }
}
fault crash
fault restart
action a(k in 1..2) { m[k].a := 1 }
action b(k in 1..2) { m[k].b := 2 }
action copy { m[1] := m[1] with { b: 3 } }
action push { append 1 to log }
action open { best := Some({ a: 1, b: 0 }) }
action edit when best != None { best := Some(best.value with { b: 1 }) }
define values = { p: p.v for p in P }
define small(n: 0..3) = n < 1
${claim}`;

  test.each([
    ["invariant I: m[1].a = 0", "a(1) a(2) b(1) copy", "step 1 wrote m[1].a"],
    ["invariant I: m[1] = m[2]", "a(1) b(1)", "step 2 wrote m[1]; initial value: m[2]"],
    ["invariant I: m[1].a = 0", "a(1) push a(1) push", "step 3 wrote m[1].a (the same value as in step 1)"],
    ["invariant I: log[1] = 0", "push push", "step 1 wrote log[1]"],
    ["invariant I: best.value.a = 0", "open edit", "step 1 wrote best.value.a"],
    ["invariant I: best = None or best.value.a = 0", "open", "step 1 wrote best"],
    ["invariant I: best = None or best.value.a = 0", "open edit", "step 2 wrote best; step 1 wrote best.value.a"],
    ["invariant I: values[p1] = 0", "p1.set p2.set", "step 1 wrote p1.v"],
    ["invariant I: small(p2.v)", "p2.set push", "step 1 wrote p2.v"],
    ["invariant I: count(p in P where p.v = 1) < 2", "p1.set p2.set", "step 2 wrote p2.v; step 1 wrote p1.v"],
    ["invariant I: p1.v = 1", "p1.set p1.crash push", "step 2 (crash) wrote p1.v"],
    ["step invariant I: len(log) = len(old(log))", "push a(1) push", "step 3 wrote log; step 1 wrote old(log)"],
    [
      'action fail { m[2].a := 3; assert log = [] or m[2].a = 0, "no" }',
      "push p1.set",
      "step 3 wrote m; step 1 wrote log",
    ],
    ["action fail when log[2] = 0 { log := [] }", "push a(1)", "step 1 wrote log"],
    ["invariant I: log[2] = 0", "push a(1)", "step 1 wrote log"],
    ["property L: always eventually p1.v = 0", "p1.set push", "step 1 wrote p1.v"],
    ["property L: eventually large[p1]\ndefine large = { p: p.v > 1 for p in P }", "push p1.set", "step 2 wrote p1.v"],
  ])("%s after %s", (claim, steps, expected) => {
    const { remarks } = explained(store(claim), steps);
    expect(remarks.flatMap(({ link, text }) => (link ? text : [])).join("; ")).toBe(expected);
  });

  test.each([
    ["log != [] => forall n in toSet(log): n < 3 => n = 2", ["log != []", "1 ≠ 2"]],
    ["log != [] => small(log[1])", ["log != []", "1 ≥ 1"]],
    ["forall p, q in P: p.v = q.v => p = q", ["p1.v = p2.v"]],
  ])("a conclusion is stated if its values come from the state: %s", (claim, facts) => {
    expect(explained(store(`invariant I: ${claim}`), "push").explanation.reason?.facts).toEqual(facts);
  });

  test.each([
    ["3 not in s", "step 1 wrote 3 ∈ s"],
    ["not (3 in s)", "step 1 wrote 3 ∈ s"],
    ["2 in s", "step 2 wrote s"],
  ])("follow a member of a set: %s", (claim, expected) => {
    const text = `model M state s: Set<1..3> = {} action add(n in 1..3) { insert n into s } invariant I: ${claim}`;
    expect(explained(text, "add(3) add(1)").remarks.flatMap(({ link, text }) => (link ? text : []))).toEqual([
      expected,
    ]);
  });

  test("are in JSON, and link to their steps", () => {
    const { explanation, run } = explained(store("invariant I: p1.v = 0"), "push p1.set push");
    expect(causeJson(explanation)).toMatchObject({ why: [{ writes: [{ name: "p1.v", step: 2 }] }] });
    expect(run().remarks[0]!.links).toEqual([{ line: "step 2 wrote p1.v", text: "step 2", step: 2 }]);
  });

  test("a constant reason is only in the full trace and in JSON", () => {
    const { explanation, remarks } = explained(store("property L: p1.v = 1 leadsto False"), "p1.set");
    expect(remarks.map(({ text }) => text).join()).not.toContain("False");
    expect(
      remarksOf(explanation, "test.spec", true)
        .map(({ text }) => text)
        .join(),
    ).toContain("forever: ¬(False)");
    expect(causeJson(explanation)).toMatchObject({ why: [{ facts: ["p1.v = 1"] }, { facts: ["¬(False)"] }] });
  });
});

describe("counted forgeries", () => {
  const voting = (action: string, claim = "n2.done = 0"): string => `model Voting
message Vote { value: 1..2 } from Node to Node
network set
define votes(v: 1..2) = count(q in Node where sent(Vote { value: v } from q))
define voted(q: Node) = sent(Vote { value: 1 } from q)
define faulty(q: Node) = not correct(q)
process Node as n[0..3] ordered {
  durable done: 0..4 = 0
  action vote { broadcast Vote { value: 1 } }
  action go${action}
}
fault byzantine { who: {n0, n1} }
invariant I: ${claim}`;
  const guarded = (guard: string): string => ` when ${guard} { done := 1 }`;
  const [first, second] = ["Vote{value: 1} from n0", "Vote{value: 1} from n1"];

  test.each([
    [guarded("votes(1) >= 1"), "n3.vote n2.go", []],
    [guarded("votes(1) >= 2"), "n3.vote n2.go", [first]],
    [guarded("votes(1) >= 3"), "n3.vote n2.go", [first, second]],
    [guarded("votes(2) >= 3 or votes(1) >= 2"), "n3.vote n2.go", [first]],
    [guarded("sent(Vote to self)"), "n2.go", ["Vote from n0 to n2"]],
    [guarded("sent(Vote from n1) and sent(Vote { value: 1 } from n1)"), "n2.go", [second]],
    [guarded("count(q in Node where byzantine(q) or sent(Vote { value: 1 } from q)) >= 2"), "n3.vote n2.go", [first]],
    [guarded("count(q in Node where faulty(q) or voted(q)) >= 2"), "n3.vote n2.go", [first]],
    [guarded("byzantine(n1) or (voted(n1) and done = 0)"), "n2.go", [second]],
    [guarded("byzantine(n1) or (voted(n1) and done = 1)"), "n2.go", []],
    [guarded("byzantine(n1) or voted(n0)"), "n2.go", []],
    [guarded("forall q in {n1, n3}: correct(q) => sent(Vote { value: 1 } from q)"), "n3.vote n2.go", [second]],
    ["(q in { q for q in Node where sent(Vote { value: 1 } from q) }) { done := 1 }", "n2.go(n1)", [second]],
    [' { assert not (sent(Vote { value: 1 } from n0) or exists a, b, c in 0..999: a + b + c < 0), "no" }', "", [first]],
    [" { require votes(1) > 0; done := 1 }", "n2.go", [first]],
    [' { assert votes(1) < 2, "no" }', "", [first, second]],
  ])("go%s after %s", (action, steps, expected) => {
    const { messages } = explained(voting(action), steps).explanation.formattedTrace!.rows.at(-1)!;
    const honest = expected.length > 0 && steps.startsWith("n3.vote") ? ["with honest #1"] : [];
    expect(messages.map(({ text }) => text)).toEqual([...expected.map((text) => `counts forged ${text}`), ...honest]);
  });

  test.each([
    ["votes(1) >= 3", "with honest #1, #2"],
    ["sent(Vote { value: 1 } from n0) and votes(1) >= 2", "with honest #2"],
  ])("come with only the honest messages that %s needs", (guard, expected) => {
    const { rows } = explained(voting(guarded(guard)), "n3.vote n2.vote n2.go").explanation.formattedTrace!;
    expect(rows.at(-1)!.messages.map(({ text }) => text)).toEqual([`counts forged ${first}`, expected]);
  });

  test("names only the recorded forgery that a branch read", () => {
    const machine = machineOf(voting(" { if sent(Vote { value: 1 }) { done := 1 } }"));
    const trace = walk(machine, "forgeVote(n0, 2)", "forgeVote(n1, 1)", "n2.go");
    const explanation = explainFinding({ kind: "violated", property: machine.model.properties[0]!, trace }, machine);
    expect(causeJson(explanation).forged).toEqual([{ step: 3, name: "Vote", text: "Vote{value: 1}", from: "n1" }]);
  });

  test("names those that the formula counts", () => {
    const { remarks } = explained(voting(guarded("True"), "forall v in 1..2: votes(v) < 3"), "n3.vote");
    expect(remarks.slice(1).map(({ text }) => text)).toEqual([
      "step 1 sent Vote{value: 1} from n3",
      `the formula counts forged ${first}`,
      `the formula counts forged ${second}`,
    ]);
  });

  test("are drawn from a marked lane", () => {
    const run = explained(voting(guarded("votes(1) >= 2")), "n3.vote n2.go").run();
    const diagram = mermaid(run, { tone: "bad", verdict: "", notes: [] });
    expect(diagram).toContain("participant p1 as n0 (Byzantine)");
    expect(diagram).toContain("p1->>p3: Vote{value: 1} (forged)");
  });
});

test("a refinement shows its whole mapping, and the step that changes the same variables", () => {
  const mapping = "refines Upper with { m = { k: 0 for k in 1..2 }, x = if done then 1 else 0, done = done }";
  const { explanation, run } = explained(
    `model Lower
state done: Bool = False
action go { done := True }
${mapping}
model Upper
state m: Map<1..2, 0..1> = { k: 0 for k in 1..2 }
state x: 0..2 = 0
state done: Bool = False
action skip { done := True }
action refused when x = 2 { done := True }
action load { x := 2; done := True }`,
    "go",
  );
  expect(explanation.image?.nearest?.action).toBe("load");
  expect(run().formula?.text).toBe(mapping);
});

describe("a run that stops", () => {
  const epochs = (network: string): string => `model Epochs
message Ack { epoch: 0..2 } from A to B
network ${network}
process A as a {
  durable next: 0..3 = 0
  action tell when next < 3 { send Ack { epoch: next } to b; next += 1 }
}
process B as b {
  durable epoch: 0..3 = 0
  action skip when epoch < 3 { epoch := 3 }
  on Ack when msg.epoch = epoch { epoch += 1 }
}
property L: eventually b.epoch = 2`;
  const steps = ["a.tell", "b.on Ack", "a.tell", "a.tell", "b.skip"];

  test.each([
    ["set", [4, 3]],
    ["fifo capacity 3", [3]],
  ])("names the blocked messages of a %s network, and the writes behind a deadlock", (network, sentIn) => {
    const machine = machineOf(epochs(network));
    const explanation = explainFinding({ kind: "deadlock", trace: walk(machine, ...steps) }, machine);
    expect(explanation.unread?.map(({ step }) => step)).toEqual(sentIn);
    expect(remarksOf(explanation, "test.spec").flatMap(({ link, text }) => (link ? text : []))).toEqual([
      "step 5 wrote b.epoch",
      "step 4 wrote a.next",
      expect.stringMatching(/^step \d: a ─Ack.*→ b: msg.epoch = epoch is false$/),
    ]);
  });

  test("does not call a message blocked if it can be received", () => {
    expect(explained(epochs("set"), "a.tell a.tell").explanation.unread).toMatchObject([
      { step: 2, text: "a ─Ack{epoch: 1}→ b" },
    ]);
  });
});

test("a short image keeps what the nearest action reads, and names its last change", () => {
  const { explanation } = explained(
    `model Lower
state x: 0..2 = 0
process P as p[1..2] {
  shared copy: 0..2 = 0
  action guess { copy := 2 }
}
action set { x := 1 }
refines Upper with { chosen = x, other = 0, P.copy = copy }
model Upper
state chosen: 0..2 = 0
state other: 0..2 = 0
process P as p[1..2] {
  shared copy: 0..2 = 0
  action learn { copy := chosen }
}
action decide { chosen := 1 }`,
    "set set p1.guess",
  );
  const remarks = remarksOf(briefExplanation(explanation), "test.spec");
  expect(remarks[0]!.states!.slice(1).map(String)).toEqual(["model,chosen = 1,chosen = 1", "p1,copy = 0,copy = 2"]);
  expect(remarks.at(-1)!.text).toBe("step 1 changed the abstract chosen");
});
