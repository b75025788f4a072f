/** Tests the formatter's canonical form with pairs of input and expected output. */
import { describe, expect, it } from "vitest";
import { print } from "../../../../src/language/syntax/index.ts";
import { parseCleanly } from "./compare.ts";

const format = (text: string) => print(parseCleanly(text));

describe("format", () => {
  it.each([
    [
      "normalizes spaces and blank lines",
      "model   M param N=3\n\n\n\nparam K   =   4",
      "model M\nparam N = 3\n\nparam K = 4\n",
    ],
    [
      "puts each of several `proves` on its own line, with its comments",
      "model M\nproof a {} proves A,B\nproof b { N=2 } // why }\n proves A\n// next\nproves B using A, // first\n C",
      "model M\nproof a { } proves A, B\nproof b { N = 2 }  // why }\n  proves A\n  // next\n  proves B using A,  // first\n    C\n",
    ],
    [
      "keeps short ranks on the line of their claim",
      "model M proof a {} proves A using B\ndecreases x,decreases",
      "model M\nproof a { } proves A using B decreases x, decreases\n",
    ],
    [
      "gives each rank a line if there are comments or bullets",
      "model M proof a {} proves A decreases // why\n x, // first\n// next\n∧ y\n∧ z",
      "model M\nproof a { }\n  proves A\n    decreases  // why\n      x,  // first\n      // next\n      ∧ y\n      ∧ z\n",
    ],
    [
      "keeps the order of the comments around a keyword",
      "model M proof a {} proves A\n// one\ndecreases // two\nx",
      "model M\nproof a { }\n  proves A\n    decreases\n      // one\n      // two\n      x\n",
    ],
    [
      "fills the lines of a long `using` list",
      `model M lemma L using ${"AnotherLemma, ".repeat(9)}Last: x`,
      `model M\nlemma L using${" AnotherLemma,".repeat(7)}\n    AnotherLemma, AnotherLemma, Last:\n  x\n`,
    ],
    [
      "formats ghost updates and loop invariants",
      "model M after on  A {g:=1} loop  invariant L in a for i using K:i>0",
      "model M\nafter on A { g := 1 }\nloop invariant L in a for i using K: i > 0\n",
    ],
    [
      "keeps `and` on the line of `eventually`, which it may appear to be under",
      `model M property P: eventually ${"a".repeat(60)} and ${"b".repeat(60)}`,
      `model M\nproperty P:\n  eventually ${"a".repeat(60)} and\n  ${"b".repeat(60)}\n`,
    ],
    ["removes spaces from ranges", "model M type T = 0 .. N - 1", "model M\ntype T = 0..N-1\n"],
    ["keeps a short block on one line", "model M action a { x:=1;y:=2 }", "model M\naction a { x := 1; y := 2 }\n"],
    [
      "keeps a multi-line block multi-line, without semicolons",
      "model M\naction a {\n  x := 1; y := 2 }",
      "model M\naction a {\n  x := 1\n  y := 2\n}\n",
    ],
    [
      "prints empty braces as `{ }`",
      "model M\ncheck default {} expect holds\naction a {\n}",
      "model M\ncheck default { } expect holds\naction a { }\n",
    ],
    [
      "keeps comments in position",
      "// before\nmodel M // here\n// above\nparam N = 3 // behind\n\n// apart\n\n/// doc\ntype T = A // last\n// end",
      "// before\nmodel M  // here\n// above\nparam N = 3  // behind\n\n// apart\n\n/// doc\ntype T = A  // last\n// end\n",
    ],
    [
      "breaks a list that contains comments",
      "model M\nassume x = { a: 1, // one\n b: 2 }",
      "model M\nassume\n  x\n    = {\n        a: 1,  // one\n        b: 2\n      }\n",
    ],
    [
      "keeps a list expanded if a newline follows its opening bracket",
      "model M\nparam p = {\n a: 1, b: 2,\n}",
      "model M\nparam p = {\n  a: 1,\n  b: 2\n}\n",
    ],
    [
      "keeps a bulleted list on separate lines",
      "model M\ninvariant I:\n ∨ a\n ∨ b",
      "model M\ninvariant I:\n  ∨ a\n  ∨ b\n",
    ],
    ["keeps a one-line bulleted list on one line", "model M\ninvariant I: ∨ a ∨ b", "model M\ninvariant I: ∨ a ∨ b\n"],
    [
      "keeps the line breaks between scenario steps",
      "model M\nrun r { s1.go; tick\n crash s1 with { x: 1 }; expect disabled s1.go }",
      "model M\nrun r {\n  s1.go; tick\n  crash s1 with { x: 1 }; expect disabled s1.go\n}\n",
    ],
    ["removes trailing commas", "model M\nassume {a, b,} = [c,]", "model M\nassume {a, b} = [c]\n"],
    [
      "keeps `else` on its original line",
      "model M action a {\n if x { y := 1 }\n else if z { y := 2 } else { y := 3 }\n}",
      "model M\naction a {\n  if x { y := 1 }\n  else if z { y := 2 } else { y := 3 }\n}\n",
    ],
    [
      "keeps doc comments at every level",
      "///a\nmodel M\n/// b\n///\n///   c\nprocess P as p {\n/// d\ntask t {\n/// e\nstep s { } } }",
      "/// a\nmodel M\n/// b\n///\n///   c\nprocess P as p {\n  /// d\n  task t {\n    /// e\n    step s { }\n  }\n}\n",
    ],
    [
      "keeps the edits of a variant in source order",
      `model B // b
from A cites "C"
// changed
replace param N=3 // three
param New = 1
process P {
/// d
replace define x=1
action go { }
remove on M from q because "e" // f
task t { remove s because "g"
} }
remove satisfies T because "h"`,
      `model B from A  // b
  cites "C"
// changed
replace param N = 3  // three
param New = 1
process P {
  /// d
  replace define x = 1
  action go { }
  remove on M from q because "e"  // f
  task t {
    remove s because "g"
  }
}
remove satisfies T because "h"
`,
    ],
  ])("%s", (_, text, expected) => {
    expect(format(text)).toBe(expected);
    expect(format(expected)).toBe(expected);
  });

  it("breaks long expressions at the outermost operators first", () => {
    const side = (name: string) => `${name}One = ${name}Two ∧ ${name}Three ≠ ${name}Four ∧ ${name}Five`;
    expect(format(`model M\ninvariant Long: ${side("first")} → ${side("second")} ∨ ${side("third")}\n`)).toBe(
      `model M
invariant Long:
  ${side("first")}
    → ${side("second")}
      ∨ ${side("third")}
`,
    );
  });

  it.each(["", " where x > 0"])("breaks the set of `choose x in A union B%s` in a valid layout", (where) => {
    const text = format(`model M define d = choose x in ${"A".repeat(60)} union ${"B".repeat(60)}${where}`);
    expect(text).toMatch(/^ +union B+$/m);
    expect(parseCleanly(text).warnings).toBeUndefined();
  });

  it("converts between ASCII and Unicode operators on request", () => {
    const file = parseCleanly("model M\nassume ∀ x ∈ S: x ≠ 1 ∧ not (a => b) or □ ◇ p ⇝ q\n");
    expect(print(file, { spelling: "ascii" })).toBe(
      "model M\nassume forall x in S: x != 1 and not (a => b) or always eventually p leadsto q\n",
    );
    expect(print(file, { spelling: "unicode" })).toBe("model M\nassume ∀ x ∈ S: x ≠ 1 ∧ ¬(a → b) ∨ □ ◇ p ⇝ q\n");
  });
});
