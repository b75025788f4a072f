/**
 * Builds the tree of coverage points of a model: its actions, statements and expressions, each with a source span. IR
 * nodes generated more than once from the same source (for example, once per process type) share one point. Generated
 * code, such as the bodies of fault and clock actions, is excluded; for those actions, only whether they were taken is
 * counted.
 */

import type { Span } from "../../base/source/index.ts";
import { unreachable } from "../../base/support/index.ts";
import {
  type Action,
  asWritten,
  type Connective,
  type Define,
  type Expr,
  type LogicOperator,
  type MatchArm,
  type Model,
  operations,
  type Procedure,
  partsOf,
  type Stmt,
} from "../../language/ir/index.ts";

export interface Point {
  readonly kind: "action" | "define" | "statement" | "expression";
  readonly span: Span;
  /** Present for actions and defines. */
  readonly name?: string;
  /**
   * How the evaluation of the children depends on each other. `all` and `any` short-circuit like `and` and `or`. With
   * `first decides` or `last decides`, the other children matter only if that child is true.
   */
  readonly shape: "all" | "any" | "first decides" | "last decides" | "not" | "code" | "list" | "other";
  /** Whether it is a Boolean that should be reported if it is never true. */
  readonly isCondition: boolean;
  /** Whether its value is fixed in this configuration. Code that it disables is not a gap. */
  readonly isConstant: boolean;
  /** Whether it is part of a property, where an expression under a `not` is supposed to be never true. */
  readonly isClaim: boolean;
  readonly children: readonly Point[];
  /** The IR nodes that the point stands for. */
  readonly subjects: readonly (Expr | Stmt | Action)[];
}

/** The kinds of actions whose body is user-written. */
const userWrittenKinds = new Set<Action["kind"]>(["action", "step", "handler"]);

export function pointsOf(model: Model): readonly Point[] {
  return new PointCollector().model(model);
}

class PointCollector {
  readonly #defines = new Set<Define>();
  readonly #procedures = new Set<Procedure>();
  readonly #pending: (() => Point)[] = [];

  model(model: Model): readonly Point[] {
    const roots: Point[] = [];
    for (const { initial } of model.variables) roots.push(...this.#expression(initial.value, false));
    for (const formula of [...model.initially, ...model.terminal]) roots.push(...this.#expression(formula, false));
    for (const action of model.actions) roots.push(this.#action(action));
    for (const formula of model.constraints) roots.push(...this.#expression(formula, false));
    for (const { formula } of model.properties) roots.push(...this.#expression(formula, true));
    for (let next = this.#pending.shift(); next; next = this.#pending.shift()) roots.push(next());
    const inOrder = merge(roots);
    return [...inOrder].sort((left, right) => compareSpans(left.span, right.span));
  }

  #action(action: Action): Point {
    const { span, process, rounds = [] } = action;
    const name = process ? `${process.name}.${action.name}` : action.name;
    const handlers = rounds.map(({ guard, body, span: at }) =>
      point("statement", at, "code", [...this.#guard(guard), ...this.#statements(body)]),
    );
    const isWritten = userWrittenKinds.has(action.kind) && !action.dropsReply && !action.isForgery;
    const parameters = action.parameters.flatMap(({ domain }) => this.#expression(domain, false));
    const children = isWritten
      ? [...parameters, ...this.#guard(action.guard), ...this.#guard(action.bound), ...this.#statements(action.body)]
      : handlers;
    const own = children.filter((child) => !sameSpan(child.span, span));
    return { ...point("action", span, "code", own), name, subjects: [action] };
  }

  /** Splits a guard into its conjuncts, in evaluation order. */
  #guard(guard: Expr | undefined): readonly Point[] {
    if (!guard) return [];
    if (guard.kind === "logic" && guard.operator === "and") return guard.operands.flatMap((part) => this.#guard(part));
    return this.#expression(guard, false);
  }

  #statements(statements: readonly Stmt[]): readonly Point[] {
    return statements.map((statement): Point => {
      const children = this.#inStatement(statement);
      const shape = statement.kind === "if" ? "first decides" : "code";
      const own = children.filter((child) => !sameSpan(child.span, statement.span));
      return { ...point("statement", statement.span, shape, own), subjects: [statement] };
    });
  }

  #inStatement(statement: Stmt): readonly Point[] {
    const of = (...expressions: readonly (Expr | undefined)[]): readonly Point[] =>
      expressions.flatMap((expression) => (expression ? this.#expression(expression, false) : []));
    const block = (statements: readonly Stmt[]): readonly Point[] => {
      const inner = this.#statements(statements);
      return inner.length === 0 ? [] : [list(inner)];
    };
    switch (statement.kind) {
      case "assign":
        return statement.place.root.variable.role === "monitor" ? [] : of(statement.value);
      case "let":
      case "setLocal":
        return of(statement.value);
      case "if":
        return [...of(statement.condition), ...block(statement.then), ...block(statement.otherwise)];
      case "match":
        return [
          ...of(statement.subject),
          ...writtenArms(statement, ([first]) => (first?.kind === "match" ? first : undefined)).flatMap(block),
        ];
      case "for":
      case "pick":
        return [
          ...of(...statement.binders.map(({ domain }) => domain), statement.where),
          ...this.#statements(statement.body),
        ];
      case "send":
        return of(...statement.fields, statement.to);
      case "discard":
        return [];
      case "require":
        return of(statement.condition);
      case "assert":
        return this.#expression(statement.condition, true);
      case "call":
        this.#follow(statement.procedure);
        return of(...statement.arguments);
      case "leave":
        return [];
      default:
        return unreachable(statement);
    }
  }

  #expression(expr: Expr, isClaim: boolean): readonly Point[] {
    if (expr.kind === "apply") this.#define(expr.define, isClaim);
    const children = evaluatedParts(expr).flatMap((part) => this.#expression(part, isClaim));
    // Types and ranges are iterated without being evaluated, and range checks are implicit, so none of them is a point.
    if (expr.kind === "checked" || expr.kind === "domain" || expr.kind === "range") return children;
    const isConstant = expr.kind === "literal" && expr.type.kind === "bool";
    const made = {
      ...point("expression", expr.span, shapeOf(expr), children),
      isConstant,
      isCondition: expr.type.kind === "bool" && !isConstant,
      isClaim,
      subjects: [expr],
    };
    return [made];
  }

  #define(define: Define, isClaim: boolean): void {
    if (this.#defines.has(define)) return;
    this.#defines.add(define);
    if (define.body.kind === "recurse" && define.body.group.length > 0) {
      for (const member of define.body.group) this.#define(member, isClaim);
      return;
    }
    this.#pending.push(() => {
      const children = this.#expression(define.body, isClaim);
      return { ...point("define", define.span, "code", children), name: define.name, subjects: [define.body] };
    });
  }

  #follow(procedure: Procedure): void {
    if (this.#procedures.has(procedure)) return;
    this.#procedures.add(procedure);
    this.#pending.push(() => {
      const children = this.#statements(procedure.body);
      return { ...point("define", procedure.span, "code", children), name: procedure.name };
    });
  }
}

interface Match<Body> {
  readonly arms: readonly MatchArm<Body>[];
  readonly span: Span;
}

/**
 * Returns the body of each source-level arm once. Nested patterns are lowered to nested matches that all have the span
 * of the outer one.
 */
function writtenArms<Body>(
  { arms, span }: Match<Body>,
  asMatch: (body: Body) => Match<Body> | undefined,
): readonly Body[] {
  const bodies = arms.flatMap(({ body }) => {
    const inner = asMatch(body);
    return inner?.span === span ? writtenArms(inner, asMatch) : [body];
  });
  return [...new Set(bodies)];
}

function evaluatedParts(expr: Expr): readonly Expr[] {
  if (expr.kind === "match")
    return [expr.subject, ...writtenArms(expr, (body) => (body.kind === "match" ? body : undefined))];
  // `x in {a, b}` compares `x` with each item, and never builds the set.
  const isMembership = expr.kind === "setOperation" && (expr.operator === "in" || expr.operator === "notin");
  return isMembership && expr.right.kind === "set" ? [expr.left, ...expr.right.items] : partsOf(asWritten(expr));
}

function shapeOfLogic(operator: LogicOperator): Point["shape"] {
  const { shortCircuit } = operations[operator];
  if (!shortCircuit) return "other";
  if (shortCircuit.on !== shortCircuit.result) return "first decides";
  return shortCircuit.on ? "any" : "all";
}

function shapeOf(expr: Expr): Point["shape"] {
  switch (expr.kind) {
    case "not":
      return "not";
    case "if":
      return "first decides";
    case "logic":
      return shapeOfLogic(expr.operator);
    case "quantifier":
    case "match":
    case "apply":
    case "letIn":
    case "old":
    case "choose":
    case "fold":
      return "other";
    default:
      // No connective is left, so only a `where` can skip an operand.
      expr satisfies Exclude<Expr, Connective>;
      return "where" in expr && expr.where ? "last decides" : "other";
  }
}

function point(kind: Point["kind"], span: Span, shape: Point["shape"], children: readonly Point[]): Point {
  return {
    kind,
    span,
    shape,
    isCondition: false,
    isConstant: false,
    isClaim: false,
    children: merge(children),
    subjects: [],
  };
}

/** A block of statements. It has no count of its own. */
function list(statements: readonly Point[]): Point {
  const [first] = statements;
  const last = statements.at(-1) ?? first;
  const span = first && last ? { ...first.span, end: last.span.end } : undefined;
  return point("statement", span ?? first!.span, "list", statements);
}

export const sameSpan = (left: Span, right: Span): boolean =>
  left.source === right.source && left.start === right.start && left.end === right.end;

export function compareSpans(left: Span, right: Span): number {
  if (left.source !== right.source) return left.source.path < right.source.path ? -1 : 1;
  return left.start - right.start || left.end - right.end;
}

/** Merges points that have the same kind and span, keeping the order of first occurrence. */
function merge(points: readonly Point[]): readonly Point[] {
  const found = new Map<string, Point>();
  const sources = new Map<Span["source"], number>();
  for (const item of points) {
    const { source, start, end } = item.span;
    if (!sources.has(source)) sources.set(source, sources.size);
    const key = `${item.kind} ${item.shape === "list"} ${sources.get(source)} ${start} ${end} ${item.name ?? ""}`;
    const other = found.get(key);
    if (!other) found.set(key, item);
    else {
      found.set(key, {
        ...other,
        isCondition: other.isCondition || item.isCondition,
        isClaim: other.isClaim && item.isClaim,
        children: merge([...other.children, ...item.children]),
        subjects: [...other.subjects, ...item.subjects],
      });
    }
  }
  return [...found.values()];
}
