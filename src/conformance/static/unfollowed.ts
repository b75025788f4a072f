/** Finds the places at which durable state may change, or a write may be skipped, without the analysis noticing it. */
import { type BinaryExpression, type CallExpression, Node, SyntaxKind } from "ts-morph";
import { calleeOf, isFunction, unwrap } from "./calls.ts";
import { type CodeNames, isNamed } from "./names.ts";
import { isAssignedCopy, mutators, type SideEffects } from "./side-effects.ts";

interface Unfollowed {
  /** The code's names for the variables. */
  readonly names: readonly string[];
  readonly reason: string;
}

/** Returns what the analysis cannot follow at this node itself. */
export function unfollowedAt(node: Node, effects: SideEffects, names: CodeNames): Unfollowed | undefined {
  if (!node.getFirstAncestor(isFunction)) return undefined;
  if (Node.isBinaryExpression(node)) return inOperator(node, effects);
  const isThis = node.getKind() === SyntaxKind.ThisKeyword;
  if (!isThis && !Node.isIdentifier(node) && !Node.isPropertyAccessExpression(node)) return undefined;
  return inUse(node, effects, names);
}

function inOperator(node: BinaryExpression, effects: SideEffects): Unfollowed | undefined {
  const operator = node.getOperatorToken().getText();
  const compared = /^[!=]==?$/.test(operator) ? effects.comparedVersions(node) : undefined;
  if (compared?.isAssumed) return { names: [compared.name], reason: "assumed to be compared with its previous value" };
  if (operator !== "=" || effects.changedBy(node).length > 0) return undefined;
  const [target, value] = [unwrap(node.getLeft()), unwrap(node.getRight())];
  if (Node.isElementAccessExpression(target) && !Node.isStringLiteral(target.getArgumentExpression()))
    return { names: effects.heldBy(target.getExpression()), reason: "its object is changed through a computed key" };
  const changed = effects.changedBy(value);
  const held = changed.length > 0 ? [] : [...effects.heldBy(target), ...effects.heldBy(value)];
  return { names: held, reason: "its object is replaced" };
}

/** Whether an array, a `Set` or a `Map` has this method, and is not changed by it. */
const isReader = (method: string): boolean =>
  !mutators.has(method) && [Array, Set, Map].some(({ prototype }) => method in prototype);

function inUse(value: Node, effects: SideEffects, names: CodeNames): Unfollowed | undefined {
  const parent = value.getParentOrThrow();
  if (unwrap(parent) !== parent) return inUse(parent, effects, names);
  const variables = () => effects.referredToBy(unwrap(value));
  const isKnown = (call: CallExpression | undefined): boolean => {
    const callee = call && calleeOf(call);
    if (!callee) return false;
    return isNamed([...names.trace, ...names.update, ...names.persist, ...names.send], callee.name, callee.receivers);
  };
  if (Node.isPropertyAccessExpression(parent)) {
    const call = parent.getParentIfKind(SyntaxKind.CallExpression);
    if (!call || call.getExpression() !== parent || parent.getExpression() !== value) return undefined;
    const user = call.getParentOrThrow();
    if (isReader(parent.getName()) || isKnown(call)) return undefined;
    const changed = [...effects.changedBy(call), ...effects.changedBy(user)];
    return { names: variables().filter((name) => !changed.includes(name)), reason: "a method may change it" };
  }
  if (Node.isCallExpression(parent)) {
    if (parent.getExpression() === value || isKnown(parent) || isAssignedCopy(parent)) return undefined;
    if (effects.changedBy(parent).length > 0) return undefined;
    // The fields of an object keep their names in a function that is analysed.
    const held = calleeOf(parent)?.declaration ? [] : effects.heldBy(value);
    return { names: [...variables(), ...held], reason: "passed to a function that may change it" };
  }
  const isAssigned =
    Node.isBinaryExpression(parent) && parent.getOperatorToken().getText() === "=" && parent.getRight() === value;
  const isHandedOn =
    isAssigned ||
    Node.isReturnStatement(parent) ||
    Node.isArrowFunction(parent) ||
    Node.isNewExpression(parent) ||
    Node.isConditionalExpression(parent) ||
    Node.isArrayLiteralExpression(parent) ||
    (Node.isPropertyAssignment(parent) && parent.getInitializer() === value);
  if (!isHandedOn || isKnown(parent.getFirstAncestorByKind(SyntaxKind.CallExpression))) return undefined;
  return { names: variables(), reason: "it may be changed under another name" };
}
