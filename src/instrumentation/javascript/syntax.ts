/** Parses JavaScript and TypeScript, and resolves each use of a variable to the scope that declares it. */
import { type ParserOptions, type ParserPlugin, parse } from "@babel/parser";
import type { Function as FunctionNode, Node, Program } from "@babel/types";
import { cached } from "../../base/support/index.ts";
import {
  childrenOf,
  isMember,
  isObjectOfMember,
  keyOf,
  nameOf,
  type Path,
  type Range,
  type SyntaxNode,
  targetsIn,
} from "./tree.ts";

/** A use of a variable or of `this`. `super` counts as `this`, and a declaration is not a use. */
export interface Reference extends Path {
  readonly name: string;
  /** For `log.append`, this is `append`. */
  readonly member: string | undefined;
  /** The function, class, block or program that declares it. Undefined for imports and for names from outside the text. */
  readonly scope: Node | undefined;
}

export interface FunctionSyntax extends Range {
  readonly node: SyntaxNode;
  readonly body: SyntaxNode;
  readonly name: string | undefined;
}

const functionTypes = new Set([
  "ArrowFunctionExpression",
  "FunctionDeclaration",
  "FunctionExpression",
  "ObjectMethod",
  "ClassMethod",
  "ClassPrivateMethod",
]);
/** The members of a class whose code runs like a method. */
const initializerTypes = new Set(["ClassProperty", "ClassPrivateProperty", "ClassAccessorProperty", "StaticBlock"]);
const blockTypes = new Set([
  "BlockStatement",
  "ForStatement",
  "ForInStatement",
  "ForOfStatement",
  "SwitchStatement",
  "CatchClause",
  "ClassDeclaration",
  "ClassExpression",
]);

export const isFunction = (node: Node): node is FunctionNode => functionTypes.has(node.type);

/** Whether code runs later than the top level of its file. */
export const isInFunction = ({ parent }: Path): boolean =>
  parent.node.type !== "Program" &&
  (isFunction(parent.node) || initializerTypes.has(parent.node.type) || isInFunction(parent));

export class Syntax {
  readonly program: Program;
  /** All nodes, each before its children. */
  readonly paths: Path[] = [];
  readonly references: readonly Reference[];
  /** The variables and members that are assigned or incremented. */
  readonly assigned = new Set<Node>();
  /** For each scope, the identifier that declares each of its names. `this` has none. */
  readonly #declared = new Map<Node, Map<string, Node | undefined>>();
  readonly #declarations = new Set<Node>();
  #functions: readonly FunctionSyntax[] | undefined;

  /** Throws a `SyntaxError`. */
  constructor(text: string, options: ParserOptions) {
    const plugins: ParserPlugin[] = ["deprecatedImportAssert", ...(options.plugins ?? [])];
    this.program = parse(text, { ...options, plugins, attachComment: false, createImportExpressions: true }).program;
    const root = { node: this.program } as { node: Node; parent: Path };
    root.parent = root;
    const uses: (readonly [Path, name: string, scopes: readonly Path[]])[] = [];
    const visit = (path: Path, outer: readonly Path[]): void => {
      const { node } = path;
      this.paths.push(path);
      if (node.type === "ThisExpression" || node.type === "Super") uses.push([path, "this", outer]);
      else if (node.type === "Identifier") {
        if (!this.#declarations.has(node) && isVariable(path)) uses.push([path, node.name, outer]);
      } else {
        const isScope = isFunction(node) || blockTypes.has(node.type) || initializerTypes.has(node.type);
        const scopes = isScope ? [path, ...outer] : outer;
        // A computed key and the subject of a `switch` are evaluated outside the scope.
        const head = "key" in node ? node.key : node.type === "SwitchStatement" ? node.discriminant : undefined;
        this.#noteTargets(node, outer);
        for (const child of childrenOf(node)) visit({ node: child, parent: path }, child === head ? outer : scopes);
      }
    };
    visit(root, [root]);
    // A declaration may follow its uses.
    this.references = uses.map(([path, name, scopes]) => ({
      node: path.node,
      parent: path.parent,
      name,
      member: isObjectOfMember(path) ? keyOf(path.parent.node) : undefined,
      scope: scopes.find(({ node }) => this.#declared.get(node)?.has(name))?.node,
    }));
  }

  /** The names that the top level declares, without imports. */
  get topLevelNames(): readonly string[] {
    return [...(this.#declared.get(this.program)?.keys() ?? [])];
  }

  /** All functions that have a body, in the order of the text. */
  get functions(): readonly FunctionSyntax[] {
    this.#functions ??= this.paths
      .filter(({ node }) => isFunction(node))
      .map((path) => {
        const node = path.node as unknown as SyntaxNode;
        return { start: node.start, end: node.end, node, body: node.body as SyntaxNode, name: functionName(path) };
      })
      .sort((left, right) => left.start - right.start);
    return this.#functions;
  }

  /** The identifier that declares a variable. Undefined if the text has none. */
  declarationOf({ scope, name }: Reference): Node | undefined {
    return scope && this.#declared.get(scope)!.get(name);
  }

  /** Records what a node declares or assigns. `outer` has the scopes around it, innermost first. */
  #noteTargets(node: Node, outer: readonly Path[]): void {
    if (isFunction(node)) for (const parameter of node.params) this.#declare(parameter, node);
    if (isFunction(node) ? node.type !== "ArrowFunctionExpression" : initializerTypes.has(node.type))
      this.#namesOf(node).set("this", undefined).set("arguments", undefined);
    switch (node.type) {
      case "FunctionDeclaration":
      case "ClassDeclaration":
        this.#declare(node.id, outer[0]!.node);
        break;
      case "FunctionExpression":
      case "ClassExpression":
        this.#declare(node.id, node);
        break;
      case "CatchClause":
        this.#declare(node.param, node);
        break;
      case "VariableDeclaration":
        for (const { id } of node.declarations)
          this.#declare(id, (node.kind === "var" ? outer.find(holdsVar) : outer[0])!.node);
        break;
      case "AssignmentExpression":
      case "ForInStatement":
      case "ForOfStatement":
        for (const target of targetsIn(node.left)) this.assigned.add(target);
        break;
      case "UpdateExpression":
        this.assigned.add(node.argument);
    }
  }

  #declare(pattern: Node | null | undefined, scope: Node): void {
    for (const target of targetsIn(pattern)) {
      this.#declarations.add(target);
      this.#namesOf(scope).set(nameOf(target)!, target);
    }
  }

  #namesOf(scope: Node): Map<string, Node | undefined> {
    return cached(this.#declared, scope, () => new Map());
  }
}

/** A `var` belongs to the body of its function, so the default values of the parameters do not see it. */
const holdsVar = ({ node, parent }: Path): boolean =>
  node.type === "Program" || node.type === "StaticBlock" || isFunction(parent.node);

/** Whether an identifier is a variable, and not the name of a property or a label. */
function isVariable({ node, parent: { node: parent } }: Path): boolean {
  if (isMember(parent)) return parent.computed || parent.object === node;
  if ("key" in parent && parent.key === node) return "computed" in parent && parent.computed === true;
  return !("label" in parent) && parent.type !== "PrivateName" && parent.type !== "MetaProperty";
}

/** The function's own name, or that of the variable or property that it is assigned to. */
export function functionName({ node, parent: { node: parent } }: Path): string | undefined {
  if ("id" in node && node.id) return nameOf(node.id);
  if ("key" in node) return keyOf(node) ?? nameOf(node.key);
  if ("key" in parent) return keyOf(parent) ?? nameOf(parent.key);
  if (parent.type === "VariableDeclarator") return nameOf(parent.id);
  return parent.type === "AssignmentExpression" ? nameOf(parent.left) : undefined;
}

function tryParse(text: string, options: ParserOptions): Syntax | undefined {
  try {
    return new Syntax(text, options);
  } catch {
    return undefined;
  }
}

/** Parses a file, whose name selects the language. Returns undefined if it cannot be parsed. */
export function parseFile(text: string, filename: string): Syntax | undefined {
  const plugins: ParserPlugin[] = ["decoratorAutoAccessors", "deprecatedImportAssert"];
  if (/\.[cm]?tsx?$/.test(filename)) plugins.push("typescript");
  if (/\.[jt]sx$/.test(filename)) plugins.push("jsx");
  const parseWith = (decorators: ParserPlugin): Syntax | undefined =>
    tryParse(text, { sourceType: "unambiguous", allowReturnOutsideFunction: true, plugins: [...plugins, decorators] });
  // Only the first allows a decorator on a parameter, and only the second one after `export`.
  return parseWith("decorators-legacy") ?? parseWith("decorators");
}

/** The text of a function, a class or a method, taken out of its file. */
export interface ParsedFunction {
  readonly syntax: Syntax;
  readonly root: Node;
  /** Its uses of variables from outside. Its own name counts, since a declared function can be reassigned. */
  readonly outer: readonly Reference[];
}

/** Returns undefined if the text cannot be parsed, or if it has a direct `eval`, which can use any variable. */
export function parseFunction(text: string): ParsedFunction | undefined {
  // V8 has accepted the text, so the errors from which Babel recovers concern only its context, as for `super` and `#name`.
  const options = { errorRecovery: true };
  const expression = tryParse(`(${text})`, options);
  const syntax = expression ?? tryParse(`(class { ${text} })`, options);
  if (!syntax) return undefined;
  const root = syntax.paths.find(
    ({ node }) => isFunction(node) || (expression && node.type === "ClassExpression"),
  )?.node;
  const id = (root && "id" in root && root.id) || null;
  const outer = syntax.references.filter((one) => !one.scope || syntax.declarationOf(one) === id);
  return root && !outer.some(({ name }) => name === "eval") ? { syntax, root, outer } : undefined;
}
