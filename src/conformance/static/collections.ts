/** Follows promises into variables and arrays, and from there to the `await` that waits for them. */
import { type CallExpression, Node, SyntaxKind } from "ts-morph";
import { calleeOf, isFunction } from "./calls.ts";
import { isMap, isPassedOn, storedAs, userOf } from "./promises.ts";

/** Among the holders of a write, it stands for the items of an array. */
export const itemsOf = (array: string): string => `...${array}`;

/** Returns the array that holds a call's promises: `all` in `all.push(save())`, `all = [save()]` and `all = keys.map(save)`. */
export function collectedIn(call: CallExpression): string | undefined {
  const user = userOf(call);
  if (isMap(call) && storedAs(call)) return storedAs(call);
  if (Node.isArrayLiteralExpression(user)) return storedAs(user);
  const push = Node.isSpreadElement(user) && isMap(call) ? user.getParent() : user;
  const callee = Node.isCallExpression(push) ? calleeOf(push) : undefined;
  return callee?.name === "push" || callee?.name === "unshift" ? callee.receiver?.getText() : undefined;
}

/** Returns the call of `Promise.all` that gets all items of an array. */
export function promiseAllOf(array: Node): CallExpression | undefined {
  const user = userOf(array);
  if (Node.isSpreadElement(user)) return promiseAllOf(user.getParentOrThrow());
  return Node.isCallExpression(user) && /^Promise\.all(?:Settled)?$/.test(user.getExpression().getText())
    ? user
    : undefined;
}

/** Whether an array is that of `for (const one of all) await one`. */
export function isAwaitedInLoop(array: Node): boolean {
  const loop = array.getParentIfKind(SyntaxKind.ForOfStatement);
  const item = loop?.getInitializer().getFirstDescendantByKind(SyntaxKind.Identifier)?.getText();
  return (
    loop
      ?.getStatement()
      .getText()
      .replace(/[{};\s]/g, "") === `await${item}`
  );
}

/** The places after `node`, within `scope`, that name a variable or field. */
export const laterUsesOf = (holder: string, node: Node, scope: Node): readonly Node[] =>
  scope.getDescendants().filter((one) => one.getPos() >= node.getEnd() && one.getText() === holder);

/** Whether a use of a variable may make it forget a promise, as `all = []` and `all.pop()` do. */
function mayForget(use: Node): boolean {
  const parent = use.getParentOrThrow();
  if (Node.isPropertyAccessExpression(parent))
    return parent.getName() === "length" ? mayForget(parent) : ["pop", "shift", "splice"].includes(parent.getName());
  return Node.isBinaryExpression(parent) && parent.getLeft() === use && parent.getOperatorToken().getText() === "=";
}

/** Returns what holds a call's promise, if the function goes on to wait for that. Whether it does so in time is left open. */
export function awaitedHolderOf(call: CallExpression): string | undefined {
  const array = collectedIn(call);
  const holder = array ?? storedAs(call);
  if (holder === undefined) return undefined;
  const waits = (use: Node): boolean =>
    array ? promiseAllOf(use) !== undefined || isAwaitedInLoop(use) : isPassedOn(use);
  const uses = laterUsesOf(holder, call, call.getFirstAncestor(isFunction) ?? call.getSourceFile());
  const first = uses.find((use) => waits(use) || mayForget(use));
  if (!first || !waits(first)) return undefined;
  return array ? itemsOf(array) : holder;
}
