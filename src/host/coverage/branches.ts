/**
 * Derives the counts of a function's statements and branches from V8's counts for ranges of code.
 *
 * V8's count is exact at the start of a function, of an arm, and of the statement after a compound statement. Elsewhere
 * it may be that of an enclosing range, and an `if` without `else` has no range for its false case. So all other counts
 * follow from the syntax.
 */

import {
  childrenOf,
  contains,
  type FunctionSyntax,
  type Range,
  type SyntaxNode,
} from "../../instrumentation/javascript/index.ts";
import type { BranchKind, CoveredBranch, CoveredFunction, Hits } from "../../output/report/conformance/index.ts";

interface CountedFunction extends Pick<CoveredFunction, "hits" | "statements" | "branches"> {
  /** The functions and classes directly inside this one, and how often each was created. */
  readonly inner: readonly (Range & { readonly hits: Hits })[];
}

const none: Hits = { compared: 0, cut: 0 };
const loop = /^(?:For|ForIn|ForOf|While|DoWhile)Statement$/;
const compound = /^(?:For|ForIn|ForOf|While|DoWhile|If|Switch|Try|Block|Labeled)Statement$/;
const jump = /^(?:Return|Throw|Break|Continue)Statement$/;
const nested = /^(?:ArrowFunction|Function|Class)(?:Declaration|Expression)$|^ObjectMethod$/;
/** Statements that do nothing where they stand. */
const declaration = /^(?:EmptyStatement|FunctionDeclaration|TS(?:TypeAlias|Interface|Declare).*)$/;

/** Returns V8's counts at the start of a node, or `shift` characters from there. Undefined if the compiler removed it. */
type HitsAt = (node: Range, shift?: number) => Hits | undefined;

/** `functions` are those of one file, outer ones first. */
export function countFunctions(functions: readonly FunctionSyntax[], hitsAt: HitsAt): readonly CoveredFunction[] {
  const creations: CountedFunction["inner"][number][] = [];
  return functions.flatMap((syntax) => {
    const counted = countFunction(syntax, hitsAt);
    if (!counted) return [];
    const { name, start, body, node } = syntax;
    const { inner, ...counts } = counted;
    // A constructor that no step calls has run while the module was loaded.
    if (node.kind === "constructor" && counts.hits.compared + counts.hits.cut === 0) return [];
    const created = creations.findLast((range) => contains(range, syntax))?.hits;
    creations.push(...inner);
    return [{ name, head: { start, end: body.start }, created, ...counts }];
  });
}

function countFunction({ body }: FunctionSyntax, hitsAt: HitsAt): CountedFunction | undefined {
  const statements: { start: number; hits: Hits }[] = [];
  const branches: CoveredBranch[] = [];
  const inner: (Range & { hits: Hits })[] = [];

  function sequence(list: readonly SyntaxNode[], entered: Hits): void {
    let hits = entered;
    let isAfterCompound = false;
    for (const node of list) {
      if (declaration.test(node.type)) {
        // Function declarations are hoisted.
        visit(node, entered);
        continue;
      }
      if (isAfterCompound) hits = hitsAt(node) ?? hits;
      statement(node, hits);
      isAfterCompound = compound.test(node.type) || awaits(node);
      if (jump.test(node.type)) hits = none;
    }
  }

  function statement(node: SyntaxNode, hits: Hits): void {
    if (node.type !== "BlockStatement") statements.push({ start: node.start, hits });
    visit(node, hits);
  }

  function visit(node: SyntaxNode, reached: Hits): void {
    const child = (field: string) => node[field] as SyntaxNode;
    const branch = (kind: BranchKind, shown: Range, hits: Hits | undefined): Hits => {
      if (hits) branches.push({ kind, decision: rangeOf(node), reached, shown: rangeOf(shown), hits });
      return hits ?? none;
    };
    if (nested.test(node.type)) {
      inner.push({ start: node.start, end: node.end, hits: reached });
      return;
    }
    if (loop.test(node.type)) {
      const loopBody = child("body");
      const isOptional = node.type !== "DoWhileStatement" && node.test !== null;
      const head = { start: node.start, end: loopBody.start };
      const hits = isOptional ? branch("loop", head, hitsAt(loopBody)) : (hitsAt(loopBody) ?? none);
      for (const part of childrenOf(node)) if (part !== loopBody) visit(part, part === node.update ? hits : reached);
      statement(loopBody, hits);
      return;
    }
    switch (node.type) {
      case "BlockStatement":
        sequence(node.body as SyntaxNode[], reached);
        return;
      case "IfStatement":
      case "ConditionalExpression": {
        const [test, consequent, alternate] = [child("test"), child("consequent"), child("alternate")];
        const enter = node.type === "IfStatement" ? statement : visit;
        visit(test, reached);
        const taken = hitsAt(consequent);
        const other = alternate
          ? hitsAt(alternate)
          : taken && difference((awaits(test) && hitsAt(consequent, -1)) || reached, taken);
        const [ifTrue, ifFalse] = [branch("true", test, taken), branch("false", test, other)];
        enter(consequent, ifTrue);
        if (alternate) enter(alternate, ifFalse);
        return;
      }
      case "LogicalExpression":
        visit(child("left"), reached);
        visit(child("right"), branch("operand", child("right"), hitsAt(child("right"))));
        return;
      case "SwitchStatement":
        visit(child("discriminant"), reached);
        for (const clause of node.cases as SyntaxNode[]) {
          const label = {
            start: clause.start,
            end: (clause.test as Range | null)?.end ?? clause.start + "default".length,
          };
          sequence(clause.consequent as SyntaxNode[], branch("case", label, hitsAt(clause)));
        }
        return;
      case "CatchClause":
        visit(child("body"), branch("catch", { start: node.start, end: child("body").start }, hitsAt(child("body"))));
        return;
      default:
        for (const part of childrenOf(node)) visit(part, reached);
    }
  }

  const hits = hitsAt(body);
  if (!hits) return undefined;
  statement(body, hits);
  return { hits, statements, branches, inner };
}

/** A function may never resume after `await`, so V8 counts the code after it separately. */
const awaits = (node: SyntaxNode): boolean =>
  node.type === "AwaitExpression" || (!nested.test(node.type) && childrenOf(node).some(awaits));

/** Drops the syntax tree below a node. */
const rangeOf = ({ start, end }: Range): Range => ({ start, end });

const difference = (all: Hits, some: Hits): Hits => ({
  compared: Math.max(0, all.compared - some.compared),
  cut: Math.max(0, all.cut - some.cut),
});
