/**
 * Takes an action's parameters from the messages that the code sent, instead of enumerating their domains. If an action
 * always sends a message, that message must be one of the code's. Fields that are a parameter, possibly inside a record
 * or with an offset, determine it. Any other field filters the values of a parameter as soon as it can be evaluated.
 */
import { cached } from "../../base/support/index.ts";
import {
  equal,
  type ImmutableMap,
  type ImmutableSet,
  type List,
  type Machine,
  type State,
  type Value,
  type Variant,
} from "../../checker/interpreter/index.ts";
import { type Action, boundBy, cardinality, type Expr, type Message, partsOf } from "../../language/ir/index.ts";
import { type CertainSend, summaryOf } from "./action-summary.ts";
import type { OpenModel } from "./observed-choices.ts";
import type { SentMessage } from "./outbox.ts";
import { eachRead } from "./reads.ts";
import { unchecked } from "./trends.ts";

/** Values for some of an action's parameters, by name. The others range over their domains. */
export type Row = ReadonlyMap<string, Value>;

type Bindings = ReadonlyMap<number, Value>;
export type Candidate = Pick<SentMessage, "to" | "fields">;

export interface ParameterQuery {
  readonly machine: Machine;
  readonly state: State;
  readonly action: Action;
  readonly self: string | undefined;
  readonly known: Row;
  /** Returns the messages of this type that the action may send. */
  readonly candidates: (message: Message) => readonly Candidate[];
  /** The processes to which the action may send anything. */
  readonly exempt: readonly string[];
}

/** Larger domains are left to the interpreter, which enforces the limits on enumeration. */
const maxFiltered = 2 ** 16;

/**
 * Returns rows that together include every instance of the action whose messages are all among the candidates. An empty
 * list means that there is no such instance.
 */
export function parameterRows(query: ParameterQuery): readonly Row[] {
  const { machine, action, known } = query;
  const given = action.parameters.flatMap(({ local }) =>
    known.has(local.name) ? [[local.id, known.get(local.name)!] as const] : [],
  );
  let rows: readonly Bindings[] = [new Map(given)];
  const { certainSends } = summaryOf(action);
  if (certainSends.length === 0) return [known];
  for (const send of certainSends) rows = rows.flatMap((row) => new SendSolver(query, send).solve(row));
  const named = rows.map(
    (row) =>
      new Map(action.parameters.flatMap(({ local }) => (row.has(local.id) ? [[local.name, row.get(local.id)!]] : []))),
  );
  if (named.length < 2) return named;
  const textOf = (row: Row) => [...row].map(([name, value]) => `${name}=${machine.show(value)}`).join();
  return [...new Map(named.map((row) => [textOf(row), row])).values()];
}

/** What is needed to evaluate an expression of a send in the state before the action. */
interface Needs {
  readonly parameters: readonly number[];
  /** The definitions of the locals that it uses, in evaluation order. */
  readonly definitions: readonly (readonly [id: number, value: Expr])[];
}

const needsBySend = new WeakMap<CertainSend, Map<Expr, Needs | false>>();

/** Returns false if the expression depends on a choice, a received message or an earlier effect of the action. */
function needsOf(action: Action, send: CertainSend, expr: Expr): Needs | false {
  const known = cached(needsBySend, send, () => new Map<Expr, Needs | false>());
  return cached(known, expr, () => {
    const [parameters, definitions, bound] = [new Set<number>(), new Map<number, Expr>(), new Set<number>()];
    let isEvaluable = true;
    const stale = () => {
      isEvaluable = false;
    };
    const visit = (part: Expr): void => {
      for (const { id } of boundBy(part)) bound.add(id);
      for (const inner of partsOf(part)) visit(inner);
      if (part.kind !== "local" || bound.has(part.local.id) || definitions.has(part.local.id)) return;
      const { id } = part.local;
      const definition = send.locals.get(id);
      if (definition) {
        visit(definition);
        definitions.set(id, definition);
      } else if (action.parameters.some(({ local }) => local.id === id)) parameters.add(id);
      else stale();
    };
    visit(expr);
    eachRead([expr, ...definitions.values()], {
      read: (variable) => send.written.has(variable) && stale(),
      peek: stale,
    });
    return isEvaluable && { parameters: [...parameters], definitions: [...definitions] };
  });
}

type Equation = readonly [expr: Expr, value: Value];

class SendSolver {
  readonly #query: ParameterQuery;
  readonly #send: CertainSend;

  constructor(query: ParameterQuery, send: CertainSend) {
    this.#query = query;
    this.#send = send;
  }

  /** Returns the extensions of `row` for which the send may produce a candidate. */
  solve(row: Bindings): readonly Bindings[] {
    const { candidates, exempt, action } = this.#query;
    const { message, to, fields } = this.#send.statement;
    const isSet = to.type.kind === "set";
    const target = this.#evaluate(to, row);
    const recipients = target === undefined ? [] : isSet ? [...(target as ImmutableSet<Value>)] : [target];
    const recipient = recipients.find((name) => !exempt.includes(name as string));
    if ((isSet || target !== undefined) && recipient === undefined) return [row];
    const possible = candidates(message).filter((one) => recipient === undefined || one.to === recipient);
    const free = recipient === undefined ? exempt.filter((name) => isMember(message, name)) : [];
    if (row.size === action.parameters.length) return possible.length + free.length > 0 ? [row] : [];
    const unconstrained = free.flatMap((name) => this.#invertAll([[to, name]], row) ?? []);
    if (unconstrained.some(({ size }) => size === row.size)) return [row];
    const solved = possible.flatMap((one) => {
      const equations = one.fields.flatMap((value, at): Equation[] =>
        value === undefined ? [] : [[fields[at]!, value]],
      );
      return this.#complete(isSet ? equations : [[to, one.to], ...equations], row);
    });
    return [...solved, ...unconstrained];
  }

  /** Binds what the equations determine, then enumerates the first parameter on which an open equation depends. */
  #complete(equations: readonly Equation[], given: Bindings): readonly Bindings[] {
    const { machine, state, action, self } = this.#query;
    const row = this.#invertAll(equations, given);
    if (!row) return [];
    const open = equations.flatMap(([expr]) => (needsOf(action, this.#send, expr) || undefined)?.parameters ?? []);
    if (open.every((id) => row.has(id))) return [row];
    // A domain may mention the earlier parameters, so they are bound in order.
    const { local, domain } = action.parameters.find((one) => !row.has(one.local.id))!;
    if (domain.kind === "domain" && cardinality(domain.of) > maxFiltered) return [row];
    const items = machine.items(domain, state, undefined, row, self);
    if (!items || items.length > maxFiltered) return [row];
    const rows = items.flatMap((item) => this.#complete(equations, new Map(row).set(local.id, item)));
    // The value may lie beyond an open domain, where only the solver finds it.
    return rows.length === 0 && (machine.model as OpenModel).choices?.isWidened ? [row] : rows;
  }

  /** Returns undefined if the equations are contradictory. */
  #invertAll(equations: readonly Equation[], given: Bindings): Bindings | undefined {
    const row = new Map(given);
    for (let size = -1; size !== row.size; ) {
      size = row.size;
      if (!equations.every(([expr, value]) => this.#invert(expr, value, row))) return undefined;
    }
    return row;
  }

  /** Adds the parameters that `given = value` determines to `row`. Returns false if it cannot hold. */
  #invert(given: Expr, value: Value, row: Map<number, Value>): boolean {
    const expr = unchecked(given);
    const actual = this.#evaluate(expr, row);
    if (actual !== undefined) return equal(actual, value);
    const all = (parts: readonly Expr[], values: List<Value>) =>
      parts.length === values.size && parts.every((part, at) => this.#invert(part, values.get(at)!, row));
    switch (expr.kind) {
      case "local": {
        const definition = this.#send.locals.get(expr.local.id);
        if (definition) return this.#invert(definition, value, row);
        if (this.#query.action.parameters.some(({ local }) => local.id === expr.local.id))
          row.set(expr.local.id, value);
        return true;
      }
      case "record":
        return expr.fields.every((one) =>
          this.#invert(one.value, (value as ImmutableMap<string, Value>).get(one.name)!, row),
        );
      case "tuple":
      case "sequence":
        return all(expr.items, value as List<Value>);
      case "construct":
        return expr.caseIndex === (value as Variant).index && all(expr.arguments, (value as Variant).arguments);
      case "arithmetic": {
        if (expr.operator !== "+" && expr.operator !== "-") return true;
        const sign = expr.operator === "+" ? 1 : -1;
        const [left, right] = [expr.left, expr.right].map((part) => this.#evaluate(part, row) as number | undefined);
        if (right !== undefined) return this.#invert(expr.left, (value as number) - sign * right, row);
        return left === undefined || this.#invert(expr.right, sign * ((value as number) - left), row);
      }
      default:
        return true;
    }
  }

  /** Returns undefined if the value is not determined yet, or if the evaluation fails. */
  #evaluate(expr: Expr, row: Bindings): Value | undefined {
    const { machine, state, action, self } = this.#query;
    const needs = needsOf(action, this.#send, expr);
    if (needs === false || !needs.parameters.every((id) => row.has(id))) return undefined;
    if (expr.kind === "local" && row.has(expr.local.id)) return row.get(expr.local.id);
    let locals = row;
    for (const [id, definition] of needs.definitions) {
      const value = machine.value(definition, state, state, locals, self);
      if (value === undefined) return undefined;
      locals = new Map(locals).set(id, value);
    }
    return machine.value(expr, state, state, locals, self);
  }
}

const isMember = ({ to }: Message, name: string): boolean => to.kinds.some(({ members }) => members.includes(name));
