/**
 * Finds what code may read, write and send, in any state. The result may be too large but never too small: an owner, a
 * key or a receiver that is not constant stands for all that its type allows.
 */
import { unreachable } from "../../base/support/index.ts";
import {
  type Binder,
  type Expr,
  expressionsOf,
  isHandshake,
  type Message,
  type Model,
  operations,
  type Place,
  partsOf,
  proofOfLoop,
  type Stmt,
  type Variable,
} from "../../language/ir/index.ts";
import { ImmutableSet, type Machine, type Value } from "../interpreter/index.ts";
import { type Budget, GaveUp } from "./budget.ts";
import { type Cell, cellOf, cellOfMessages, locationOf, nameOf, networkOf, poolOf, type Route } from "./cells.ts";
import { type Constants, type Context, contextOf, withLocal } from "./constants.ts";

export interface Write extends Cell {
  readonly variable: Variable;
  readonly owner: string | undefined;
  /**
   * Present if the write commutes with all writes of the same kind: `+` for `x += 1`, `-` for `x -= 1`, `insert`, or
   * `= True` for `x := True`. Such a write does not count as a read of `x`.
   */
  readonly kind?: string | undefined;
  /** Present if the whole variable always gets this value. */
  readonly value?: Value | undefined;
}

/** What all footprints of one model share. */
export interface Analysis {
  readonly machine: Machine;
  readonly constants: Constants;
  readonly budget: Budget;
}

/** The work of visiting one node of the code. */
const unitsPerNode = 10;

export class Footprint {
  readonly #analysis: Analysis;
  readonly #model: Model;
  readonly #constants: Constants;
  readonly #reads = new Map<string, Cell>();
  readonly #writes = new Map<string, Write>();
  readonly #sends = new Map<string, Route>();
  /**
   * Whether the code is in a loop whose orders are compared at run time. Whether they have the same effect depends on
   * what the loop overwrites: `flag := True` in only some orders is an error, unless `flag` was true before.
   */
  #isInComparedLoop = false;

  constructor(analysis: Analysis) {
    this.#analysis = analysis;
    this.#model = analysis.machine.model;
    this.#constants = analysis.constants;
  }

  get reads(): readonly Cell[] {
    return [...this.#reads.values()];
  }

  get writes(): readonly Write[] {
    return [...this.#writes.values()];
  }

  /** Handshakes are not listed. What their handlers do is part of the footprint instead. */
  get sends(): readonly Route[] {
    return [...this.#sends.values()];
  }

  /** Adds what these expressions may read. */
  read(exprs: readonly (Expr | undefined)[], context: Context): this {
    for (const expr of exprs) if (expr && this.#constants.readsState(expr)) this.#readOne(expr, context);
    return this;
  }

  /** Adds what these statements may do. */
  run(statements: readonly Stmt[], context: Context): this {
    statements.reduce((inner, statement) => this.#runOne(statement, inner), context);
    return this;
  }

  /** Adds what the domains of the binders may read, and returns the contexts for the code in their scope. */
  bind(binders: readonly Binder[], where: Expr | undefined, outer: Context): readonly Context[] {
    let contexts = [outer];
    for (const binder of binders)
      contexts = contexts.flatMap((context) => {
        this.read([binder.domain], context);
        return this.#constants.split(binder, context) ?? [withLocal(context, binder.local, undefined)];
      });
    for (const context of contexts) this.read([where], context);
    return contexts.filter((context) => !where || this.#constants.evaluate(where, context) !== false);
  }

  #readCells(cells: readonly Cell[]): void {
    this.#analysis.budget.spend(unitsPerNode * cells.length);
    for (const cell of cells) this.#reads.set(nameOf(cell), cell);
  }

  #readOne(expr: Expr, context: Context): void {
    this.#analysis.budget.spend(unitsPerNode);
    const constants = this.#constants;
    if (expr.kind === "read") this.#readVariable(expr, undefined, context);
    else if (expr.kind === "index" && expr.collection.kind === "read")
      this.#readVariable(expr.collection, expr.index, context);
    else if (expr.kind === "sent") this.#readMessages(expr, context);
    else if (expr.kind === "apply") {
      const { define, self } = expr;
      const inner = constants.called(define.parameters, expr.arguments, context);
      this.read(partsOf(expr), context);
      for (const member of self ? this.#processesIn(self, context) : [context.self])
        this.read([define.body], { ...inner, self: member });
    } else if (expr.kind === "recurse") {
      this.read(expr.arguments, context);
      for (const { body } of expr.group) this.read([body], contextOf(context.self));
    } else if (expr.kind === "letIn") {
      this.read([expr.value], context);
      this.read([expr.body], withLocal(context, expr.local, constants.evaluate(expr.value, context)));
    } else if ("binders" in expr) {
      const where = "where" in expr ? expr.where : undefined;
      const outer = [expr.kind === "fold" ? expr.initial : undefined];
      const read = new Set([...outer, where, ...expr.binders.map(({ domain }) => domain)]);
      const rest = partsOf(expr).filter((part) => !read.has(part));
      for (const inner of this.read(outer, context).bind(expr.binders, where, context)) this.read(rest, inner);
    } else this.read(this.#evaluatedParts(expr, context), context);
  }

  /** The parts of `expr`, without those that a constant condition skips. */
  #evaluatedParts(expr: Expr, context: Context): readonly Expr[] {
    const evaluate = (part: Expr) => this.#constants.evaluate(part, context);
    if (expr.kind === "if") {
      const condition = evaluate(expr.condition);
      if (condition !== undefined) return [condition ? expr.then : expr.otherwise];
    } else if (expr.kind === "logic") {
      const { shortCircuit } = operations[expr.operator];
      const last = shortCircuit ? expr.operands.findIndex((operand) => evaluate(operand) === shortCircuit.on) : -1;
      if (last >= 0) return expr.operands.slice(0, last);
    }
    return partsOf(expr);
  }

  #readVariable(root: Place["root"], index: Expr | undefined, context: Context): void {
    this.read([root.owner, index], context);
    this.#readCells(this.#cellsAt(root, index, context));
  }

  #readMessages(query: Extract<Expr, { kind: "sent" }>, context: Context): void {
    this.read(partsOf(query), context);
    const ends = (end: Expr | undefined, { kinds }: Message["from"]) =>
      end ? this.#processesIn(end, context) : kinds.flatMap(({ members }) => members);
    for (const message of [query.message, ...(query.before ? [query.before.message] : [])]) {
      const routes = () => routesBetween(message, ends(query.from, message.from), ends(query.to, message.to));
      this.#readCells(query.from || query.to ? routes().map(cellOf) : [cellOfMessages(message)]);
    }
  }

  #cellsAt({ variable, owner }: Place["root"], index: Expr | undefined, context: Context): readonly Write[] {
    const entry = index && variable.type.kind === "map" ? this.#constants.evaluate(index, context) : undefined;
    const key = entry === undefined ? undefined : this.#analysis.machine.show(entry);
    const owners = owner ? this.#processesIn(owner, context) : [undefined];
    return owners.map((one) => ({ location: locationOf(variable, one), key, variable, owner: one }));
  }

  /** The processes that `expr` may name. Its type is a process type, or a set of one. */
  #processesIn(expr: Expr, context: Context): readonly string[] {
    if (this.#constants.isConstant(expr, context)) {
      // If the evaluation fails, the step ends here.
      const value = this.#constants.evaluate(expr, context) ?? ImmutableSet();
      return (ImmutableSet.isSet(value) ? [...value] : [value]) as readonly string[];
    }
    const among = (...parts: Expr[]) => [...new Set(parts.flatMap((part) => this.#processesIn(part, context)))];
    if (expr.kind === "if") return among(expr.then, expr.otherwise);
    if (expr.kind === "setOperation" && (expr.operator === "intersect" || expr.operator === "minus"))
      return among(expr.left);
    const type = expr.type.kind === "set" ? expr.type.item : expr.type;
    return (type.kind === "process" ? type.kinds : this.#model.processes).flatMap(({ members }) => members);
  }

  /** Returns the context for the next statement. */
  #runOne(statement: Stmt, context: Context): Context {
    this.#analysis.budget.spend(unitsPerNode);
    const constants = this.#constants;
    if (statement.kind !== "assign" && !("binders" in statement)) this.read(expressionsOf(statement), context);
    switch (statement.kind) {
      case "assign":
        this.#assign(statement, context);
        break;
      case "let":
        return withLocal(context, statement.local, constants.evaluate(statement.value, context));
      case "if": {
        const condition = constants.evaluate(statement.condition, context);
        if (condition !== false) this.run(statement.then, context);
        if (condition !== true) this.run(statement.otherwise, context);
        break;
      }
      case "match":
        for (const { body } of statement.arms) this.run(body, context);
        break;
      case "for":
      case "pick": {
        const outside = this.#isInComparedLoop;
        this.#isInComparedLoop ||= statement.kind === "for" && proofOfLoop(statement, this.#model) !== "text";
        for (const inner of this.bind(statement.binders, statement.where, context)) this.run(statement.body, inner);
        this.#isInComparedLoop = outside;
        break;
      }
      case "send": {
        const { message, from, to } = statement;
        for (const route of routesBetween(message, this.#processesIn(from, context), this.#processesIn(to, context)))
          this.#send(route);
        break;
      }
      case "call":
        this.run(
          statement.procedure.body,
          constants.called(statement.procedure.parameters, statement.arguments, context),
        );
        break;
      case "discard":
        throw new GaveUp("the model resets connections");
      case "setLocal":
      case "require":
      case "assert":
      case "leave":
        break;
      default:
        unreachable(statement);
    }
    return context;
  }

  #assign({ place, value }: Extract<Stmt, { kind: "assign" }>, context: Context): void {
    const indices = place.path.map((step) => (step.kind === "index" ? step.index : undefined));
    const update = commutingUpdateOf(place, value);
    const constant = place.path.length === 0 ? this.#constants.evaluate(value, context) : undefined;
    const kind = constant === undefined ? update?.kind : `= ${this.#analysis.machine.show(constant)}`;
    this.read([place.root.owner, ...indices, update?.operand ?? value], context);
    const cells = this.#cellsAt(place.root, indices[0], context);
    if (this.#isInComparedLoop) this.#readCells(cells);
    for (const cell of cells) this.#writes.set(`${nameOf(cell)} ${kind}`, { ...cell, kind, value: constant });
  }

  #send(route: Route): void {
    this.#analysis.budget.spend(unitsPerNode);
    if (isHandshake(this.#model, route.message)) {
      this.#receiveHandshake(route);
      return;
    }
    this.#sends.set(nameOf(cellOf(route)), route);
    if (this.#isInComparedLoop) this.#readCells([cellOf(route)]);
    // The free room decides what is dropped, and can decide whether two orders of a loop have the same effect.
    if (networkOf(this.#model, route).overflow === "drop" || this.#isInComparedLoop)
      this.#readCells(poolOf(this.#model, route));
  }

  #receiveHandshake({ message, from, to }: Route): void {
    for (const { receives, process, conditions, guard, bound, body } of this.#model.actions) {
      if (receives?.message !== message || !process?.members.includes(to)) continue;
      const context = withLocal(contextOf(to), receives.sender, from);
      this.read([...conditions.map(({ condition }) => condition), guard, bound], context).run(body, context);
    }
  }
}

const routesBetween = (message: Message, senders: readonly string[], receivers: readonly string[]): readonly Route[] =>
  senders.flatMap((from) => receivers.map((to) => ({ message, from, to })));

/**
 * Recognizes `x += e` and `x -= e` with `e ≥ 0`, and `insert e into x`. Updates of one kind commute. They move `x` in
 * one direction, so if it leaves its range in one order, it does so in every order.
 */
function commutingUpdateOf({ root, path }: Place, stored: Expr): { kind: string; operand: Expr } | undefined {
  const value = stored.kind === "checked" ? stored.operand : stored;
  const isOwn = ({ owner }: Place["root"]) => owner === undefined || owner.kind === "self";
  const isTarget = (expr: Expr | undefined) =>
    path.length === 0 && expr?.kind === "read" && expr.variable === root.variable && isOwn(expr) && isOwn(root);
  if (value.kind === "builtin" && value.name === "insert" && isTarget(value.arguments[0]))
    return { kind: "insert", operand: value.arguments[1]! };
  if (value.kind !== "arithmetic" || !isTarget(value.left)) return undefined;
  const { operator, right } = value;
  const isMonotonic = (operator === "+" || operator === "-") && right.type.kind === "int" && right.type.low >= 0;
  return isMonotonic ? { kind: operator, operand: right } : undefined;
}
