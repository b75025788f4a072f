/** Warns if the deprecated grouping rules, which ignore layout, break up a bulleted list or one of its items. */
import { type Diagnostic, encloses, type Span } from "../../../base/source/index.ts";
import type { Expression } from "../tree/index.ts";
import { nodesIn } from "../tree/walk.ts";
import { excerpt } from "./excerpt.ts";

const isList = (node: Expression): node is Extract<Expression, { kind: "junction" }> =>
  node.kind === "junction" && node.leading;

/** The span of `node` without its first bullets, which is its span under the deprecated rules. */
const withoutBullets = (node: Expression): Span =>
  isList(node) ? { ...node.span, start: withoutBullets(node.items[0]!).start } : node.span;

const overlapPartly = (a: Span, b: Span): boolean =>
  a.start < b.end && b.start < a.end && !encloses(a, b) && !encloses(b, a);

const quote = ({ source, start, end }: Span): string => excerpt(source, start, end);

/** Compares two trees of the same text: the one that its bullets suggest, and the one that is checked. */
export function regroupedList(byLayout: Expression, parsed: Expression): Diagnostic | undefined {
  const lists = (nodesIn(byLayout) as readonly Expression[]).filter(isList);
  const groups = (nodesIn(parsed) as readonly Expression[]).filter(
    ({ kind }) => kind === "junction" || kind === "binary",
  );
  for (const span of lists.flatMap((list) => [...list.items, list]).map(withoutBullets)) {
    const group = groups.find((one) => overlapPartly(one.span, span));
    if (!group) continue;
    return {
      rule: "misleading-layout",
      span,
      message: `the bullets of this list are ignored, so the expression contains the group \`(${quote(group.span)})\``,
      hint: `the layout suggests \`(${quote(span)})\`. For that meaning, correct the deprecated grouping in this expression. To keep the meaning, replace the bullets with parentheses`,
    };
  }
  return undefined;
}
