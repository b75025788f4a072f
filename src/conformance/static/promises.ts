/** Determines which calls return a promise, and whether their callers wait for it. */
import { type CallExpression, Node, type Project, SyntaxKind, type Type, ts } from "ts-morph";
import { calleeOf, type FunctionNode, isClosure, isDiscarded, isFunction, unwrap } from "./calls.ts";

/** What a call or another expression gives. The types of packages are unknown, like `any`. */
type ResultKind = "promise" | "value" | "unknown";

/** The functions with which Node's `fs` changes files synchronously. */
const synchronousWrite =
  /^(?:writeFile|appendFile|writev?|fsync|fdatasync|rename|open|close|mkdir|rm|rmdir|unlink|link|symlink|f?truncate|copyFile|cp|f?chmod)Sync$/;

/**
 * It is a promise if the callee is `async`, is declared to return one, or returns the result of such a call. A callee that
 * is declared elsewhere counts if the code awaits it at any place. `active` holds the functions being examined.
 */
export function resultKindOf(call: CallExpression, active: readonly Node[] = []): ResultKind {
  const kind = declaredKindOf(call, active);
  // A cast can declare an unknown result: `disk.save() as void`.
  return kind === "unknown" ? kindOfType(withWrappers(call).getType()) : kind;
}

function declaredKindOf(call: CallExpression, active: readonly Node[]): ResultKind {
  const target = unwrap(call.getExpression());
  const callee = calleeOf(call);
  const fn = isFunction(target) ? target : callee?.declaration;
  const signature = fn ?? signatureOf(target);
  if (Node.isAsyncable(signature) && signature.isAsync()) return "promise";
  const declared = signature?.compilerNode;
  const type = declared && ts.isFunctionLike(declared) ? (declared.type ?? ts.getJSDocReturnType(declared)) : undefined;
  if (type && /(?:^|\|)\s*Promise(Like)?\b/.test(type.getText())) return "promise";
  if (type || !fn?.getBody()) {
    const kind = kindOfType(call.getType());
    if (kind !== "unknown") return kind;
    if (synchronousWrite.test(callee?.name ?? "")) return "value";
    const isAwaitedElsewhere = awaitedCallees(call.getProject()).has(target.getText());
    return isAwaitedElsewhere && !call.getArguments().some(isClosure) ? "promise" : "unknown";
  }
  return returnedKindOf(fn, active);
}

/** What the body of a function returns. */
export function returnedKindOf(fn: FunctionNode, active: readonly Node[] = []): ResultKind {
  if (Node.isAsyncable(fn) && fn.isAsync()) return "promise";
  if (active.includes(fn)) return "value";
  const body = fn.getBody()!;
  const results = Node.isBlock(body)
    ? body
        .getDescendantsOfKind(SyntaxKind.ReturnStatement)
        .flatMap((one) => (one.getFirstAncestor(isFunction) === fn ? (one.getExpression() ?? []) : []))
    : [body];
  return combined(
    results.map((one) => {
      const result = unwrap(one);
      if (Node.isNewExpression(result) && result.getExpression().getText() === "Promise") return "promise";
      if (!Node.isCallExpression(result)) return kindOfType(one.getType());
      return isChained(result) ? "promise" : resultKindOf(result, [...active, fn]);
    }),
  );
}

const combined = (kinds: readonly ResultKind[]): ResultKind =>
  kinds.includes("promise") ? "promise" : kinds.includes("unknown") ? "unknown" : "value";

function kindOfType(type: Type): ResultKind {
  if (type.isUnion()) return combined(type.getUnionTypes().map(kindOfType));
  if (type.isAny() || type.isUnknown() || type.isTypeParameter()) return "unknown";
  // Without the standard library, the result of an `async` function has an empty object type.
  if (type.isObject() && !type.getSymbol() && type.getProperties().length === 0) return "unknown";
  return type.getProperty("then") ? "promise" : "value";
}

/** Returns the node together with the parentheses and casts around it. */
function withWrappers(node: Node): Node {
  const parent = node.getParentOrThrow();
  return unwrap(parent) === parent ? node : withWrappers(parent);
}

/** Whether the call's result is that of the enclosing function. */
export function isReturned(call: Node): boolean {
  const user = userOf(call);
  return Node.isReturnStatement(user) || isClosure(user);
}

/** Returns the node that receives a value, through parentheses, casts, and the branches of `?:`, `&&`, `||` and `??`. */
export function userOf(value: Node): Node {
  const node = withWrappers(value);
  const parent = node.getParentOrThrow();
  const isBranch = Node.isConditionalExpression(parent)
    ? parent.getCondition() !== node
    : Node.isBinaryExpression(parent) &&
      parent.getRight() === node &&
      ["&&", "||", "??"].includes(parent.getOperatorToken().getText());
  return isBranch ? userOf(parent) : parent;
}

/** Whether the call is in the function that `new Promise(…)` runs, and so may settle that promise through a callback. */
export const isInNewPromise = (call: Node): boolean =>
  call.getFirstAncestor(isFunction)?.getParentIfKind(SyntaxKind.NewExpression)?.getExpression().getText() === "Promise";

/** Whether a value goes on to an `await`, a caller or a chain such as `.catch(…)`, directly or through `Promise.all`. */
export function isPassedOn(value: Node): boolean {
  const user = userOf(value);
  const outer = Node.isPropertyAccessExpression(user) ? user.getParent() : undefined;
  if (Node.isCallExpression(outer) && isChained(outer)) return true;
  return isAwaited(isPromiseArgument(value) ? user : value);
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
  const user = isPromiseArgument(call) ? call.getParentOrThrow() : call;
  // `await` does not wait for the items of an array.
  const isLost = isDiscarded(user) || Node.isAwaitExpression(userOf(call));
  return calleeOf(call)?.name === "forEach" || (isMap(call) && isLost);
}

/** Whether the call has the form of an array's `map`, unlike a library's `map(items, callback)`. */
export function isMap(call: CallExpression): boolean {
  const [callback, owner] = call.getArguments();
  const callee = calleeOf(call);
  const hasCallbackFirst = callback !== undefined && (!owner || isClosure(callback) || owner.getText() === "this");
  return (
    (callee?.name === "map" || callee?.name === "flatMap") &&
    callee.receiver !== undefined &&
    !callee.declaration &&
    hasCallbackFirst
  );
}

export const isPromiseArgument = (node: Node): boolean =>
  /^Promise\./.test(node.getParentIfKind(SyntaxKind.CallExpression)?.getExpression().getText() ?? "");

/** Returns the text of the variable or field that receives the call's result. */
export function storedAs(call: Node): string | undefined {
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
  const parent = userOf(call);
  if (Node.isAwaitExpression(parent) || Node.isReturnStatement(parent)) return true;
  if (isClosure(parent)) return !isDiscarded(call);
  // A call inside `Promise.all([…])` is awaited if the outer call is.
  if (Node.isArrayLiteralExpression(parent) && Node.isCallExpression(parent.getParentOrThrow()))
    return isAwaited(parent.getParentOrThrow());
  return Node.isPropertyAccessExpression(parent) && ["then", "finally"].includes(parent.getName());
}
