/**
 * What never ends is found by counting how often the loops of one step go round. The limit is far above what the code needs as
 * it is.
 */
import { ts } from "ts-morph";

export interface Meter {
  /** How often loops went round in the step that is under way. */
  turns: number;
}

const turnsAtMost = 10_000;

/** The code with a count in every loop; it expects a `meter` around it. */
export function countLoops(text: string): string {
  if (!/\b(for|while) \(/.test(text)) return text;
  const source = ts.createSourceFile("code.ts", text, ts.ScriptTarget.Latest);
  const edits: { readonly at: number; readonly insert: string }[] = [];
  const count = ` if (++meter.turns > ${turnsAtMost}) throw new Error("a loop that does not end"); `;
  const visit = (node: ts.Node): void => {
    if (ts.isIterationStatement(node, false))
      edits.push(
        { at: node.statement.getStart(source), insert: `{${count}` },
        { at: node.statement.end, insert: " }" },
      );
    node.forEachChild(visit);
  };
  visit(source);
  // The ends of nested loops may be at one place, where their order does not matter.
  edits.sort((one, other) => other.at - one.at);
  return edits.reduce((code, { at, insert }) => code.slice(0, at) + insert + code.slice(at), text);
}
