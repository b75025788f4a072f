/** Tests lemmas, proofs, loop invariants, ghost updates, and `any` as a fault's limit. */
import { describe, expect, it } from "vitest";
import { asSearchable, createMachine } from "../../../../src/checker/interpreter/index.ts";
import { search } from "../../../../src/checker/search/index.ts";
import { allCodeIn, eachStatement, type Model, proofsOf, type Stmt } from "../../../../src/language/ir/index.ts";
import { parse, print } from "../../../../src/language/syntax/index.ts";
import { leanModel } from "../../../../src/traces/logs/model/lean-model.ts";
import { supervised } from "../../../supervised.ts";
import { diagnose, modelOf } from "../../../unit/language/ir/program.ts";

const base = `model B
  message M { n: 1..2 } from P to P
  network unordered capacity 2 overflow drop
  ghost seen: Bool = False
  process P as p[1..2] {
    durable x: 0..2 = 0
    durable q: Seq<0..2, 2> = []
    procedure bump(by: 0..2) { if x + by > 2 { return }  x += by }
    action add(k in 0..2) when x + k <= 2 { for i in 1..k { x += 1 } }
    action tell when x > 0 and len(q) = 0 { append x to q; broadcast M { n: x } }
    on M from s when msg.n = 1 { bump(1) }
    on M from s when msg.n = 2 { if x = 0 { return }  bump(0); bump(1) }
  }
  fault crash { total: 0 }
  invariant Small: forall a in P: a.x <= 2
  reachable Full: exists a in P: a.x = 2
  property Live: eventually True
  terminal when True\n`;
const variant = (inProcess: string, more = "") =>
  `${base}model V from B\nprocess P { ghost g: 0..2 = 0\n${inProcess} }\n${more}`;

/** The number of states, or what is wrong. */
async function outcomeOf(model: Model): Promise<number | string> {
  const outcome = await search(asSearchable(createMachine(model)), { watch: supervised() });
  if (outcome.kind !== "violated") return outcome.statistics.states;
  const [violation] = outcome.violations;
  return "failure" in violation ? violation.failure.message : "property" in violation ? violation.property : "deadlock";
}
const outcome = (text: string) => outcomeOf(modelOf(text));

describe("lemmas and proofs", () => {
  it("lowers a lemma to an invariant, which a variant can replace or remove", async () => {
    const text = variant("", "lemma A using Small,\n  S: False step lemma S: forall a in P: a.x >= old(a.x)");
    expect(modelOf(text).properties.slice(-2)).toMatchObject([
      { name: "A", kind: "invariant", isLemma: true, uses: ["Small", "S"] },
      { name: "S", kind: "step invariant", isLemma: true },
    ]);
    const states = await outcome(base);
    expect(await outcome(text)).toBe("A");
    expect(await outcome(`${text} model W from V replace lemma A: True`)).toBe(states);
    expect(await outcome(`${text} model W from V remove A because "wrong"`)).toBe(states);
  });

  it("lists the declared proofs, whose names may be those of checks", () => {
    const text = variant(
      "",
      "lemma L: True check all { } expect holds proof all { } proof some { crash.total = any } proves L, noModelError proves Small using L",
    );
    expect(diagnose(`${text} model W from V remove L because "proofs are not inherited"`)).toEqual([]);
    const proofs = proofsOf(parse({ path: "", text }).value!.units[1]!);
    expect(proofs.map(({ name, settings, claims }) => [name, settings.length, claims])).toEqual([
      ["all", 0, undefined],
      ["some", 1, [{ name: "L" }, { name: "noModelError" }, { name: "Small", uses: ["L"] }]],
    ]);
  });

  it("accepts axioms after `using` and refinements after `proves`", () => {
    const text = `theory T state on: Bool axiom A: on model S state y: Bool = True
      model M state y: Bool = True satisfies T with { on = y } refines S with { y = y }
      lemma L using A: y proof default { } proves S using L, A proves A`;
    expect(diagnose(text)).toEqual([]);
  });

  it.each([
    ["lemma L using Smal: True", "did you mean `Small`?"],
    ["lemma L using Full: True", "`using` cannot name `Full`, which is a `reachable` property"],
    ["lemma L using noModelError: True", "`using` cannot name `noModelError`"],
    ["lemma L: eventually True", "temporal"],
    ["lemma L: canReach(True)", "canReach"],
    ["invariant I using Small: True", "only a lemma can have `using`"],
    ["possible May: ◇ seen proof a { } proves May", "`proves` cannot name `May`, which is a possibility property"],
    ["lemma L using Live: True", "`using` cannot name `Live`, which is a temporal property"],
    ["proof a { } proves Small decreases 1", "only a temporal property can have `decreases`"],
    ["proof a { } proves deadlock decreases 1", "only a temporal property can have `decreases`"],
    ["proof a { } proves Live, deadlock decreases 1", "must name one property"],
    ["proof a { } proves Live decreases [1]", "cannot be a rank"],
    ["proof a { } proves Live decreases old(seen)", "no previous state"],
    ["proof a { } proves Live decreases 1 using Small", "`proves P using A decreases x`"],
    ["proof a { } decreases 1", "ranks follow one claim"],
    ["property L: ◇ seen decreases 1", "ranks follow one claim"],
    ["property L: ∃ a ∈ P: ◇ a.x = 2 proof b { } proves L decreases a.x", "`a` is not declared"],
    ["property L: ∀ a ∈ P: ◇ a.y = 2 proof b { } proves L decreases a.x", "no field `y`"],
    ["define f(c: P) = ◇ c.y property L: ∀ a ∈ P: f(a) proof b { } proves L decreases a.x", "no field `y`"],
    ["proof b { } proves Lve decreases a.x", "did you mean `Live`?"],
    ["proof a { } proves Small, noModelError using Small", "must name one property"],
    ["proof a { } proves Small proves Small", "names `Small` twice"],
    ["lemma L using Small: True proof a { } proves L using Small", "already has its own `using`"],
    ["proof a { crash.totl = 1 }", "did you mean `total`?"],
    ["proof a { } proof a { }", "declared twice"],
    ["proof a proves Small", "`proof name { } proves A, B`"],
    ["theory T lemma L: True", "only in a model"],
    ["fault byzantine { atOnce: any }", "cannot be `any`"],
    ["action a { } procedure a() { } after a { }", "names both a procedure and an action"],
    ["after add { }", "move this `after` into `process P { … }`"],
  ])("rejects %s", (text, expected) => {
    expect(diagnose(base + text).map(({ message, hint }) => `${message}; ${hint}`)).toEqual([
      expect.stringContaining(expected),
    ]);
  });
});

it("`any` removes a fault's limit, unless the model defines the name", () => {
  const limits = (more: string) => {
    const text = `model M ${more} process P as p[1..3] { } fault crash { total: 1, atOnce: 1 }
      check default { crash.total = any, crash.atOnce = any } expect holds`;
    return modelOf(text).faults.map(({ total, atOnce }) => [total, atOnce]);
  };
  expect(limits("")).toEqual([[undefined, undefined]]);
  expect(limits("param any = 2")).toEqual([[2, 2]]);
  expect(limits("define any = 3")).toEqual([[3, 3]]);
});

describe("loop invariants", () => {
  const invariant = (formula: string) => variant(`loop invariant L in add for i using Small: ${formula}`);

  it("hold with the next iteration, and the state when the loop starts", async () => {
    expect(await outcome(invariant("x = old(x) + i - 1 and i <= k + 1"))).toBe(await outcome(base));
  });

  it.each([
    ["i > 1 or k = 0", "before an iteration"],
    ["i <= 2", "after the loop"],
    ["k > 0", "after the loop"],
    ["not inFlight(M to self)", "after the loop"],
  ])("%s fails %s", async (formula, when) => {
    expect(await outcome(invariant(formula))).toBe(`the loop invariant L does not hold ${when}`);
  });

  it.each([
    ["for i in 3..x { }", "i = 3"],
    ["for i in 1..2-x { x += 1 }", "i = x + 1"],
    ["var sum = 0; for i in Two { sum += i }", "2 * sum = i * (i - 1) and old(sum) = 0"],
    ["for i in 1..2 { x := i; return }", "x = 0"],
    ["for j in 1..2 { for i in 1..1 { x += 1 } }", "old(x) = j - 1 and x = j + i - 2"],
  ])("%s keeps %s", async (body, formula) => {
    const text = `model M type Two = 1..2 state x: 0..2 = 0 action a when x = 0 { ${body} } terminal when True`;
    expect(await outcome(`${text} loop invariant L in a for i: ${formula}`)).toBe(await outcome(text));
  });

  it("are recorded on the loop, without `old`", () => {
    const statements: Stmt[] = [];
    for (const { body } of modelOf(invariant("x >= old(x)")).actions)
      eachStatement(body, (one) => statements.push(one));
    const [found] = statements.flatMap((one) => (one.kind === "for" && one.invariants) || []);
    expect(found).toMatchObject({ name: "L", uses: ["Small"], next: { type: { low: 1, high: 3 } } });
    expect(allCodeIn(found?.formula).map(({ kind }) => kind)).not.toContain("old");
    expect(statements.filter((one) => one.kind === "assert" && one.checksLoopInvariant)).toHaveLength(2);
  });
});

describe("ghost updates", () => {
  const mirror = "after add { g += k } after bump { g += x - old(x) }";
  const mirrors = "lemma Mirrors: forall a in P: a.g = a.x";

  it("run at the end of an action and of each call", async () => {
    expect(await outcome(variant(mirror, mirrors))).toBe(await outcome(base));
    expect(await outcome(variant("after add { g += k }", mirrors))).toBe("Mirrors");
  });

  it("run in every handler of a message, also after `return`", async () => {
    const reached = (condition: string) =>
      outcome(variant(`after on M { if s != self and ${condition} { g := 1 } }`, "lemma No: forall a in P: a.g = 0"));
    expect(await reached("msg.n = 1")).toBe("No");
    expect(await reached("msg.n = 2 and x = 0")).toBe("No");
    expect(await reached("old(x) > x")).toBe(await outcome(base));
  });

  it.each(["s", "t"])("can name the sender %s, whatever the handler calls it", async (sender) => {
    const update = (value: string) => `after on M from ${sender} { if ${sender} != self { g := ${value} } }`;
    const no = "lemma No: forall a in P: a.g = 0";
    expect(await outcome(variant(update(`old(${sender}.x)`), no))).toBe("No");
    expect(await outcome(variant(update(`${sender}.x - old(${sender}.x)`), no))).toBe(await outcome(base));
  });

  it("can name a sender that the handler does not name", async () => {
    const text = variant("after on M from t { if t != self { g := 1 } }", "lemma No: forall a in P: a.g = 0");
    expect(await outcome(text.replaceAll(" from s ", " "))).toBe("No");
    expect(print(parse({ path: "model.spec", text }).value!)).toContain("after on M from t {");
  });

  it("run after each step of a task, also after `goto`, and after a restart", async () => {
    const text = `model M ghost n: 0..2 = 0 ghost r: 0..1 = 0 fault restart { total: 1 } terminal when True
      process P as p { task t { step a { goto c } step b { } step c { } } on restart { }
        after t { n := min(n + 1, 2) } after on restart { r := 1; n := 0 } }
      lemma L: n = if p at a then 0 else if p at c then 1 else 2`;
    expect(await outcome(text)).toBe(6);
  });

  it("follow a replaced target, and go with a removed one", async () => {
    const further = (edit: string) => `${variant(mirror, mirrors)} model W from V process P { ${edit} }`;
    expect(await outcome(further("replace action add(k in 0..2) when x + k <= 2 { x += k }"))).toBe(
      await outcome(base),
    );
    expect(await outcome(further("replace action add(k in 0..2) when x = 0 { }"))).toBe("Mirrors");
    expect(await outcome(further('remove add because "unused"'))).toBe("Full");
  });

  it("leave nothing in the model that validates logs", () => {
    const text = variant(
      "after add { let h = old(g); var m = h; if g = 0 { m := 1 } g := m } loop invariant L in add for i: g = old(g)",
    );
    const kinds = (model: Model) => allCodeIn(leanModel(model).actions).map(({ kind }) => kind);
    expect(kinds(modelOf(text))).toEqual(kinds(modelOf(base)));
  });
});

it.each([
  ["after ad { }", "did you mean `add`?"],
  ["after on N { }", "P has no handler `on N`"],
  ["after add from t { }", "`add` has no sender"],
  ["after on M from x { }", "`x` is already"],
  ["after add { x := 0 }", "`x`, which is not a ghost"],
  ["after add { if True { seen := True } }", "`seen`, a ghost of B"],
  ["after add { require g = 0 }", "cannot contain `require`"],
  ["after add { for j in 1..2 { pick z in Bool } }", "cannot contain `pick`"],
  ["after add { bump(1) }", "cannot contain a call"],
  ["after add { broadcast M { n: 1 } }", "cannot contain `broadcast`"],
  ["after add { return }", "cannot contain `return`"],
  ["after add { for j in 1..len(q) { g := old(q[j]) } }", "write `old(q)[j]`"],
  ["define grew = x > old(x) after bump { if grew { g := 1 } }", "`grew` uses `old`"],
  ["loop invariant L in add for i: old(q[i]) = 0", "write `old(q)[i]`"],
  ["loop invariant L in add for j: True", "`add` has no loop `for j`"],
  ["loop invariant L in add: True", "`loop invariant Name in target for i: formula`"],
  ["loop invariant Small in add for i: True", "`Small` is declared twice"],
  ["loop invariant L in add for i using L: True", "which is a loop invariant"],
  ["action two { for i in 1..2 { } for i in 1..2 { } } loop invariant L in two for i: True", "has 2 loops"],
  ["action all { for a in P { } } loop invariant L in all for a: True", "cannot have an invariant"],
  ["action odd { for i in 1..3 where i != 2 { } } loop invariant L in odd for i: True", "cannot have an invariant"],
])("rejects %s", (text, expected) => {
  expect(diagnose(variant(text)).map(({ message, hint }) => `${message}; ${hint}`)).toEqual([
    expect.stringContaining(expected),
  ]);
});

it("a variant of a variant cannot update the ghosts of either base", () => {
  const text = `${variant("after add { g := 1 }")} model W from V process P { after tell { g := 2 } }`;
  expect(diagnose(text).map(({ message }) => message)).toEqual(["this `after` cannot assign to `g`, a ghost of V"]);
});

describe("the words of proofs remain names", { tags: "slow" }, () => {
  // Each `$name` is a position for a name.
  const template = `theory $T type $U state $on: Bool axiom $Ax: $on
    theory Objects object $O { state $v: Bool = True op $get(): Bool { return $v } }
    model $Abs state $z: Bool = True
    model $M param $N = 2 assume $N > 0 type $Role = $Idle | $Busy($since: 0..$N) type $V = symmetric $m[1..2]
    message $Msg { $f: Bool } from $P to $P network unordered capacity $N carries $Msg
    state $s: Bool = True ghost $gh: $Role = $Idle define $d($arg: Bool) = $arg and $s
    process $P as $p { durable $x: 0..2 = 0 volatile timer $tm: 0..1
      procedure $pr() { return } task $t { step $st { goto $st } }
      action $a($k in Bool) when $k or $s bound $s { $x := $N
        $pr() let $l = $s
        $s := $l and $d($k) for $i in 1..2 { $x := $i } start $tm send $Msg { $f: $s } to self }
      on $Msg from $sender { $s := msg.$f or $sender = self } }
    fault crash fair weak $a, $P.on $Msg, $st as $grp history $h: $O by $P
    satisfies $T only { $Ax } with { $U = Bool, $on = $s } refines $Abs with { $z = True }
    invariant $I: forall $y in $P: $y.$x <= $N step invariant $J: $s or $p at $st terminal when $s
    check $c { $N = 2 } checks $I, $J expect violates $I or $J run $r { $p.$a(True) expect $s }
    model $W from $M remove $J because "" replace invariant $I: $s process $P { replace volatile timer $tm: 0..2 }`;
  const positions = [...new Set(template.match(/\$\w+/g))];
  const filled = (position: string, word: string, gap: string) =>
    template.replace(/\$\w+/g, (one) => (one === position ? gap + word : `${one.slice(1)}_`));
  const treeOf = (text: string) => {
    const { value, diagnostics } = parse({ path: "", text });
    return JSON.stringify([value, diagnostics], (key, part) => (key === "span" ? undefined : part));
  };

  it.each(positions)("%s", (position) => {
    const plain = treeOf(filled(position, "zzz", "\n"));
    for (const word of ["lemma", "using", "proof", "proves", "decreases", "loop", "after", "any"])
      expect(treeOf(filled(position, word, "\n"))).toBe(plain.replaceAll("zzz", word));
    // The other words have no meaning after parsing.
    expect(diagnose(filled(position, "any", ""))).toEqual([]);
  });
});
