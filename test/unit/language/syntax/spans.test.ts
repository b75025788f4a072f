/** Tests source spans: the text covered by an expression's span must parse to that expression. */
import { expect, it } from "vitest";
import { type Span, spanText } from "../../../../src/base/source/index.ts";
import type { Declaration } from "../../../../src/language/syntax/tree.ts";
import { examples, parseCleanly, withoutSpans } from "./compare.ts";

interface Spanned {
  readonly span: Span;
}

/** Collects every object in `node` that has a span, with the name of the property that holds it. */
function spannedNodesIn(node: unknown, found: { node: Spanned; key: string }[] = [], key = ""): typeof found {
  if (Array.isArray(node)) for (const item of node) spannedNodesIn(item, found, key);
  else if (typeof node === "object" && node !== null) {
    if ("span" in node) found.push({ node: node as Spanned, key });
    for (const [inner, value] of Object.entries(node)) if (inner !== "span") spannedNodesIn(value, found, inner);
  }
  return found;
}

const expressionKinds =
  /^(?:binary|junction|quantifier|call|field|index|set|setOf|mapOf|record|match|paren|unary|name|integer)$/;
const conditionOf = (declaration: Declaration | undefined) =>
  declaration?.kind === "assume" ? declaration.condition : undefined;

it.each(examples)("the spans in $name cover their nodes", ({ text }) => {
  const tree = parseCleanly(text);
  let checked = 0;
  for (const { node, key } of spannedNodesIn(tree)) {
    const covered = spanText(node.span);
    expect(covered).toBe(covered.trim());
    if ("text" in node && key !== "comments") expect(covered).toBe(node.text);
    // Skip statements, which share some kind names with expressions.
    if (!("kind" in node) || typeof node.kind !== "string" || !expressionKinds.test(node.kind) || key === "statements")
      continue;
    if ("storage" in node) continue;
    if (checked++ % 5 > 0) continue;
    const alone = parseCleanly(`model M\nassume ${covered}`).units[0]?.declarations[0];
    expect(withoutSpans(conditionOf(alone)), covered).toEqual(withoutSpans(node));
  }
  expect(checked).toBeGreaterThan(3);
});
