/** Recognizes calls that report their end to a callback, and the promises that wait for such callbacks. */
import { type CallExpression, Node, SyntaxKind } from "ts-morph";
import { calleeOf, isClosure, isFunction, unwrap } from "./calls.ts";
import { resultKindOf } from "./promises.ts";

/** Whether a call seems to take a callback in place of returning a promise, so that `await` does not wait for it. */
export function isCallbackStyle(call: CallExpression): boolean {
  const callee = calleeOf(call);
  if (!callee || callee.declaration) return false;
  if (isFromFs(callee.receiver ?? call.getExpression()))
    return !callee.name.endsWith("Sync") && !callee.name.endsWith("Stream");
  const last = call.getArguments().at(-1);
  if (!last || !isClosure(last) || !Node.isParametered(last) || call.getArguments().length < 2) return false;
  const isErrorFirst = /^_?(?:e|err|error)$/.test(last.getParameters()[0]?.getName() ?? "");
  const isEmpty = isFunction(last) && /^\{\s*\}$/.test(last.getBody()!.getText());
  return (isErrorFirst || isEmpty) && resultKindOf(call) === "unknown";
}

/** Whether a name is Node's `fs` or one of its functions, and not its `promises`. */
function isFromFs(name: Node): boolean {
  const declared = Node.isIdentifier(name) ? name.getSymbol()?.getDeclarations()[0] : undefined;
  if (!declared || /^promises\b/.test(declared.getText())) return false;
  const variable = Node.isBindingElement(declared) ? declared.getParent().getParent() : declared;
  const source = Node.isVariableDeclaration(variable)
    ? variable.getInitializer()
    : declared.getFirstAncestorByKind(SyntaxKind.ImportDeclaration)?.getModuleSpecifier();
  return /^(?:require\()?["'](?:node:)?fs["']\)?$/.test(source?.getText() ?? "");
}

/** Returns the function of the innermost `new Promise(…)` around a node, with the names of its parameters. */
function executorAround(node: Node) {
  const executor = node.getFirstAncestor(
    (one) => isClosure(one) && one.getParentIfKind(SyntaxKind.NewExpression)?.getExpression().getText() === "Promise",
  );
  if (!executor || !isFunction(executor) || !Node.isParametered(executor)) return undefined;
  const [resolve, reject] = executor.getParameters().map((one) => one.getName());
  return { body: executor.getBody()!, executor, resolve, reject };
}

const mentionsOf = (name: string | undefined, node: Node): readonly Node[] =>
  node.getDescendantsOfKind(SyntaxKind.Identifier).filter((one) => one.getText() === name);

/** Whether a call settles the `new Promise(…)` around it, gets the function that fulfils it, or only listens for an error. */
export function settlesPromise(call: CallExpression): boolean {
  const { resolve, reject } = executorAround(call) ?? {};
  if (unwrap(call.getExpression()).getText() === reject || mentionsOf(resolve, call).length > 0) return true;
  return ["on", "once"].includes(calleeOf(call)?.name ?? "") && mentionsOf(reject, call).length > 0;
}

/** Whether other code fulfils the `new Promise(…)` around a call, as in `waiting.push(resolve); flush()`. */
export function maySettleLater(call: CallExpression): boolean {
  const around = executorAround(call);
  if (!around) return false;
  return mentionsOf(around.resolve, around.body).some(
    (one) =>
      one.getFirstAncestor(isFunction) !== around.executor ||
      one.getParentIfKind(SyntaxKind.CallExpression)?.getExpression() !== one,
  );
}
