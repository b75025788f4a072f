/** Determines which calls return a promise, and whether their callers wait for it. */
import { type CallExpression, Node, type Project, SyntaxKind } from "ts-morph";
import { calleeOf, isClosure, isDiscarded, isFunction, unwrap } from "./calls.ts";

/**
 * Whether the callee is `async`, is declared to return a promise, or returns the result of such a call. A callee that
 * is declared elsewhere counts if the code awaits it at any place. `active` holds the functions being examined.
 */
export function returnsPromise(call: CallExpression, active: readonly Node[] = []): boolean {
  const target = unwrap(call.getExpression());
  const fn = isFunction(target) ? target : calleeOf(call)?.declaration;
  const signature = fn ?? signatureOf(target);
  if (!signature)
    return !call.getArguments().some(isClosure) && awaitedCallees(call.getProject()).has(target.getText());
  if (Node.isAsyncable(signature) && signature.isAsync()) return true;
  const type = Node.isReturnTyped(signature) ? signature.getReturnTypeNode() : undefined;
  if (type) return /^Promise(Like)?\b/.test(type.getText());
  const body = fn?.getBody();
  if (!fn || !body || active.includes(fn)) return false;
  const results = Node.isBlock(body)
    ? body
        .getDescendantsOfKind(SyntaxKind.ReturnStatement)
        .flatMap((one) => (one.getFirstAncestor(isFunction) === fn ? (one.getExpression() ?? []) : []))
    : [body];
  return results.map(unwrap).some((result) => {
    if (Node.isNewExpression(result)) return result.getExpression().getText() === "Promise";
    return Node.isCallExpression(result) && (isChained(result) || returnsPromise(result, [...active, fn]));
  });
}

/** Returns the signature of a callee that has no body, such as a method of an interface. */
function signatureOf(target: Node): Node | undefined {
  const [signature] = target.getType().getNonNullableType().getCallSignatures();
  return signature?.compilerSignature.declaration ? signature.getDeclaration() : undefined;
}

/** Whether the call attaches a callback to a promise. */
export const isChained = (call: CallExpression): boolean =>
  ["then", "catch", "finally"].includes(calleeOf(call)?.name ?? "");

/** Whether the call runs a callback for each item, and nothing waits for the promises that the callback returns. */
export function dropsPromises(call: CallExpression): boolean {
  const name = calleeOf(call)?.name;
  const user = isPromiseArgument(call) ? call.getParentOrThrow() : call;
  return name === "forEach" || (name === "map" && isDiscarded(user));
}

export const isPromiseArgument = (node: Node): boolean =>
  /^Promise\./.test(node.getParentIfKind(SyntaxKind.CallExpression)?.getExpression().getText() ?? "");

/** Returns the text of the variable or field that receives the call's result. */
export function storedAs(call: CallExpression): string | undefined {
  const parent = call.getParent();
  if (Node.isVariableDeclaration(parent)) return parent.getName();
  const isAssignment = Node.isBinaryExpression(parent) && parent.getOperatorToken().isKind(SyntaxKind.EqualsToken);
  return isAssignment ? parent.getLeft().getText() : undefined;
}

const awaitedByProject = new WeakMap<Project, ReadonlySet<string>>();

/** Returns the texts of the callees that follow an `await`, such as `this.disk.save`. */
function awaitedCallees(project: Project): ReadonlySet<string> {
  const callees =
    awaitedByProject.get(project) ??
    new Set(
      project
        .getSourceFiles()
        .flatMap((file) => file.getDescendantsOfKind(SyntaxKind.AwaitExpression))
        .map((node) => unwrap(node.getExpression()))
        .flatMap((call) => (Node.isCallExpression(call) ? unwrap(call.getExpression()).getText() : [])),
    );
  awaitedByProject.set(project, callees);
  return callees;
}

/** Whether the call's result is awaited, returned or chained with `then`. */
export function isAwaited(call: Node): boolean {
  const parent = call.getParent();
  if (parent === undefined) return false;
  if (Node.isParenthesizedExpression(parent)) return isAwaited(parent);
  if (Node.isAwaitExpression(parent) || Node.isReturnStatement(parent)) return true;
  if (isClosure(parent)) return !isDiscarded(call);
  // A call inside `Promise.all([…])` is awaited if the outer call is.
  if (Node.isArrayLiteralExpression(parent) && Node.isCallExpression(parent.getParentOrThrow()))
    return isAwaited(parent.getParentOrThrow());
  return Node.isPropertyAccessExpression(parent) && ["then", "finally"].includes(parent.getName());
}
