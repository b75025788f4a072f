/** Summarizes what the text of a function says about it. If the text cannot be analysed, the summary allows everything. */
import type { Node } from "@babel/types";
import { cached } from "../../base/support/index.ts";
import { isFunction, type ParsedFunction, parseFunction } from "./syntax.ts";
import { argumentsOf, keyOf, stringOf } from "./tree.ts";

/** How a function, including those inside it, uses one variable from outside. */
interface OuterVariable {
  isAssigned: boolean;
  /** The properties that it accesses by name, as in `config.port`. */
  readonly members: Set<string>;
  /** Whether it may reach other properties too, as in `config[key]` and `start(config)`. */
  escapes: boolean;
  /** The strings with which it calls the variable, as in `require("./a.js")`. */
  readonly calledWith: string[];
}

export interface FunctionFacts {
  /** The variables that it uses but does not declare. Undefined if it may use any variable in any way. */
  readonly variables: ReadonlyMap<string, Readonly<OuterVariable>> | undefined;
  /** Whether it may name a property, such as `size` or `#count`, on any object. */
  namesProperty(key: string): boolean;
  readonly isClass: boolean;
  /** Whether `this` may occur anywhere in it. */
  readonly usesThis: boolean;
  /** Whether it may be an arrow function that uses the `this` of its surroundings. */
  readonly capturesThis: boolean;
  /** Whether it may be a class that declares `#private` members: of its instances, or static ones. */
  readonly hasPrivateMembers: boolean;
  readonly hasStaticPrivateMembers: boolean;
  /** The specifier of each `import()`, or undefined for one that is computed. */
  readonly imports: readonly (string | undefined)[];
  /** Whether it does nothing but return a literal or `undefined`. */
  readonly isConstant: boolean;
}

/** Sentry replaces this method with one that changes its global state, which may be that of a running node. */
const functionText = Function.prototype.toString;

export const sourceOf = (fn: object): string => functionText.call(fn);

/** Whether a function is built in, bound or a proxy. The text that V8 gives for those is not valid JavaScript. */
export const isNative = (fn: object): boolean => sourceOf(fn).endsWith("{ [native code] }");

const factsByText = new Map<string, FunctionFacts>();

/** A native function uses nothing. Each text is parsed once. */
export function factsOf(fn: object): FunctionFacts {
  const text = sourceOf(fn);
  return cached(factsByText, text, () => {
    if (isNative(fn)) return { ...summarize(parseFunction("() => {}")!), isConstant: false };
    const parsed = parseFunction(text);
    return parsed ? summarize(parsed) : unknownFacts(fn);
  });
}

/** Whether a function may use a variable from outside, or a property, of this name. */
export const mentions = (fn: object, name: string): boolean =>
  factsOf(fn).variables?.has(name) || factsOf(fn).namesProperty(name);

function unknownFacts(fn: object): FunctionFacts {
  const prototype = Reflect.getOwnPropertyDescriptor(fn, "prototype");
  const isClass = prototype?.writable === false;
  return {
    variables: undefined,
    namesProperty: () => true,
    isClass,
    usesThis: true,
    capturesThis: !prototype,
    hasPrivateMembers: isClass,
    hasStaticPrivateMembers: isClass,
    imports: [undefined],
    isConstant: false,
  };
}

function summarize({ syntax, root, outer }: ParsedFunction): FunctionFacts {
  const variables = new Map<string, OuterVariable>();
  for (const reference of outer) {
    const { name, node, parent, member } = reference;
    const variable = cached(variables, name, () => ({
      isAssigned: false,
      members: new Set<string>(),
      escapes: false,
      calledWith: [],
    }));
    variable.isAssigned ||= syntax.assigned.has(node);
    if (member !== undefined) variable.members.add(member);
    else variable.escapes ||= parent.node.type !== "UnaryExpression";
    const argument = stringOf(argumentsOf(reference)?.[0]);
    if (argument !== undefined) variable.calledWith.push(argument);
  }
  const properties = new Set(syntax.paths.map(({ node }) => keyOf(node) ?? stringOf(node)));
  const members = root.type === "ClassExpression" ? root.body.body : [];
  const privateMembers = members.filter((one) => "key" in one && one.key.type === "PrivateName");
  const staticCount = privateMembers.filter((one) => "static" in one && one.static).length;
  return {
    usesThis: syntax.references.some(({ name }) => name === "this"),
    capturesThis: variables.delete("this"),
    variables,
    namesProperty: properties.has.bind(properties),
    isClass: root.type === "ClassExpression",
    hasPrivateMembers: privateMembers.length > staticCount,
    hasStaticPrivateMembers: staticCount > 0,
    imports: syntax.paths.flatMap(({ node }) => (node.type === "ImportExpression" ? [stringOf(node.source)] : [])),
    isConstant: isFunction(root) && isConstant(root.body),
  };
}

function isConstant(node: Node): boolean {
  if (node.type === "BlockStatement") return node.body.every(isConstant);
  if (node.type === "ReturnStatement" || node.type === "UnaryExpression")
    return !node.argument || isConstant(node.argument);
  if (node.type === "Identifier") return node.name === "undefined";
  return node.type === "BooleanLiteral" || node.type === "NumericLiteral";
}

/** Whether a class or a superclass declares `#private` members. Compiled ones are found as entries of a `WeakMap`. */
export function hasPrivateMembers(prototype: object | null): boolean {
  if (prototype === null) return false;
  const made: unknown = Reflect.getOwnPropertyDescriptor(prototype, "constructor")?.value;
  if (typeof made === "function" && factsOf(made).hasPrivateMembers) return true;
  return hasPrivateMembers(Object.getPrototypeOf(prototype));
}
