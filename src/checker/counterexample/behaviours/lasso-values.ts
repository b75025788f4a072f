/**
 * Evaluates a temporal formula, as its author wrote it, at each position of a lasso. Position `n` is the state after `n` steps,
 * together with the step that leaves it. The values serve explanations only; verdicts use the lowered formula.
 */

import { cached, unreachable } from "../../../base/support/index.ts";
import { type Binder, type Expr, isTemporal, partsOf } from "../../../language/ir/index.ts";
import type { Machine, State, Value } from "../../interpreter/index.ts";
import { valueFormatter } from "../text/show.ts";
import { endsInStuttering, loopStart } from "./behaviour.ts";
import { stateAt, type Trace } from "./trace.ts";

/** Undefined if the lasso alone does not determine the value, as for `canReach`. */
export type Known = boolean | undefined;

/** The values of bound names. `names` has them as text, outermost first: `p = p1`. */
export interface Scope {
  readonly bindings: ReadonlyMap<number, Value>;
  readonly self?: string;
  readonly names: readonly string[];
}

/** A subformula in its scope, possibly negated. */
export interface Term {
  readonly expression: Expr;
  readonly scope: Scope;
  readonly negated?: boolean;
}

/** A connective at one position: a conjunction or disjunction of `operands`. `if` and `⇔` also have the `condition` that chose them. */
export interface Junction {
  readonly isConjunction: boolean;
  readonly operands: readonly Term[];
  readonly condition?: Term;
}

type TemporalOperation = Extract<Expr, { kind: "temporal" }>;

export class LassoValues {
  /** The number of positions. */
  readonly length: number;
  /** The first position of the loop. A behaviour that stops has a loop of its last position. */
  readonly loop: number;
  readonly #trace: Trace;
  readonly #machine: Machine;
  readonly #temporal = new Map<Expr, boolean>();
  readonly #values = new Map<Expr, Map<string, readonly Known[]>>();
  readonly #expansions = new Map<Expr, TemporalOperation>();

  constructor(trace: Trace, machine: Machine) {
    this.#trace = trace;
    this.#machine = machine;
    this.loop = loopStart(trace);
    this.length = trace.steps.length + (endsInStuttering(trace) ? 1 : 0);
  }

  state(at: number): State {
    return stateAt(this.#trace, at);
  }

  /** The positions from `at` on, each once, in the order in which the behaviour reaches them. */
  from(at: number): readonly number[] {
    const range = (first: number, end: number) => Array.from({ length: Math.max(0, end - first) }, (_, n) => first + n);
    return [...range(at, this.length), ...range(this.loop, at)];
  }

  isTemporal(expression: Expr): boolean {
    return cached(this.#temporal, expression, () => isTemporal(expression));
  }

  value({ expression, scope, negated }: Term, at: number): Known {
    const value = this.#positive(expression, scope, at);
    return value === undefined ? undefined : value !== (negated === true);
  }

  #positive(expression: Expr, scope: Scope, at: number): Known {
    if (!this.isTemporal(expression)) {
      const value = this.#valueOf(expression, scope, at);
      return typeof value === "boolean" ? value : undefined;
    }
    if (expression.kind === "temporal") {
      const byScope = cached(this.#values, expression, () => new Map<string, readonly Known[]>());
      const key = `${scope.self} ${[...scope.bindings].map(([id, value]) => `${id}=${this.#machine.show(value)}`)}`;
      return cached(byScope, key, () => this.#operation(this.expanded(expression), scope))[at];
    }
    if (expression.kind === "taken") return this.#isTaken(expression, scope, at);
    const junction = this.junction({ expression, scope }, at);
    if (!junction) return undefined;
    return (junction.isConjunction ? all : some)(junction.operands.map((operand) => this.value(operand, at)));
  }

  /** Expands `p ⇝ q` to `□ (p → ◇ q)`. Other operations are returned unchanged. */
  expanded(operation: TemporalOperation): TemporalOperation {
    const [left, right] = operation.operands;
    if (operation.operator !== "leadsto" || !left || !right) return operation;
    return cached(this.#expansions, operation, () => {
      const later: Expr = { ...operation, operator: "eventually", operands: [right] };
      const { type, span } = operation;
      const implication: Expr = { kind: "logic", operator: "implies", operands: [left, later], type, span };
      return { ...operation, operator: "always", operands: [implication] };
    });
  }

  #operation({ operator, operands }: TemporalOperation, scope: Scope): readonly Known[] {
    if (operator === "canReach") return [];
    const [left = [], right = []] = operands.map((expression) =>
      this.from(0).map((at) => this.value({ expression, scope }, at)),
    );
    if (operator === "initially") return left;
    if (operator === "always") return this.#fixedPoint(true, (at, later) => all([left[at], later]));
    if (operator === "eventually") return this.#fixedPoint(false, (at, later) => some([left[at], later]));
    // A behaviour may stutter before a step, so if a `taken` on the right ends the wait, the left side must hold at
    // that position too.
    const needsStep = operands[1] !== undefined && this.hasStep(operands[1]);
    const ends = (at: number): Known => (needsStep && right[at] && !left[at] ? undefined : right[at]);
    return this.#fixedPoint(false, (at, later) => some([ends(at), all([left[at], later])]));
  }

  /** Whether `taken` occurs in the formula outside of any temporal operator. */
  hasStep(expression: Expr): boolean {
    if (expression.kind === "taken") return true;
    if (expression.kind === "temporal" || !this.isTemporal(expression)) return false;
    const parts = expression.kind === "apply" ? [expression.define.body] : partsOf(expression);
    return parts.some((part) => this.hasStep(part));
  }

  /** Two backward passes are enough: after the first, the value at the start of the loop is final. */
  #fixedPoint(initial: boolean, rule: (at: number, later: Known) => Known): readonly Known[] {
    const values = Array.from<Known>({ length: this.length }).fill(initial);
    for (let pass = 0; pass < 2; pass++)
      for (let at = this.length - 1; at >= 0; at--)
        values[at] = rule(at, values[at + 1 < this.length ? at + 1 : this.loop]);
    return values;
  }

  #isTaken({ references }: Extract<Expr, { kind: "taken" }>, scope: Scope, at: number): boolean {
    const label = this.#trace.steps[at]?.label;
    if (!label) return false;
    return references.some(({ actions, process }) => {
      const owner = process && this.#valueOf(process, scope, at);
      return actions().some((action) => {
        const self = action.process && typeof owner === "string" ? owner : undefined;
        return this.#machine.fits({ action, self, where: [] }, label);
      });
    });
  }

  /** The operands of a connective that has temporal parts, ignoring `negated`. Undefined if they cannot be evaluated. */
  junction({ expression, scope }: Term, at: number): Junction | undefined {
    const term = (part: Expr, negated = false): Term => ({ expression: part, scope, negated });
    const only = (operand: Term, condition?: Term): Junction => ({
      isConjunction: true,
      operands: [operand],
      condition,
    });
    const chosen = (condition: Expr, then: Term, otherwise: Term): Junction | undefined => {
      const value = this.value(term(condition), at);
      return value === undefined ? undefined : only(value ? then : otherwise, term(condition, !value));
    };
    switch (expression.kind) {
      case "not":
        return only(term(expression.operand, true));
      case "if":
        return chosen(expression.condition, term(expression.then), term(expression.otherwise));
      case "logic": {
        const { operator, operands } = expression;
        const [left, right] = operands as readonly [Expr, Expr];
        switch (operator) {
          case "and":
          case "or":
            return { isConjunction: operator === "and", operands: operands.map((operand) => term(operand)) };
          case "implies":
            return { isConjunction: false, operands: [term(left, true), term(right)] };
          case "iff":
            return chosen(left, term(right), term(right, true));
          default:
            return unreachable(operator);
        }
      }
      case "quantifier": {
        const operands = this.#scopes(expression.binders, scope, at)?.map((inner) => ({
          expression: expression.body,
          scope: inner,
        }));
        return operands && { isConjunction: expression.quantifier === "forall", operands };
      }
      case "apply": {
        const bindings = new Map<number, Value>();
        for (const [index, { id }] of expression.define.parameters.entries()) {
          const value = this.#valueOf(expression.arguments[index], scope, at);
          if (value === undefined) return undefined;
          bindings.set(id, value);
        }
        const owner = this.#valueOf(expression.self, scope, at);
        const self = typeof owner === "string" ? owner : scope.self;
        return only({ expression: expression.define.body, scope: { bindings, self, names: scope.names } });
      }
      default:
        // The value is then unknown, and the explanation claims nothing about it.
        return undefined;
    }
  }

  #scopes([binder, ...rest]: readonly Binder[], scope: Scope, at: number): readonly Scope[] | undefined {
    if (!binder) return [scope];
    const { local, domain } = binder;
    const lists = this.#machine.items(domain, this.state(at), undefined, scope.bindings, scope.self)?.map((item) => {
      const bindings = new Map(scope.bindings).set(local.id, item);
      const names = [...scope.names, `${local.name} = ${valueFormatter(this.#machine)(item, local.type)}`];
      return this.#scopes(rest, { ...scope, bindings, names }, at);
    });
    return lists?.every((list) => list !== undefined) ? lists.flat() : undefined;
  }

  #valueOf(expression: Expr | undefined, { bindings, self }: Scope, at: number): Value | undefined {
    if (!expression || this.isTemporal(expression)) return undefined;
    return this.#machine.value(expression, this.state(at), undefined, bindings, self);
  }
}

const all = (values: readonly Known[]): Known =>
  values.includes(false) ? false : values.includes(undefined) ? undefined : true;
const some = (values: readonly Known[]): Known =>
  values.includes(true) ? true : values.includes(undefined) ? undefined : false;
