/** Parses JavaScript and TypeScript, and lists their functions, classes and uses of variables. */
import { type ParserPlugin, parse as parseWithBabel } from "@babel/parser";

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
  /** The function, block or program that declares the variable. Undefined for `this`, imports and globals. */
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

/** Returns undefined if the text cannot be parsed. The name of the file selects the language. */
export function parse(text: string, filename: string): Syntax | undefined {
  const plugins: ParserPlugin[] = ["decorators-legacy", "decoratorAutoAccessors", "deprecatedImportAssert"];
  if (/\.[cm]?tsx?$/.test(filename)) plugins.push("typescript");
  if (/\.[jt]sx$/.test(filename)) plugins.push("jsx");
  try {
    const options = { sourceType: "unambiguous", allowReturnOutsideFunction: true, attachComment: false } as const;
    return syntaxOf(parseWithBabel(text, { ...options, plugins }).program as unknown as SyntaxNode);
  } catch {
    return undefined;
  }
}

const functionType = /^(?:Arrow)?Function(?:Declaration|Expression)$|^(?:Object|Class|ClassPrivate)Method$/;
const classType = /^Class(?:Declaration|Expression)$/;
const blockType = /^(?:Block|For|ForIn|ForOf|Switch)Statement$|^CatchClause$/;

function syntaxOf(program: SyntaxNode): Syntax {
  const functions: FunctionSyntax[] = [];
  const classes: SyntaxNode[] = [];
  const uses: (Omit<Reference, "scope"> & { readonly scopes: readonly SyntaxNode[] })[] = [];
  const declared = new Map<SyntaxNode, Set<unknown>>();
  /** Identifiers that are declared or assigned, or that name a property or a label. */
  const notUses = new Set<unknown>();

  function bind(pattern: unknown, scope?: SyntaxNode): void {
    for (const identifier of identifiersIn(pattern)) {
      notUses.add(identifier);
      if (scope) declared.set(scope, (declared.get(scope) ?? new Set()).add(identifier.name));
    }
  }

  /** `outer` has the enclosing scopes, innermost first. */
  function visit(node: SyntaxNode, parent: SyntaxNode, outer: readonly SyntaxNode[]): void {
    const { type, start, end } = node;
    const [isFunction, isClass] = [functionType.test(type), classType.test(type)];
    const scopes = isFunction || isClass || blockType.test(type) || type === "StaticBlock" ? [node, ...outer] : outer;
    if (isFunction)
      functions.push({ start, end, node, body: node.body as SyntaxNode, name: functionName(node, parent) });
    if (isClass) classes.push(node);
    if (isFunction || isClass) bind(node.id, type.endsWith("Declaration") ? outer[0] : node);
    if (isFunction || type === "CatchClause") bind(node.params ?? node.param, node);
    if (type === "VariableDeclarator")
      bind(node.id, parent.kind === "var" ? outer.find((scope) => !blockType.test(scope.type)) : outer[0]);
    if (type === "AssignmentExpression") bind(node.left);
    if (!node.computed) notUses.add(node.key ?? node.property ?? node.label ?? node.id);
    if (type === "ThisExpression") uses.push({ start, name: "this", member: undefined, scopes: [] });
    if (type === "Identifier" && !notUses.has(node)) {
      const member = parent.object === node && !parent.computed ? nameOf(parent.property) : undefined;
      uses.push({ start, name: node.name as string, member, scopes });
    }
    for (const child of childrenOf(node).toSorted((left, right) => left.start - right.start))
      visit(child, node, scopes);
  }

  visit(program, program, [program]);
  // A declaration may follow its uses.
  const references = uses.map(({ scopes, ...use }) => ({
    ...use,
    scope: scopes.find((scope) => declared.get(scope)?.has(use.name)),
  }));
  return { functions, classes, references };
}

/** The variables that a pattern, or a list of patterns, declares or assigns. */
function identifiersIn(pattern: unknown): readonly SyntaxNode[] {
  if (Array.isArray(pattern)) return pattern.flatMap(identifiersIn);
  const node = pattern as SyntaxNode | null | undefined;
  if (!node) return [];
  if (node.type === "Identifier") return [node];
  return identifiersIn(node.properties ?? node.elements ?? node.value ?? node.left ?? node.argument);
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
  return Object.values(node)
    .flat()
    .filter((value): value is SyntaxNode => typeof (value as SyntaxNode | null)?.type === "string");
}
