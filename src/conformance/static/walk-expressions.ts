/**
 * Propagates path states through an expression in JavaScript evaluation order: first the operands, then the operator,
 * assignment or call. Conditions split paths in two. Functions passed as arguments may run any number of times; those
 * passed to a persist call run after it.
 */
import { type BinaryExpression, type CallExpression, Node, SyntaxKind } from "ts-morph";
import { isCallbackStyle } from "./callback-style.ts";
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
import { awaitedHolderOf, isAwaitedInLoop, itemsOf, promiseAllOf } from "./collections.ts";
import { droppedCallsOf } from "./dropped-calls.ts";
import {
  currentValue,
  mapHeldWrites,
  mapPaths,
  mergePaths,
  type PathState,
  type PathStates,
  pathStatesOf,
  withChange,
  withFinishedWrites,
  withHolder,
  withoutChanges,
  withUnfinishedWrites,
  withWrite,
} from "./path-state.ts";
import {
  dropsPromises,
  isAwaited,
  isChained,
  isInNewPromise,
  isMap,
  isPassedOn,
  isPromiseArgument,
  isReturned,
  resultKindOf,
  storedAs,
} from "./promises.ts";
import { isAssignedCopy, keepsIdentity, type SideEffects } from "./side-effects.ts";

/** The services and callbacks that the expression walker needs. */
export interface WalkContext {
  readonly effects: SideEffects;
  /** Analyses the body of a called function. */
  enter(fn: FunctionNode, paths: PathStates, call?: CallExpression): PathStates;
  /** Called at each send. */
  send(call: CallExpression, paths: PathStates): void;
  /** Called at a persist call that is not awaited. */
  reportUnawaited(call: CallExpression): void;
  /** Called at a persist call that would have to be awaited if it returned a promise, which is unknown. */
  reportUnknown(call: CallExpression): void;
  /** Called if these variables count as written only because a list is assumed to have an item. */
  reportAssumedItem(call: CallExpression, names: readonly string[]): void;
  isTracePoint(call: CallExpression): boolean;
  /** Whether this change or dropped call is exempt from the durability check, for example by an annotation. */
  isExcused(node: Node): boolean;
}

export class ExpressionWalker {
  readonly #context: WalkContext;
  /**
   * The writes that are known to return a promise, each with a path that has its changes. Until that promise is awaited,
   * they are followed like the writes of unknown type.
   */
  readonly #awaitedLater = new Map<CallExpression, PathState>();

  constructor(context: WalkContext) {
    this.#context = context;
  }

  walk(node: Node, paths: PathStates): PathStates {
    if (paths.size === 0 || isFunction(node) || Node.isClassExpression(node)) return paths;
    if (Node.isCallExpression(node))
      return this.#received(
        node,
        paths,
        isChained(node) && (isDiscarded(node) || storedAs(node))
          ? this.#detached(node, paths)
          : this.#call(node, paths),
      );
    // The items of `Promise.all([…])` do not wait for each other.
    if (Node.isArrayLiteralExpression(node) && isPromiseArgument(node))
      for (const item of node.getElements()) this.walk(item, paths);
    if (Node.isBinaryExpression(node)) return this.#binary(node, paths);
    if (Node.isConditionalExpression(node)) {
      const tested = this.walk(node.getCondition(), paths);
      return mergePaths(
        this.walk(node.getWhenTrue(), this.assume(node.getCondition(), true, tested)),
        this.walk(node.getWhenFalse(), this.assume(node.getCondition(), false, tested)),
      );
    }
    if (Node.isPrefixUnaryExpression(node) || Node.isPostfixUnaryExpression(node)) {
      const operator = node.getOperatorToken();
      const changes = operator === SyntaxKind.PlusPlusToken || operator === SyntaxKind.MinusMinusToken;
      const after = this.walk(node.getOperand(), paths);
      return changes ? this.#change(this.#context.effects.assigned(node.getOperand()), node, after) : after;
    }
    if (Node.isDeleteExpression(node))
      return this.#change(
        this.#context.effects.assigned(node.getExpression()),
        node,
        this.walk(node.getExpression(), paths),
      );
    const after = node.forEachChildAsArray().reduce((before, child) => this.walk(child, before), paths);
    if (Node.isAwaitExpression(node)) return afterWaiting(after);
    if (Node.isIdentifier(node) || Node.isPropertyAccessExpression(node)) {
      // Any use of a stored promise is assumed to wait for it. With an unknown write, that must be visible.
      const used = withFinishedWrites(after, node);
      const collected = mapHeldWrites(used, itemsOf(node.getText()), (holders) =>
        isAwaitedInLoop(node) ? undefined : withHolder(holders, promiseAllOf(node) && currentValue),
      );
      return mapHeldWrites(collected, node.getText(), (holders) =>
        isPassedOn(node) ? withHolder(holders, currentValue) : holders,
      );
    }
    if (Node.isNewExpression(node) && node.getExpression().getText() === "Promise")
      return this.#received(node, paths, this.#runCallbacks(node.getArguments().filter(isFunction), after));
    return this.#change(this.#context.effects.replacedBy(node), node, after);
  }

  /** Returns the paths on which `condition` can have this value. */
  assume(condition: Node, holds: boolean, paths: PathStates): PathStates {
    const unchanged = this.#context.effects.unchangedWhen(condition, holds);
    const [name, value] = flagOf(condition, holds);
    return mapPaths(
      mergePaths(
        new Map([...paths].filter(([, path]) => name === undefined || (path.flags.get(name) ?? value) === value)),
      ),
      (path) => withoutChanges(path, unchanged, keepsIdentity),
    );
  }

  #change(names: readonly string[], node: Node, paths: PathStates): PathStates {
    if (names.length === 0 || this.#context.isExcused(node)) return paths;
    return mapPaths(paths, (path) => names.reduce((before, name) => withChange(before, name, node), path));
  }

  #binary(node: BinaryExpression, paths: PathStates): PathStates {
    const operator = node.getOperatorToken().getKind();
    const [left, right] = [node.getLeft(), node.getRight()];
    switch (operator) {
      case SyntaxKind.AmpersandAmpersandToken:
      case SyntaxKind.BarBarToken: {
        const isAnd = operator === SyntaxKind.AmpersandAmpersandToken;
        const tested = this.walk(left, paths);
        return mergePaths(this.assume(left, !isAnd, tested), this.walk(right, this.assume(left, isAnd, tested)));
      }
      case SyntaxKind.QuestionQuestionToken: {
        const tested = this.walk(left, paths);
        return mergePaths(tested, this.walk(right, tested));
      }
      default: {
        if (operator < SyntaxKind.FirstAssignment || operator > SyntaxKind.LastAssignment)
          return this.walk(right, this.walk(left, paths));
        const after = this.walk(right, Node.isIdentifier(left) ? paths : this.walk(left, paths));
        return this.#change(this.#context.effects.assigned(left), node, setFlag(left, right, operator, after));
      }
    }
  }

  #call(call: CallExpression, paths: PathStates): PathStates {
    const { effects } = this.#context;
    const callee = calleeOf(call);
    const kind = callee && effects.kindOf(callee);
    const target = unwrap(call.getExpression());
    let after = callee?.receiver
      ? this.walk(callee.receiver, paths)
      : isClosure(target)
        ? paths
        : this.walk(target, paths);
    for (const argument of call.getArguments()) {
      // An object literal passed to be stored or sent is not a state update.
      const inner = kind === undefined ? [argument] : isObject(argument) ? argument.forEachChildAsArray() : [argument];
      for (const part of inner) after = this.walk(part, after);
    }
    const closures = call.getArguments().flatMap((argument) => functionOf(argument) ?? []);
    if (isChained(call)) after = afterWaiting(after);
    switch (kind) {
      case "send":
        for (const { unknownWrites } of after.values())
          for (const write of unknownWrites.keys()) this.#reportUnfinished(write, call);
        this.#context.send(call, after);
        return after;
      case "update":
        return this.#change(effects.updatedBy(call), call, this.#runCallbacks(closures, after));
      case "persist":
        return this.#persist(call, closures, after);
      default:
    }
    const all = isMap(call) && promiseAllOf(call);
    if (isMap(call) && (all ? isPassedOn(all) || awaitedHolderOf(all) : awaitedHolderOf(call)))
      return this.#awaitedMap(call, closures, after);
    const mutated = effects.mutatedBy(call);
    if (mutated.length > 0) return this.#change(mutated, call, this.#runCallbacks(closures, after));
    const suspended = (dropsPromises(call) ? closures : [])
      .filter((fn) => Node.isAsyncable(fn) && fn.isAsync())
      .map((fn) => mapPaths(after, (path) => withUnfinishedWrites(path, this.#untilSuspended(fn, path))));
    const given = mergePaths(this.#runCallbacks(closures, after), ...suspended);
    const fn = isFunction(target) ? target : callee?.declaration;
    if (!fn) return given;
    if (isAwaited(call)) return this.#context.enter(fn, given, call);
    const result = resultKindOf(call);
    if (result === "promise" && awaitedHolderOf(call))
      return this.#startWrite(call, fn, given, (path) => this.#context.enter(fn, path, call));
    if (result === "promise") return this.#enterUnawaited(fn, given, call);
    return mapResults(given, this.#context.enter(fn, given, call), (holders, write) => {
      // The function passes on the result of the write, so its return type can declare that.
      if (result === "value") return undefined;
      if (isDiscarded(call)) this.#context.reportUnknown(write);
      return holders;
    });
  }

  /** Unless `node` is passed on, the unknown writes whose result it has are now held by its variable, or by nothing. */
  #received(node: Node, before: PathStates, after: PathStates): PathStates {
    return mapResults(before, after, (holders) =>
      isPassedOn(node) || isInNewPromise(node) || promiseAllOf(node)
        ? holders
        : withHolder(
            holders.filter((one) => one !== currentValue),
            (Node.isCallExpression(node) ? awaitedHolderOf(node) : undefined) ?? storedAs(node),
          ),
    );
  }

  #reportUnfinished(write: CallExpression, send: CallExpression): void {
    const start = this.#awaitedLater.get(write);
    if (start) {
      this.#context.reportUnawaited(write);
      this.#context.send(send, pathStatesOf([start]));
    } else this.#context.reportUnknown(write);
  }

  /** Analyses a call whose promise is awaited later. If it writes, nothing may be sent until then. */
  #startWrite(
    call: CallExpression,
    fn: FunctionNode | undefined,
    paths: PathStates,
    run: (path: PathStates) => PathStates,
  ): PathStates {
    return pathStatesOf(
      [...paths.values()].flatMap((path) => {
        const start = fn ? this.#untilSuspended(fn, path) : path;
        const causes = [...start.changed.keys()];
        if (causes.length > 0) this.#awaitedLater.set(call, start);
        return [...run(pathStatesOf([path])).values()].map((end) =>
          causes.every((cause) => end.changed.has(cause)) ? end : withWrite(end, call, [currentValue]),
        );
      }),
    );
  }

  /** Analyses the `map` of `await Promise.all(items.map(persist))`. If it writes, the list is assumed to have an item. */
  #awaitedMap(call: CallExpression, closures: readonly FunctionNode[], paths: PathStates): PathStates {
    const context = this.#context;
    const callee = calleeNamedBy(call.getArguments()[0]!);
    const [fn] = closures;
    const once = (before: PathStates): PathStates => {
      if (!callee || context.effects.kindOf(callee) !== "persist") return fn ? context.enter(fn, before) : before;
      const dropped = this.#droppedCallsOf(callee.declaration);
      for (const one of dropped.promise) context.reportUnawaited(one);
      for (const one of dropped.unknown) context.reportUnknown(one);
      return mapPaths(before, (path) => withoutChanges(path, "all"));
    };
    return this.#startWrite(call, fn, paths, (before) => {
      const after = once(before);
      const written = [...before.values()].flatMap(({ changed }) =>
        [...changed].filter(([cause]) => [...after.values()].every((end) => !end.changed.has(cause))),
      );
      if (written.length === 0) return this.#runCallbacks(closures, before);
      context.reportAssumedItem(
        call,
        written.map(([, { name }]) => name),
      );
      return this.#runCallbacks(closures, after);
    });
  }

  #droppedCallsOf(fn: FunctionNode | undefined): ReturnType<typeof droppedCallsOf> {
    return droppedCallsOf(fn, (one) => this.#context.isTracePoint(one) || this.#context.isExcused(one));
  }

  /**
   * A write of unknown type is reported at once if its result is dropped. If the result is kept or returned, or a callback
   * may get it, it is reported only at a send before which nothing has waited for it.
   */
  #persist(call: CallExpression, closures: readonly FunctionNode[], paths: PathStates): PathStates {
    const context = this.#context;
    const takesCallback = isAwaited(call) && isCallbackStyle(call);
    const result = takesCallback ? "unknown" : isAwaited(call) && !isReturned(call) ? "value" : resultKindOf(call);
    const dropped = this.#droppedCallsOf(calleeOf(call)?.declaration);
    const isAwaitedLater = result === "promise" && awaitedHolderOf(call) !== undefined;
    const isLost = result === "promise" && !isAwaited(call) && !isAwaitedLater;
    const unawaited = isLost ? [call] : closures.length > 0 ? [] : dropped.promise;
    for (const one of unawaited) context.reportUnawaited(one);
    if (unawaited.length > 0) return paths;
    const names = context.effects.persistedBy(call);
    const written = mapPaths(paths, (path) => withoutChanges(path, names));
    const inner = [...dropped.promise, ...dropped.unknown];
    if (isAwaitedLater && inner.length === 0)
      return this.#startWrite(call, undefined, paths, (before) =>
        this.#runCallbacks(
          closures,
          mapPaths(before, (path) => withoutChanges(path, names)),
        ),
      );
    if (result !== "unknown" && inner.length === 0) {
      const finished = mapPaths(written, (path) => (names === "all" ? { ...path, unknownWrites: new Map() } : path));
      return this.#runCallbacks(closures, finished);
    }
    const after = this.#runCallbacks(closures, written);
    if (![...paths.values()].some(({ changed }) => changed.size > 0)) return after;
    const hasCallback = closures.length > 0 || isInNewPromise(call);
    const lost = [...inner, ...(result === "unknown" && isDiscarded(call) ? [call] : [])];
    if (!hasCallback && lost.length > 0) {
      for (const one of lost) context.reportUnknown(one);
      return after;
    }
    // `new Promise((done) => { disk.persist(done); })` stands for the write.
    const holders = isInNewPromise(call) || (result === "unknown" && !takesCallback) ? [currentValue] : [];
    const write = result === "unknown" ? call : inner[0]!;
    return mapPaths(after, (path) => withWrite(path, write, holders));
  }

  /** Analyses a chain such as `save().then(…)` that is not awaited. The statements after it run before it has written. */
  #detached(call: CallExpression, paths: PathStates): PathStates {
    return pathStatesOf(
      [...paths.values()].flatMap((path) =>
        [...this.#call(call, pathStatesOf([path])).values()].map((end) =>
          withUnfinishedWrites(end, path, storedAs(call)),
        ),
      ),
    );
  }

  /** Analyses an async function that is not awaited. It persists only later, so earlier changes remain unpersisted. */
  #enterUnawaited(fn: FunctionNode, paths: PathStates, call: CallExpression): PathStates {
    const results: PathState[] = [];
    for (const path of paths.values())
      for (const end of this.#context.enter(fn, pathStatesOf([path]), call).values()) {
        const open = [...path.changed].filter(([name]) => !end.changed.has(name));
        if (open.length > 0) this.#context.reportUnawaited(call);
        const ended = { ...end, changed: new Map([...end.changed, ...open]) };
        results.push(withUnfinishedWrites(ended, this.#untilSuspended(fn, path)));
      }
    return pathStatesOf(results);
  }

  /** Returns the path with the changes that a function makes before it first waits, and so returns to its caller. */
  #untilSuspended(fn: FunctionNode, path: PathState): PathState {
    const { effects } = this.#context;
    const own = fn.getDescendants().filter((node) => node.getFirstAncestor(isFunction) === fn);
    const end = own.find(Node.isAwaitExpression)?.getEnd() ?? (Node.isAsyncable(fn) && fn.isAsync() ? 0 : fn.getEnd());
    let result = path;
    for (const node of own)
      for (const name of node.getEnd() <= end ? effects.changedBy(node) : [])
        if (!this.#context.isExcused(node)) result = withChange(result, name, node);
    return result;
  }

  /** Models callbacks that each run zero or more times, by iterating to a fixed point. */
  #runCallbacks(closures: readonly FunctionNode[], paths: PathStates): PathStates {
    let [known, size] = [paths, -1];
    while (closures.length > 0 && known.size !== size) {
      size = known.size;
      for (const closure of closures) known = mergePaths(known, this.#context.enter(closure, known));
    }
    return known;
  }
}

/** Finishes the unknown writes whose result is being awaited. */
const afterWaiting = (paths: PathStates): PathStates => mapHeldWrites(paths, currentValue, () => undefined);

/** Changes the unknown writes whose result has become the current value between `before` and `after`. */
const mapResults = (before: PathStates, after: PathStates, change: Parameters<typeof mapHeldWrites>[2]): PathStates =>
  mapHeldWrites(after, currentValue, (holders, write) =>
    [...before.values()].some(({ unknownWrites }) => unknownWrites.get(write)?.includes(currentValue))
      ? holders
      : change(holders, write),
  );

const isObject = (node: Node): boolean => Node.isObjectLiteralExpression(unwrap(node)) || isAssignedCopy(node);

/** Identifies a local variable by the location of its declaration. */
function flagName(node: Node): string | undefined {
  if (!Node.isIdentifier(node)) return undefined;
  const declared = node.getSymbol()?.getDeclarations()[0];
  if (!declared || !Node.isVariableDeclaration(declared)) return undefined;
  return `${node.getText()}@${declared.getSourceFile().getFilePath()}:${declared.getPos()}`;
}

function flagOf(condition: Node, holds: boolean): readonly [string | undefined, boolean] {
  const node = unwrap(condition);
  if (Node.isPrefixUnaryExpression(node) && node.getOperatorToken() === SyntaxKind.ExclamationToken)
    return flagOf(node.getOperand(), !holds);
  return [flagName(node), holds];
}

/**
 * Tracks boolean flags: after `changed = true` the condition `changed` holds, and after a non-literal assignment it is
 * unknown.
 */
export function setFlag(target: Node, value: Node | undefined, operator: SyntaxKind, paths: PathStates): PathStates {
  const name = flagName(target);
  if (name === undefined) return paths;
  const kind = operator === SyntaxKind.EqualsToken ? value?.getKind() : undefined;
  return mapPaths(paths, (path) => {
    const flags = new Map(path.flags);
    if (kind === SyntaxKind.TrueKeyword || kind === SyntaxKind.FalseKeyword)
      flags.set(name, kind === SyntaxKind.TrueKeyword);
    else flags.delete(name);
    return { ...path, flags };
  });
}
