/** Tests the view data of results: every outcome of a message, every kind of result, and queries about a run. */
import { describe, expect, test } from "vitest";
import { standalone } from "../../../../src/output/view/index.ts";
import { brief, resultOf } from "./runs.ts";

const pair = (network: string, steps: string) => `model Pair
message M { n: 1..2 } from A to B
network ${network}
process A as a { action say(n in 1..2) { send M { n: n } to b } }
process B as b {
  durable got: 0..2 = 0
  on M { got := msg.n }
}
run story { ${steps} }`;

async function scenario(text: string, files = {}) {
  const run = (await resultOf(`${text}\nterminal when True`, { maxStates: 1 }, files)).runs.at(-1)!;
  expect(run.data.remarks).toEqual([]);
  return run;
}

describe("messages", () => {
  test.each([
    [
      "unordered capacity 2 overflow drop",
      "a.say(1); a.say(2); a.say(2); deliver M { n: 2 }; deliver M",
      ["M{n: 1} 1–5 sent received late", "M{n: 2} 2–4 sent received", "M{n: 2} 3–3 sent dropped"],
    ],
    [
      "fifo capacity 3\nfault duplication { total: 1 }",
      "a.say(1); a.say(2); duplicate M { n: 1 }; deliver M; deliver M; deliver M",
      ["M{n: 1} 1–4 sent received", "M{n: 2} 2–6 sent received", "M{n: 1} 3–5 doubled received"],
    ],
    [
      "fifo capacity 3\nfault loss",
      "a.say(1); a.say(2); a.say(1); lose M { n: 1 }; deliver M { n: 1 }",
      ["M{n: 1} 1–5 sent received", "M{n: 2} 2– sent in flight", "M{n: 1} 3–4 sent lost"],
    ],
    ["set", "a.say(1); deliver M; deliver M", ["M{n: 1} 1–2 sent received", "M{n: 1} 2–3 kept received"]],
    ["fifo capacity 0", "a.say(1)", ["M{n: 1} 1–1 sent received"]],
    ["set\nfault byzantine { of: A, atOnce: 1 }", "forge M { n: 2 } from a to b", ["M{n: 2} 1–1 forged received"]],
  ])("on %s: %s", async (network, steps, expected) => {
    expect((await scenario(pair(network, steps))).data.messages.map(brief)).toEqual(expected);
  });

  const rounds = `model Rounds
message M { n: 1..2 } from A to B
network synchronous rounds 1
process A as a { on round 0 { send M { n: 1 } to b } }
process B as b { durable got: Bool = False
  on round 1 { got := inbox(M)[a] = Some({ n: 2 }) } }
terminal when True
`;
  test("of a round arrive in the next unless the receiver is down, and Byzantine messages are shown as forged", async () => {
    const { data } = await scenario(`${rounds}run story { round; round }`);
    expect(data.messages.map(brief)).toEqual(["M{n: 1} 1–2 sent received"]);
    expect(data.steps.map(({ places }) => places[0]?.first)).toEqual([undefined, 4, 6]);
    const down = await scenario(`${rounds}fault crash { total: 1 }\nrun story { round; crash b; round }`);
    expect(down.data.messages.map(brief)).toEqual(["M{n: 1} 1–3 sent lost"]);
    const lie = await resultOf(`${rounds}fault byzantine { of: A, atOnce: 1 }\ninvariant Never: ¬b.got`);
    expect(lie.data.runs[0]!.messages.map(brief)).toEqual(["M{n: 2} 2–2 forged received"]);
  });
});

test("each fault has its own kind of step", async () => {
  const faults =
    "set\nfault crash { total: 1 }\nfair weak restart\nfault pause { total: 1 }\nfault partition { total: 1 }";
  const { steps } = (await scenario(pair(faults, "crash b; restart b; pause a; resume a; partition {b}; heal"))).data;
  expect(steps.map(({ kind }) => kind).join(" ")).toBe("start crash restart pause resume partition heal");
  expect(steps[5]!.sides).toEqual([["a"], ["b"]]);
  expect(steps[1]!.state.groups).toEqual([{ owner: "b", values: [{ name: "got", value: "0" }, { name: "down" }] }]);
});

const counter = `model Counter
process P as p[1..2] {
  durable n: 0..2 = 0
  procedure one() { n += 1 }
  procedure two() { n := 2 }
  action count when n < 2 { pick far in Bool { if far { two() } else { one() } } }
}
`;

test("a step lists the lines of the procedures that it ran, in the files that declare them", async () => {
  const text = 'use "base.spec"\nmodel More from Counter\nrun story { p1.count with { far: True } }';
  const { data, files } = await resultOf(text, {}, { "base.spec": counter });
  expect(data.runs.at(-1)!.steps[1]!.places.map(({ path, first }) => `${path}:${first}`)).toEqual([
    "base.spec:6",
    "base.spec:5",
  ]);
  expect(files).toEqual({ "m.spec": text, "base.spec": counter });
});

test("a run provides formula values, alternative steps and watched expressions", async () => {
  const result = await resultOf(`${counter}invariant Left: ∃ q ∈ P: q.n < 2`);
  const { data, watch, alternatives } = result.runs[0]!;
  expect(
    data.steps.map(
      ({ formula }) => `${formula?.holds} ${formula?.values.map(({ name, value }) => `${name}=${value}`)}`,
    ),
  ).toEqual(["true p1.n=0,p2.n=0", "true p1.n=2,p2.n=0", "false p1.n=2,p2.n=2"]);
  expect(alternatives(1)).toMatchObject({
    instead: ["p2 count far = False"],
    blocked: [{ processes: ["p1"], values: ["p1.n = 2"] }],
  });
  expect(standalone([result]).results[0]!.runs[0]!.steps[1]!.alternatives).toEqual(alternatives(1));
  const texts = [
    "{ q for q in P where q.n > 0 }",
    "(p1.n, old(p1.n))",
    "2 div p1.n",
    "(p1.n)",
    "enabled(p1.count)",
    "p1.m",
    "p1.m",
    "n",
    "p1.n +",
    "",
    "(1",
    "p1.n == 1",
    "1 2",
    "1 invariant X: True",
    "1\nmodel Other",
    "p1.n + True",
    "always p1.n = 0",
    "old(old(p1.n))",
    "self",
    "{}",
    "None",
  ];
  const answers = texts
    .map(watch)
    .map((one) => ("values" in one ? one.values : [one.error.message, one.error.hint ?? []].flat()).join(" | "));
  expect(answers).toMatchInlineSnapshot(`
    [
      "{} | {p1} | {p1, p2}",
      "– | (2, 0) | (2, 2)",
      "– | 1 | 1",
      "0 | 2 | 2",
      "True | False | False",
      "P has no field \`m\`; expected n",
      "P has no field \`m\`; expected n",
      "\`n\` is not declared | \`n\` is a field of P; write \`p.n\`, where p is a process of that type",
      "the expression is incomplete",
      "the expression is incomplete",
      "unclosed \`(\`; expected \`)\`",
      "unsupported symbol \`==\`; found \`==\` | \`=\` is equality, \`:=\` is assignment",
      "unexpected \`2\` after the expression",
      "unexpected \`invariant X: True\` after the expression",
      "unexpected \`model Other\` after the expression",
      "an operand of \`+\` has the wrong type; expected an integer; found Bool: \`True\`",
      "\`always\` is a temporal operator and cannot be used in a state formula | use it in a \`property\` or an \`axiom\`",
      "– | 0 | 2",
      "\`self\` can be used only inside a process",
      "{} | {} | {}",
      "None | None | None",
    ]
  `);
});

const ends = `${counter}terminal when True\n`;
test.each([
  [counter, "bad", "deadlock", "values hint"],
  [`${ends}reachable Far: ∃ q ∈ P: q.n > 2`, "bad", "reachable Far not reached", "wanted"],
  [`${ends}step invariant Slow: ∀ q ∈ P: q.n ≤ old(q.n) + 1`, "bad", "step invariant Slow violated", "why"],
  [`${ends}property Ends: ∀ q ∈ P: eventually q.n ≠ 0`, "bad", "property Ends violated", "why loop hint"],
  [`${ends}possible Idle: always ∀ q ∈ P: q.n = 0`, "good", "possible Idle is satisfied by this behaviour", "loop"],
  [
    `${ends}possible Far: eventually ∃ q ∈ P: q.n > 2`,
    "bad",
    "possible Far is not satisfied by any fair behaviour",
    "wanted",
  ],
  [ends.replace("n < 2", "True"), "bad", "model error (range)", "why values"],
  [`${ends}run story { p1.count; expect p1.n = 1 }`, "bad", "run story failed", "why expected found"],
  [
    `model One\nstate x: 0..2 = 0\naction rise when x < 2 { x += 1 }\n${ends}refines One with { x = max({ q.n for q in P }) }`,
    "bad",
    "refinement One violated",
    "image change near",
  ],
])("result %#", async (text, tone, title, labels) => {
  const { data } = await resultOf(text);
  const [run] = data.runs;
  expect([data.tone, run?.title, run?.remarks.map(({ label }) => label).join(" ")]).toEqual([tone, title, labels]);
});

test("`correct(p)` is not negated in the explanation", async () => {
  const { data } = await resultOf(
    `${ends}fault byzantine { atOnce: 1 }\ninvariant Idle: ∀ q ∈ P: correct(q) → q.n = 0`,
  );
  expect(data.runs[0]!.remarks[0]!.lines[0]).toMatch(/^correct\(p1\) ∧ p1.n ≠ 0/);
});

test("a failed scenario ends in a state in which its expectation is false", async () => {
  const { runs } = await resultOf(`${ends}run story { p1.count; expect p1.n = 1 }`);
  expect(runs[0]!.watch("p1.n")).toEqual({ values: ["0", "2"] });
});

test("a passing result counts the steps of each action, and an undecided one is never shown as passing", async () => {
  const text = `${ends}invariant Small: ∀ q ∈ P: q.n ≤ 2\ncheck default {} expect holds, states 9`;
  const { data } = await resultOf(text, { profile: true, coverage: true, compares: true });
  expect(data).toMatchObject({
    tone: "good",
    actions: [{ name: "P.count", place: { first: 6 }, steps: 24, newStates: 8 }],
  });
  expect(data.asked.map(({ answer }) => answer)).toEqual([
    "not checked: cannot be false at these sizes",
    "in every state",
    "in every state",
  ]);
  const cut = (await resultOf(text, { maxStates: 2 })).data;
  expect([cut, ...cut.asked].map(({ tone }) => tone)).toEqual(Array(4).fill("open"));
  expect((await resultOf(text.replace("9", "8"))).data.tone).toBe("bad");
});

test("the bounds are listed when steps are cut", async () => {
  const { data } = await resultOf("model M\nstate x: 0..5 = 0\naction up bound x < 2 { x += 1 }\nconstraint x < 4");
  expect(data.bounds?.map(({ text, place }) => `${place.first} ${text}`)).toEqual([
    "3 up: x < 2",
    "4 constraint x < 4",
  ]);
});

test("a watched expression does not enumerate many wide ranges, which would take gigabytes", async () => {
  const { runs } = await resultOf("model M\nstate x: 0..1 = 1\ninvariant Zero: x = 0");
  const names = Array.from({ length: 600 }, (_, at) => `n${at}`).join(", ");
  expect(runs[0]!.watch(`exists ${names} in 0..1000000: x = 1`)).toEqual({ values: ["True"] });
});
