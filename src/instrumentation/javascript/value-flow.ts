/**
 * Follows a value through a set of functions: into variables, parameters and results. It finds reads that one function's
 * text does not show, such as a caller that uses the result of `() => ++count`.
 *
 * The trail ends at code outside the set, so finding no read proves nothing. A caller that relies on that must state it as
 * an assumption.
 */
import type { Node } from "@babel/types";
import { cached } from "../../base/support/index.ts";
import { mentions, sourceOf } from "./function-facts.ts";
import { isFunction, type ParsedFunction, parseFunction } from "./syntax.ts";
import { argumentsOf, isMember, isObjectOfMember, keyOf, nameOf, type Path } from "./tree.ts";

/** The functions through which values are followed, with what is known about them at run time. */
export interface KnownCode {
  readonly functions: readonly object[];
  /** Selects among the functions. Properties are matched by name, which would find unrelated uses in packages. */
  isFollowed(fn: object): boolean;
  /** The names of the variables and properties that hold a function. */
  namesOf(fn: object): readonly string[];
  /** Whether code outside the set reads the result of a function, as a condition does for a node. */
  isResultRead(fn: object): boolean;
}

/** Built-in functions whose result consists of what their callback returns. */
const collectingMethods = /^(?:then|catch|try|map|flatMap|from|reduce|replace|replaceAll|apply)$/;
/** Built-in functions that act on what their callback returns. */
const testingMethods = /^(?:filter|some|every|find\w*|sort|toSorted)$/;

export class ValueFlow {
  readonly #code: KnownCode;
  readonly #parsed = new Map<object, ParsedFunction | undefined>();
  /** For the program of each parsed text, its function. */
  readonly #owners = new Map<Node, object>();

  constructor(code: KnownCode) {
    this.#code = code;
  }

  /** The other methods accept only paths from these trees. */
  parse(fn: object): ParsedFunction | undefined {
    const parsed = cached(this.#parsed, fn, () => parseFunction(sourceOf(fn)));
    if (parsed) this.#owners.set(parsed.syntax.program, fn);
    return parsed;
  }

  /** An expression and those that can have its value, such as the uses of a parameter to which it is passed. */
  aliasesOf(start: Path): readonly Path[] {
    const aliases = new Map([[start.node, start]]);
    for (const path of aliases.values()) for (const next of this.#successorsOf(path)) aliases.set(next.node, next);
    return [...aliases.values()];
  }

  /**
   * Whether some code uses what a function returns. With `countsReturn`, an explicit `return next()` is a use even if its
   * caller is unknown. `seen` has the expressions that are already being followed.
   */
  isResultUsed(fn: Path, countsReturn: boolean, seen = new Set<Node>()): boolean {
    if (seen.size === seen.add(fn.node).size) return false;
    const owner = this.#ownerOf(fn);
    if (this.parse(owner)!.root === fn.node && this.#code.isResultRead(owner)) return true;
    return this.aliasesOf(fn).some((alias) => {
      const isIndirect = isObjectOfMember(alias) && /^(?:call|apply)$/.test(keyOf(alias.parent.node) ?? "");
      const callee = isIndirect ? alias.parent : alias;
      const call = callee.parent;
      if (argumentsOf(callee))
        return (countsReturn && call.parent.node.type === "ReturnStatement") || this.#isUsed(call, seen);
      const method = "callee" in call.node ? (keyOf(call.node.callee) ?? "") : "";
      return testingMethods.test(method) || (collectingMethods.test(method) && this.#isUsed(call, seen));
    });
  }

  /** A value is used unless it has one of these forms. */
  #isUsed(start: Path, seen: Set<Node>): boolean {
    if (seen.size === seen.add(start.node).size) return false;
    const path = destinationOf(start);
    if (!path) return false;
    const { parent } = path;
    const { node } = parent;
    if (isFunction(node) || node.type === "ReturnStatement")
      return this.isResultUsed(enclosingFunction(path), false, seen);
    if (node.type === "VariableDeclarator" && node.id.type === "Identifier")
      return this.#usesOfTarget(node.id, path).some((use) => this.#isUsed(use, seen));
    const isCombined = "callee" in node && isMember(node.callee) && nameOf(node.callee.object) === "Promise";
    if (isCombined || /^(?:Await|Yield|Array)Expression$/.test(node.type)) return this.#isUsed(parent, seen);
    const [callback] = (isObjectOfMember(path) && argumentsOf(parent)) || [];
    if (callback && keyOf(node) === "then") return !isFunction(callback) || callback.params.length > 0;
    return !callback || !/^(?:catch|finally)$/.test(keyOf(node) ?? "") || this.#isUsed(parent.parent, seen);
  }

  #successorsOf(path: Path): readonly Path[] {
    const { node, parent } = path;
    const owner = this.#ownerOf(path);
    if (this.parse(owner)!.root === node) return this.#code.namesOf(owner).flatMap((name) => this.#usesOfName(name));
    if (node.type === "FunctionDeclaration") return this.#usesOfTarget(node.id!, path);
    if (isFunction(node) && "key" in node) return this.#usesOfName(keyOf(node));
    const outer = parent.node;
    switch (outer.type) {
      case "VariableDeclarator":
        return this.#usesOfTarget(outer.id, path);
      case "AssignmentExpression":
      case "AssignmentPattern":
        return outer.right === node ? this.#usesOfTarget(outer.left, path) : [];
      case "ObjectProperty":
      case "ClassProperty":
      case "ClassPrivateProperty":
        return outer.value === node ? this.#usesOfName(keyOf(outer)) : [];
      case "SequenceExpression":
        return outer.expressions.at(-1) === node ? [parent] : [];
      case "ConditionalExpression":
        return outer.test === node ? [] : [parent];
      case "LogicalExpression":
        return [parent];
      case "MemberExpression":
        return keyOf(outer) === "bind" ? [parent.parent] : [];
      case "CallExpression":
      case "OptionalCallExpression":
      case "NewExpression": {
        const at = (outer.arguments as readonly Node[]).indexOf(node);
        const parameters = (at < 0 ? [] : this.#definitionsOf(outer.callee, path)).flatMap((fn) =>
          isFunction(fn.node) && fn.node.params[at] ? this.#usesOfTarget(fn.node.params[at], fn) : [],
        );
        // A wrapper may return the function, as `once(fn)` and a compiler's `__name(fn, "next")` do.
        return at === 0 && isFunction(node) && outer.callee.type === "Identifier"
          ? [...parameters, parent]
          : parameters;
      }
      default:
        return [];
    }
  }

  /** The functions that a callee may refer to. For a class, that is its constructor. */
  #definitionsOf(callee: Node, site: Path): readonly Path[] {
    // Compilers write a call of an import as `(0, module.next)()`.
    if (callee.type === "SequenceExpression") return this.#definitionsOf(callee.expressions.at(-1)!, site);
    const { syntax } = this.parse(this.#ownerOf(site))!;
    const local = syntax.references.find(({ node, scope }) => node === callee && scope);
    const id = local && syntax.declarationOf(local);
    const declares = (node: Node): boolean => "id" in node && node.id === id;
    if (id) return syntax.paths.filter(({ node, parent }) => declares(node) || declares(parent.node));
    const name = nameOf(callee);
    if (name === undefined) return syntax.paths.filter(({ node }) => node === callee);
    return this.#code.functions.flatMap((fn) => {
      const isCallee = this.#code.namesOf(fn).includes(name);
      const parsed = (isCallee || mentions(fn, name)) && this.#code.isFollowed(fn) ? this.parse(fn) : undefined;
      return (parsed?.syntax.paths ?? []).filter(({ node, parent }) => {
        if (!isFunction(node)) return false;
        const key = keyOf(node) ?? keyOf(parent.node);
        return key === name || (isCallee && (node === parsed!.root || key === "constructor"));
      });
    });
  }

  /** The uses of the variable or property that is declared or assigned as `target`, in the same text as `site`. */
  #usesOfTarget(target: Node, site: Path): readonly Path[] {
    if (target.type === "AssignmentPattern") return this.#usesOfTarget(target.left, site);
    const { syntax } = this.parse(this.#ownerOf(site))!;
    const assigned = syntax.references.find(({ node }) => node === target);
    if (isMember(target) || (assigned && !assigned.scope)) return this.#usesOfName(nameOf(target));
    const id = assigned ? syntax.declarationOf(assigned) : target;
    return syntax.references.filter((one) => one.scope && syntax.declarationOf(one) === id);
  }

  /** The uses of the outer variables and of the properties with this name, in all functions. */
  #usesOfName(name: string | undefined): readonly Path[] {
    return this.#code.functions.flatMap((fn) => {
      const parsed = name && mentions(fn, name) && this.#code.isFollowed(fn) && this.parse(fn);
      if (!parsed) return [];
      const properties = parsed.syntax.paths.flatMap((path) => {
        const { node, parent } = path;
        if (keyOf(node) !== name) return [];
        if (node.type === "ObjectProperty" && parent.node.type === "ObjectPattern")
          return this.#usesOfTarget(node.value, path);
        return isMember(node) ? path : [];
      });
      return [...parsed.outer.filter((one) => one.name === name), ...properties];
    });
  }

  #ownerOf({ node, parent }: Path): object {
    return node.type === "Program" ? this.#owners.get(node)! : this.#ownerOf(parent);
  }
}

const enclosingFunction = ({ parent }: Path): Path => (isFunction(parent.node) ? parent : enclosingFunction(parent));

/** The outermost expression that passes a value on unchanged, such as `a && b` for `b`. Undefined if it is dropped. */
export function destinationOf(path: Path): Path | undefined {
  const [node, parent] = [path.node, path.parent.node];
  switch (parent.type) {
    case "ExpressionStatement":
      return undefined;
    case "UnaryExpression":
      return parent.operator === "void" ? undefined : path;
    case "ForStatement":
      return parent.test === node ? path : undefined;
    case "SequenceExpression":
      return parent.expressions.at(-1) === node ? destinationOf(path.parent) : undefined;
    case "LogicalExpression":
      return parent.left === node ? path : destinationOf(path.parent);
    case "ConditionalExpression":
      return parent.test === node ? path : destinationOf(path.parent);
    default:
      return path;
  }
}
