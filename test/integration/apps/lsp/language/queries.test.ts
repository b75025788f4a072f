/** Tests each editor query on small sources. `‸` marks the cursor. */
import { describe, expect, it } from "vitest";
import { builtIn, keywordEntries } from "../../../../../src/apps/lsp/language/glossary.ts";
import { classify, type OutlineItem, openDocument } from "../../../../../src/apps/lsp/language/index.ts";
import { builtinNames } from "../../../../../src/language/ir/program/builtin-names.ts";
import { allKeywords } from "../../../../../src/language/syntax/lexer/tokens.ts";
import { libraryOf, opened } from "../../../../unit/apps/lsp/language/files.ts";

const model = (code = "", claims = "") => `model M
/// How many.
param N = 2
type Term = 0..N
type Entry = { term: Term, ok: Bool }
type Role = Idle | Busy(since: Term)
message Vote {
  /// The sender's.
  term: Term,
  entry: Entry
}
process Node as n[1..N] {
  durable log: Seq<Entry, N> = []  // oldest first
  volatile state: Role = Idle
  define size = len(log)
  on Vote from peer {
    ${code}
  }
  action rest(k in Term) { pick j in Term; state := Busy(j) }
}
invariant Short: ∀ p ∈ Node: p.size ≤ N
${claims}
check default { N = 3 } expect holds
`;

describe("hover", () => {
  it.each([
    ["require ‸N > 0", "param N = 2  // 3", "How many."],
    ["log‸ := []", "durable log: Seq<Entry, N> = []", "oldest first"],
    ["require ‸size > 0", "define size = len(log)  // 0..3", ""],
    ["require ‸peer = self", "peer: Node", ""],
    ["var n = 0; for e in log { n += e.term }; require ‸n > 0", "n: 0..9", ""],
    ["require let t = msg.term in ‸t > 0", "t: 0..3", ""],
    ["require fold(t = 0 for e in log: max(‸t, e.term)) > 0", "t: 0..3", ""],
    ["require forall (a, b) in {(1, peer)}: ‸b = self", "b: Node", ""],
    ["require msg.‸term > 0", "term: 0..3", "The sender's."],
    ["let e = { ‸term: 1, ok: True }; append e to log", "term: 0..3", ""],
    ["state := ‸Busy(1)", "Busy(since: 0..3): Role", ""],
    ["‸state := Idle", "volatile state: Role = Idle", ""],
    ["‸require True", "require P", "Discards this branch of the step if P is false."],
    ["require ‸∃ p ∈ Node: True", "exists x in S: P · ∃", "P holds for some value of S."],
    ["require ‸abs(1) = 1", "abs(n)", "The absolute value."],
  ])("%s", (statement, code, doc) => {
    const { file, at } = opened(model(statement));
    expect(file.hover(at)).toMatchObject({ code, doc });
  });

  it("gives a name in a rank the type that it has in the property", () => {
    const { file, at } = opened(
      model("", "property L: ∀ q ∈ Node: ◇ q.size = 0\nproof p { } proves L decreases ‸q.size"),
    );
    expect(file.hover(at)).toMatchObject({ code: "q: Node" });
  });

  it("explains every keyword and built-in function", () => {
    expect([...allKeywords()].filter((word) => !keywordEntries.get(word)?.doc)).toEqual([]);
    expect(builtIn.functions.map(({ name }) => name)).toEqual([...builtinNames]);
  });
});

it("queries fall back to the last valid syntax tree, adjusted for edits before and after the cursor", () => {
  const { file } = opened(model("log := []"));
  file.diagnostics();
  const text = `// new\n${model("log := []").replace(" as n", " as as n")}// more`;
  file.update(text);
  const declared = { path: "test.spec", start: text.indexOf("log"), end: text.indexOf("log") + 3 };
  expect(file.definition(text.indexOf("log :="))).toEqual(declared);
  expect(file.diagnostics()).not.toEqual([]);
  expect(file.definition(text.indexOf("log :="))).toEqual(declared);
  expect(file.completions(text.indexOf("size ≤")).items.map(({ label }) => label)).toContain("log");
});

it("names in a declaration that never parsed have their types and definitions", () => {
  const { file, at, source } = opened(model("", "invariant I: ∀ fresh ∈ Node: ‸fresh.size >"));
  expect(file.hover(at)?.code).toBe("fresh: Node");
  expect(file.definition(at)?.start).toBe(source.text.indexOf("fresh"));
  expect(file.definition(at + "fresh.".length)?.start).toBe(source.text.indexOf("size"));
});

describe("completion in a freshly opened file", () => {
  const labels = (text: string) => {
    const { file, at } = opened(text);
    return file
      .completions(at)
      .items.map(({ label }) => label)
      .join(" ");
  };

  it.each([
    ["if msg.‸", "term entry"],
    ["let e = log[1]\n    require e.‸\n    log := []", "term ok"],
    ["log := := 1\n    require (last(log).o‸", "term ok"],
    ["log := := 1; require msg.‸", "term entry"],
    ["if size == 0 && msg.‸", "term entry"],
    ["if size > > 0 {\n      log := []\n    }\n    require msg.‸", "term entry"],
    ["require { e.‸ for e in log }", "term ok"],
    ["append msg.‸", "term entry"],
    ["require bitOr(msg.‸)", "term entry"],
    ["require abs(abs(abs(msg.‸))) > 0", "term entry"],
    [`require ${"min(".repeat(20)}size${", 1)".repeat(20)} > msg.‸`, "term entry"],
    [`let e = ${"let i = 1 in ".repeat(8)}log[i]\n    require e.‸`, "term ok"],
    ["require { min(min(min(min(e.‸, 1), 1), 1), 1) for e in log }", "term ok"],
    ["append { ok: True, ‸", "term"],
    ["self.‸", "log state size"],
    ["send ‸", "Vote"],
    ["send Vote { term: 0, ‸", "entry"],
    ["send Vote { ‸ term: 0 } to peer", "term entry"],
    ["send Vote { term: 0 } ‸", "to"],
    ["log[1] := { ‸ }", "term ok"],
    ["log[1] := { term: 0, ‸ }", "ok"],
    ["match state { ‸", "Idle Busy _"],
    ["let ‸", ""],
    ["// so ‸", ""],
  ])("%s", (code, all) => expect(labels(model(code))).toBe(all));

  it.each([
    ["invariant I: ∀ q ∈ Node: q.log[1].‸", "term ok"],
    ["initially (∀ q ∈ Node: q.‸", "log state size"],
    ["state x: Set<‸", "Term Entry Role Node Bool Int Option Set Seq Bag Map"],
    ["fair ‸", "weak strong"],
    ["check c { } expect violates ‸", "Short deadlock"],
    ["reachable R: True\nproof p { } proves ‸", "Short deadlock noModelError"],
    ["property L: ◇ True\npossible P: ◇ True\nproof p { } proves ‸", "Short L deadlock noModelError"],
    ["property L: ∀ q ∈ Node: ◇ enabled(q.rest)\nproof p { } proves L decreases N, q.‸", "log state size"],
    ["reachable R: True\nproof p { } proves noModelError using ‸", "Short"],
    ["model V from M\nprocess Node {\n  after ‸ { } }", "rest on"],
    ["model V from M\nprocess Node {\n  after on Vote { if msg.‸ } }", "term entry"],
    ["run r { n1.‸ }", "rest"],
    ["run r { n1.rest(0) with { ‸ } }", "j"],
    ["model V from M\nprocess Node { replace define size = log[1].‸ }", "term ok"],
    ["model V from ‸", "M"],
  ])("%s", (claims, all) => expect(labels(model("", claims))).toBe(all));

  it("offers `decreases`, and then the names that the property binds", () => {
    const proof = "property L: ∀ q ∈ Node: ◇ ∃ r ∈ Node: q = r\nproof p { } proves L";
    expect(labels(model("", `${proof} ‸`))).toMatch(/\bdecreases\b/);
    expect(labels(model("", `${proof} decreases ‸`))).toMatch(/^q (?!.*\br\b)/);
  });

  it("offers the names in scope, those of the expected type first", () => {
    expect(labels(model("state := ‸"))).toMatch(/^Idle Busy state peer msg /);
    expect(labels(model("if True { let gone = 1 }; let here = 1; require ‸"))).toMatch(/^here peer msg log /);
    expect(labels(model("", "invariant I: ‸"))).not.toMatch(/\b(log|self|msg|n1|action)\b/);
    expect(labels(model("‸"))).toMatch(/^(?!.*\b(invariant|goto|True)\b).* reply /);
    expect(labels(model("", "inv‸"))).toMatch(/^(?!.*\b(durable|send|replace)\b).* invariant /);
    expect(labels("‸")).toBe("use theory model");
  });
});

describe("diagnostics", () => {
  const diagnosticsOf = (text: string, base = "") =>
    opened(text, [{ path: "base.spec", text: base }])
      .file.diagnostics()
      .map(({ start, end, rule, severity }) => `${severity} ${rule} ${text.slice(start, end)}`);

  it("are found in theories, objects and other configurations", () => {
    expect(diagnosticsOf("theory T axiom A: x")).toEqual(["error unknown-name x"]);
    expect(diagnosticsOf("theory T object O { state v: Bool = True op f() { w := v } }")).toEqual([
      "error unknown-name w",
    ]);
    expect(diagnosticsOf(model("", "check big { N = True } expect holds"))).toEqual(["error parameter-range True"]);
  });

  it("of an imported file are shown at its `use`", () => {
    const variant = 'use "base" model V from B';
    expect(diagnosticsOf(variant, "model B invariant I: x")).toEqual(['error unknown-name "base"']);
    expect(diagnosticsOf(variant, "model B invariant")).toEqual(['error syntax "base"']);
    expect(diagnosticsOf(`${variant} replace param N = 1`, "model B param N = 1")).toEqual([
      "advice unchanged replace param N = 1",
    ]);
  });

  it("are updated when an imported file changes", () => {
    let text = "model B";
    const library = { ...libraryOf([]), load: (path: string) => libraryOf([{ path, text }]).load(path) };
    const file = openDocument({ path: "v.spec", text: 'use "b" model V from B' }, library);
    expect(file.diagnostics()).toEqual([]);
    text = "model C";
    expect(file.diagnostics()).toHaveLength(1);
  });

  it("reject huge member counts immediately", () => {
    expect(diagnosticsOf("model M type V = v[1..2000000000] process P as p[1..2000000000] { }").join()).toMatch(
      /too-many.*too-many/,
    );
  });
});

it("every prefix of a source survives every query", { tags: "slow" }, () => {
  const text = model("if msg.entry.ok { reply Vote { term: 0, entry: { term: 1, ok: !True } } }").replaceAll(
    "\n",
    "\r\n",
  );
  const { file } = opened("");
  for (let end = 0; end <= text.length; end += 1) {
    file.update(text.slice(0, end));
    for (const question of ["completions", "hover", "definition", "references", "renamable"] as const)
      file[question](end);
    for (const question of ["diagnostics", "tokens", "outline", "lenses"] as const)
      expect(file[question]().every((range) => range.end <= end)).toBe(true);
  }
});

it("outline, lenses and format", () => {
  const { file } = opened(model("log :=", "run story { }"));
  const shown = (items: readonly OutlineItem[]): string =>
    items.map(({ name, children }) => (children.length > 0 ? `${name}(${shown(children)})` : name)).join();
  expect(shown(file.outline())).toBe(
    "M(N,Term,Entry,Role(Idle,Busy),Vote(term,entry),Node(log,state,size,on Vote,rest),Short,story,default)",
  );
  expect(file.lenses().map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    "model M",
    "scenario story",
    "check default",
  ]);
  expect(file.format()).toBeUndefined();
  file.update("model  M");
  expect(file.format()).toBe("model M\n");
});

it("highlighting distinguishes a keyword from a name with the same spelling", () => {
  const text = "model M /// one\nstate state: Bool = True";
  expect(
    classify(text)
      .map(({ kind }) => kind)
      .join(" "),
  ).toBe("keyword name doc keyword name name operator keyword");
  expect(
    opened(text)
      .file.tokens()
      .map(({ kind }) => kind)
      .join(" "),
  ).toBe("keyword unit doc keyword variable builtin operator keyword");
});

describe("an imported name", () => {
  const util = {
    path: "util.spec",
    text: "theory Util\ntype Small = 0..3\n/// Doubles.\ndefine twice(a: Int) = a * 2\n",
  };

  it.each([
    ["state x: ‸Small = 0", "type Small"],
    ["invariant I: ‸twice(1) = 2", "define twice"],
    ["invariant I: Util.‸twice(1) = 2", "define twice"],
  ])("is resolved in %s", (line, code) => {
    const { file, at } = opened(`use "util.spec"\nmodel M\n${line}\n`, [util]);
    expect(file.hover(at)?.code).toContain(code);
  });
});
