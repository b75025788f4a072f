/** Parses JavaScript and TypeScript with the copy of Babel that loads users' modules. */
import type { Jiti } from "jiti";

/** A half-open range of offsets. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** A node of Babel's syntax tree. */
export interface SyntaxNode extends Range {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** A use of a variable. For `log.append`, `member` is `append`. */
export interface Reference {
  readonly start: number;
  readonly name: string;
  readonly member: string | undefined;
  /** The function, block or program that declares the variable. Undefined for `this`, and for an undeclared one. */
  readonly scope: Range | undefined;
}

export interface Syntax {
  /** All functions that have a body, outer ones first. */
  readonly functions: readonly FunctionSyntax[];
  readonly classes: readonly SyntaxNode[];
  readonly references: readonly Reference[];
}

export interface FunctionSyntax extends Range {
  readonly node: SyntaxNode;
  readonly body: SyntaxNode;
  readonly name: string | undefined;
}

interface Path {
  readonly node: SyntaxNode;
  readonly parent: SyntaxNode;
  readonly scope: { getBinding(name: string): { readonly scope: { readonly block: SyntaxNode } } | undefined };
  traverse(visitor: { readonly [type: string]: (path: Path) => void }): void;
}

/** Returns undefined if the text cannot be parsed. The name of the file selects the language. */
export function parse(loader: Jiti, text: string, filename: string): Syntax | undefined {
  let syntax: Syntax | undefined;
  const pre = ({ path }: { readonly path: Path }): never => {
    syntax = syntaxOf(path);
    // The loader catches this. It skips the compilation, which takes most of the time.
    throw new Error("parsed");
  };
  loader.transform({
    source: text,
    filename,
    ts: /\.[cm]?tsx?$/.test(filename),
    babel: {
      sourceType: "unambiguous",
      inputSourceMap: false,
      highlightCode: false,
      parserOpts: { allowReturnOutsideFunction: true, plugins: /\.[jt]sx$/.test(filename) ? ["jsx"] : [] },
      plugins: [{ pre, visitor: {} }],
    },
  });
  return syntax;
}

function syntaxOf(program: Path): Syntax {
  const functions: FunctionSyntax[] = [];
  const classes: SyntaxNode[] = [];
  const references: Reference[] = [];
  program.traverse({
    Function({ node, parent }) {
      const { start, end } = node;
      functions.push({ start, end, node, body: node.body as SyntaxNode, name: functionName(node, parent) });
    },
    Class: ({ node }) => void classes.push(node),
    ReferencedIdentifier({ node, parent, scope }) {
      const name = node.name as string;
      const member = parent.object === node && !parent.computed ? nameOf(parent.property) : undefined;
      references.push({ start: node.start, name, member, scope: scope.getBinding(name)?.scope.block });
    },
    ThisExpression: ({ node }) =>
      void references.push({ start: node.start, name: "this", member: undefined, scope: undefined }),
  });
  return { functions, classes, references };
}

/** The function's own name, or that of the variable or property that it is assigned to. */
const functionName = (node: SyntaxNode, parent: SyntaxNode): string | undefined =>
  nameOf(node.id ?? node.key) ??
  (parent.init === node ? nameOf(parent.id) : undefined) ??
  (parent.value === node ? nameOf(parent.key) : undefined) ??
  (parent.type === "AssignmentExpression" ? nameOf(parent.left) : undefined);

function nameOf(given: unknown): string | undefined {
  const node = given as SyntaxNode | null | undefined;
  switch (node?.type) {
    case "Identifier":
      return node.name as string;
    case "StringLiteral":
      return node.value as string;
    case "PrivateName":
      return `#${nameOf(node.id)}`;
    case "MemberExpression":
      return node.computed ? undefined : nameOf(node.property);
    default:
      return undefined;
  }
}

export const contains = (outer: Range, inner: Range): boolean => outer.start <= inner.start && inner.end <= outer.end;

/** Returns the innermost function that has this offset in its name or parameters. */
export const functionAt = ({ functions }: Syntax, offset: number): FunctionSyntax | undefined =>
  functions.findLast(({ start, body }) => start <= offset && offset < body.start);

export function childrenOf(node: SyntaxNode): readonly SyntaxNode[] {
  return Object.entries(node)
    .flatMap(([field, value]) => (field.endsWith("Comments") ? [] : value))
    .filter((value): value is SyntaxNode => typeof (value as SyntaxNode | null)?.type === "string");
}
