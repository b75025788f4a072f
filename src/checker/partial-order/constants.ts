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
  isExpr,
  isStateRead,
  type Local,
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
  readonly #inputs = new Map<Expr, { readonly readsState: boolean; readonly locals: readonly number[] }>();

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
    return this.#inputsOf(expr).readsState;
  }

  /** Whether `context` has a value for each local that `expr` needs. */
  isClosed(expr: Expr, { locals }: Context): boolean {
    return this.#inputsOf(expr).locals.every((id) => locals.has(id));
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

  #inputsOf(expr: Expr) {
    return cached(this.#inputs, expr, () => {
      const nodes = allCodeIn(expr).filter(isExpr);
      this.#budget.spend(5 * nodes.length);
      const bound = new Set(
        nodes.flatMap((node) => (node.kind === "apply" ? node.define.parameters : boundBy(node))).map(({ id }) => id),
      );
      const used = new Set(nodes.flatMap((node) => (node.kind === "local" ? [node.local.id] : [])));
      // A call within a recursive group does not list the bodies that it evaluates.
      const varies = (node: Expr) =>
        node.kind === "read" ? !this.#variables.has(node.variable) : isStateRead(node) || node.kind === "recurse";
      return { readsState: nodes.some(varies), locals: [...used].filter((id) => !bound.has(id)) };
    });
  }
}
