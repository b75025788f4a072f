/**
 * Propagates path states through statements: both branches are taken, loops iterate to a fixed point, and a `catch`
 * starts from every state within its `try`. Called functions are analysed at the call site up to a maximum depth, and
 * recursive calls are not followed.
 */
import { Node, type SwitchStatement, SyntaxKind, type TryStatement } from "ts-morph";
import { type FunctionNode, nameOf } from "./calls.ts";
import {
  type Exits,
  exits,
  mapPaths,
  mergeExits,
  mergePaths,
  noPaths,
  type PathState,
  type PathStates,
  pathKey,
  pathStatesOf,
  type Waypoint,
  withStep,
} from "./path-state.ts";
import { ExpressionWalker, setFlag, type WalkContext } from "./walk-expressions.ts";

/** The maximum call depth. */
const maxCallDepth = 16;

/** The states in which a function returns, and all that it passes through, in any of which it may throw. */
interface Summary {
  readonly ends: readonly PathState[];
  readonly reached: readonly PathState[];
}

export class StatementWalker {
  /** The functions that some path has not entered, because the call was recursive or too deep, with its unpersisted variables. */
  readonly skipped = new Map<FunctionNode, Set<string>>();
  readonly #expressions: ExpressionWalker;
  readonly #active: FunctionNode[] = [];
  /** Memoized results for each function and entry state. */
  readonly #known = new Map<FunctionNode, Map<string, Summary>>();
  /** The index in `active` of the outermost function inside which a recursive or too deep call was skipped. */
  #cutAt = Number.POSITIVE_INFINITY;
  /** The path states reached so far in the innermost `try` block or function. */
  #reached: PathState[] = [];
  /** The paths at each `break` or `continue` with a label, until they arrive at the labelled statement. */
  readonly #jumps = { broken: new Map<Node, PathStates>(), continued: new Map<Node, PathStates>() };

  constructor(context: Omit<WalkContext, "enter">) {
    const enter: WalkContext["enter"] = (fn, paths, call) => this.enter(fn, paths, call);
    this.#expressions = new ExpressionWalker({ ...context, enter });
  }

  /** Returns the paths that leave a function, at its end or at a `return`. */
  enter(fn: FunctionNode, paths: PathStates, call?: Node): PathStates {
    const recursive = this.#active.indexOf(fn);
    if (recursive >= 0 || this.#active.length >= maxCallDepth) {
      this.#cutAt = Math.min(this.#cutAt, Math.max(0, recursive));
      const pending = [...paths.values()].flatMap(({ changed }) => Array.from(changed.values(), ({ name }) => name));
      this.skipped.set(fn, new Set([...(this.skipped.get(fn) ?? []), ...pending]));
      return paths;
    }
    return pathStatesOf([...paths.values()].flatMap((path) => this.#enterWith(fn, path, call)));
  }

  #enterWith(fn: FunctionNode, path: PathState, call: Node | undefined): readonly PathState[] {
    const body = fn.getBody();
    if (!body) return [path];
    const called = call ? withStep(path, call, `calls ${nameOf(fn)}`, "call") : path;
    const results = this.#known.get(fn) ?? new Map<string, Summary>();
    this.#known.set(fn, results);
    const key = pathKey(path);
    let result = results.get(key);
    if (!result) {
      this.#active.push(fn);
      const from = pathStatesOf([called]);
      const [left, reached] = this.#collecting(() =>
        Node.isBlock(body) ? this.#statement(body, from) : exits(this.#expressions.walk(body, from)),
      );
      this.#active.pop();
      const relative = (paths: PathStates) => [...paths.values()].map((end) => rebased(end, called.steps.length, []));
      result = {
        ends: relative(mergePaths(left.normal, left.returned)),
        reached: relative(mergePaths(reached, left.returned)),
      };
      // Do not memoize a result that was truncated because of an enclosing call.
      if (this.#cutAt >= this.#active.length) {
        results.set(key, result);
        this.#cutAt = Number.POSITIVE_INFINITY;
      }
    }
    const absolute = (end: PathState): PathState => {
      const changesMore = [...end.changed].some(([name, { node }]) => path.changed.get(name)?.node !== node);
      const all = rebased(end, 0, called.steps);
      // Omit a function that changed nothing from the reported path, and keep the original positions of earlier
      // changes.
      return changesMore ? all : { ...all, steps: path.steps, changed: kept(all.changed, path.changed) };
    };
    this.#reached.push(...result.reached.map(absolute));
    return result.ends.map(absolute);
  }

  /** Returns the result of `walk` and the states that it reaches, which the caller must pass on. */
  #collecting(walk: () => Exits): readonly [Exits, PathStates] {
    const outer = this.#reached;
    this.#reached = [];
    const result = walk();
    const reached = pathStatesOf(this.#reached);
    this.#reached = outer;
    return [result, reached];
  }

  /** Returns the paths that have jumped to this statement's label, and forgets them. */
  #arrivals(kind: "broken" | "continued", statement: Node): PathStates {
    const paths = this.#jumps[kind].get(statement) ?? noPaths;
    this.#jumps[kind].delete(statement);
    return paths;
  }

  #statements(nodes: readonly Node[], paths: PathStates): Exits {
    let all = exits(paths);
    for (const node of nodes) {
      const next = this.#statement(node, all.normal);
      all = { ...mergeExits({ ...all, normal: noPaths }, next), normal: next.normal };
    }
    return all;
  }

  #statement(node: Node, paths: PathStates): Exits {
    if (paths.size === 0) return exits(noPaths);
    const result = this.#follow(node, paths);
    this.#reached.push(...paths.values(), ...result.normal.values());
    return result;
  }

  #follow(node: Node, paths: PathStates): Exits {
    const expressions = this.#expressions;
    if (Node.isBlock(node) || Node.isModuleBlock(node)) return this.#statements(node.getStatements(), paths);
    if (Node.isIfStatement(node)) {
      const condition = node.getExpression();
      const tested = expressions.walk(condition, paths);
      const otherwise = node.getElseStatement();
      const branch = (holds: boolean) =>
        mapPaths(expressions.assume(condition, holds, tested), (path) =>
          path.changed.size > 0
            ? withStep(path, condition, holds ? "this condition is true" : "this condition is false")
            : path,
        );
      const no = branch(false);
      return mergeExits(
        this.#statement(node.getThenStatement(), branch(true)),
        otherwise ? this.#statement(otherwise, no) : exits(no),
      );
    }
    if (Node.isForStatement(node)) {
      const first = node.getInitializer();
      const begun = first ? this.#simple(first, paths) : paths;
      return this.#loop(node.getStatement(), begun, { condition: node.getCondition(), next: node.getIncrementor() });
    }
    if (Node.isForOfStatement(node) || Node.isForInStatement(node))
      return this.#loop(node.getStatement(), expressions.walk(node.getExpression(), paths), {});
    if (Node.isWhileStatement(node)) return this.#loop(node.getStatement(), paths, { condition: node.getExpression() });
    if (Node.isDoStatement(node)) {
      const once = this.#statement(node.getStatement(), paths);
      const again = this.#loop(node.getStatement(), mergePaths(once.normal, once.continued), {
        condition: node.getExpression(),
      });
      return {
        ...mergeExits(once, again),
        normal: mergePaths(again.normal, once.broken),
        broken: noPaths,
        continued: noPaths,
      };
    }
    if (Node.isSwitchStatement(node)) return this.#switchStatement(node, paths);
    if (Node.isTryStatement(node)) return this.#tryStatement(node, paths);
    if (Node.isReturnStatement(node)) {
      const value = node.getExpression();
      return exits(noPaths, { returned: value ? expressions.walk(value, paths) : paths });
    }
    if (Node.isThrowStatement(node)) {
      const thrown = expressions.walk(node.getExpression(), paths);
      this.#reached.push(...thrown.values());
      return exits(noPaths);
    }
    if (Node.isBreakStatement(node) || Node.isContinueStatement(node)) {
      const kind = Node.isBreakStatement(node) ? "broken" : "continued";
      const label = node.getLabel()?.getText();
      const target = node.getFirstAncestor((one) => Node.isLabeledStatement(one) && one.getLabel().getText() === label);
      if (!target) return exits(noPaths, { [kind]: paths });
      this.#jumps[kind].set(target, mergePaths(this.#arrivals(kind, target), paths));
      return exits(noPaths);
    }
    if (Node.isLabeledStatement(node)) {
      const inner = this.#statement(node.getStatement(), paths);
      return { ...inner, normal: mergePaths(inner.normal, this.#arrivals("broken", node)) };
    }
    return exits(this.#simple(node, paths));
  }

  /** Handles statements without control flow. Function and class declarations have no effect. */
  #simple(node: Node, paths: PathStates): PathStates {
    if (Node.isFunctionDeclaration(node) || Node.isClassDeclaration(node)) return paths;
    const declarations =
      Node.isVariableStatement(node) || Node.isVariableDeclarationList(node) ? node.getDeclarations() : undefined;
    if (!declarations) return this.#expressions.walk(node, paths);
    return declarations.reduce((before, declaration) => {
      const value = declaration.getInitializer();
      const after = value ? this.#expressions.walk(value, before) : before;
      return setFlag(declaration.getNameNode(), value, SyntaxKind.EqualsToken, after);
    }, paths);
  }

  #loop(
    body: Node,
    paths: PathStates,
    { condition, next }: { readonly condition?: Node; readonly next?: Node },
  ): Exits {
    const expressions = this.#expressions;
    let [known, size] = [paths, -1];
    let all = exits(noPaths);
    while (known.size !== size) {
      size = known.size;
      const tested = condition ? expressions.walk(condition, known) : known;
      const entered = condition ? expressions.assume(condition, true, tested) : tested;
      const inner = this.#statement(body, entered);
      const labelled = body.getParentOrThrow().getParentOrThrow();
      const round = mergePaths(inner.normal, inner.continued, this.#arrivals("continued", labelled));
      known = mergePaths(known, next ? expressions.walk(next, round) : round);
      const left = condition ? expressions.assume(condition, false, tested) : tested;
      all = exits(mergePaths(all.normal, left, inner.broken), { returned: mergePaths(all.returned, inner.returned) });
    }
    return all;
  }

  #switchStatement(node: SwitchStatement, paths: PathStates): Exits {
    const tested = this.#expressions.walk(node.getExpression(), paths);
    let falling: PathStates = noPaths;
    let all = exits(noPaths);
    const clauses = node.getClauses();
    for (const clause of clauses) {
      const value = Node.isCaseClause(clause) ? clause.getExpression() : undefined;
      const entered = mergePaths(falling, value ? this.#expressions.walk(value, tested) : tested);
      const inner = this.#statements(clause.getStatements(), entered);
      falling = inner.normal;
      all = mergeExits(all, { ...inner, normal: inner.broken, broken: noPaths });
    }
    const isTotal = clauses.some((clause) => Node.isDefaultClause(clause));
    return { ...all, normal: mergePaths(all.normal, falling, isTotal ? noPaths : tested) };
  }

  #tryStatement(node: TryStatement, paths: PathStates): Exits {
    const [body, tried] = this.#collecting(() => this.#statement(node.getTryBlock(), paths));
    const handler = node.getCatchClause()?.getBlock();
    const [caught, uncaught] = handler
      ? this.#collecting(() => this.#statement(handler, tried))
      : [exits(noPaths), tried];
    this.#reached.push(...tried.values(), ...uncaught.values());
    const all = mergeExits(body, caught);
    const last = node.getFinallyBlock();
    if (!last) return all;
    const after = (before: PathStates) => this.#statement(last, before);
    const normal = after(all.normal);
    return mergeExits(
      normal,
      { ...after(uncaught), normal: noPaths },
      { ...normal, normal: noPaths, returned: after(all.returned).normal },
      { ...normal, normal: noPaths, broken: after(all.broken).normal },
      { ...normal, normal: noPaths, continued: after(all.continued).normal },
    );
  }
}

/** Returns the path with its first `later` steps replaced by `before`. */
function rebased(path: PathState, later: number, before: readonly Waypoint[]): PathState {
  const by = before.length - later;
  return {
    ...path,
    steps: [...before, ...path.steps.slice(later)],
    changed: new Map([...path.changed].map(([name, change]) => [name, { ...change, at: change.at + by }])),
  };
}

const kept = (changed: PathState["changed"], before: PathState["changed"]): PathState["changed"] =>
  new Map([...changed].map(([name, change]) => [name, { ...change, at: (before.get(name) ?? change).at }]));
