/**
 * Detects infinite loops by counting the loop iterations of one step. The limit is far above what the unmutated code
 * needs.
 */
import { ts } from "ts-morph";

export interface Meter {
  /** The number of loop iterations in the current step. */
  iterations: number;
}

const maxIterations = 10_000;

/** Adds a counter to every loop. The resulting code needs a variable `meter` in scope. */
export function countLoops(text: string): string {
  if (!/\b(for|while) \(/.test(text)) return text;
  const source = ts.createSourceFile("code.ts", text, ts.ScriptTarget.Latest);
  const edits: { readonly at: number; readonly insert: string }[] = [];
  const count = ` if (++meter.iterations > ${maxIterations}) throw new Error("infinite loop"); `;
  const visit = (node: ts.Node): void => {
    if (ts.isIterationStatement(node, false))
      edits.push(
        { at: node.statement.getStart(source), insert: `{${count}` },
        { at: node.statement.end, insert: " }" },
      );
    node.forEachChild(visit);
  };
  visit(source);
  // Nested loops may end at the same offset, where the order of the insertions does not matter.
  edits.sort((one, other) => other.at - one.at);
  return edits.reduce((code, { at, insert }) => code.slice(0, at) + insert + code.slice(at), text);
}
