/** Executes statements symbolically. Both branches of a condition run, and their states are merged afterwards. */
import { unreachable } from "../../base/support/index.ts";
import type { Binder, Expr, Stmt } from "../../language/ir/index.ts";
import { and, any, False, not, or, type Term, True } from "../logic/index.ts";
import { contains, hasPath, shapeAt, updated } from "./collections.ts";
import { isWithinMaxima } from "./counting.ts";
import { areRowsDefined, isDefined } from "./errors.ts";
import type { Evaluator } from "./expressions.ts";
import { within } from "./limits.ts";
import { executeLoop, type Flow, type Interpreter } from "./loops.ts";
import { equal, fits, itemsOf, some, someValue, type Test } from "./quantifiers.ts";
import type { Run } from "./run.ts";
import { changesBy } from "./set-updates.ts";
import { booleans, hasCollection, type Shape } from "./shapes.ts";
import { type Frame, mergeFrames, slotOf, withLocal, withSlot } from "./state.ts";
import { byName } from "./types.ts";
import { type Collection, expect, nothing, product, type Value } from "./values.ts";

type Send = Extract<Stmt, { kind: "send" }>;

const someReceiver = (to: Value, test: Test): Term => (to.kind === "set" ? some(to, test) : test(to));

export class Executor implements Interpreter {
  readonly evaluator: Evaluator;
  readonly run: Run;
  /** Where the innermost procedure, or else the step, has been left by `return`. */
  #exits: Flow[] = [];

  constructor(evaluator: Evaluator, run: Run) {
    this.evaluator = evaluator;
    this.run = run;
  }

  withRun(run: Run): Executor {
    return new Executor(this.evaluator, run);
  }

  /** Runs the body of an action or procedure, which `return` leaves. */
  body(statements: readonly Stmt[], { frame, path }: Flow, caller = frame): Frame {
    const outer = this.#exits;
    this.#exits = [];
    const end = this.block(statements, { frame, path });
    const { state } = joined([...this.#exits, end], { ...frame, locals: new Map() });
    this.#exits = outer;
    return { ...caller, state };
  }

  block(statements: readonly Stmt[], start: Flow): Flow {
    let flow = start;
    for (const statement of statements) {
      const execute = () => within(statement.span, () => this.#statement(statement, flow));
      if (flow.path !== False) flow = this.run.critically(!!statement.isGhost, execute);
    }
    return flow;
  }

  /** Runs each branch under its condition. Exactly one of the conditions holds. */
  branches(start: Flow, arms: readonly { is: Term; body: readonly Stmt[]; frame: Frame }[]): Flow {
    const ends = arms.map(({ is, body, frame }) => {
      const entry = and(start.path, is);
      return { is, entry, ...this.block(body, { frame, path: entry }) };
    });
    const continuing = ends.filter(({ path }) => path !== False).map(({ is, frame }) => ({ path: is, frame }));
    const path = ends.every((end) => end.path === end.entry) ? start.path : any(ends.map((end) => end.path));
    return { frame: joined(continuing, start.frame), path };
  }

  /** Evaluates an expression that may fail. */
  value(expr: Expr, { frame, path }: Flow): Value {
    this.run.check(path, () => isDefined(expr, frame, this.evaluator));
    return this.evaluator.value(expr, frame);
  }

  condition(expr: Expr, flow: Flow): Term {
    return expect("term", this.value(expr, flow));
  }

  /** The interpreter lists all choices before it takes one, so an error in any of them leaves no step. */
  excludeFailingChoices(binders: readonly Binder[], where: Expr | undefined, { frame, path }: Flow): void {
    if (this.run.errorMode === "exclude")
      this.run.assume(path, areRowsDefined(binders, where, [], frame, this.evaluator));
  }

  /** Binds the name to any item of its domain, or to `nothing` if that cannot have one. */
  choose(binder: Binder, flow: Flow): Frame {
    const items = itemsOf(this.value(binder.domain, flow) as Collection);
    const key = this.run.reading?.keys?.get(binder.local);
    const isEmpty = (key ? contains(items, key) : someValue(items.item, () => True)) === False;
    const item = isEmpty ? nothing : (key ?? this.run.choose(items.item, binder.local.name, binder));
    this.run.assume(flow.path, contains(items, item));
    return withLocal(flow.frame, binder.local, item);
  }

  /** It is a model error to store a value that does not fit. */
  store(value: Value, shape: Shape, path: Term): void {
    const checked = this.evaluator.checkedShape(shape);
    this.run.enforce(path, fits(value, checked));
    this.run.check(path, () => isWithinMaxima(value, checked));
  }

  #statement(statement: Stmt, flow: Flow): Flow {
    const { evaluator, run } = this;
    const { frame, path } = flow;
    const value = (expr: Expr) => this.value(expr, flow);
    const partsOf = (steps: Extract<Stmt, { kind: "setLocal" }>["path"]) =>
      steps.map((step) => (step.kind === "field" ? step.name : value(step.index)));
    if (statement.kind === "assign" || statement.kind === "setLocal")
      run.setChanges.push(...changesBy(statement, frame, path, evaluator));
    switch (statement.kind) {
      case "let":
        return { path, frame: withLocal(frame, statement.local, value(statement.value)) };
      case "setLocal": {
        const { local } = statement;
        const [change, parts, old] = [value(statement.value), partsOf(statement.path), frame.locals.get(local.id)!];
        if (parts.length === 0) return { path, frame: withLocal(frame, local, change) };
        run.check(path, () => hasPath(old, parts));
        return {
          path,
          frame: withLocal(frame, local, updated(old, parts, change, evaluator.types.inferred(local.type))),
        };
      }
      case "assign": {
        const { variable, owner } = statement.place.root;
        const [change, old, shape] = [
          value(statement.value),
          frame.state.get(slotOf(variable))!,
          evaluator.types.ofVariable(variable),
        ];
        const parts = [...(owner ? [value(owner)] : []), ...partsOf(statement.place.path)];
        this.store(change, parts.reduce(shapeAt, shape), path);
        run.check(path, () => hasPath(old, parts));
        return { path, frame: withSlot(frame, slotOf(variable), updated(old, parts, change, shape)) };
      }
      case "if": {
        const is = this.condition(statement.condition, flow);
        return this.branches(flow, [
          { is, body: statement.then, frame },
          { is: not(is), body: statement.otherwise, frame },
        ]);
      }
      case "match":
        value(statement.subject);
        return this.branches(flow, evaluator.arms(statement.subject, statement.arms, frame));
      case "for":
        return executeLoop(statement, flow, this);
      case "pick": {
        this.excludeFailingChoices(statement.binders, statement.where, flow);
        let inner = flow;
        for (const binder of statement.binders) {
          inner = { path, frame: this.choose(binder, inner) };
          if (inner.frame.locals.get(binder.local.id)!.kind === "nothing") return { frame, path: False };
        }
        if (statement.where) run.assume(path, this.condition(statement.where, inner));
        return this.block(statement.body, inner);
      }
      case "send":
        return { path, frame: this.#send(statement, flow) };
      case "discard": {
        const state = evaluator.networks.discard(
          frame.state,
          statement.network,
          value(statement.from),
          value(statement.to),
        );
        return { path, frame: { ...frame, state } };
      }
      case "require": {
        const condition = this.condition(statement.condition, flow);
        if (statement.cuts) run.cuts.push(run.reached(and(path, not(condition))));
        run.assume(path, condition);
        return flow;
      }
      case "assert":
        // `loops.ts` turns a loop invariant into an obligation. Assuming it here would take it for granted.
        if (!statement.checksLoopInvariant) run.enforce(path, this.condition(statement.condition, flow));
        return flow;
      case "call": {
        const { procedure } = statement;
        for (const argument of statement.arguments) value(argument);
        const entered = evaluator.enter(procedure, statement.arguments, undefined, frame);
        return { path, frame: this.body(procedure.body, { path, frame: entered }, frame) };
      }
      case "leave":
        this.#exits.push(flow);
        return { frame, path: False };
      default:
        return unreachable(statement);
    }
  }

  #send(statement: Send, flow: Flow): Frame {
    const { networks } = this.evaluator;
    const { message } = statement;
    const body = product(
      byName(statement.fields.map((field, at) => [message.fields[at]!.name, this.value(field, flow)])),
    );
    this.store(body, networks.bodyShapeOf(message), flow.path);
    const [from, to] = [this.value(statement.from, flow), this.value(statement.to, flow)];
    const isReached = this.#admit(statement, from, to, flow);
    const envelopeTo = (one: Value) => product(Object.entries({ from, to: one, body }));
    if (!hasCollection(networks.shapeOf(message)))
      this.run.envelopes.push({ message, some: (test) => someReceiver(to, (one) => test(envelopeTo(one))) });
    const isReceiver = (one: Value) => and(to.kind === "set" ? to.has(one) : equal(one, to), isReached(one));
    const isSent = (envelope: Value) =>
      and(flow.path, networks.isSent(flow.frame.state, envelope, from, isReceiver, body));
    this.run.sendings.push({ message, may: isSent, must: isSent, repeats: false });
    return { ...flow.frame, state: networks.send(flow.frame.state, message, from, isReceiver, body) };
  }

  /** Applies the `overflow` clause for a network of any capacity. Returns whether it keeps the message to a receiver. */
  #admit(statement: Send, from: Value, to: Value, { frame, path }: Flow): Test {
    const { run } = this;
    const { networks, model, types } = this.evaluator;
    const { message } = statement;
    const { capacity, overflow } = model.networks[message.network]!;
    if (!run.reading && capacity !== undefined && overflow !== "error")
      run.approximate(`a \`send\` with \`overflow ${overflow}\``);
    const hasRoom = (one: Value) =>
      run.reading && !run.isNested
        ? networks.hasRoom(frame.state, { message, fields: [], from, to: one }, to.kind === "set", run.vacated)
        : False;
    if (overflow === "block" ? run.isSure : overflow === "bound" && run.reading?.certainty === "surely")
      run.assume(path, not(someReceiver(to, (one) => not(hasRoom(one)))));
    if (overflow !== "drop") return () => True;
    // The solver finds a Boolean more easily than a set.
    const choices: Shape =
      run.mustBeExact && to.kind !== "set"
        ? booleans
        : { kind: "set", item: types.declared(message.to), isListed: types.isInstance };
    const kept = run.choose(choices, "reached", statement, false);
    return (one) => or(kept.kind === "set" ? kept.has(one) : expect("term", kept), hasRoom(one));
  }
}

/** The frame of the flow whose path holds. At most one does. */
function joined(flows: readonly Flow[], start: Frame): Frame {
  const live = flows.filter(({ path }) => path !== False);
  const last = live.pop()?.frame ?? start;
  return live.reduceRight(
    (rest, { path, frame }) => mergeFrames(path, frame, rest, start),
    mergeFrames(True, last, last, start),
  );
}
