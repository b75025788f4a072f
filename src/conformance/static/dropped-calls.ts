/** Finds the calls that a persisting function starts and does not wait for, so that it may return before it has written. */
import { type CallExpression, Node, SyntaxKind } from "ts-morph";
import { isCallbackStyle, maySettleLater, settlesPromise } from "./callback-style.ts";
import {
  calleeNamedBy,
  calleeOf,
  type FunctionNode,
  functionOf,
  isClosure,
  isDiscarded,
  isFunction,
  unwrap,
} from "./calls.ts";
import { collectedIn, laterUsesOf } from "./collections.ts";
import {
  dropsPromises,
  isChained,
  isMap,
  isReturned,
  resultKindOf,
  returnedKindOf,
  storedAs,
  userOf,
} from "./promises.ts";

/** Those that return a promise for which nothing waits, and those of which that is unknown. */
type DroppedCalls = Record<"promise" | "unknown", CallExpression[]>;
/** It is "value" also if something waits for the result. */
type DroppedKind = keyof DroppedCalls | "value";

/** The standard library is not loaded, so its synchronous functions are known by name. */
const synchronousGlobal =
  /^(?:(?:console|JSON|Object|Math|Date|assert|performance)\.\w+|assert|clear(?:Timeout|Interval|Immediate)|process\.(?:exit|std(?:out|err)\.write))$/;
const collectionType = /^(?:(?:Array|(?:Weak)?(?:Map|Set)|Buffer|Uint8Array)\b|.*\[\]$)/s;
const collectionValue = /^(?:\[|new (?:Array|(?:Weak)?(?:Map|Set)|Uint8Array)\b|Buffer\.)/;

/** Searches a function with its callbacks, and the functions that it calls or passes on. */
export function droppedCallsOf(
  persist: FunctionNode | undefined,
  isExempt: (call: CallExpression) => boolean,
): DroppedCalls {
  const dropped: DroppedCalls = { promise: [], unknown: [] };
  const functions = new Set([persist]);
  const seen = new Set<Node>();
  for (const fn of functions)
    for (const call of fn?.getDescendantsOfKind(SyntaxKind.CallExpression) ?? []) {
      if (seen.has(call)) continue;
      seen.add(call);
      if (isExempt(call)) {
        for (const inner of call.getDescendants()) seen.add(inner);
        continue;
      }
      functions.add(calleeOf(call)?.declaration);
      for (const argument of call.getArguments()) if (!isFunction(argument)) functions.add(functionOf(argument));
      const kind = settlesPromise(call) ? "value" : droppedKindOf(call, fn!, persist!);
      if (kind !== "value") dropped[kind === "promise" && maySettleLater(call) ? "unknown" : kind].push(call);
    }
  return dropped;
}

function droppedKindOf(call: CallExpression, fn: FunctionNode, persist: FunctionNode): DroppedKind {
  const losesResults = (loop: CallExpression): boolean =>
    dropsPromises(loop) || (isMap(loop) && isReturned(loop) && loop.getFirstAncestor(isFunction) === persist);
  if (losesResults(call)) return kindOfLoop(call);
  const user = userOf(call);
  const loop = isReturned(call) && call.getFirstAncestor(isFunction)!.getParentIfKind(SyntaxKind.CallExpression);
  const isDropped =
    Node.isExpressionStatement(user) ||
    Node.isVoidExpression(user) ||
    (Node.isArrayLiteralExpression(user) && (isDiscarded(user) || Node.isAwaitExpression(userOf(user)))) ||
    (loop && losesResults(loop));
  if ((Node.isAwaitExpression(user) || isReturned(call)) && isCallbackStyle(call)) return "unknown";
  const array = collectedIn(call);
  const holder = array ?? storedAs(call);
  const mayWait = (use: Node): boolean =>
    !array || !(Node.isAwaitExpression(userOf(use)) || /\.(?:push|length)$/.test(userOf(use).getText()));
  if (!isDropped && (holder === undefined || laterUsesOf(holder, call, fn).some(mayWait))) return "value";
  const kind = isMap(call) ? kindOfLoop(call) : isChained(call) ? "promise" : resultKindOf(call);
  // A stored result of unknown type is taken for data, as in `this.saved = copy(state)`.
  return kind === "unknown" && (!isDropped || isStandard(call)) ? "value" : kind;
}

/** What the callback of a loop returns. Of a closure that is not `async`, the returned calls are judged by themselves. */
function kindOfLoop(loop: CallExpression): DroppedKind {
  const callback = loop.getArguments().find(isClosure) ?? loop.getArguments()[0];
  if (!callback || synchronousGlobal.test(callback.getText())) return "value";
  if (Node.isAsyncable(callback) && (callback.isAsync() || dropsPromises(loop)))
    return callback.isAsync() ? "promise" : "value";
  const fn = functionOf(callback) ?? calleeNamedBy(callback)?.declaration;
  return fn ? returnedKindOf(fn) : "unknown";
}

function isStandard(call: CallExpression): boolean {
  if (synchronousGlobal.test(call.getExpression().getText())) return true;
  const receiver = calleeOf(call)?.receiver;
  return ((receiver && unwrap(receiver).getSymbol()?.getDeclarations()) ?? []).some((declaration) => {
    const type = Node.isTyped(declaration) ? declaration.getTypeNode() : undefined;
    if (type) return collectionType.test(type.getText());
    // In JavaScript, `this.rows = []` declares a field.
    const value = Node.isBinaryExpression(declaration)
      ? declaration.getRight()
      : Node.isInitializerExpressionGetable(declaration) && declaration.getInitializer();
    return value ? collectionValue.test(value.getText()) : false;
  });
}
