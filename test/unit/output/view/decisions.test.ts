/** Tests what the web UI says about why a step was allowed, and which branches it took. */
import { expect, test } from "vitest";
import { standalone } from "../../../../src/output/view/index.ts";
import { resultOf } from "./runs.ts";

/** Returns a line for each decision of a step of the counterexample, without locations. */
async function decisions(text: string, step: number): Promise<readonly string[]> {
  const { runs } = await resultOf(`model M\nterminal when True\n${text}`);
  return runs[0]!
    .decisions(step)
    .map(({ label, lines }) => `${label} ${lines.join(" | ").replace(/ +\(line \d+\)/, "")}`);
}

const reports = `message Report { version: 0..1 } from B to A
  process B as b { durable told: Bool = False action tell when not told { told := True; send Report { version: 1 } to a } }
  process A as a {
    durable version: 0..1 = 0
    durable reported: 0..1 = 0
    durable done: Bool = False
    define mayFinish = version > 0 and reported = version
    on Report { if msg.version > reported { reported := msg.version } }
    action raise when reported > version { version += 1 }
    action finish when mayFinish { done := True }
  }
  invariant Unfinished: not a.done`;

test("splits a guard into the conjuncts of its definition, each with the steps that wrote its values", async () => {
  expect(await decisions(reports, 4)).toEqual([
    "guard version > 0 | a.version = 1 | step 3 wrote a.version",
    "guard reported = version | a.reported = 1 | a.version = 1 | step 3 wrote a.version | step 2 wrote a.reported",
  ]);
});

test("names the sender's step, and does not count a write that follows the condition", async () => {
  expect(await decisions(reports, 2)).toEqual([
    "on step 1 sent Report{version: 1}",
    "if msg.version > reported is true | 1 > a.reported | a.reported = 0 | initial value: a.reported",
  ]);
});

test("follows the picks, locals and earlier writes of a task's step", async () => {
  const text = `state jobs: Set<1..3> = {}
    state last: Option<1..3> = None
    process W as w { task work {
      step fill { jobs := {1, 2, 3} }
      step take {
        let before = len(jobs)
        pick j in jobs where j > 2
        remove j from jobs
        if before < 3 { last := None } else if len(jobs) = 2 { last := Some(j) }
        match last { Some(k) { } None { } }
      }
    } }
    invariant Idle: last = None`;
  expect(await decisions(text, 1)).toEqual([]);
  expect(await decisions(text, 2)).toEqual([
    "pick j = 3, from jobs | jobs = {1, 2, 3} | step 1 wrote jobs",
    "pick j > 2 | 3 > 2",
    "if before < 3 is false | 3 ≥ 3",
    "let before = len(jobs), which is 3 | jobs = {1, 2, 3} | step 1 wrote jobs",
    "if len(jobs) = 2 is true | jobs = {1, 2} | step 2 wrote jobs",
    "match last is Some(3) | step 2 wrote last",
  ]);
});

/** A model whose step 2 runs `body`, after step 1 has set `x` to 2. */
const second = (body: string) => `state x: 0..3 = 0
  state z: 0..9 = 0
  state phase: 0..2 = 0
  define double = 2 * x
  define some = Some(x)
  define less(n: 0..3) = if n > 0 then n - 1 else 0
  procedure set(n: 0..9) { if n > 2 { z := n } }
  action one when phase = 0 { x := 2; phase := 1 }
  action two when phase = 1 { ${body}; phase := 2 }
  invariant Early: phase < 2`;

const x = "x = 2 | step 1 wrote x";

test.each([
  [
    "a write of an equal value before the condition",
    "x := 2; if x > 1 { z := 1 }",
    ["if x > 1 is true | x = 2 | step 2 wrote x (the same value as in step 1)"],
  ],
  ["a write of an equal value after the condition", "if x > 1 { z := 1 }; x := 2", [`if x > 1 is true | ${x}`]],
  [
    "a local that was read before a write",
    "let was = x; x := 3; if was < x { z := 1 }",
    ["if was < x is true | 2 < x | x = 3 | step 2 wrote x", "let was = x, which is 2 | step 1 wrote x"],
  ],
  [
    "only the locals that decide",
    "let a = x > 1; let b = z > 1; if a or b { z := 1 }",
    ["if a or b is true", `let a = x > 1, which is true | ${x}`],
  ],
  [
    "a variable local",
    "var n = x; n += 1; if n > 2 { z := 1 }",
    ["if n > 2 is true | 3 > 2", "let n += 1, which is 3", "let n = x, which is 2 | step 1 wrote x"],
  ],
  ["an argument of a procedure", "set(x + 1)", ["if n > 2 is true | 3 > 2", `let n = x + 1, which is 3 | ${x}`]],
  ["a definition", "if double > 3 { z := 1 }", [`if double > 3 is true | double = 4 | ${x}`]],
  ["an `if` expression", "z := if x > 1 then 1 else 2", [`if x > 1 is true | ${x}`]],
  ["an `if` expression in a local", "let y = if x > 1 then 1 else 2; z := y", [`if x > 1 is true | ${x}`]],
  [
    "an `if` expression in a local that decides, once",
    "let y = if x > 1 then 1 else 2; if y = 1 { z := y }",
    ["if y = 1 is true | 1 = 1", `let y = if x > 1 then 1 else 2, which is 1 | ${x}`],
  ],
  [
    "nested calls of a definition",
    "z := less(less(x))",
    [
      "if n > 0 is true | 2 > 0",
      "let n = x, which is 2 | step 1 wrote x",
      "if n > 0 is true | 1 > 0",
      `let n = less(x), which is 1 | ${x}`,
    ],
  ],
  [
    "a `match` expression",
    "z := match some { Some(k): if k > 1 then k else 0, None: 0 }",
    [`match some is Some(2) | ${x}`, "if k > 1 is true | 2 > 1"],
  ],
  ["the filter of a loop", "for i in 1..3 where i > x { z := i }", [`for i in 1..3 where i > x, which is {3} | ${x}`]],
  [
    "a loop with two names",
    "for i, j in 1..x where i > j { z := i }",
    [`for i, j in 1..x where i > j, which is {(2, 1)} | ${x}`],
  ],
  [
    "a loop with a pattern",
    "for (i, j) in {(x, 1)} { if i > j { z := i } }",
    [`for (i, j) in {(x, 1)}, which is {(2, 1)} | ${x}`, "if i > j is true | 2 > 1"],
  ],
])("explains %s", async (_, body, expected) => {
  expect((await decisions(second(body), 2)).slice(1)).toEqual(expected);
});

test("explains a bound, and the argument of a guard's definition", async () => {
  const text = `state n: 0..3 = 0
    define isSmall(k: 0..3) = k >= 0 and k < 3
    action up when isSmall(n) bound n < 2 { n += 1 }
    invariant Low: n < 2`;
  expect(await decisions(text, 2)).toEqual([
    "guard k >= 0 | 1 >= 0",
    "let k = n, which is 1 | step 1 wrote n",
    "guard k < 3 | 1 < 3",
    "bound n < 2 | n = 1 | step 1 wrote n",
  ]);
});

test("explains a step up to its failure", async () => {
  expect(
    await decisions('state n: 0..1 = 0\naction up when n < 5 { if n = 1 { assert n = 0, "zero" } n += 1 }', 2),
  ).toEqual(["guard n < 5 | n = 1 | step 1 wrote n", "if n = 1 is true | step 1 wrote n"]);
});

test("explains the guard of the handler in a handshake", async () => {
  const text = `message Go from A to B
    network fifo capacity 0
    process A as a { action go { send Go to b } }
    process B as b { durable got: 0..1 = 0 on Go when got < 1 { got := 1 } }
    invariant None1: b.got = 0`;
  expect(await decisions(text, 1)).toEqual(["guard b: got < 1 | b.got = 0 | initial value: b.got"]);
});

test("explains each process of a round, with its inbox", async () => {
  const text = `message Hello from Node to Node
    network synchronous rounds 1
    process Node as n[1..2] ordered {
      durable heard: Bool = False
      on round 0 when index(self) = 1 { broadcast Hello }
      on round 1 { if exists p in Node: p != self and inbox(Hello)[p] != None { heard := True } }
    }
    invariant Deaf: forall p in Node: not p.heard`;
  expect(await decisions(text, 1)).toEqual([expect.stringContaining("guard n1: index(self) = 1")]);
  expect(await decisions(text, 2)).toEqual([
    expect.stringMatching(/^if n1: .* is false/),
    expect.stringMatching(/^if n2: .* is true .*inbox\(Hello\)\[n1\] != None/),
  ]);
});

test("cuts a long loop short, and says so", async () => {
  const text =
    "state n: 0..99 = 0\naction run when n = 0 { for i in 1..99 { if i > n { n := i } } }\ninvariant Zero: n = 0";
  const lines = await decisions(text, 1);
  expect([lines.length, lines.at(-1)]).toEqual([41, "… the later branches of this step are not shown"]);
});

test("a saved page has the same answers", async () => {
  const result = await resultOf(`model M\nterminal when True\n${reports}`);
  const { decisions } = standalone([result]).results[0]!.runs[0]!.steps[4]!;
  expect(decisions).toEqual(result.runs[0]!.decisions(4));
  expect(decisions![1]!.links!.map(({ step }) => step)).toEqual([3, 2]);
});
