/**
 * Explains why a formula is false in a state. It descends to the subexpression at fault (the witness of a quantifier,
 * the false conjunct, the implication with a true premise and a false conclusion) and collects the values involved. The
 * result is a list of facts, each a true statement about the state.
 */

import { type Span, spanText } from "../../base/source/index.ts";
import { unreachable } from "../../base/support/index.ts";
import {
  asWritten,
  type Binder,
  type ComparisonOperator,
  type Connective,
  type Expr,
  type Local,
  mentions,
  partsOf,
  type SetOperator,
  type Type,
} from "../../language/ir/index.ts";
import type { Machine, Question, State, Value } from "../interpreter/index.ts";
import { OperandValues } from "./operand-values.ts";
import { type Closure, frameOfCall, isStateless } from "./reads.ts";
import { isVariant } from "./text/changes.ts";
import { type Frame, inside, substitutedText } from "./text/expressions.ts";
import { type Show, valueFormatter } from "./text/show.ts";

export interface Reason {
  /** True statements that together make the formula false: `r1.vote = Committed`. */
  readonly facts: readonly string[];
  /** The variables bound during the descent: `p = r1`. */
  readonly bindings: readonly string[];
  /** For each of `bindings`: its quantifier, if `span` is outside it. */
  readonly boundAt?: readonly (Span | undefined)[];
  /** The subexpression at fault. */
  readonly span: Span;
  /** The values that the facts read, unless the facts already state them: `decided[p1] = Some(v1)`. */
  readonly values: readonly string[];
}

/**
 * Explains why `formula` is false in `state`, or for a step formula, in the step from `old` to `state`. `scope` binds
 * its free variables.
 */
export function explain(
  machine: Machine,
  formula: Expr,
  state: State,
  old?: State,
  scope: Frame = { bindings: new Map() },
): Reason | undefined {
  return explainValue(machine, formula, false, state, old, scope);
}

/** Explains why `formula` has the value `truth`. */
export function explainValue(
  machine: Machine,
  formula: Expr,
  truth: boolean,
  state: State,
  old: State | undefined,
  scope: Frame,
): Reason | undefined {
  const evaluator = new Descent(machine, state, old);
  const all = evaluator.blame(formula, truth, scope);
  // Prefer facts about the state. A constant one, such as `1 ≠ 2`, explains nothing.
  const informative = all.filter(
    ({ expression, isConclusion }) =>
      !expression || (isConclusion ? evaluator.dependsOnState(expression) : !isStateless(expression)),
  );
  const facts = informative.length > 0 ? informative : all;
  const quantifiers = evaluator.quantifiers();
  const first = facts.find(({ span }) => quantifiers.every((outer) => inside(span, outer))) ?? facts[0];
  if (!first) return undefined;
  const values = new OperandValues(machine, state, old);
  for (const fact of facts) if (fact.expression) values.add(fact.expression, fact.scope, true);
  for (const { expression, scope } of facts.flatMap(({ sources = [] }) => sources))
    values.add(expression, scope, false);
  return {
    facts: [
      ...new Set(facts.map((fact) => (facts.length > 1 && needsParentheses(fact) ? `(${fact.text})` : fact.text))),
    ],
    bindings: evaluator.names(),
    boundAt: quantifiers.map((outer) => (inside(first.span, outer) ? undefined : outer)),
    span: first.span,
    values: values.lines(),
  };
}

/** Returns the subexpressions that `explain` would build its facts from, and the domains of their bound variables. */
export function culprits(machine: Machine, formula: Expr, state: State, old?: State): readonly Closure[] {
  const descent = new Descent(machine, state, old);
  return [...expressionsOf(descent.blame(formula, false, { bindings: new Map() })), ...descent.domains];
}

/** Returns all that the values in the reason for `truth` are computed from: its facts, and what their names are bound to. */
export function evidenceOf(
  machine: Machine,
  { expression, scope }: Closure,
  truth: boolean,
  state: State,
  old?: State,
): readonly Question[] {
  const descent = new Descent(machine, state, old);
  return [...expressionsOf(descent.blame(expression, truth, scope)), ...descent.domains, ...descent.passed];
}

const expressionsOf = (facts: readonly Fact[]): readonly Closure[] =>
  facts.flatMap(({ subject, expression = subject, scope }) => (expression ? { expression, scope } : []));

interface Fact {
  readonly text: string;
  readonly span: Span;
  /** Absent if the text already states the value. */
  readonly expression?: Expr;
  /** The expression whose value the text states. */
  readonly subject?: Expr;
  /** If the text has only values, because it is in a definition: the arguments that they come from. */
  readonly sources?: readonly Closure[];
  /** Which side of the innermost false implication it comes from, if any. */
  readonly isConclusion?: boolean;
  readonly truth: boolean;
  readonly scope: Frame;
}

const maxFacts = 6;
/** The symbol for the negation of each operator, if there is one. */
const negatedOperators: Readonly<Record<ComparisonOperator | SetOperator, string | undefined>> = {
  "=": "≠",
  "!=": "=",
  "<": "≥",
  "<=": ">",
  ">": "≤",
  ">=": "<",
  in: "∉",
  notin: "∈",
  subset: undefined,
  union: undefined,
  intersect: undefined,
  minus: undefined,
};

class Descent {
  /** The domains of the quantifiers passed during the descent. */
  readonly domains: Question[] = [];
  /** The arguments of the definitions entered during the descent. */
  readonly passed: Closure[] = [];
  readonly #bound = new Map<string, { readonly value: Value; readonly type: Type }>();
  readonly #quantifierOf = new Map<string, Span>();
  /** The ids of the bound names whose values come from the state. */
  readonly #derived = new Set<number>();
  readonly #show: Show;
  readonly #machine: Machine;
  readonly #state: State;
  readonly #old: State | undefined;

  constructor(machine: Machine, state: State, old: State | undefined) {
    this.#machine = machine;
    this.#state = state;
    this.#old = old;
    this.#show = valueFormatter(machine);
  }

  /** Returns facts that show why `expression` has the value `truth`. */
  blame(expression: Expr, truth: boolean, scope: Frame): readonly Fact[] {
    const leaf = (): readonly Fact[] => [this.#fact(expression, truth, scope)];
    if (isSugar(expression) || asWritten(expression) !== expression) return leaf();
    switch (expression.kind) {
      case "not":
        return this.blame(expression.operand, !truth, scope);
      case "checked":
        return this.blame(expression.operand, truth, scope);
      case "quantifier": {
        if ((expression.quantifier === "forall") === truth) return leaf();
        const inner = this.#witness(expression.binders, expression.body, truth, scope);
        for (const { local } of inner ? expression.binders : []) this.#quantifierOf.set(local.name, expression.span);
        return inner ? this.blame(expression.body, truth, inner) : leaf();
      }
      case "logic":
        return this.#blameLogic(expression, truth, scope) ?? leaf();
      case "if": {
        const condition = this.#is(expression.condition, true, scope);
        const branch = condition ? expression.then : expression.otherwise;
        return this.#together([expression.condition, condition], [branch, truth], scope) ?? leaf();
      }
      case "match":
        return this.#blameMatch(expression, truth, scope) ?? leaf();
      case "letIn": {
        const { local, body } = expression;
        const value = this.#value(expression.value, scope);
        if (value === undefined) return leaf();
        this.#derive(local, expression.value);
        const facts = this.blame(body, truth, { ...scope, bindings: new Map(scope.bindings).set(local.id, value) });
        this.#remember(local, value);
        this.domains.unshift({ expression: expression.value, scope });
        return facts;
      }
      case "apply": {
        // The call says more than the base case at which a recursion ends.
        if (expression.define.body.kind === "recurse") return leaf();
        const inner = frameOfCall(expression, (part) => this.#value(part, scope));
        if (!inner) return leaf();
        const given = expression.arguments.map((argument) => ({ expression: argument, scope }));
        this.passed.push(...given);
        for (const [at, local] of expression.define.parameters.entries())
          this.#derive(local, expression.arguments[at]!);
        return this.blame(expression.define.body, truth, inner).map((fact) =>
          fact.expression && isStateless(fact.expression)
            ? { ...fact, sources: [...given, ...(fact.sources ?? [])] }
            : fact,
        );
      }
      case "old":
        return leaf();
      default:
        // No connective is left, and the whole expression is always a true explanation.
        expression satisfies Exclude<Expr, Connective>;
        return leaf();
    }
  }

  #blameLogic(
    { operator, operands }: Expr & { kind: "logic" },
    truth: boolean,
    scope: Frame,
  ): readonly Fact[] | undefined {
    switch (operator) {
      case "implies": {
        const [first, second] = operands as readonly [Expr, Expr];
        if (truth)
          return this.#is(first, false, scope) ? this.blame(first, false, scope) : this.blame(second, true, scope);
        const facts = [
          ...this.blame(first, true, scope).map((fact) => ({ isConclusion: false, ...fact })),
          ...this.blame(second, false, scope).map((fact) => ({ isConclusion: true, ...fact })),
        ];
        return facts.length > maxFacts ? undefined : facts;
      }
      case "and":
      case "or": {
        // A false conjunct or a true disjunct decides alone. Otherwise all operands are needed.
        if ((operator === "or") !== truth)
          return this.#together(...operands.map((operand) => [operand, truth] as const), scope);
        const culprit = operands.find((operand) => this.#is(operand, truth, scope));
        return culprit && this.blame(culprit, truth, scope);
      }
      case "iff":
        return undefined;
      default:
        return unreachable(operator);
    }
  }

  #blameMatch(expression: Expr & { kind: "match" }, truth: boolean, scope: Frame): readonly Fact[] | undefined {
    const subject = this.#value(expression.subject, scope);
    if (subject === undefined || !isVariant(subject)) return undefined;
    const type = expression.subject.type;
    const caseIndex =
      type.kind === "variant"
        ? type.cases.findIndex((item) => item.name === subject.tag)
        : subject.tag === "None"
          ? 0
          : 1;
    const arm =
      expression.arms.find((item) => item.caseIndex === caseIndex) ??
      expression.arms.find((item) => item.caseIndex === undefined);
    if (!arm) return undefined;
    const bindings = new Map(scope.bindings);
    arm.binds.forEach((local, index) => {
      const value = subject.arguments.get(index);
      if (local && value !== undefined) bindings.set(local.id, value);
      if (local) this.#derive(local, expression.subject);
    });
    const text = `${substitutedText(expression.subject, scope, this.#machine)} = ${this.#show(subject, type)}`;
    const fact: Fact = { text, span: expression.span, subject: expression.subject, truth: true, scope };
    if (arm.body.kind === "literal") return [fact];
    // Drop facts from nested patterns, because the fact about the whole subject includes them.
    return [...this.blame(arm.body, truth, { ...scope, bindings }).filter(({ span }) => span !== fact.span), fact];
  }

  /** Combines the facts of several expressions. Undefined if there are too many to be readable. */
  #together(...items: [...(readonly [Expr, boolean])[], Frame]): readonly Fact[] | undefined {
    const scope = items.at(-1) as Frame;
    const facts: Fact[] = [];
    for (const item of items.slice(0, -1) as (readonly [Expr, boolean])[]) {
      facts.push(...this.blame(item[0], item[1], scope));
      if (facts.length > maxFacts) return undefined;
    }
    return facts;
  }

  /** Finds the first values of `binders`, in the order of their types, for which `body` has the value `truth`. */
  #witness(binders: readonly Binder[], body: Expr, truth: boolean, scope: Frame): Frame | undefined {
    const [binder, ...rest] = binders;
    if (!binder) return this.#is(body, truth, scope) ? scope : undefined;
    this.#derive(binder.local, binder.domain);
    for (const item of this.#machine.items(binder.domain, this.#state, this.#old, scope.bindings, scope.self) ?? []) {
      const found = this.#witness(rest, body, truth, {
        ...scope,
        bindings: new Map(scope.bindings).set(binder.local.id, item),
      });
      if (!found) continue;
      this.#remember(binder.local, item);
      this.domains.unshift({ expression: binder.domain, scope, member: item });
      return found;
    }
    return undefined;
  }

  /** Whether `expression` reads the state, itself or through a name that the descent bound. */
  dependsOnState(expression: Expr): boolean {
    return !isStateless(expression) || mentions(expression, this.#derived);
  }

  #derive({ id }: Local, source: Expr): void {
    if (this.dependsOnState(source)) this.#derived.add(id);
  }

  #remember(local: Local, value: Value): void {
    this.#bound.delete(local.name);
    this.#bound.set(local.name, { value, type: local.type });
  }

  names(): readonly string[] {
    return [...this.#bound].reverse().map(([name, { value, type }]) => `${name} = ${this.#show(value, type)}`);
  }

  /** The quantifier of each of `names`. */
  quantifiers(): readonly Span[] {
    return [...this.#bound.keys()].reverse().flatMap((name) => this.#quantifierOf.get(name) ?? []);
  }

  #is(expression: Expr, truth: boolean, scope: Frame): boolean {
    return this.#value(expression, scope) === truth;
  }

  #value(expression: Expr, scope: Frame): Value | undefined {
    return this.#machine.value(expression, this.#state, this.#old, scope.bindings, scope.self);
  }

  /** Builds the fact that `expression` has the value `truth`, in source syntax. */
  #fact(expression: Expr, truth: boolean, scope: Frame): Fact {
    let text = substitutedText(expression, scope, this.#machine);
    if (!truth) text = this.#negated(asWritten(expression), scope) ?? (simple(expression) ? `¬${text}` : `¬(${text})`);
    return { text, span: expression.span, expression, truth, scope };
  }

  /** Negates a comparison by changing its operator: a false `a = b` becomes `a ≠ b`. */
  #negated(expression: Expr, scope: Frame): string | undefined {
    if (expression.kind !== "compare" && expression.kind !== "setOperation") return undefined;
    const operator = negatedOperators[expression.operator];
    const { source } = expression.span;
    const { left, right } = expression;
    if (operator === undefined || left.span.source !== source || right.span.source !== source) return undefined;
    if (
      left.span.start < expression.span.start ||
      right.span.end > expression.span.end ||
      left.span.end > right.span.start
    )
      return undefined;
    const between = spanText({ source, start: left.span.end, end: right.span.start });
    // Parentheses around an operand are outside both spans, so restore them.
    const opening = "(".repeat((between.match(/\(/g) ?? []).length);
    const closing = ")".repeat((between.match(/\)/g) ?? []).length);
    return `${closing === "" ? "" : "("}${substitutedText(left, scope, this.#machine)}${closing} ${operator} ${opening}${substitutedText(right, scope, this.#machine)}${opening === "" ? "" : ")"}`;
  }
}

/**
 * Whether the expression is a lowered built-in. For example, `correct(p)` is lowered to `¬` of a node that has the same
 * source text and the opposite meaning.
 */
const isSugar = (expression: Expr): boolean =>
  ["not", "logic", "if"].includes(expression.kind) && partsOf(expression).every(({ span }) => span === expression.span);

/** Whether a fact needs parentheses in a conjunction. */
const needsParentheses = ({ expression, truth }: Fact) =>
  truth &&
  (expression?.kind === "quantifier" ||
    expression?.kind === "if" ||
    (expression?.kind === "letIn" && !expression.order) ||
    (expression?.kind === "logic" && expression.operator !== "and"));

const simple = (expression: Expr) =>
  ["read", "local", "apply", "field", "caseField", "index", "builtin", "sent", "inbox", "fold"].includes(
    expression.kind,
  );
