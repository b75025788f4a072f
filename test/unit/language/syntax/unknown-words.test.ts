/** Tests that a word that the grammar does not allow is corrected only to a keyword that can stand in its place. */
import { expect, it } from "vitest";
import { spanText } from "../../../../src/base/source/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";

function errorsIn(line: string) {
  const { diagnostics } = parse({ path: "m.spec", text: `model M\n${line}\n` });
  return diagnostics.map(({ rule, span, hint }) => ({ rule, word: spanText(span!), hint }));
}

it.each([
  ["check c { } expect bounded", "bounded"],
  ["network unordered capacity 1 overflow error", "error"],
  ["liveness axiom A: True", "liveness"],
  ["satisfies T with { b = True } assuming True", "assuming"],
  ["history h: O by P at most 2", "at"],
  ["family F = M(p) for p in Bool", "family"],
  ["theorem Each: True", "theorem"],
  ["invariant B: (True under { p = 2 })", "under"],
])("`%s` gets no suggestion", (line, word) => {
  expect(errorsIn(line)).toEqual([{ rule: "syntax", word, hint: undefined }]);
});

it.each([
  ["check c { } expect hold", "holds"],
  ["network unordered capacity 1 overflow bounded", "bound"],
  ["theroy T", "theory"],
  ["action a wehn True { }", "when"],
])("`%s` is corrected to `%s`", (line, keyword) => {
  expect(errorsIn(line)).toMatchObject([{ hint: `did you mean \`${keyword}\`?` }]);
});
