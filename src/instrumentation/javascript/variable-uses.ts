/**
 * Tells whether a function reads a variable or a property, or only writes it, as with a counter. A use is a read unless it
 * has one of the forms that are listed here, and a text that cannot be analysed reads everything.
 */
import type { Node } from "@babel/types";
import { isNative, sourceOf } from "./function-facts.ts";
import { isFunction, type ParsedFunction, parseFunction, type Reference, type Syntax } from "./syntax.ts";
import { argumentsOf, isMember, isObjectOfMember, keyOf, nameOf, type Path, stringOf, targetsIn } from "./tree.ts";
import { destinationOf, ValueFlow } from "./value-flow.ts";

/** Methods of collections, metrics and loggers that are called for their effect on the receiver. */
export const writingMethods: readonly string[] =
  "push unshift add set delete clear inc dec increment observe record log trace debug info warn error fatal".split(" ");

/** `readAll` is a read that can see properties without naming them, as in `stats[key]` and `{ ...stats }`. */
export type Use = "read" | "readAll" | "write" | "increment";

/** Selects the expressions of a function that refer to one variable or property. */
export type Selector = (parsed: ParsedFunction) => readonly Path[];

/** `namespaces` are the variables through which the function reaches imports and globals, as in `globalThis.count`. */
export const variableNamed =
  (name: string, namespaces: readonly string[] = []): Selector =>
  ({ outer }) =>
    outer.flatMap((one) => {
      if (one.name === name) return one;
      return one.member === name && namespaces.includes(one.name) ? one.parent : [];
    });

/** Selects the property on any object, also in a pattern or as a string, as in `Reflect.get(stats, "count")`. */
export const propertyNamed =
  (name: string): Selector =>
  ({ syntax }) =>
    syntax.paths.filter(({ node, parent }) =>
      isMember(node) || parent.node.type === "ObjectPattern"
        ? keyOf(node) === name
        : stringOf(node) === name && keyOf(parent.node) !== name,
    );

const flowWithin = (fn: object): ValueFlow =>
  new ValueFlow({ functions: [fn], isFollowed: () => true, namesOf: () => [], isResultRead: () => false });

/** `flow` has the other functions. One that uses the result of `() => count++` makes that a read. */
export function usesIn(fn: object, select: Selector, flow: ValueFlow = flowWithin(fn)): readonly Use[] {
  const parsed = flow.parse(fn);
  if (!parsed) return ["readAll"];
  const selected = select(parsed);
  const isTarget = (node: Node): boolean =>
    selected.some((one) => one.node === node) || (isMember(node) && isTarget(node.object));
  // A use is a write if its value flows only into the variable itself, as in `most = Math.max(most, n)`.
  return selected.map((start) => {
    for (let path = start; ; path = path.parent) {
      const use = writeOf(path.parent.node, isTarget);
      const mayReturn = use === "increment" || isAppend(path.parent.node);
      const result = use && destinationOf(path.parent)?.parent;
      // A returned counter is usually an id, whereas a fake such as `(mail) => sent.push(mail)` returns by accident.
      const isDropped =
        !result || (mayReturn && isFunction(result.node) && !flow.isResultUsed(result, use === "increment"));
      if (use && isDropped) return use;
      if (!flowsOnlyInto(path)) return flow.aliasesOf(start).some(readsAll) ? "readAll" : "read";
    }
  });
}

const changingMethods = [...writingMethods, "pop", "shift", "splice", "sort", "reverse", "fill"];

/** Whether a use of a variable assigns to it or its parts, or gives its `value` to code that may change it. */
export function mayChange(use: Path, { assigned }: Syntax, value: unknown): boolean {
  let path = use;
  while (isObjectOfMember(path)) path = path.parent;
  if (assigned.has(path.node)) return true;
  if (typeof value !== "object" || Object.isFrozen(value)) return false;
  const { node: parent } = path.parent;
  if (!argumentsOf(path)) return path === use && ("arguments" in parent || parent.type === "ObjectProperty");
  const key = keyOf(path.node) ?? "";
  const method: unknown = path === use.parent && Reflect.get(value!, key);
  return changingMethods.includes(key) || (typeof method === "function" && !isNative(method));
}

const receiversIn = (parsed: ParsedFunction | undefined): readonly Reference[] =>
  parsed?.syntax.references.filter(({ name }) => name === "this") ?? [];

/** The fields of `this` that a function visibly changes, as in `this.users.add(user)`. */
export function changedFieldsIn(fn: object): readonly string[] {
  const parsed = parseFunction(sourceOf(fn));
  const isChanged = (path: Path): boolean =>
    parsed!.syntax.assigned.has(path.node) ||
    (isObjectOfMember(path) && (writingMethods.includes(keyOf(path.parent.node) ?? "") || isChanged(path.parent)));
  return receiversIn(parsed).flatMap(({ member, parent }) => (member && isChanged(parent) ? member : []));
}

/**
 * Whether a method can act on the old state of its object although its result is dropped, as an `add` does that throws for
 * a duplicate. `methodOf` returns the object's other methods, which count if this one uses them.
 */
export function actsOnOldState(method: object, methodOf: (key: string) => object | undefined): boolean {
  const methods = new Set([method]);
  let hasEffect = false;
  for (const fn of methods) {
    const parsed = parseFunction(sourceOf(fn));
    if (!parsed) return true;
    for (const { member } of receiversIn(parsed)) methods.add((member && methodOf(member)) || method);
    hasEffect ||= hasOuterEffect(parsed, methodOf, fn === method ? endOfPreamble(parsed) : 0);
  }
  const isRead = (key: string): boolean =>
    [...methods].some((fn) => usesIn(fn, propertyNamed(key)).some((use) => use.startsWith("read")));
  return hasEffect && [...methods].flatMap(changedFieldsIn).some(isRead);
}

/**
 * The offset of the first statement of a method that may read its object. What comes before, such as formatting a message
 * and `this.lines.push(message)`, cannot depend on the old state.
 */
function endOfPreamble(parsed: ParsedFunction): number {
  const isOnlyAppended = ({ parent: field }: Path): boolean =>
    isObjectOfMember(field) && keyOf(field.parent.node) === "push" && !destinationOf(field.parent.parent);
  const { root } = parsed;
  const first = Math.min(...receiversIn(parsed).flatMap((one) => (isOnlyAppended(one) ? [] : one.node.start!)));
  const statements = isFunction(root) && root.body.type === "BlockStatement" ? root.body.body : [];
  return statements.findLast(({ start }) => start! <= first)?.start ?? 0;
}

/**
 * Whether a method, from the offset `from` on, throws, changes an argument, or calls anything but built-in functions and
 * its object's methods.
 */
function hasOuterEffect(
  { syntax, root, outer }: ParsedFunction,
  methodOf: (key: string) => unknown,
  from: number,
): boolean {
  const parameters = isFunction(root) ? root.params.flatMap(targetsIn).map(nameOf) : [];
  const baseOf = (node: Node): Node => (isMember(node) ? baseOf(node.object) : node);
  return syntax.paths.some(({ node }) => {
    if (node.start! < from) return false;
    if (isMember(node) && syntax.assigned.has(node)) return parameters.includes(nameOf(baseOf(node)));
    if (!("callee" in node)) return node.type === "ThrowStatement";
    const [base, key = ""] = [baseOf(node.callee), keyOf(node.callee)];
    const variable = outer.find((one) => one.node === base && one.name !== "this");
    if (variable) return !(variable.name in globalThis);
    if (parameters.includes(nameOf(base))) return !(key in String.prototype);
    return !methodOf(key) && ![Array, Map, Set, String, Date].some(({ prototype }) => key in prototype);
  });
}

/** Whether a value affects nothing but the value of its parent. In `queue.then(work)` and `id || create()`, it does more. */
function flowsOnlyInto({ node, parent: { node: parent } }: Path): boolean {
  switch (parent.type) {
    case "MemberExpression":
    case "OptionalMemberExpression":
    case "BinaryExpression":
    case "UnaryExpression":
    case "TemplateLiteral":
    case "ArrayExpression":
    case "ObjectExpression":
    case "ObjectProperty":
    case "SpreadElement":
      return true;
    case "LogicalExpression":
      return parent.right === node || isInert(parent.right);
    case "ConditionalExpression":
      return parent.test !== node || (isInert(parent.consequent) && isInert(parent.alternate));
    case "CallExpression": {
      const { callee } = parent;
      return isMember(callee) && (nameOf(callee.object) === "Math" || ["get", "concat"].includes(keyOf(callee) ?? ""));
    }
    default:
      return false;
  }
}

/** Whether evaluating an expression has no effect. */
const isInert = (node: Node): boolean =>
  ["Identifier", "NumericLiteral", "StringLiteral", "BooleanLiteral"].includes(node.type) ||
  (isMember(node) && isInert(node.object) && isInert(node.property)) ||
  (node.type === "BinaryExpression" && isInert(node.left) && isInert(node.right)) ||
  (node.type === "ArrayExpression" && node.elements.length === 0);

function readsAll(path: Path): boolean {
  const parent = path.parent.node;
  if (isObjectOfMember(path)) return keyOf(parent) === undefined || readsAll(path.parent);
  if (parent.type === "CallExpression" && isMember(parent.callee))
    return ["Object", "Reflect", "JSON"].includes(nameOf(parent.callee.object) ?? "");
  return parent.type === "SpreadElement";
}

function writeOf(node: Node, isTarget: (node: Node) => boolean): Use | undefined {
  if (node.type === "UpdateExpression") return isTarget(node.argument) ? "increment" : undefined;
  if (node.type === "AssignmentExpression") {
    // `??=` and its relatives evaluate their right side depending on the old value.
    if (!isTarget(node.left) || ["??=", "||=", "&&="].includes(node.operator)) return undefined;
    return node.operator === "+=" || node.operator === "-=" ? "increment" : "write";
  }
  if (!("callee" in node) || !isMember(node.callee)) return undefined;
  return writingMethods.includes(keyOf(node.callee) ?? "") && isTarget(node.callee.object) ? "write" : undefined;
}

const isAppend = (node: Node): boolean => "callee" in node && keyOf(node.callee) !== "delete";
