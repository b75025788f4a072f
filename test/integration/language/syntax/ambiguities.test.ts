/** Tests the errors for text that is parsed otherwise than it appears, and that formatting never hides them. */
import { describe, expect, it } from "vitest";
import { applyEdits, type Diagnostic } from "../../../../src/base/source/index.ts";
import { type File, format, print } from "../../../../src/language/syntax/index.ts";
import { commentsLikeDivisions, misleadingPrecedences } from "../../../../src/language/syntax/tree.ts";
import { parseCleanly } from "../../../unit/language/syntax/compare.ts";

/** Each kind of place for a formula, which starts at `$`. */
const places = [
  "invariant I:\n  $",
  "invariant I: $",
  "define d =\n\t$",
  "action go when $ { }",
  "process P as p { on M {\n  require $\n} }",
  "action go { if f($) { } }",
  "run r { expect $ }",
];

/** Expects that the two fixes of an error write the parentheses of these meanings. */
function expectFixes(file: File, { fix, otherFix }: Diagnostic, suggested: string, parsed: string): void {
  const compact = (text: string): string => text.replace(/\/\/.*|\s/g, "");
  expect(compact(applyEdits(file.span.source.text, fix!.edits))).toContain(compact(suggested));
  expect(compact(applyEdits(file.span.source.text, otherFix!.edits))).toContain(compact(parsed));
}

function placed(place: string, formula: string): File {
  const margin = /(.*)\$/.exec(place)![1]!.replace(/\S/g, " ");
  return parseCleanly(`model M\n${place.replace("$", formula.replaceAll("\n", `\n${margin}`))}\n`);
}

describe("a layout", () => {
  it.each([
    ["forall i in S:\n  a\nand b", "forall i in S: (a and b)", "(forall i in S: a) and b"],
    ["∃ i ∈ S: // any\r\n  a ∨ // or\r\nb", "∃ i ∈ S: (a ∨ b)", "(∃ i ∈ S: a) ∨ b"],
    ["∀ i ∈ S:\n    a\n    ∧ b\n∧ c", "∀ i ∈ S: (a ∧ b ∧ c)", "(∀ i ∈ S: a ∧ b) ∧ c"],
    ["∀ i ∈ S:\n  i\n∧ ∀ i ∈ T: i", "∀ i ∈ S: (i ∧ ∀ i ∈ T: i)", "(∀ i ∈ S: i) ∧ ∀ i ∈ T: i"],
    ["∀ i ∈ S:\n  a ⇒\n    b\n∧ c", "∀ i ∈ S: (a ⇒ b ∧ c)", "(∀ i ∈ S: a ⇒ b) ∧ c"],
    ["∀ i ∈ S: a ⇒\n  b\n∧ i", "a ⇒ (b ∧ i)", "(a ⇒ b) ∧ i"],
    ["∀ i ∈ S:\n  a\n⇒ b", "∀ i ∈ S: (a ⇒ b)", "(∀ i ∈ S: a) ⇒ b"],
    ["a ∧ ¬∃ i ∈ S: b ∧\nc", "∃ i ∈ S: (b ∧ c)", "(∃ i ∈ S: b) ∧ c"],
    ["□ ∀ i ∈ S:\n  a\n∧ ◇ b", "∀ i ∈ S: (a ∧ ◇ b)", "(∀ i ∈ S: a) ∧ ◇ b"],
    ["a => b and\nc", "a => (b and c)", "(a => b) and c"],
    ["a leadsto\n  b\nor c", "a leadsto (b or c)", "(a leadsto b) or c"],
    ["a or b and\nc", "a or (b and c)", "(a or b) and c"],
    ["if a then b else\n  c\nand d", "if a then b else (c and d)", "(if a then b else c) and d"],
    ["if a then 1 else\n  2\n+ d", "if a then 1 else (2 + d)", "(if a then 1 else 2) + d"],
    ["if a then 1 else 2 +\nd", "if a then 1 else (2 + d)", "(if a then 1 else 2) + d"],
    ["if a then s else t ∪\nu", "if a then s else (t ∪ u)", "(if a then s else t) ∪ u"],
    ["let v = 1 in\n  v\nand b", "let v = 1 in (v and b)", "(let v = 1 in v) and b"],
    ["a = choose i in S where\n  i\nand b", "choose i in S where (i and b)", "(choose i in S where i) and b"],
    ["a\nand b => c", "(a and b) => c", "a and (b => c)"],
    ["a\nand b =>\n  c", "(a and b) => c", "a and (b => c)"],
    ["a\n  and b => c", "(a and b) => c", "a and (b => c)"],
    ["a and\nb or c", "(a and b) or c", "a and (b or c)"],
    ["always eventually\n  a\n  and b", "(always eventually a) and b", "always eventually (a and b)"],
  ])("is misleading in %j", (formula, parsed, suggested) => {
    for (const place of places) {
      const file = placed(place, formula);
      expect(file.misleadingLayouts, place).toMatchObject([
        { message: expect.stringContaining(`\`${parsed}\``), hint: expect.stringContaining(`\`${suggested}\``) },
      ]);
      expect(format(file).value).toBeUndefined();
      expectFixes(file, file.misleadingLayouts![0]!, suggested, parsed);
      for (const meant of [parsed, suggested]) expect(placed(place, meant).misleadingLayouts).toBeUndefined();
    }
  });

  it.each(["∀ i ∈ S: a ∨ b\n∧ c", "a => b\nand c", "∧ a ∨ b\n∧ c\n⇒ d", "∧ a ⇒ b\n ∧ c", "∧ a\n ∧ b ⇒ c"])(
    "is an error in %j",
    (formula) => {
      for (const place of places) expect(() => placed(place, formula), place).toThrow("misleading-layout");
    },
  );

  it.each([
    "forall i in S:\n  a\n  and b",
    "(forall i in S:\n  a)\nand b",
    "forall i in S: (\n  a\nand b)",
    "forall (i, j) in S:\n  a\nand f(j)",
    "forall i in S:\n  a\nand sent(M { i })",
    "forall i in S: forall j in S:\n  a\n  and b",
    "a => b and\n  c",
    "if a then 1 else 2 +\n  d",
    "forall i in S: a = b +\nc",
    "a => b\n     and c",
    "a\nand b\n=> c",
    "a and\nb =>\n  c",
    "a and b or\nc and d",
    "let v = 1 in\nv\nand b",
    "always\n  a\nand b",
    "a\nand forall i in S: b and\n  c",
    "a\n=>\nb\nand c",
    "∧ a ⇒ b\n∧ c",
    "∨ ∧ a\n  ∧ b\n∨ ((b ⇒ c) ⇔ d)",
    "j = i mod N + 1",
    "j = 1 + i mod N",
    "v >= 1 + N div 2",
    "v = a + 100 div n",
    "7 div 2 + 7 mod 2 = 4",
  ])("is clear in %j", (formula) => {
    for (const place of places) expect(format(placed(place, formula)).diagnostics, place).toEqual([]);
  });

  it.each([
    ["\n  forall i in S:\n  a\n  and b", 1],
    [" forall i in S:\n    a\n  and b", 1],
    [" a => b and\n  c", 0],
    [" a\n  and b => c", 1],
    [" a\n  and b // =>\n  => c", 0],
    [" forall i in S: f(i) and\n  b", 1],
    [" forall i in S: f(i) and\n  g(i)", 0],
    [" forall i in S:\n  a\n  and b", 0],
    [" forall i in S:\n  and a\n  and ((b => c) <=> d)", 0],
  ])("of %j after a declaration's name has %i errors", (formula, count) => {
    expect(parseCleanly(`model M\ninvariant I:${formula}`).misleadingLayouts ?? []).toHaveLength(count);
  });
});

describe("precedence", () => {
  const property = (formula: string): File => placed("invariant I: $", formula);

  it.each([
    ["a => b and c => d", "a => (b and c => d)", "(a => b) and (c => d)"],
    ["s ∩ t ∪ u ∩ v", "(s ∩ t ∪ u) ∩ v", "s ∩ t ∪ (u ∩ v)"],
    ["s ∪ t ∖ u ∩ v", "(s ∪ t ∖ u) ∩ v", "s ∪ (t ∖ u ∩ v)"],
    ["if a then 1 else 0 + b + c", "if a then 1 else (0 + b + c)", "(if a then 1 else 0) + b + c"],
    ["if a then b else True and c", "if a then b else (True and c)", "(if a then b else True) and c"],
    ["if a then s else {} ∪ t", "if a then s else ({} ∪ t)", "(if a then s else {}) ∪ t"],
    ["∃ i ∈ S: f(i) → b", "∃ i ∈ S: (f(i) → b)", "(∃ i ∈ S: f(i)) → b"],
    ["a ∧ □ ∀ j ∈ S: ∃ i ∈ S: i ⇝ j", "∃ i ∈ S: (i ⇝ j)", "(∃ i ∈ S: i) ⇝ j"],
    ["a ∨ let j = 1 in ∃ i ∈ S: i → j", "∃ i ∈ S: (i → j)", "(∃ i ∈ S: i) → j"],
    ["(a => b) and c => d", "((a => b) and c) => d", "(a => b) and (c => d)"],
    ["(a → b) ∧ (c → d) ∧ e ∧ f → g", "((a → b) ∧ (c → d) ∧ e ∧ f) → g", "(a → b) ∧ (c → d) ∧ (e ∧ f → g)"],
    ["¬∃ i ∈ S: i ∧ ¬∃ j ∈ S: j", "¬∃ i ∈ S: (i ∧ ¬∃ j ∈ S: j)", "(¬∃ i ∈ S: i) ∧ ¬∃ j ∈ S: j"],
    ["¬∀ i ∈ S: i ∨ ∀ j ∈ S: j", "¬∀ i ∈ S: (i ∨ ∀ j ∈ S: j)", "(¬∀ i ∈ S: i) ∨ ∀ j ∈ S: j"],
    ["j != i + 1 mod N", "i + (1 mod N)", "(i + 1) mod N"],
    ["i + N - 2 mod N = j", "i + N - (2 mod N)", "(i + N - 2) mod N"],
    ["i + 1 mod 4 = j", "i + (1 mod 4)", "(i + 1) mod 4"],
    ["v >= N + 1 div 2", "N + (1 div 2)", "(N + 1) div 2"],
    ["v >= 2 * N + 2 div 3", "2 * N + (2 div 3)", "(2 * N + 2) div 3"],
  ])("is misleading in %j, also after formatting", (formula, parsed, suggested) => {
    const file = property(formula);
    for (const one of [file, parseCleanly(format(file).value!)])
      expect(misleadingPrecedences(one)).toMatchObject([
        { message: expect.stringContaining(`\`${parsed}\``), hint: expect.stringContaining(`\`${suggested}\``) },
      ]);
    expectFixes(file, misleadingPrecedences(file)[0]!, suggested, parsed);
    for (const meant of [parsed, suggested]) expect(misleadingPrecedences(property(meant))).toEqual([]);
  });

  it.each([
    "a => b => c",
    "a and b => c and d",
    "a => (b and c) => d",
    "s ∩ t ∪ u ∖ v",
    "if a then 0 else 1 + f(b)",
    "if a then b else 0 - b",
    "if a then b else 0 < c and d",
    "∃ i ∈ S: a → f(i)",
    "∃ i ∈ S: f(i) → g(i)",
    "a → ∃ i ∈ S: f(i) → b",
    "∀ i ∈ S: f(i) → b",
    "(a => b) and (b => c) => d",
    "a and (b => c) => d",
    "¬∃ i ∈ S: f(i) ∧ b",
    "¬∃ i ∈ S: f(i) ∧ ∃ j ∈ S: g(i, j)",
    "¬∃ i ∈ S: f(i) ∧ ∀ j ∈ T(i): g(j)",
    "∃ i ∈ S: f(i) ∧ ∃ j ∈ S: g(j)",
  ])("is clear in %j", (formula) => {
    expect(misleadingPrecedences(property(formula))).toEqual([]);
  });

  it.each([
    'action a { assert $, "why" }',
    "action a { require $ }",
    "action a { if $ { } }",
    "action a when $ { }",
    "on M when $ { }",
    "task t { step s when $ { } }",
    "terminal when $",
    "loop invariant L in a for k: $",
    "run r { expect $ }",
  ])("of `exists` over `=>` is misleading in %j", (place) => {
    expect(misleadingPrecedences(placed(place, "∃ i ∈ S: f(i) → b"))).toHaveLength(1);
  });

  it("is not reported together with the layout of the same expression", () => {
    const file = property("a => b and\nc => d");
    expect(file.misleadingLayouts).toBeDefined();
    expect(misleadingPrecedences(file)).toEqual([]);
  });

  it("does not apply to an `if` statement", () => {
    expect(misleadingPrecedences(parseCleanly("model M\naction go { if a { } if b { } else { } }"))).toEqual([]);
  });
});

describe("a comment", () => {
  const header =
    "model M\nparam N = 4\nparam K = 2\ntype T = 0..9\ntype P = On | Off\nstate x: T = 0\nstate S: Set<T> = {}\n";

  it.each([
    ["param Q = N // 2", "N div 2"],
    ["param Q = N//2", "N div 2"],
    ["param Q = 7//2", "7 div 2"],
    ["param Q = N // K", "N div K"],
    ["param Q = (N + 1) // 2", "(N + 1) div 2"],
    ["param Q = N * 2 // 3 + 1  // a supermajority", "N * 2 div 3 + 1"],
    ["param Q = N // (K + 1)", "N div (K + 1)"],
    ["define q = len(S) // 2 + 1", "len(S) div 2 + 1"],
    ["define q = sum(i for i in S) // len(S)", "sum(i for i in S) div len(S)"],
    ["define q = head(log) // 2", "head(log) div 2"],
    ["define q = N // 2 + 1 (majority)", "N div 2 + 1"],
    ["define q = N // 2 if x > 0 else 0", "N div 2"],
    ["define q = N // 2 + (if x > 0 then 1 else 0)", "N div 2 + (if x > 0 then 1 else 0)"],
    ["define q = N // 2 mod (K + 1)", "N div 2 mod (K + 1)"],
    ["type Half = 0..N // 2", "N div 2"],
    ["invariant I: x > N // 2 => S != {}", "N div 2 => S != {}"],
    ["action a(i in T) {\n  x := x // i; S := {}\n}", "x div i; S := {}"],
    ["check c {\n  K = N // 2,\n} expect holds", "N div 2,"],
    ["define q = max(1, N // 2\n)", "N div 2"],
  ])("looks like a division in %j", (line, suggested) => {
    const file = parseCleanly(header + line);
    expect(commentsLikeDivisions(file)).toMatchObject([{ hint: expect.stringContaining(`\`${suggested}\``) }]);
    expect(commentsLikeDivisions(parseCleanly(format(file).value ?? header + line))).toHaveLength(1);
  });

  it.each([
    "param Q = 3 // servers",
    "param Q = 3 // 5",
    "param Q = 5 // 2 * K + 1",
    "param Q = N // servers",
    "param Q = N // Q",
    "param Q = N // max",
    "param Q = N // 2 servers",
    "param Q = N // 2 or 3",
    "param Q = N // 2, at least",
    "param Q = N // K = 2",
    "param Q = N // that is, 2",
    "param Q = N // (2)",
    "param Q = N // 2a",
    "param Q = N // 2 if possible",
    "param Q = N // servers (at most)",
    "param Q = N // if in doubt then more, else fewer",
    "param Q = N div 2 + 1 // 3",
    "param Q = N\n// 2",
    "define q = S // 2",
    "define q = On // 2",
    "define q = x // S",
  ])("is ordinary in %j", (line) => {
    expect(commentsLikeDivisions(parseCleanly(header + line))).toEqual([]);
  });
});

describe("formatting", () => {
  it.each(["heal", "tick", "round", "crash", "deliver", "partition"])(
    "keeps the action `%s()` in a scenario",
    (name) => {
      const text = `model M\nrun r { ${name}(); expect disabled ${name}(); p.${name} }\n`;
      expect(format(parseCleanly(text)).value).toBe(text);
    },
  );

  it.each(["[\n  N,  // 2\n  N * 2,  // 8\n]", "max(\n  1,\n  N,  // 4\n)", "{\n  a: N,  // 4\n}"])(
    "keeps the comma before the last comment of %j",
    (list) => {
      const text = `model M\nparam N = 4\ndefine d = ${list}\n`;
      expect(format(parseCleanly(text)).value).toMatch(/, +\/\/ \d\n *[\])}]/);
    },
  );

  it("is refused if a comment would look like a division", () => {
    const text = "model M\nparam N = 4\naction a {\n  x := N; // 4\n}\n";
    expect(format(parseCleanly(text)).diagnostics).toMatchObject([
      { message: expect.stringContaining("look like a division"), span: { start: text.indexOf("//") } },
    ]);
  });

  it("is refused if the text would have another tree", () => {
    // Without the semicolon, the two steps are the single step `expect disabled go`.
    const file = parseCleanly("model M\nrun r {\n  expect disabled;\n  go\n}\n");
    expect(print(file)).not.toContain(";");
    expect(format(file)).toMatchObject({ diagnostics: [{ message: expect.stringContaining("change its meaning") }] });
  });

  it("is refused if it would drop a repeated clause", () => {
    const { diagnostics } = format(parseCleanly("model M\nnetwork fifo capacity 1 capacity 2\n"));
    expect(diagnostics.map(({ rule }) => rule)).toEqual(["no-effect", "not-formatted"]);
  });
});
