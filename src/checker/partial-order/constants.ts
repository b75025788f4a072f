/**
 * Evaluates the expressions whose value is the same in every state, such as `Node[index(self) + 1]` for a given `self`.
 * That tells the analysis which process a step sends to, and which entry of a map it uses.
 */
import { cached } from "../../base/support/index.ts";
import {
  allCodeIn,
  type Binder,
  boundBy,
  cardinality,
  type Expr,
  isStateRead,
  type Local,
  partsOf,
  type Variable,
} from "../../language/ir/index.ts";
import { type Bindings, equal, type Machine, type State, type Value } from "../interpreter/index.ts";
import type { Budget } from "./budget.ts";

/** What the analysis knows at some point in the code. A local that is not in `locals` may have any value. */
export interface Context {
  readonly self?: string | undefined;
  readonly locals: Bindings;
  /** The number of cases into which the enclosing binders were split. */
  readonly cases: number;
}

export const contextOf = (self?: string): Context => ({ self, locals: new Map(), cases: 1 });

/** Returns the context in which `local` has this value, or any value if `value` is undefined. */
export function withLocal(context: Context, { id }: Local, value: Value | undefined): Context {
  const locals = new Map(context.locals);
  if (value === undefined) locals.delete(id);
  else locals.set(id, value);
  return { ...context, locals };
}

/** A binder is not split into its values if that would give more cases than this. */
const maxCases = 4096;

export class Constants {
  readonly #machine: Machine;
  readonly #start: State;
  readonly #budget: Budget;
  /** The variables that no step assigns, and on which all initial states agree. */
  readonly #variables: ReadonlySet<Variable>;
  readonly #readsState = new Map<Expr, boolean>();
  readonly #freeLocals = new Map<Expr, readonly number[]>();

  constructor(machine: Machine, starts: readonly [State, ...State[]], budget: Budget) {
    const { actions, variables } = machine.model;
    const [start] = starts;
    const assigned = new Set(
      allCodeIn(actions).flatMap((code) => (code.kind === "assign" ? [code.place.root.variable] : [])),
    );
    const startsTheSame = (variable: Variable) =>
      (variable.process?.members ?? [undefined]).every((owner) =>
        starts.every((state) => equal(state.get(variable, owner), start.get(variable, owner))),
      );
    this.#machine = machine;
    this.#start = start;
    this.#budget = budget;
    this.#variables = new Set(variables.filter((variable) => !assigned.has(variable) && startsTheSame(variable)));
  }

  /** Whether `expr` may read a part of the state that can change. */
  readsState(expr: Expr): boolean {
    return cached(this.#readsState, expr, () => {
      this.#budget.spend(5);
      // A call within a recursive group does not list the bodies that it evaluates.
      if (expr.kind === "read" ? !this.#variables.has(expr.variable) : isStateRead(expr) || expr.kind === "recurse")
        return true;
      return (
        (expr.kind === "apply" && this.readsState(expr.define.body)) ||
        partsOf(expr).some((part) => this.readsState(part))
      );
    });
  }

  /** Whether `context` has a value for each local that `expr` needs. */
  isClosed(expr: Expr, { locals }: Context): boolean {
    return this.#freeLocalsOf(expr).every((id) => locals.has(id));
  }

  /** Whether evaluating `expr` has the same result in every state. That result may be a model error. */
  isConstant(expr: Expr, context: Context): boolean {
    return !this.readsState(expr) && this.isClosed(expr, context);
  }

  /** Returns the value of `expr`, or undefined if it is not constant or its evaluation fails. */
  evaluate(expr: Expr, context: Context): Value | undefined {
    if (!this.isConstant(expr, context)) return undefined;
    return this.#machine.value(expr, this.#start, undefined, context.locals, context.self);
  }

  /** Returns the context for the body of a definition or procedure that is called with these arguments. */
  called(parameters: readonly Local[], values: readonly Expr[], context: Context): Context {
    return parameters.reduce(
      (inner, local, at) => withLocal(inner, local, this.evaluate(values[at]!, context)),
      context,
    );
  }

  /** Returns one context for each value of the binder, or undefined if its domain is not constant or is too large. */
  split({ local, domain }: Binder, context: Context): readonly Context[] | undefined {
    if (!this.isConstant(domain, context) || context.cases * cardinality(local.type) > maxCases) return undefined;
    const items = this.#machine.items(domain, this.#start, undefined, context.locals, context.self);
    this.#budget.spend(10 * (items?.length ?? 0));
    return items?.map((item) => ({ ...withLocal(context, local, item), cases: context.cases * items.length }));
  }

  /** One local can be both free and bound: a theory's symbol gets its parameter `t` as the argument `t`. */
  #freeLocalsOf(expr: Expr): readonly number[] {
    const within = (parts: readonly Expr[], bound: readonly Local[]) =>
      parts.flatMap((part) => this.#freeLocalsOf(part)).filter((free) => !bound.some(({ id }) => id === free));
    return cached(this.#freeLocals, expr, () => {
      if (expr.kind === "local") return [expr.local.id];
      const called = expr.kind === "apply" ? within([expr.define.body], expr.define.parameters) : [];
      return [...new Set([...called, ...within(partsOf(expr), boundBy(expr)), ...within(outerPartsOf(expr), [])])];
    });
  }
}

/** The parts of `expr` that are evaluated before it binds any local. */
function outerPartsOf(expr: Expr): readonly Expr[] {
  if (expr.kind === "letIn") return [expr.value];
  if (expr.kind === "match") return [expr.subject];
  if (expr.kind === "recurse") return expr.arguments;
  if (expr.kind === "choose") return [expr.binder.domain];
  if (!("binders" in expr)) return [];
  return [...(expr.kind === "fold" ? [expr.initial] : []), ...expr.binders.slice(0, 1).map(({ domain }) => domain)];
}
