/** Tests how the parameters of theories are set, checked against their assumptions, and named in verdicts. */
import { expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

const files = {
  "terms.spec": `theory Terms
    param MaxTerm: 0..9 = 2
    param Unused = 1
    param start = { term: 0 }
    assume MaxTerm > 0
    type Term = 0..MaxTerm
    type Vote = Blank | For(term: Term)
    define isLast(x: Int) = x = MaxTerm`,
  "epochs.spec": `use "terms.spec"
    theory Epochs type Epoch = Term
    theory Limit param Most = 3 assume Most < 9 state level: 0..9 axiom Low: level <= Most
    theory Cells param Size = 1 assume Size < 4
    object Cell { state held: 0..Size = Size op get(): 0..3 { return held } }`,
};

function sessionWith(body: string) {
  const session = createSession(200);
  for (const [path, text] of Object.entries(files)) session.files.set(path, text);
  session.files.set("m.spec", `use "epochs.spec"\nmodel M\nterminal when True\n${body}`);
  return session;
}

const run = (body: string, settings: string) =>
  sessionWith(body).run([
    "m.spec",
    "--model",
    "M",
    ...settings.split(" ").flatMap((one) => (one ? ["--set", one] : [])),
  ]);

const below4 = "state x: Epoch in Epoch action rest { } fair weak rest invariant I: x < 4";
const reader = `history ops: Cell by C invariant I: linearizable(ops)
  process C as c { action get { invoke ops.get(); respond ops with 1 } }`;

it.each([
  [below4, "", 0, "within    MaxTerm=2"],
  [below4, "MaxTerm=3", 0, "within    MaxTerm=3"],
  [below4, "MaxTerm=4", 12, ""],
  [below4, "Terms.MaxTerm=4", 12, ""],
  [`${below4} check default { Terms.MaxTerm = 1 } expect holds`, "MaxTerm=3", 0, "within    MaxTerm=3"],
  [
    `${below4} param Q = MaxTerm + 1 param N = 2 check default { MaxTerm = N + 1 } expect holds`,
    "",
    0,
    "Q=4, N=2, MaxTerm=3",
  ],
  [`${below4} param MaxTerm = 2`, "MaxTerm=4", 12, ""],
  [`${below4} param MaxTerm = Terms.MaxTerm`, "MaxTerm=4", 12, ""],
  [`${below4} param MaxTerm = 2`, "Terms.MaxTerm=1 MaxTerm=4", 0, "within    MaxTerm=4, Terms.MaxTerm=1"],
  [`${below4} param MaxTerm = 5`, "", 150, "error[hidden-parameter]"],
  [`${below4} define MaxTerm = 5`, "", 0, "within    Terms.MaxTerm=2"],
  ["param N = 1 state x: Term = start.term invariant I: x = 0", "start={term:N}", 12, ""],
  ["state x: 0..9 = 3 satisfies Limit with { level = x }", "", 0, "within    Most=3"],
  ["state x: 0..9 = 3 param Most = 3 satisfies Limit with { level = x }", "Most=2", 12, ""],
  ["state v: Vote in Vote refines A with { w = v } model A state w: Vote in Vote", "MaxTerm=4", 0, "6 states"],
  [`${below4} refines A with { y = x } model A param MaxTerm = 2 state y: 0..9 in 0..MaxTerm`, "MaxTerm=3", 0, ""],
  [
    `${below4} refines A with { y = x } model A param MaxTerm = 5 state y: 0..9 in 0..MaxTerm`,
    "",
    150,
    "[hidden-parameter]",
  ],
  [
    "network set message A { MaxTerm: 0..9 } process P as p { action a { send A { MaxTerm } to p } on A { } }",
    "MaxTerm=3",
    0,
    "within    MaxTerm=3",
  ],
  [reader, "", 0, "within    Size=1"],
  [reader, "Size=2", 12, ""],
])("%s, with the settings `%s`, exits with %i %s", async (body, settings, expected, message) => {
  const { code, text } = await run(body, settings);
  expect(code, text).toBe(expected);
  expect(text).toContain(message);
});

it.each([
  [below4, "MaxTerm=0", "the assumption `MaxTerm > 0` is false"],
  [below4, "MaxTerm=10", "cannot be 10"],
  [below4, "MaxTerm=True", "must be an integer"],
  [below4, "MaxTerm=MaxTerm+1", "depends on itself"],
  [below4, "Unused=2", "unknown parameter `Unused`"],
  [below4, "Terms.MaxTerms=2", "did you mean `Terms.MaxTerm`"],
  ["state x: 0..9 = 3 satisfies Limit with { level = x }", "Most=9", "`Most < 9` is false"],
  ["theory Broken param K = 0 assume K > 0", "", "`K > 0` is false"],
  [reader, "Size=4", "`Size < 4` is false"],
])("%s, with the settings `%s`, is refused", async (body, settings, message) => {
  const { code, text } = await run(body, settings);
  expect(message.endsWith("is false") ? [10] : [150, 151], text).toContain(code);
  expect(text).toContain(message);
});

it("gives each configuration its own imported types", async () => {
  const { code, text } = await sessionWith(`state x: Vote in Vote param K = 0 invariant I: K < MaxTerm
    check default { } expect holds, states 4
    check larger { MaxTerm = 5 } expect holds, states 7
    check each for MaxTerm in 0..3, K in Term where not isLast(K) { } expect holds`).run(["m.spec", "--all"]);
  expect(code, text).toBe(0);
  expect(text).toMatch(/each.*\b6\b/);
});

it("refuses a family whose set depends on an imported parameter that comes later", async () => {
  const session = sessionWith("param K = 0 check each for K in Term, MaxTerm in 1..3 { } expect holds");
  expect((await session.run(["m.spec", "--all"])).text).toContain("put `MaxTerm` before `K`");
});

it("takes an imported parameter from a log's header, or raises it if it is only a bound", async () => {
  const conform = async (guard: string, constants: object, ...flags: string[]) => {
    const session = sessionWith(`process P as p { durable term: Epoch = 0 action elect ${guard} { term += 1 } }`);
    const events = [1, 2, 3, 4].map((term) => ({ node: "p", i: term, action: "elect", set: { term } }));
    const logged = { variables: ["term"], args: false, msg: false, pre: false, faults: true };
    const lines = [
      { trace: "lockstep/1", model: "M", constants, nodes: ["p"], logged, order: ["lines"] },
      ...events,
      { end: { p: 4 } },
    ];
    session.files.set("log.jsonl", lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
    return session.run(["conform", "m.spec", "log.jsonl", ...flags]);
  };
  const bounded = await conform("bound term < MaxTerm", {}, "--grow", "MaxTerm");
  expect(bounded.code, bounded.text).toBe(0);
  for (const guard of ["when not isLast(term)", "when term < Terms.MaxTerm"]) {
    expect(await conform(guard, {})).toMatchObject({ code: 12 });
    expect(await conform(guard, { MaxTerm: 4 })).toMatchObject({ code: 0 });
    expect(await conform(guard, {}, "--set", "MaxTerm=4")).toMatchObject({ code: 0 });
  }
});
