/** Tests syntax errors: each gets one diagnostic with its location, and causes no follow-on errors. */
import { describe, expect, it } from "vitest";
import { parse } from "../../../../src/language/syntax/index.ts";
import { parseCleanly, source, syntaxErrorsOf, withoutSpans } from "./compare.ts";

describe("a file with five errors", () => {
  const text = `model Five
param N == 3
type Role = Follower | | Leader
process P as p[1..N] {
  durable x: 0..N = 0
  action a whn x = 0 { x := 1 }
  action b when x = 1 {
    x = 2
    x := 2 +
  }
  action c when x = 2 { x := 0 }
}
invariant I: ∀ p ∈ P: p.x < 2
`;

  it("gets five diagnostics", () => {
    expect(syntaxErrorsOf(text)).toEqual([
      "2:9 foreign-sign: unsupported symbol `==` | found `==` | hint: a `param` declaration uses a single `=`",
      "3:24 syntax: unexpected `|` | expected a type | found `|`",
      "6:12 syntax: unexpected `whn` | expected `{` | found `whn` | hint: did you mean `when`?",
      "8:7 assignment: cannot assign with `=` | expected `:=` | found `=` | hint: `=` is equality; use `:=` for assignment",
      "9:12 syntax: this line is unfinished | expected an expression | found the end of the line",
    ]);
  });

  it("keeps the valid declarations, and records the names of the skipped ones", () => {
    const file = parse(source(text)).value;
    const [model] = file?.units ?? [];
    expect(model?.declarations.map(({ kind }) => kind)).toEqual(["param", "process", "property"]);
    expect(file?.skippedNames?.map((name) => name.text)).toContain("Role");
  });
});

/**
 * Declarations with one error each, and the expected diagnostic. The test puts a valid declaration before and after
 * each.
 */
const single: readonly (readonly [declaration: string, complaint: string])[] = [
  [
    "state s: Set<P>= {}",
    "angle-equals: `>=` is parsed as a single operator here | found `>=` | hint: put a space between `>` and `=`",
  ],
  ["assume a && b", "foreign-sign: unsupported symbol `&&` | found `&&` | hint: write `and` or `∧`"],
  ["assume a || b", "foreign-sign: unsupported symbol `||` | found `||` | hint: write `or` or `∨`"],
  ["assume !a", "foreign-sign: unsupported symbol `!` | found `!` | hint: write `not` or `¬`"],
  [
    "assume a -> b",
    "foreign-sign: unsupported symbol `->` | found `->` | hint: write `=>` or `→` for implication, or `:` in a `match` arm",
  ],
  [
    "assume a /\\ b",
    "foreign-sign: unsupported symbol `/\\` | found `/\\` | hint: `/\\` is TLA+ syntax; write `and` or `∧`",
  ],
  [
    "assume a \\in S",
    "foreign-sign: unsupported symbol `\\in` | found `\\in` | hint: `\\in` is TLA+ syntax; write `in` or `∈`",
  ],
  [
    "assume x' = 1",
    "foreign-sign: unsupported symbol `'` | found `'` | hint: there are no primed variables: `x := e` sets the next value, and `old(x)` is the value before the step",
  ],
  [
    "assume match x { Some(v) => v, None: 1 } = 1",
    "match-arrow: a `match` arm uses `:`; `=>` means implication | expected `:` | found `=>`",
  ],
  [
    "action a { match x { Some(v) => { } } }",
    "syntax: unexpected `=>` | expected `{` | found `=>` | hint: the arms of a `match` statement are blocks: `Some(v) { … }`",
  ],
  [
    "action a { let y := 1 }",
    "assignment: a local is initialized with `=` | expected `=` | found `:=` | hint: `:=` assigns to an existing variable",
  ],
  [
    "assume 1 < x < 3",
    "operator-chain: `<` cannot be chained | found `<` | hint: write both comparisons: `a < b and b < c`",
  ],
  [
    "assume x = not y",
    "operator-order: `not` needs parentheses here | found `not` | hint: put parentheses around the operator and its operands",
  ],
  [
    "assume x = y is A",
    "operator-chain: `is` cannot follow a comparison | found `is A` | hint: put parentheses around the operand of `is`",
  ],
  ['assume a = "abc', 'open-string: unterminated string | hint: add `"` before the end of the line'],
  ['assert "\\q"', "syntax: unexpected `assert` | expected a declaration | found `assert`"],
  [
    "assume { a: 1, 2 } = c",
    "mixed-braces: this is neither a set element nor a record field | expected `name: value` for each field, `[key]: value` for each key of a map, or elements without `:`",
  ],
  [
    "assume { a, b for a in A } = c",
    "comprehension: a comprehension needs exactly one expression before `for` | hint: write a pair as `(a, b)`",
  ],
  [
    "actoin b { }",
    "syntax: unexpected `actoin` | expected a declaration | found `actoin` | hint: did you mean `action`?",
  ],
  [
    "invariant I x = 1",
    "syntax: unexpected `x` | expected `:` | found `x` | hint: declare a property with `invariant Name: formula`",
  ],
  [
    "message M { a: A } form P",
    "syntax: unexpected `form` | expected a declaration | found `form` | hint: did you mean `from`?",
  ],
  [
    "check c { } expcet holds",
    "syntax: unexpected `expcet` | expected `expect` | found `expcet` | hint: did you mean `expect`?",
  ],
  [
    "type if = A",
    "syntax: unexpected `if` | expected a name | found `if` | hint: `if` is a reserved word; choose another name",
  ],
  [
    "action a(with in 1..2) { }",
    "syntax: unexpected `with` | expected `)` | found `with` | hint: `with` is a reserved word; choose another name",
  ],
  [
    "assume match x { Some(2): 1, _: 0 } = 1",
    "syntax: unexpected `2` | expected a name | found `2` | hint: patterns cannot contain literals; bind a name such as `v` and test `v = 2` in the arm",
  ],
  [
    "assume { x in S where x > 1 } = S",
    "syntax: unexpected `where` | expected `}` | found `where` | hint: to filter a set, write `{ x for x in S where P }`",
  ],
  [
    "define f(x: Int) == x + 1",
    "foreign-sign: unsupported symbol `==` | found `==` | hint: a `define` declaration uses a single `=`",
  ],
  [
    "assume f ∈ [S -> T]",
    "foreign-sign: unsupported symbol `->` | found `->` | hint: functions from S to T have the type `Map<S, T>`; declare it as a named type, and use that name for the set of all such functions",
  ],
  ["state y: 3 = 1", "syntax: a number is not a type | expected `low..high`"],
  ["param n = 99999999999999999999", "number-size: this number is too large | expected at most 9007199254740991"],
  ["assume a ¿ b", "stray-character: unexpected character `¿` | found `¿`"],
  ["assume a\u0007", "stray-character: unexpected character `U+0007` | found `U+0007`"],
  ["assume a = (1 + )", "syntax: unexpected `)` | expected an expression | found `)`"],
  ["assume f(a, b", "unbalanced: unclosed `(` | expected `)`"],
  ["assume a]", "unbalanced: unmatched `]` | found `]`"],
  [
    "param a = 1;",
    "syntax: unexpected `;` | expected a declaration | found `;` | hint: declarations are not separated by `;`",
  ],
  [
    "replace param a = 1",
    "variant: `replace` is allowed only in a variant of another model | hint: `model B from A` inherits the declarations of A and can replace or remove them",
  ],
  [
    'remove a because "b"',
    "variant: `remove` is allowed only in a variant of another model | hint: `model B from A` inherits the declarations of A and can replace or remove them",
  ],
  ["process P { }", "syntax: unexpected `{` | expected `as` | found `{`"],
];

describe("a single error", () => {
  it.each(single)("%s", (declaration, expected) => {
    const text = `model M\nparam before = 1\n${declaration}\nparam behind = 2\n`;
    const errors = syntaxErrorsOf(text).map((line) => line.replace(/^3:\d+ /, ""));
    // Dropping a stray character can cause a second error.
    expect(errors[0]).toBe(expected);
    expect(errors.length).toBeLessThanOrEqual(declaration.includes("¿") ? 2 : 1);
    const names = parse(source(text)).value?.units[0]?.declarations.flatMap((d) =>
      d.kind === "param" ? d.name.text : [],
    );
    expect(names).toEqual(expect.arrayContaining(["before", "behind"]));
  });
});

describe("an error in a variant", () => {
  const lead = "model M from Base\n";
  it.each([
    [
      "remove a",
      "2:8 syntax: unexpected end of file, expected `because` | expected `because` | found the end of the file",
    ],
    [
      "process P { remove x := 3 }",
      "2:22 syntax: unexpected `:=` | expected `because` | found `:=` | hint: `:=` is for assignment statements; write `=` here",
    ],
    ["replace a { }", "2:9 syntax: unexpected `a` | expected a declaration | found `a`"],
  ])("%s", (text, expected) => expect(syntaxErrorsOf(lead + text)[0]).toContain(expected));

  it("skips only the declaration that contains it", () => {
    const text = `${lead}process P {\n  replace action a whn True { }\n  replace define b = 1\n}\nremove c because "d"\n`;
    const { value, diagnostics } = parse(source(text));
    expect(diagnostics).toHaveLength(1);
    const [opened, removed] = value?.units[0]?.variant?.edits ?? [];
    expect(opened?.kind === "open process" && opened.edits).toHaveLength(1);
    expect(removed?.kind).toBe("remove");
  });

  it("a theory cannot be a variant", () => {
    expect(syntaxErrorsOf("theory T from U")[0]).toContain(
      "1:10 variant: only a model can be a variant | hint: to satisfy only part of a theory, use `only { … }` or `except … because`",
    );
  });
});

describe("braces", () => {
  it("that are unclosed are reported at the opening brace, and parsing continues", () => {
    const text = `model M
process P as p {
  action a when x {
    if y {
      x := 1
    z := 2
  }
  action b { x := 1 }
}
action c {
  x := 2
param N = 3
`;
    expect(syntaxErrorsOf(text)).toEqual([
      "4:10 unbalanced: unclosed `{` | expected `}`",
      "10:10 unbalanced: unclosed `{` | expected `}`",
    ]);
    const declarations = parse(source(text)).value?.units[0]?.declarations ?? [];
    expect(declarations.map(({ kind }) => kind)).toEqual(["process", "action", "param"]);
  });

  it("that are missing at the start of a block are reported once", () => {
    const text =
      "model M\nprocess P as p {\n  action a when x\n    y := 1\n  }\n  action b { y := 2 }\n}\nparam N = 1\n";
    expect(syntaxErrorsOf(text)).toEqual([
      "3:17 syntax: this line is unfinished | expected `{` | found the end of the line",
    ]);
  });
});

describe("operators from other languages", () => {
  it("are parsed as their equivalents", () => {
    const wrong = parse(source("model M\nassume a == b && !(c <= d) || \\A x \\in S: x /= y\n")).value;
    const right = parseCleanly("model M\nassume a = b ∧ ¬(c <= d) ∨ ∀ x ∈ S: x != y\n");
    expect(withoutSpans(wrong)).toEqual(withoutSpans(right));
  });
});

describe("invisible characters", () => {
  it.each([
    ["assume a // \u202e b", "3:13 hidden-character: invisible character U+202E (right-to-left override)"],
    ['theory T cites "a\u2066"', "3:18 hidden-character: invisible character U+2066 (left-to-right isolate)"],
    ["assume a \u200f∧ b", "3:10 hidden-character: invisible character U+200F (right-to-left mark)"],
    ["assume a // b\u2028assume c", "3:14 hidden-character: invisible character U+2028 (line separator)"],
    ["assume a\r// b", "3:9 hidden-character: invisible character U+000D (a carriage return without a line feed)"],
    ["assume \ufeffa", "3:8 hidden-character: invisible character U+FEFF (zero-width no-break space)"],
    ["assume a\u3164", "3:8 hidden-character: this name contains the invisible character U+3164"],
  ])("%j", (line, expected) => {
    const errors = syntaxErrorsOf(`model M\nparam a = 1\n${line}\nparam b = 2\r\n`);
    expect(errors).toEqual([expect.stringContaining(expected)]);
  });

  it("do not include a byte order mark at the start of the file", () => {
    expect(syntaxErrorsOf("\ufeffmodel M\nparam a = 1\n")).toEqual([]);
  });
});

describe("files without a model or theory", () => {
  it.each([
    [
      "",
      "1:1 empty-file: a file must contain a theory or a model | expected `theory Name` or `model Name` | found nothing",
    ],
    [
      "// only a comment\n",
      "1:1 empty-file: a file must contain a theory or a model | expected `theory Name` or `model Name` | found nothing",
    ],
    ["\u0000\u0001binary", "1:1 not-text: the file is not text | found a zero byte | hint: save it as UTF-8"],
    ["hello world", "1:1 syntax: unexpected `hello` | expected `theory` or `model` | found `hello`"],
    [
      "modle X\nstate y: = 3",
      "1:1 syntax: unexpected `modle` | expected `theory` or `model` | found `modle` | hint: did you mean `model`?",
    ],
  ])("%j", (text, expected) => {
    expect(syntaxErrorsOf(text)[0]).toBe(expected);
    expect(parse(source(text)).value).toBeUndefined();
  });
});
