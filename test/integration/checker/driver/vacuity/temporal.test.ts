/** Tests the warnings about temporal formulas that claim less than they appear to, and the ways to avoid them. */
import { describe, expect, it } from "vitest";
import { type Diagnostic, spanText } from "../../../../../src/base/source/index.ts";
import { vacuityOf } from "../../../../../src/checker/counterexample/index.ts";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { verified } from "../../../../fuzz/lowering/verifier.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { examine } from "../../../../unit/checker/driver/vacuity/examine.ts";

/** `x` counts to 2 and never reaches 3. `mode` never changes. */
const counter = (claim: string, limit = "when"): string => `model M
param N = 2
state x: 0..3 = 0
state mode: Bool in {False, True}
action inc ${limit} x < 2 { x += 1 }
define passed = { i for i in 1..3 where i <= x }
define answers(p: Bool, q: Bool) = p => eventually q
terminal when True
${/^(property|possible|reachable|invariant|satisfies|process|define|fair)/.test(claim) ? "" : "property P: "}${claim}`;

const crashing = (total: number): string =>
  `process Node as n[1..2] { }  fault crash { total: ${total} }  property P: forall p in Node: `;

const shown = ({ rule, span }: Diagnostic): string => `${rule}: ${spanText(span!)}`;

/** Asserts the verdict of the only property and the warnings of the search, with both engines. */
async function expectResult(text: string, expected: string, vacuous?: readonly string[]): Promise<void> {
  const model = modelIn(text);
  for (const engine of ["compiled", "interpreter"] as const) {
    const { verdict } = await examine(model, { engine });
    expect(verdict.properties).toMatchObject([{ verdict: expected }]);
    const warnings = vacuityOf(createMachine(model), verdict).warnings.map(shown);
    if (vacuous) expect(warnings).toEqual(vacuous.map((one) => `empty-implication: ${one}`));
  }
}

// `modelIn` lists these errors as warnings, and keeps the parsed meaning.
describe("before the search", () => {
  it.each([
    ["x < 2", "initial-only: x < 2"],
    ["x = 1 => eventually x = 3", "initial-only: x = 1"],
    ["always x >= 0 and x < 2", "initial-only: x < 2"],
    ["eventually always x >= 0 and x < 2", "initial-only: x < 2"],
    ["forall i in passed: eventually x = 3", "initial-only: passed"],
    ["not x = 1 or eventually x = 3", "initial-only: not x = 1"],
    ["x = 1 <=> eventually x = 3", "initial-only: x = 1"],
    ["if x = 1 then eventually x = 3 else True", "initial-only: x = 1"],
    ["x < 2 and always x >= 0", "initial-only: x < 2"],
    ["enabled(inc)", "initial-only: enabled(inc)"],
    ["canReach(x = 1)", "initial-only: canReach(x = 1)"],
    ["possible P: eventually x = 2 and x = 0", "initial-only: x = 0"],
    ["forall i in 1..2: x = i => eventually x = 3", "initial-only: x = i"],
    ["define served = x = 1 => eventually x = 3  property P: served", "initial-only: x = 1"],
    ["always x = 1 => eventually x = 3", "always-scope: always x = 1"],
    ["always x = 0 => always x < 1", "always-scope: always x = 0"],
    ["always (x = 0) => always (x < 1)", "always-scope: always (x = 0)"],
    ["always (x = 1 and mode) => eventually x = 3", "always-scope: always (x = 1 and mode)"],
    ["□ x = 1 ⇔ ◇ x = 3", "always-scope: □ x = 1"],
    ["always x = 1 leadsto x = 3\nfair weak inc", "always-scope: always x = 1"],
    ["always not x = 1 or eventually x = 0", "always-scope: always not x = 1"],
    ["always (x = 1 => always x > 0 and x < 2)", "always-scope: always x > 0"],
    ["always (x = 1 => x < 3 and always x > 0 and x < 2)", "always-scope: always x > 0"],
    ["always (x = 1 => always x = 3 or x = 1)", "always-scope: always x = 3"],
    ["always (x = 1 => eventually x = 2 and x < 2)\nfair weak inc", "always-scope: eventually x = 2"],
  ])("`%s` is ambiguous, and the hint has both meanings", async (claim, expected) => {
    const warnings = modelIn(counter(claim)).warnings;
    expect(warnings.map(shown)).toEqual([expected]);
    await expectResult(counter(claim), "holds");
    const [likely = "", literal = ""] = Array.from(warnings[0]!.hint!.matchAll(/write `(.*?)`/g), ([, code]) => code);
    for (const [code, verdict] of [
      [likely, "violated"],
      [literal, "holds"],
    ] as const) {
      const [, operator, operand = ""] = /^(.*?)\((.*)\)$/.exec(code)!;
      const corrected = counter(claim.replace(claim.includes(operator + operand) ? operator + operand : operand, code));
      expect(modelIn(corrected).warnings).toEqual([]);
      await expectResult(corrected, verdict);
    }
  });

  it.each([
    ["(always x = 1) => x = 3", "x = 3"],
    ["answers(x = 1, x = 3)", "x = 1"],
    ["let waiting = x = 1 in waiting => eventually x = 3", "x = 1"],
    ["satisfies T with { a = x = 1 }\ntheory T\nstate a: Bool\naxiom P: a => always a", "a"],
    ["satisfies T for (i in passed) with { a = x = i }\ntheory T\nstate a: Bool\naxiom P: always a", "passed"],
  ])("`%s` tests only the initial state", (claim, part) => {
    expect(modelIn(counter(claim)).warnings.map(shown)).toEqual([`initial-only: ${part}`]);
  });

  it.each([
    ["always x < 1 and x < 2 => always x < 1", "initial-only", "always (x < 1 and x < 2 => always x < 1)"],
    [`${crashing(1)}always (not up(p)) => eventually up(p)`, "always-scope", "(always (not up(p)))"],
    ["eventually (x = 2 => mode)", "implication-as-goal", "x = 2 leadsto mode"],
    ["forall i in 1..2: eventually (x = i or mode => x = 3)", "implication-as-goal", "not (x = i or mode) or x = 3"],
    ["eventually (forall i in 1..2: x = i => mode)", "implication-as-goal", "x = i and mode"],
    ["eventually ((x = 1 => mode) and (x = 2 => mode))", "implication-as-goal", "x = 1 and mode"],
    ["x = 1 leadsto (exists i in 1..2: x = i => mode)", "implication-as-goal", "x = i and mode"],
    ["process N1 as a { }  property P: not up(a) leadsto x = 3", "empty-implication", "fault crash { total: 0 }"],
    ["invariant P: partitioned() => x = 3", "empty-implication", "fault partition { total: 0 }"],
    ["possible P: eventually (x = 2 => mode)", "implication-as-goal", "x = 2 and mode"],
    ["reachable P: x = 2 => mode", "implication-as-goal", "x = 2 and mode"],
    ["reachable P: exists i in 1..2: x = i => mode", "implication-as-goal", "x = i and mode"],
  ])("`%s` gets %s, which suggests `%s`", (claim, rule, code) => {
    expect(modelIn(counter(claim)).warnings).toMatchObject([{ rule, hint: expect.stringContaining(`\`${code}\``) }]);
  });

  it.each([
    "mode => always x < 3",
    "N = 2 => always x < 3",
    "let first = x in always x >= first",
    "forall v in {x}, i in 0..1: always x + i >= v",
    "x = 0 until x = 1",
    "always answers(x = 1, x = 2)",
    "initially(answers(x = 1, x = 2))",
    `${crashing(0)}always (up(p) and x < 2) => eventually x = 0`,
    `${crashing(1)}always (up(p) and x < 2) => eventually x = 0`,
    `${crashing(1)}eventually (up(p) => x = 2)`,
    `${crashing(0)}not up(p) leadsto x = 3`,
    "process N1 as a { }  invariant P: paused(a) => x = 3  check c { pause.total = 1 } expect holds",
    "eventually (mode and N = 2 => x = 2)",
    "eventually (not x = 1 or x = 2)",
    "always eventually (x = 1 => x = 2)",
    "eventually always (x = 1 => x = 2)",
    "not eventually (x < 3 => x = 3)",
    "reachable P: x = 2 and (x > 1 => mode)",
    "always x < 2 => (x = 1 leadsto x > 0)",
    "always eventually x = 1 => eventually x = 0",
    "always x = 0 or eventually x = 1",
    "always (eventually x = 2 or x = 0)",
    "always (x = 1 => x < 2 and always x > 0)",
    "always (x = 1 => always x > 0 and mode)",
    "always (x = 1 =>\n  ∧ always x > 0\n  ∧ x < 2)",
    "invariant P: x = 0 => canReach(x = 1)",
    "\n  initially(x = 0)\n  and initially(x < 1)\ninitially (mode)",
    "process Node as n[1..2] { }  fault byzantine { atOnce: 1 }  property P: forall p in correct(Node): always x < 3",
  ])("`%s` is not ambiguous", (claim) => {
    expect(modelIn(counter(claim)).warnings).toEqual([]);
  });
});

describe("`initially`", () => {
  it.each([
    ["initially(mode)", "violated"],
    ["initially(x = 0) => always x = 0", "violated"],
    ["satisfies T with { a = x = 0 }\ntheory T\nstate a: Bool\naxiom P: initially(a)", "holds"],
  ])("`%s`: %s", (claim, verdict) => expectResult(counter(claim), verdict, []));

  it.each([
    ["always initially(x = 0)", "under a temporal operator"],
    ["define first = initially(x = 0)  property P: first leadsto x = 1", "under a temporal operator"],
    ["invariant P: initially(x = 0)", "in a state formula"],
    ["canReach(initially(x = 0))", "in a state formula"],
  ])("is an error in `%s`", (claim, message) => {
    expect(() => modelIn(counter(claim))).toThrow(message);
  });
});

describe.each(["when", "bound"])("after a search that `%s` limits", (limit) => {
  it.each([
    ["(always x = 1) => eventually x = 3", "always x = 1"],
    ["always (x > 0 and mode) => eventually x = 3", "always (x > 0 and mode)"],
    ["initially(x = 1) => eventually x = 3", "initially(x = 1)"],
    ["eventually always x = 3 => (x = 1 leadsto x = 0)", "eventually always x = 3"],
    ["eventually always False => eventually x = 3", "eventually always False"],
    ["(always x < 2) => (x = 2 leadsto x = 3)", "x = 2"],
    ["always (x = 1 => (x = 2 => eventually x = 3))", "x = 2"],
    ["always (x = 2 => (x = 1 leadsto x = 3))", "x = 1"],
    ["always (x = 3 => mode)", "x = 3"],
    ["define ok = x = 3 => mode  property P: always ok", "x = 3"],
    ["define ok(i: 0..3) = i = 3 => mode  property P: always ok(x)", "i = 3"],
    ["always forall i in 3..3: x = i => mode", "x = i"],
    ["always forall i in passed: i = 3 => eventually mode", "i = 3"],
    ["always forall i in passed minus {1, 2}: eventually mode", "passed minus {1, 2}"],
    [
      "always forall i in 0..3: o != None and o.value = i => mode\nstate o: Option<0..3> = None",
      "o != None and o.value = i",
    ],
    ["always forall i in 0..3: s != [] and head(s) = i => mode\nstate s: Seq<0..3, 2> = []", "s != [] and head(s) = i"],
    ["always answers(x = 3, mode)", "p"],
    ["always (not x = 3 or eventually mode)", "not x = 3"],
    ["not always x = 1 or eventually mode", "not always x = 1"],
    ["always (if x = 3 then eventually mode else always x < 3)", "eventually mode"],
    ["always (taken(inc) and x = 2 => eventually mode)", "taken(inc) and x = 2"],
    ["possible P: x = 3 leadsto mode", "x = 3"],
    ["eventually x = 0", "x = 0"],
    ["forall i in 0..1: eventually x <= i", "x <= i"],
    ["mode until x = 0", "x = 0"],
    ["answers(initially(x = 0), x < 1)", "x < 1"],
    ["taken(inc) leadsto x < 2", "x < 2"],
    ["always (taken(inc) and x = 0 => eventually x != 1)", "x != 1"],
    ["fair weak inc  property P: (always x = 0) => eventually x = 3", "always x = 0"],
  ])("`%s` is vacuous", (claim, part) => expectResult(counter(claim, limit), "holds", [part]));

  it.each([
    "(always x < 2) => (x = 1 leadsto x > 0)",
    "x = 0 leadsto (x = 2 => always x = 2)",
    "N > 2 => ((always x = 1) => eventually x = 3)",
    "N > 2 and eventually x = 3 => eventually mode",
    "N = 2 or (x = 3 leadsto mode)",
    "if N > 2 then (x = 3 leadsto mode) else always x < 3",
    "always (N > 2 => (x = 3 => mode))",
    "forall i, j in 1..1: i != j => (x = 3 leadsto mode)",
    "forall i in 0..3: eventually always x = i => eventually x >= i",
    "always (not taken(inc) or x < 3)",
    "eventually x < 3",
    "N > 2 => eventually x = 0",
    "fair weak inc  property P: forall i in 0..2: eventually x = i",
    "x = 1 leadsto x < 2",
    "taken(inc) leadsto x > 0",
    "always (taken(inc) and x = 1 => eventually x = 2)",
    "always exists i in 0..1: 3 div (1 - i) = x => mode",
    "(x = 3 => mode) leadsto x < 3",
    "eventually not mode or eventually mode or eventually (forall i in 0..1: (1 div (1 - i) = x => mode) and x = 3)",
    "process Node as n[1..2] { }  fault crash { total: 0 }  property P: forall p in Node: eventually not up(p) => always mode",
  ])("`%s` is not ambiguous", (claim) => expectResult(counter(claim, limit), "holds", []));
});

it("describes a temporal operand of `or` in terms of behaviours", async () => {
  const model = modelIn(counter("not eventually x = 3 or always mode"));
  const { verdict } = await examine(model, {});
  expect(vacuityOf(createMachine(model), verdict).warnings).toMatchObject([
    { message: expect.stringContaining("every fair behaviour satisfies"), hint: expect.not.stringContaining("always") },
  ]);
});

describe.each(["compiled", "interpreter"] as const)("an implication in a definition (%s)", (engine) => {
  // The engine memoizes `costly`.
  const defines = `fair weak inc
define started(i: 0..3) = x < 3 => x > 0
define early = x = 2 => x = 0
define sound = x = 2 => x > 0
define costly(n: 0..3) = forall i, j in 0..99: i + j = x => x < n
`;

  it.each([
    [
      "property A: eventually forall i in 0..3: started(i)",
      "property B: always exists i in 0..3: started(i)",
      "violated",
    ],
    ["property A: eventually (x > 0 => early)", "property B: eventually always (x > 0 and early)", "violated"],
    ["property A: always (x > 0 => sound)", "property B: x = 1 leadsto always (x > 0 and sound)", "holds"],
    ["property A: always costly(3)", "property B: always costly(2)", "violated"],
    ["invariant A: costly(3)", "invariant B: costly(2)", "violated"],
    ["invariant A: costly(3)", "property B: always costly(2)", "violated"],
  ])("adding `%s` keeps the verdict of `%s`", async (added, claim, expected) => {
    for (const claims of [[claim], [added, claim], [claim, added]]) {
      const { verdict } = await examine(verified(modelIn(counter(defines + claims.join("\n")))), { engine });
      expect(verdict.properties.find(({ name }) => name === "B")?.verdict).toBe(expected);
    }
  });

  it("is tested for vacuity if the definition is memoized", async () => {
    const model = modelIn(counter("define ok = forall i, j in 3..99: i + j = x => mode  invariant P: ok"));
    const { verdict } = await examine(model, { engine });
    expect(vacuityOf(createMachine(model), verdict).warnings.map(shown)).toEqual(["empty-implication: i + j = x"]);
  });
});
