/** Finds the calls that a persisting function starts and does not wait for, so that it may return before it has written. */
import { type CallExpression, Node, SyntaxKind } from "ts-morph";
import { calleeOf, type FunctionNode, isClosure, isDiscarded, isFunction, unwrap } from "./calls.ts";
import { dropsPromises, isChained, resultKindOf, storedAs, userOf } from "./promises.ts";

/** By what they return. */
type DroppedCalls = Record<"promise" | "unknown", CallExpression[]>;

/** The standard library is not loaded, so its synchronous functions are known by name. */
const synchronousGlobal =
  /^(?:(?:console|JSON|Object|Math|Date|assert|performance)\.\w+|assert|clear(?:Timeout|Interval|Immediate)|process\.(?:exit|std(?:out|err)\.write))$/;
const collectionType = /^(?:(?:Array|(?:Weak)?(?:Map|Set)|Buffer|Uint8Array)\b|.*\[\]$)/s;
const collectionValue = /^(?:\[|new (?:Array|(?:Weak)?(?:Map|Set)|Uint8Array)\b|Buffer\.)/;

/** Searches the function that `call` calls, and those that it calls in turn. */
export function droppedCallsOf(call: CallExpression, isExempt: (call: CallExpression) => boolean): DroppedCalls {
  const dropped: DroppedCalls = { promise: [], unknown: [] };
  const functions = new Set<FunctionNode | undefined>([calleeOf(call)?.declaration]);
  for (const fn of functions)
    for (const inner of fn?.getDescendantsOfKind(SyntaxKind.CallExpression) ?? []) {
      if (inner.getFirstAncestor(isFunction) !== fn || isExempt(inner)) continue;
      const target = unwrap(inner.getExpression());
      functions.add(isFunction(target) ? target : calleeOf(inner)?.declaration);
      const callbacks = dropsPromises(inner) ? inner.getArguments().filter(isFunction) : [];
      for (const callback of callbacks) functions.add(callback);
      const kind = callbacks.length > 0 ? kindOfLoop(callbacks) : droppedKindOf(inner, fn!);
      if (kind !== "value") dropped[kind].push(inner);
    }
  return dropped;
}

const kindOfLoop = (callbacks: readonly Node[]): "promise" | "value" =>
  callbacks.some((one) => Node.isAsyncable(one) && one.isAsync()) ? "promise" : "value";

/** It is "value" also if `fn` uses the result. */
function droppedKindOf(call: CallExpression, fn: FunctionNode): keyof DroppedCalls | "value" {
  const user = userOf(call);
  const holder = storedAs(call);
  const isDropped =
    Node.isExpressionStatement(user) || Node.isVoidExpression(user) || (isClosure(user) && isDiscarded(call));
  const isReadLater = () =>
    fn.getDescendants().some((one) => one.getPos() >= call.getEnd() && one.getText() === holder);
  if (!isDropped && (holder === undefined || isReadLater())) return "value";
  const kind = isChained(call) ? "promise" : resultKindOf(call);
  // A stored result of unknown type is taken for data, as in `this.saved = copy(state)`.
  return kind === "unknown" && (!isDropped || isStandard(call)) ? "value" : kind;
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
