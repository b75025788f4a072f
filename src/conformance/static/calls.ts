/**
 * Resolves calls: the callee's name, whether it matches a list of configured names, and its body if that is in the
 * analysed files. A matching function that delegates to another matching function (`persist(server)` calling
 * `turn.persist(record)`) is treated as a wrapper, and its body is analysed instead.
 */
import { type CallExpression, Node, SyntaxKind } from "ts-morph";
import { isNamed } from "./names.ts";

/** A function, method or closure with a body. */
export type FunctionNode = Node & { getBody(): Node | undefined };

export interface Callee {
  readonly name: string;
  /** Names for the receiver: its text (`turn`), the last segment of that text, and its class (`Turn`). */
  readonly receivers: readonly string[];
  readonly receiver?: Node;
  readonly declaration?: FunctionNode;
}

export const calleeOf = (call: CallExpression): Callee | undefined => calleeNamedBy(call.getExpression());

/** Resolves the name of a function, which need not be called there. */
export function calleeNamedBy(name: Node): Callee | undefined {
  const target = unwrap(name);
  if (Node.isIdentifier(target)) return { name: target.getText(), receivers: [], declaration: declarationOf(target) };
  if (!Node.isPropertyAccessExpression(target)) return undefined;
  const receiver = target.getExpression();
  const declaration = declarationOf(target.getNameNode());
  const owner = declaration?.getFirstAncestor(
    (node) => Node.isClassDeclaration(node) || Node.isInterfaceDeclaration(node),
  );
  const type = owner && "getName" in owner && typeof owner.getName === "function" ? String(owner.getName()) : undefined;
  const text = receiver.getText();
  const receivers = [text, text.slice(text.lastIndexOf(".") + 1), ...(type === undefined ? [] : [type])];
  return { name: target.getName(), receivers, receiver, declaration };
}

/** Returns the function that an argument is or names. */
export function functionOf(argument: Node): FunctionNode | undefined {
  const given = unwrap(argument);
  return isFunction(given) ? given : Node.isIdentifier(given) ? declarationOf(given) : undefined;
}

/** Strips parentheses, `!`, `as` and `satisfies`. */
export function unwrap(node: Node): Node {
  return Node.isParenthesizedExpression(node) ||
    Node.isNonNullExpression(node) ||
    Node.isAsExpression(node) ||
    Node.isSatisfiesExpression(node)
    ? unwrap(node.getExpression())
    : node;
}

/** Whether the value of an expression is dropped, or only tested. */
export function isDiscarded(node: Node): boolean {
  const parent = node.getParentOrThrow();
  if (Node.isArrowFunction(parent)) {
    const call = parent.getParent();
    return Node.isCallExpression(call) && calleeOf(call)?.name === "forEach";
  }
  const isLogical =
    Node.isBinaryExpression(parent) && ["&&", "||", "??", ","].includes(parent.getOperatorToken().getText());
  if (isLogical || Node.isConditionalExpression(parent) || unwrap(parent) !== parent) return isDiscarded(parent);
  return (
    Node.isExpressionStatement(parent) ||
    Node.isVoidExpression(parent) ||
    Node.isIfStatement(parent) ||
    Node.isPrefixUnaryExpression(parent)
  );
}

/** Resolves a name to a function, following imports and constants. */
export function declarationOf(name: Node): FunctionNode | undefined {
  const symbol = name.getSymbol();
  const resolved = symbol?.isAlias() ? symbol.getAliasedSymbol() : symbol;
  for (const declaration of resolved?.getDeclarations() ?? []) {
    const fn = asFunctionNode(declaration);
    if (fn) return fn;
  }
  return undefined;
}

function asFunctionNode(node: Node): FunctionNode | undefined {
  if (Node.isFunctionDeclaration(node) || Node.isMethodDeclaration(node)) return isFunction(node) ? node : undefined;
  if (Node.isVariableDeclaration(node) || Node.isPropertyDeclaration(node) || Node.isPropertyAssignment(node)) {
    const value = node.getInitializer();
    const inner = value && unwrap(value);
    return inner && isFunction(inner) ? inner : undefined;
  }
  return undefined;
}

export const isClosure = (node: Node): boolean => Node.isArrowFunction(node) || Node.isFunctionExpression(node);

/**
 * Whether the node is a function with a body, including closures. Constructors are excluded, because their assignments
 * do not change existing state.
 */
export const isFunction = (node: Node): node is FunctionNode =>
  ((Node.isFunctionDeclaration(node) || Node.isMethodDeclaration(node)) && node.getBody() !== undefined) ||
  isClosure(node);

/** Returns a function's name for reports. */
export function nameOf(fn: Node): string {
  if (Node.isFunctionDeclaration(fn) || Node.isMethodDeclaration(fn)) return fn.getName() ?? "a function";
  const parent = fn.getParent();
  return Node.isVariableDeclaration(parent) || Node.isPropertyAssignment(parent) || Node.isPropertyDeclaration(parent)
    ? parent.getName()
    : "a function";
}

/** Matches calls against a list of names, excluding wrappers that only delegate. */
export class CallMatcher {
  readonly #wrapperCache = new Map<Node, boolean>();
  readonly #patterns: readonly string[];

  constructor(patterns: readonly string[]) {
    this.#patterns = patterns;
  }

  /** Whether the callee matches and performs the operation itself. */
  matches(callee: Callee): boolean {
    if (!isNamed(this.#patterns, callee.name, callee.receivers)) return false;
    return callee.declaration === undefined || !this.#isWrapper(callee.declaration);
  }

  /** Whether the function's body calls another matching function. */
  #isWrapper(declaration: FunctionNode): boolean {
    const known = this.#wrapperCache.get(declaration);
    if (known !== undefined) return known;
    this.#wrapperCache.set(declaration, false); // guards against recursion
    const found = declaration.getDescendantsOfKind(SyntaxKind.CallExpression).some((call) => {
      const callee = calleeOf(call);
      return callee !== undefined && isNamed(this.#patterns, callee.name, callee.receivers);
    });
    this.#wrapperCache.set(declaration, found);
    return found;
  }
}
