/** Tests that lowering for a proof records how each number depends on the parameters, or else pins them. */
import { describe, expect, it } from "vitest";
import {
  allCodeIn,
  type Code,
  type Expr,
  evaluateSize,
  lower,
  lowerForProof,
  type Model,
  type ProcessKind,
  parametersIn,
  showSize,
  type Type,
} from "../../../../src/language/ir/index.ts";
import { unrecordedParameters } from "../../../../src/language/ir/proof/compare-sizes.ts";
import { assumptionsOf, pinsOf, programAt } from "./proof-lowering.ts";

const theories = `theory Terms
  param MaxTerm: 0..9 = 2
  assume MaxTerm != 5
  type Term = 0..MaxTerm
  type Vote = Blank | For(term: Term)
theory Limit
  param Most = 3
  assume Most < 9
  type Level
  state level: Level
  axiom Low: forall x in Level: x <= Most
  axiom Rises: eventually (level = level)`;

/** Lowers the model `M`. The settings of its `check fixed` are fixed, and those of other checks are not. */
function lowered(body: string, before = "", forProof = true): Model {
  const text = `use "theories.spec"\n${before}\nmodel M\n${body.replace(/check \w+ \{.*?\}/g, "$& expect holds")}`;
  const program = programAt("m.spec", (path) => (path === "m.spec" ? text : theories));
  const unit = program.models.get("M")!;
  const checks = unit.declarations.filter((node) => node.kind === "check");
  const settings = checks.flatMap((node) => node.settings);
  const fixed = checks.find(({ name }) => name.text === "fixed")?.settings ?? [];
  const { value, diagnostics } = forProof
    ? lowerForProof(program, unit, settings, { isFixed: (setting) => fixed.includes(setting) })
    : lower(program, unit, settings);
  expect(diagnostics.map(({ message }) => message)).toEqual([]);
  return value!;
}

const parametersOf = ({ sizes }: Model) =>
  sizes!.parameters
    .map((one) =>
      one.kind === "arbitrary" ? one.name : `${one.name} = ${one.kind === "fixed" ? one.shown : showSize(one.formula)}`,
    )
    .join(", ");

function bounds({ sizes }: Model, owner: Type | ProcessKind): string | undefined {
  const found = sizes!.boundsOf(owner);
  return found && `${showSize(found.low)}..${showSize(found.high)}`;
}

const typeOf = (model: Model, name: string) => model.variables.find((one) => one.name === name)!.type;
const itemOf = (type: Type) => (type as { item: Type }).item;
const nodesOf = <Kind extends Code["kind"]>(model: Model, kind: Kind) =>
  allCodeIn([model.actions, model.properties.map(({ formula }) => formula)]).filter(
    (code): code is Code & { kind: Kind } => code.kind === kind,
  );
const literalsOf = (model: Model) =>
  nodesOf(model, "literal")
    .flatMap((literal) => model.sizes!.ofLiteral(literal as Expr) ?? [])
    .map(showSize);
const checksOf = (model: Model) => nodesOf(model, "checked").map(({ type }) => bounds(model, type));

describe("parameters", () => {
  const all = "param F = 1 param Low = -2 param N = 2 * F + 1 param Fast = True param start = { n: N }";

  it.each([
    ["", "F, Low, N = 2 * F + 1, Fast = True, start = { n: N }"],
    ["check other { F = 2 }", "F, Low, N = 2 * F + 1, Fast = True, start = { n: N }"],
    ["check other { N = 4 }", "F, Low, N, Fast = True, start = { n: N }"],
    ["check fixed { F = 2 }", "F = 2, Low, N = 5, Fast = True, start = { n: N }"],
    ["check fixed { Low = F - 1 }", "F, Low = F - 1, N = 2 * F + 1, Fast = True, start = { n: N }"],
  ])("are arbitrary, computed or fixed under `%s`", (check, expected) => {
    expect(parametersOf(lowered(`${all} ${check}`))).toBe(expected);
  });

  it("keep their sizes in literals, also through structured values and qualified names", () => {
    const model = lowered(`${all} invariant I: start.n > Low + Terms.MaxTerm + 7`);
    expect(literalsOf(model)).toEqual(["2 * F + 1", "Low", "MaxTerm"]);
  });

  it.each([
    ["param MaxTerm = 2", "MaxTerm, Terms.MaxTerm = MaxTerm", "0..MaxTerm"],
    ["param MaxTerm = Terms.MaxTerm", "MaxTerm, Terms.MaxTerm = MaxTerm", "0..MaxTerm"],
    ["param MaxTerm = 2 check other { Terms.MaxTerm = 3 }", "MaxTerm, Terms.MaxTerm", "0..Terms.MaxTerm"],
    ["param MaxTerm = 2 check fixed { Terms.MaxTerm = 3 }", "MaxTerm, Terms.MaxTerm = 3", "0..3"],
    ["param N = 1 check fixed { MaxTerm = N + 1 }", "N, MaxTerm = N + 1", "0..N + 1"],
    ["check other { MaxTerm = 4 }", "MaxTerm", "0..MaxTerm"],
  ])("of theories are named as in settings: %s", (text, parameters, range) => {
    // The second lowering must not reuse the variant type of the first.
    for (const model of [1, 2].map(() => lowered(`state vote: Vote = Blank ${text}`))) {
      const type = typeOf(model, "vote") as Extract<Type, { kind: "variant" }>;
      expect([parametersOf(model), bounds(model, type.cases[1]!.fields[0]!.type)]).toEqual([parameters, range]);
    }
  });
});

describe("bounds", () => {
  it("are recorded at every level of a declared type", () => {
    const model = lowered(`param N = 2 param K = 3 define twice(x: Int) = 2 * x
      define size = len(P) define larger = max(N, K)
      type Value = symmetric v[1..K]
      process P as p[0..N] { volatile timer t: 0..K + 1 action go { start t } }
      process One as one { }
      state q: Seq<Set<1..twice(N), K>, size> = []
      state b: Bag<Value, larger> = {}
      state s: Set<Bool> = {}`);
    const [q, b] = [typeOf(model, "q"), typeOf(model, "b")];
    const owners = [q, itemOf(q), itemOf(itemOf(q)), b, itemOf(b), typeOf(model, "s"), ...model.processes];
    expect(owners.map((owner) => bounds(model, owner))).toEqual([
      "0..N + 1",
      "0..K",
      "1..2 * N",
      "0..max(N, K)",
      "1..K",
      undefined,
      "0..N",
      undefined,
    ]);
    expect(literalsOf(model)).toEqual(["K + 1"]);
    expect(pinsOf(model)).toEqual({});
  });

  it("give the end of a loop over a type, for its invariants", () => {
    const model = lowered(`param N = 2 type Index = 1..N action a { for i in Index { } }
      loop invariant Positive in a for i: i > 0`);
    expect([literalsOf(model), pinsOf(model)]).toEqual([["max(1, N + 1)"], {}]);
  });

  it("are those of the mapped type in a theory's axioms", () => {
    const model = lowered("param N = 2 state x: 1..N = 1 satisfies Limit with { Level = 1..N + 1, level = x }");
    expect(nodesOf(model, "domain").map(({ of }) => bounds(model, of))).toEqual(["1..N + 1"]);
    expect([literalsOf(model), assumptionsOf(model)]).toEqual([["Most"], ["N ≥ 1", "N + 1 ≥ 1", "Most < 9"]]);
    expect(model.behaviours.properties.map(({ name }) => name)).toEqual(["Rises"]);
  });

  it.each([
    ["isQuorum(s)", "0..N"],
    ["isQuorum(grown)", "0..N"],
  ])("of the domain of `%s` are %s", (test, expected) => {
    const model = lowered(`param N = 2 state x: 0..2 = 0 state s: Set<0..N> = {}
      action a { var grown = s minus {}; insert x into grown; require ${test} }`);
    expect(nodesOf(model, "domain").map(({ of }) => bounds(model, of))).toEqual([expected]);
  });
});

describe("range checks", () => {
  const state = "param N = 2 param K = 2 state x: 0..N = 0 state y: 0..K in 0..N";

  it("stay although the value fits in this configuration", () => {
    const text = `${state} action a { x := y }`;
    const model = lowered(text);
    expect(checksOf(model)).toEqual(["0..N"]);
    const initial = allCodeIn(model.variables[1]!.initial.value).filter((code) => code.kind === "checked");
    expect(initial.map(({ type }) => bounds(model, type))).toEqual(["0..K"]);
    expect(nodesOf(lowered(text, "", false), "checked")).toEqual([]);
  });

  it("are not added for inferred types, which grow to fit", () => {
    const model = lowered(`${state} action a { var z = x; z := y; require ({ f: x } with { f: y }).f = z }`);
    expect([checksOf(model), pinsOf(model)]).toEqual([[], {}]);
  });

  it.each(["var z = { f: m }; z.f := n", "require ({ f: m } with { f: n }).f[0]"])(
    "that depend on keys pin: %s",
    (code) => {
      const withKey = (high: string) =>
        lowered(`param N = 2 param K = 2 state m: Map<0..N, Bool> = { i: True for i in 0..N }
        state n: Map<0..${high}, Bool> = { i: True for i in 0..${high} } action a { ${code} }`);
      expect([parametersOf(withKey("K")), parametersOf(withKey("N"))]).toEqual(["N = 2, K = 2", "N, K"]);
    },
  );
});

describe("faults", () => {
  const processes = "param F = 1 param T = 2 process P as p[1..3] { volatile timer t: 0..1 }";

  it.each([
    ["crash { total: T, atOnce: F }", ["F", "T"]],
    ["drift { total: T, atOnce: F }", ["F", "T"]],
  ])("have symbolic budgets: %s", (fault, literals) => {
    const model = lowered(`${processes} fault ${fault}`);
    expect(model.sizes!.ofFault(model.faults[0]!.kind)).toEqual({
      total: { parameter: "T" },
      atOnce: { parameter: "F" },
    });
    expect(bounds(model, model.variables.find(({ role }) => role === "budget")!.type)).toBe("0..T");
    expect([literalsOf(model), assumptionsOf(model)]).toEqual([literals, ["T ≥ 0", "F ≥ 0"]]);
  });

  it("choose any number of Byzantine processes up to the limit", () => {
    const model = lowered(`${processes} fault byzantine { total: T, atOnce: F }`);
    const literals = allCodeIn(model.byzantine!.variable.initial.value).filter((code) => code.kind === "literal");
    expect(literals.map((literal) => model.sizes!.ofLiteral(literal))).toEqual([{ parameter: "F" }]);
    expect(parametersOf(model)).toBe("F, T");
  });
});

describe("pins", () => {
  const network = "process P as p[1..2] { on Hi { } } message Hi network";

  it.each([
    ["process P as p[1..2] { } fault pause { total: N - 1 }", "a budget of 0 removes `fault pause`"],
    [`${network} unordered capacity N - 1`, "a capacity of 0 makes a handshake"],
    [
      "process P as p[1..2] { } message Hi network synchronous rounds N",
      "`N` is used where a proof needs a fixed value",
    ],
    ["process P as p[N..3] { }", "it determines the index of a first member"],
    ["param Big = N > 2", "it determines a Bool parameter, as `N > 2`"],
    ["state x: 0..bitOr(N, 2) = 0", "`bitOr(N, 2)` has no formula"],
    ["state m: Map<0..N, Bool> = { [0]: True, [1]: False }", "a map literal lists all its keys"],
    ["assume N = 1", "the model requires `N = 1`"],
    ["assume N mod 100 = 1", "the model allows no nearby value"],
    [
      `process Q as q { } ${network.replace("1..2", "1..N")} fifo fault disconnect { total: 1 }`,
      "a single P has no connections",
    ],
  ])("`%s` pins only what it reads, and is substituted", (text, reason) => {
    const model = lowered(`param N = 1 param K = 2 state sum: 0..N + K = 0 ${text}`);
    expect([pinsOf(model), bounds(model, typeOf(model, "sum"))]).toEqual([{ N: reason }, "0..1 + K"]);
  });

  it("do not come from a capacity, or from parameters that are tied together", () => {
    const model = lowered(`param N = 1 param K = 2 assume K = 2 * N ${network} unordered capacity N`);
    expect([parametersOf(model), assumptionsOf(model)]).toEqual(["N, K", ["N ≥ 1", "K = 2 * N"]]);
  });

  it("do not come from what a proof of safety never reads", () => {
    const model = lowered(
      `param N = 3 process P as p[1..N] ordered { durable on: Bool = False action a { } }
      define third = p3.on
      fair weak a when N > 3
      property Live: eventually (third and p2.on)
      run scenario { p3.a }`.replaceAll(/\bon\b/g, "lit"),
    );
    expect([parametersOf(model), assumptionsOf(model), model.runs]).toEqual(["N", ["N ≥ 1"], []]);
    expect(model.behaviours.properties.map(({ name }) => name)).toEqual(["Live"]);
  });

  it.each([
    ["a literal", "invariant I: N > 1", "invariant I: N > 2"],
    ["a literal's size", "invariant I: N > 2", "invariant I: 2 > 2"],
    ["a variable's type", "state x: Set<0..N> = {}", "state x: Set<0..2> = {}"],
    ["a message's type", "message Hi { n: 0..N }", "message Hi { n: 0..2 }"],
    ["a domain", "invariant I: forall x in (0..N, Bool): True", "invariant I: forall x in (0..2, Bool): True"],
    ["a range check", "action a { let x: 0..N = 0 }", "action a { let x = 0 }"],
    ["a range of members", "process Q as q[1..N] { }", "process Q as q[1..2] { }"],
  ])("come from the comparison with a nearby size if %s differs", (_what, ...texts) => {
    const [one, other] = texts.map((text) => lowered(`param N = 2 process P as p { } ${text}`));
    expect([...unrecordedParameters(one!, () => one).keys()]).toEqual([]);
    expect([...unrecordedParameters(one!, () => other).keys()]).toEqual(["N"]);
  });
});

describe("assumptions", () => {
  it.each([
    ["param K: 1..N = 2", ["N ≥ 1", "K ≥ 1", "K ≤ N"]],
    ["param F = 1 assume N >= 2 * F + 1 and F > 0 assume F > 0", ["N ≥ 2 * F + 1", "F > 0"]],
    ["state q: Seq<Bool, N - 2> = []", ["N - 2 ≥ 0"]],
    ["param Share = 6 div (N - 1)", ["N - 1 ≠ 0"]],
    ["param Share = if N > 2 then 6 mod N else 0", ["N > 2 → N ≠ 0"]],
    ["process P as p[1..N] ordered { } invariant I: p3 != p1", ["N ≥ 1", "N ≥ 3"]],
    ["state t: Term = 0", ["MaxTerm ≥ 0", "MaxTerm ≤ 9", "MaxTerm ≠ 5"]],
  ])("of `%s`", (text, expected) => {
    expect(assumptionsOf(lowered(`param N = 3 ${text}`))).toEqual(expected);
  });
});

describe("a refinement", () => {
  const abstract = `model A param Size = 2 param Top = 3 param Spare = 1 param MaxTerm = 2 assume Top > Spare
    process Q as q[1..Size] { durable n: 0..Top = 0 }`;
  const concrete = (more: string) => `param N = 2 param K = 2 process P as p[1..N] { durable n: 0..K = 0 }
    refines A with { Q = P, Q.n = n, Top = K + 1${more} }`;

  it("passes sizes to the abstract model, whose other parameters are fixed", () => {
    const model = lowered(concrete(", Size = N"), abstract);
    expect(parametersOf(model)).toBe("N, K, A.Spare = 1, A.MaxTerm = 2");
    expect(bounds(model, typeOf(model.properties[0]!.abstraction!.model, "n"))).toBe("0..K + 1");
    expect(checksOf(model)).toEqual(["0..K + 1"]);
    expect(assumptionsOf(model)).toEqual(["N ≥ 1", "K ≥ 0", "K + 1 ≥ 0", "K + 1 > 1"]);
  });

  it("pins what must agree with an unmapped parameter", () => {
    expect(pinsOf(lowered(`state t: Term = 0 ${concrete("")}`, abstract))).toMatchObject({
      N: "the model requires `N = 2`",
      MaxTerm: "A has its own `MaxTerm`, which `refines` does not map",
    });
  });
});

it("evaluates and formats a size", () => {
  const text = "if ¬(N > K) then -N else (N - (K - 1)) * (N div K)";
  const [, , computed] = lowered(`param N = 3 param K = 2 param C = ${text}`).sizes!.parameters;
  const { formula } = computed as Extract<typeof computed, { kind: "computed" }>;
  const at = (values: Record<string, number>) => evaluateSize(formula, new Map(Object.entries(values)));
  expect([showSize(formula), parametersIn(formula)]).toEqual([text, ["N", "K"]]);
  expect([at({ N: 7, K: 2 }), at({ N: -1, K: 0 }), at({ N: 1, K: 0 }), at({ N: 1 })]).toEqual([
    18,
    1,
    undefined,
    undefined,
  ]);
});
