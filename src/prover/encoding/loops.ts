/**
 * Encodes `for`, in one of three ways:
 *
 * 1. Independent iterations are encoded all at once, which is exact.
 * 2. A loop over a listed shape is unrolled, which is exact too.
 * 3. Any other loop may do anything to what it writes, as far as its invariants allow (Hoare's rule). It sends only what
 *    its iterations can send.
 */
import {
  allCodeIn,
  conjunctsOf,
  type Expr,
  eachStatement,
  type LoopInvariant,
  type Message,
  outerLocalsSetBy,
  type Stmt,
  type Variable,
} from "../../language/ir/index.ts";
import {
  all,
  and,
  andThen,
  any,
  atMost,
  Bool,
  below,
  False,
  ite,
  literal,
  maximum,
  not,
  or,
  plus,
  type Term,
  True,
  uniqueSuffix,
  weakened,
} from "../logic/index.ts";
import { contains, partAt, updated } from "./collections.ts";
import { isWithinMaxima } from "./counting.ts";
import { areRowsDefined, isDefined } from "./errors.ts";
import type { Evaluator, Rows } from "./expressions.ts";
import { assignmentsTo, type Effects, effectsOf, type Loop, returnsFrom } from "./independence.ts";
import { refuse } from "./limits.ts";
import { factsOfSending, type Iterations, sendingByAll } from "./loop-sends.ts";
import { endOf, positionOf } from "./networks.ts";
import { equal, every, fits, some, valuesOf } from "./quantifiers.ts";
import { Run } from "./run.ts";
import { changesByAll, type SetChange, withChanges } from "./set-updates.ts";
import { integers, isListed } from "./shapes.ts";
import { type Frame, mergeFrames, slotOf, withLocal, withSlot } from "./state.ts";
import { expect, fieldOf, memoized, merge, type Value } from "./values.ts";

/** A point of the execution. `path` is the condition under which control gets there. */
export interface Flow {
  readonly frame: Frame;
  readonly path: Term;
}

/** What a loop needs in order to run its body. */
export interface Interpreter {
  readonly evaluator: Evaluator;
  readonly run: Run;
  withRun(run: Run): Interpreter;
  block(statements: readonly Stmt[], start: Flow): Flow;
  branches(start: Flow, arms: readonly { is: Term; body: readonly Stmt[]; frame: Frame }[]): Flow;
}

export function executeLoop(loop: Loop, start: Flow, interpreter: Interpreter): Flow {
  const { evaluator, run } = interpreter;
  run.check(start.path, () => areRowsDefined(loop.binders, loop.where, [], start.frame, evaluator));
  const rows = evaluator.rows(loop.binders, loop.where, start.frame);
  const effects = effectsOf(loop, evaluator);
  // It is a model error if the order of the iterations matters. The analysis of that sees only the ranges of one size.
  const coversAllOrders =
    loop.unordered && (run.errorMode === "collect" || run.errorMode === "exclude") && !evaluator.types.isInstance;
  if (coversAllOrders && (!effects || waysToStop(loop, evaluator).size > 1))
    refuse("a loop over unordered members whose iterations may depend on their order");
  const canUnroll = isListed(rows.steps.item);
  // Unrolling takes one order, and so knows that nothing fails after an iteration that blocks.
  if (effects && (effects.isPointwise || coversAllOrders || !canUnroll))
    return allAtOnce(loop, rows, effects, start, interpreter);
  return canUnroll ? unrolled(loop, rows, start, interpreter) : approximated(loop, rows, start, interpreter);
}

/** How an iteration can end the step without an error. If there are two ways, the first iteration decides. */
function waysToStop({ body }: Loop, { model }: Evaluator): ReadonlySet<string> {
  const ways = allCodeIn(body).map((code) => {
    if (code.kind === "require") return code.cuts ? "bound" : "block";
    return code.kind === "send" && model.networks[code.message.network]!.overflow;
  });
  return new Set(ways.filter((way) => way === "block" || way === "bound"));
}

function allAtOnce(
  loop: Loop,
  { steps, frameAt }: Rows,
  effects: Effects,
  start: Flow,
  interpreter: Interpreter,
): Flow {
  const { evaluator, run } = interpreter;
  const iteration = memoized((item: Value) => {
    const own = run.nested([]);
    const { frame } = interpreter.withRun(own).block(loop.body, { frame: frameAt(item), path: True });
    return { own, state: frame.state };
  });
  const inSome = (conditions: (own: Run) => readonly Term[]) =>
    run.reached(andThen(start.path, () => some(steps, (item) => any(conditions(iteration(item).own)))));
  run.errors.push(inSome((own) => own.errors));
  const changes = changesByAll(steps, (item) => iteration(item).own.setChanges);
  for (const { isInsertion, affects } of changes)
    run.setChanges.push({ isInsertion, affects: (one) => and(start.path, affects(one)) });
  const iterations: Iterations = { steps, sendingsAt: (item) => iteration(item).own.sendings };
  for (const message of effects.messages.keys()) run.sendings.push(sendingByAll(iterations, message, start.path));
  // This precedes the assumption that no iteration blocks, because a set may overflow before one does.
  let frame = withSharedSets(loop, effects, changes, start, interpreter);
  if (allCodeIn(loop.body).some((code) => code.kind === "require" && code.cuts)) run.approximate("a `bound` in a loop");
  run.assume(
    start.path,
    every(steps, (item) => iteration(item).own.reached()),
  );

  /** The part that `item` selects, which only that item's iteration changes. */
  const selected = (item: Value, before: Value, after: (state: Frame["state"]) => Value) => {
    const isVisited = contains(steps, item);
    return isVisited === False ? before : merge(isVisited, after(iteration(item).state), before);
  };
  for (const [variable, selector] of effects.variables) {
    const path = selector === "key" && variable.process ? [frame.self!] : [];
    const tableIn = (state: Frame["state"]) => path.reduce(partAt, state.get(slotOf(variable))!);
    const table = tableIn(start.frame.state);
    if (table.kind !== "map" && table.kind !== "seq") refuse("this assignment in a loop");
    const at = memoized((key: Value) => selected(key, partAt(table, key), (state) => partAt(tableIn(state), key)));
    const shape = evaluator.types.ofVariable(variable);
    const item =
      table.kind === "seq"
        ? { item: evaluator.types.inferred((variable.type as { item: Variable["type"] }).item) }
        : {};
    frame = withSlot(
      frame,
      slotOf(variable),
      updated(frame.state.get(slotOf(variable))!, path, { ...table, ...item, box: undefined, at }, shape),
    );
  }
  for (const [message, path] of effects.messages) {
    const state = evaluator.networks.change(frame.state, message, (envelope, old) =>
      expect(
        "term",
        selected(path.reduce(fieldOf, envelope), old, (after) => partAt(after.get(slotOf(message))!, envelope)),
      ),
    );
    frame = { ...frame, state };
  }
  let sends = 0;
  eachStatement(loop.body, (one) => {
    if (one.kind === "send" && evaluator.networks.disciplineOf(one.message) === "fifo") sends += 1;
  });
  return { path: start.path, frame: withSlot(frame, "end of channels", plus(endOf(frame.state), sends)) };
}

/** Applies the changes to the sets that the iterations share, and checks their sizes, which no one iteration sees. */
function withSharedSets(
  { body }: Loop,
  { sets }: Effects,
  changes: readonly SetChange[],
  start: Flow,
  { run, evaluator: { types, checkedShape } }: Interpreter,
): Frame {
  const ghostCode = allCodeIn(body).flatMap((code) => ("isGhost" in code && code.isGhost ? allCodeIn([code]) : []));
  let { frame } = start;
  for (const [root, grows] of sets) {
    if (!("role" in root)) {
      frame = withLocal(frame, root, withChanges(frame.locals.get(root.id)!, types.inferred(root.type), root, changes));
      continue;
    }
    const shape = types.ofVariable(root);
    const value = withChanges(frame.state.get(slotOf(root))!, shape, root, changes);
    const isGhost = assignmentsTo(root, ghostCode).length > 0;
    if (grows) run.critically(isGhost, () => run.check(start.path, () => isWithinMaxima(value, checkedShape(shape))));
    frame = withSlot(frame, slotOf(root), value);
  }
  return frame;
}

function unrolled(loop: Loop, rows: Rows, start: Flow, interpreter: Interpreter): Flow {
  const { steps } = rows;
  const { run, evaluator } = interpreter;
  const establish = (next: Value, { frame, path }: Flow) => {
    for (const invariant of path === False ? [] : (loop.invariants ?? [])) {
      const scope = withLocal(frame, invariant.next, next);
      oblige(invariant, scope, path, evaluator.term(invariant.formula, scope), interpreter);
      // A failed invariant ends the step. A proof of the model itself must not profit from that.
      if (run.errorMode === "exclude" || evaluator.types.isInstance)
        run.assume(path, evaluator.term(invariant.formula, scope));
    }
  };
  let flow = start;
  for (const step of valuesOf(steps.item)) {
    const is = steps.has(step);
    if (is === False) continue;
    establish(step, { ...flow, path: and(flow.path, is) });
    const frame = withNames(flow.frame, loop, rows, step);
    flow = interpreter.branches(flow, [
      { is, body: loop.body, frame },
      { is: not(is), body: [], frame: flow.frame },
    ]);
  }
  if (loop.invariants) establish(valueAfter(steps.bounds!), flow);
  return flow;
}

const valueAfter = ({ low, high }: { readonly low: Term; readonly high: Term }): Term => maximum(low, plus(high, 1));

/** Adds the obligation that `goal`, which is the invariant in `scope`, holds whenever control gets here. */
function oblige(invariant: LoopInvariant, scope: Frame, path: Term, goal: Term, { run, evaluator }: Interpreter): void {
  run.critically(true, () => run.check(path, () => isDefined(invariant.formula, scope, evaluator)));
  run.obligations.push({ invariant, assumed: [...run.assumed, path], goal });
}

function approximated(loop: Loop, rows: Rows, start: Flow, interpreter: Interpreter): Flow {
  const { steps } = rows;
  const { evaluator, run } = interpreter;
  const { invariants = [] } = loop;
  run.approximate("a loop whose iterations depend on each other");
  if (returnsFrom(loop)) refuse("`return` in a loop of arbitrary length");
  const written = writtenBy(loop);
  const hasVariables = written.size > 0 || [...outerLocalsSetBy(loop.body)].length > 0;
  if (invariants.length === 0 && hasVariables) run.approximatedLoops.add(loop.span);
  const establish = (next: Term, { frame, path }: Flow, by: Interpreter) => {
    for (const invariant of invariants) {
      const { scope, equations, rest } = solved(invariant, withLocal(frame, invariant.next, next), written, evaluator);
      oblige(invariant, scope, path, and(equations, rest), by);
    }
  };
  /** Any frame that the invariants allow before the iteration `next`. */
  const assumeInvariants = (next: Value, own: Run, changed: Frame): Frame =>
    invariants.reduce((frame, invariant) => {
      const { scope, rest } = solved(invariant, withLocal(frame, invariant.next, next), written, evaluator);
      own.assume(start.path, rest);
      return scope;
    }, changed);

  if (steps.bounds) establish(steps.bounds.low, start, interpreter);

  const inner = interpreter.withRun(run.nested([...run.assumed, start.path]));
  const step = run.choose(steps.item, loop.binders[0]!.local.name, loop);
  inner.run.assume(True, contains(steps, step));
  const before = assumeInvariants(step, inner.run, havoc(loop, start.frame, inner.run, evaluator).frame);
  const end = inner.block(loop.body, { frame: withNames(before, loop, rows, step), path: True });
  if (invariants.length > 0) establish(plus(expect("term", step), 1), end, inner);
  run.errors.push(...inner.run.errors);
  run.obligations.push(...inner.run.obligations);
  for (const span of inner.run.approximatedLoops) run.approximatedLoops.add(span);

  const { frame: changed, added } = havoc(loop, start.frame, run, evaluator);
  const iterations = iterationsFromAnyState(loop, rows, start.frame, interpreter);
  for (const [message, copies] of added) {
    const sending = sendingByAll(iterations, message, True);
    run.assume(start.path, all(factsOfSending(iterations, sending, copies, evaluator.networks)));
    run.sendings.push(sendingByAll(iterations, message, start.path));
  }
  const after = assumeInvariants(steps.bounds ? valueAfter(steps.bounds) : step, run, changed);
  return { path: start.path, frame: mergeFrames(True, after, after, start.frame) };
}

/** Gives the loop's names the values that they have in one iteration. */
function withNames(frame: Frame, { binders }: Loop, { frameAt }: Rows, step: Value): Frame {
  const { locals } = frameAt(step);
  return binders.reduce((inner, { local }) => withLocal(inner, local, locals.get(local.id)!), frame);
}

/** What each iteration sends, whatever the earlier ones have done, and whatever it picks or a full network drops. */
function iterationsFromAnyState(loop: Loop, rows: Rows, start: Frame, interpreter: Interpreter): Iterations {
  const prefix = `unknown${uniqueSuffix()}.`;
  const weaken = (formula: Term) => weakened(formula, ({ name }) => name.startsWith(prefix));
  const sendingsAt = memoized((step: Value) => {
    const run = Run.withConstants("ignore", undefined, prefix);
    const { frame } = havoc(loop, start, run, interpreter.evaluator);
    interpreter.withRun(run).block(loop.body, { frame: withNames(frame, loop, rows, step), path: True });
    return run.sendings.map((one) => ({
      ...one,
      may: (envelope: Value) => weaken(one.may(envelope)),
      must: (envelope: Value) => not(weaken(not(one.must(envelope)))),
    }));
  });
  return { steps: rows.steps, sendingsAt };
}

/** The variables that a loop assigns, each with whether it assigns only the copy of `self`. */
function writtenBy({ body }: Loop): ReadonlyMap<Variable, boolean> {
  const written = new Map<Variable, boolean>();
  eachStatement(body, (statement) => {
    if (statement.kind !== "assign") return;
    const { variable, owner } = statement.place.root;
    written.set(variable, (written.get(variable) ?? true) && owner?.kind === "self");
  });
  return written;
}

/** The number of copies of each envelope that a loop adds. */
type Added = ReadonlyMap<Message, (envelope: Value) => Term>;

/** Gives arbitrary values to all that the loop can change. */
function havoc(
  loop: Loop,
  start: Frame,
  run: Run,
  evaluator: Evaluator,
): { readonly frame: Frame; readonly added: Added } {
  const { types } = evaluator;
  let frame = start;
  for (const [variable, isOwn] of writtenBy(loop)) {
    const whole = types.ofVariable(variable);
    const shape = isOwn ? types.declared(variable.type) : whole;
    const value = run.choose(shape, variable.name, loop, false);
    run.assume(True, and(fits(value, shape), run.errorMode === "collect" ? isWithinMaxima(value, shape) : True));
    frame = withSlot(
      frame,
      slotOf(variable),
      updated(frame.state.get(slotOf(variable))!, isOwn ? [frame.self!] : [], value, whole),
    );
  }
  for (const local of outerLocalsSetBy(loop.body))
    frame = withLocal(frame, local, run.choose(types.inferred(local.type), local.name, loop, false));
  return withAnyMessages(loop, frame, run, evaluator);
}

/** Adds arbitrary messages of each type that the loop sends. In a channel, they go behind those that it holds. */
function withAnyMessages(loop: Loop, start: Frame, run: Run, { networks }: Evaluator): ReturnType<typeof havoc> {
  /** For each type: whether only `self` sends it. */
  const senders = new Map<Message, boolean>();
  eachStatement(loop.body, (one) => {
    if (one.kind === "discard") refuse("a loop of arbitrary length that empties a FIFO channel");
    if (one.kind === "send") senders.set(one.message, (senders.get(one.message) ?? true) && one.from.kind === "self");
  });
  const isFifo = (message: Message) => networks.disciplineOf(message) === "fifo";
  const oldEnd = endOf(start.state);
  const end = [...senders.keys()].some(isFifo) ? expect("term", run.choose(integers, "newEnd", loop, false)) : oldEnd;
  run.assume(True, atMost(oldEnd, end));
  let { state } = withSlot(start, "end of channels", end);
  const added = new Map<Message, (envelope: Value) => Term>();
  for (const [message, isFromSelf] of senders) {
    const shape = { kind: "bag", item: networks.shapeOf(message), isListed: false } as const;
    const sent = expect("bag", run.choose(shape, "sent", loop, false));
    const copies = (envelope: Value) => {
      const isOwn = isFromSelf ? equal(fieldOf(envelope, "from"), start.self!) : True;
      const isNew = isFifo(message)
        ? and(atMost(oldEnd, positionOf(envelope)), below(positionOf(envelope), end))
        : True;
      return ite(and(isOwn, isNew), sent.count(envelope), literal(0));
    };
    added.set(message, copies);
    state = networks.change(state, message, (envelope, old) =>
      old.sort === Bool ? or(old, atMost(literal(1), copies(envelope))) : plus(old, copies(envelope)),
    );
  }
  return { frame: { ...start, state }, added };
}

/**
 * Splits an invariant into equations `x = e` for variables that the loop writes, and the rest. In `scope`, each such x
 * has the value of e. Code after the loop then sees e, where an assumed equation of collections would be a quantifier.
 */
function solved(
  { formula }: LoopInvariant,
  frame: Frame,
  written: ReadonlyMap<Variable, boolean>,
  evaluator: Evaluator,
): { readonly scope: Frame; readonly equations: Term; readonly rest: Term } {
  let scope = frame;
  const equations: Term[] = [];
  const others: Expr[] = [];
  for (const conjunct of conjunctsOf(formula)) {
    const left = conjunct.kind === "compare" && conjunct.operator === "=" ? conjunct.left : undefined;
    if (left?.kind !== "read" || !written.has(left.variable) || (left.owner && left.owner.kind !== "self")) {
      others.push(conjunct);
      continue;
    }
    const [slot, value] = [slotOf(left.variable), evaluator.value((conjunct as { right: Expr }).right, scope)];
    equations.push(equal(evaluator.value(left, scope), value));
    const shape = evaluator.types.ofVariable(left.variable);
    scope = withSlot(scope, slot, updated(scope.state.get(slot)!, left.owner ? [scope.self!] : [], value, shape));
  }
  return { scope, equations: all(equations), rest: all(others.map((one) => evaluator.term(one, scope))) };
}
