/**
 * Compiles formulas to closures that record what they read and cache expensive results. Only common and looping kinds
 * of expression are compiled. All others, and all errors, are delegated to the interpreter.
 */
import type { Set as ImmutableSet, List } from "immutable";
import { cached, unreachable } from "../../../base/support/index.ts";
import { type Binder, type Expr, inverseOf, isTestedByStructure, partsOf } from "../../../language/ir/index.ts";
import { matchArm } from "../expressions/match.ts";
import { calculate, compareBy } from "../expressions/operators.ts";
import { fieldOf } from "../expressions/paths.ts";
import { type Evaluator, Scope } from "../expressions/scope.ts";
import type { View } from "../states/state.ts";
import type { Universe } from "../states/universe.ts";
import { sharedPrefix } from "../values/sharing.ts";
import { type CaseValue, equal, none, type Value } from "../values/values.ts";
import { compileComprehension, compileQuantifier } from "./binding-forms.ts";
import { itemAt } from "./cells.ts";
import { type Code, type Context, itemCount, type LocalFlag } from "./context.ts";
import type { Graph } from "./graph.ts";
import { inputsOf } from "./inputs.ts";
import { Memo } from "./memo.ts";
import type { Meter } from "./meter.ts";
import { compileSent } from "./sent-query.ts";
import { asItemwise } from "./slice-equality.ts";
import { compileStateRead } from "./state-reads.ts";
import { TrackedState } from "./tracked-state.ts";

export class Compiler implements Context {
  readonly universe: Universe;
  readonly graph: Graph;
  readonly meter: Meter;
  readonly present: TrackedState;
  readonly past: TrackedState;
  /**
   * Whether a set may be built where the interpreter only tests membership. Building can fail on an item that the
   * interpreter would never visit.
   */
  mayBuildSets = true;
  /** Whether any compiled code builds such a set. */
  buildsSets = false;
  readonly #interpreter: Evaluator;
  /** The evaluator through which the interpreter's helpers call back into compiled code for their operands. */
  readonly #evaluator: Evaluator;
  readonly #locals = new Map<number, Value>();
  readonly #flags = new Map<number, LocalFlag>();
  readonly #compiled = new Map<Expr, Code>();
  /** Operands that an interpreted operation iterates over. Their size counts as work. */
  readonly #traversed = new Set<Expr>();
  readonly #formulas = new Map<Expr, Memo<Value>>();

  constructor(interpreter: Evaluator, graph: Graph, meter: Meter, state: View, before: View) {
    this.universe = interpreter.universe;
    this.graph = graph;
    this.meter = meter;
    this.present = new TrackedState(graph, this.exactKey, state);
    this.past = new TrackedState(graph, this.exactKey, before);
    this.#interpreter = { ...interpreter, observer: { evaluated: () => meter.charge(1), executed: () => {} } };
    this.#evaluator = { ...interpreter, compute: (expr, scope) => this.#operand(expr, scope) };
  }

  readonly exactKey = (value: Value): unknown => (typeof value === "object" ? this.universe.order.text(value) : value);

  /** Evaluates a formula without free locals in the current state or, with `isStep`, in the step that led to it. */
  evaluate(formula: Expr, isStep: boolean): Value {
    const memo = cached(this.#formulas, formula, () => new Memo(this, inputsOf(formula), this.compile(formula), 0));
    this.graph.beginEvaluation();
    return memo.get(this.#scope(isStep));
  }

  /** Like `evaluate`, but returns undefined unless an up-to-date result is cached. */
  cached(formula: Expr, isStep: boolean): Value | undefined {
    return this.#formulas.get(formula)?.peek(this.#scope(isStep));
  }

  #scope(isStep: boolean): Scope {
    return new Scope(this.#evaluator, this.present, { locals: this.#locals, before: isStep ? this.past : undefined });
  }

  flag(local: number): LocalFlag {
    const flag = this.#flags.get(local) ?? { isRead: false };
    this.#flags.set(local, flag);
    return flag;
  }

  compile(expr: Expr): Code {
    let code = this.#compiled.get(expr);
    if (!code) {
      code = compileStateRead(this, expr) ?? this.#compileForm(expr);
      if (isExpensive(expr)) {
        const memo = new Memo(this, inputsOf(expr), code);
        code = (scope) => memo.get(scope);
      }
      this.#compiled.set(expr, code);
    }
    return code;
  }

  interpret(expr: Expr): Code {
    const { compute } = this.#interpreter;
    return (scope) => {
      this.meter.charge(1);
      return compute(expr, scope);
    };
  }

  #operand(expr: Expr, scope: Scope): Value {
    if (scope.evaluator !== this.#evaluator) return this.#interpreter.compute(expr, scope);
    const value = this.compile(expr)(scope);
    this.meter.charge(this.#traversed.has(expr) ? 1 + itemCount(value) : 1);
    return value;
  }

  #compileForm(expr: Expr): Code {
    switch (expr.kind) {
      case "literal":
        return () => expr.value;
      case "construct":
        return expr.type.kind === "option" && expr.caseIndex === 0 ? () => none : this.interpret(expr);
      case "member":
        return () => expr.name;
      case "old": {
        const operand = this.compile(expr.operand);
        return (scope) => operand(scope.past());
      }
      case "match": {
        const subject = this.compile(expr.subject) as Code<CaseValue>;
        const arms = expr.arms.map((arm) => ({ ...arm, body: this.compile(arm.body) }));
        return (scope) => matchArm(arms, subject(scope), scope)(scope);
      }
      case "local": {
        const { id } = expr.local;
        const flag = this.flag(id);
        return (scope) => {
          flag.isRead = true;
          return scope.locals.get(id)!;
        };
      }
      case "not": {
        const operand = this.compile(expr.operand);
        return (scope) => !operand(scope);
      }
      case "logic":
        return this.#compileLogic(expr);
      case "compare":
        return this.#compileComparison(expr);
      case "arithmetic": {
        const left = this.compile(expr.left) as Code<number>;
        const right = this.compile(expr.right) as Code<number>;
        return (scope) => calculate(expr, left(scope), right(scope), scope);
      }
      case "field": {
        const record = this.compile(expr.record);
        return (scope) => fieldOf(record(scope), expr.name);
      }
      case "index": {
        const [collection, index, fail] = [
          this.compile(expr.collection),
          this.compile(expr.index),
          this.interpret(expr),
        ];
        return (scope) => itemAt(collection(scope), index(scope)) ?? fail(scope);
      }
      case "apply":
        return this.#compileCall(expr);
      case "quantifier":
        return compileQuantifier(this, expr);
      case "setOf":
      case "sequenceOf":
      case "aggregate":
        return compileComprehension(this, expr);
      case "setOperation":
        return this.#compileSetOperation(expr);
      case "sent":
        return compileSent(this, expr);
      case "enabled":
      case "urgent":
      case "recurse":
        return this.#compileTrial(expr);
      default:
        // The interpreter evaluates any expression, and calls back for its operands.
        return this.#interpretAndWeigh(expr);
    }
  }

  #interpretAndWeigh(expr: Expr): Code {
    if (traversesOperands(expr)) for (const operand of partsOf(expr)) this.#traversed.add(operand);
    return this.interpret(expr);
  }

  #compileSetOperation(expr: Extract<Expr, { kind: "setOperation" }>): Code {
    const { operator, left, right } = expr;
    const isMembership = (operator === "in" || operator === "notin") && right.type.kind === "set";
    if (!isMembership || !this.mayBuildSets || !isBetterBuilt(right)) return this.#interpretAndWeigh(expr);
    this.buildsSets = true;
    const [item, set] = [this.compile(left), this.compile(right) as Code<ImmutableSet<Value>>];
    return (scope) => {
      const value = item(scope);
      return set(scope).has(value) === (operator === "in");
    };
  }

  #compileLogic(expr: Extract<Expr, { kind: "logic" }>): Code {
    const operands = expr.operands.map((operand) => this.compile(operand));
    switch (expr.operator) {
      case "and":
        return operands.reduceRight(
          (rest, first) => (scope) => first(scope) && rest(scope),
          () => true,
        );
      case "or":
        return operands.reduceRight(
          (rest, first) => (scope) => first(scope) || rest(scope),
          () => false,
        );
      case "implies": {
        const [premise, conclusion] = operands as [Code, Code];
        return (scope) => !premise(scope) || conclusion(scope);
      }
      case "iff":
        return this.interpret(expr);
      default:
        return unreachable(expr.operator);
    }
  }

  #compileComparison(expr: Extract<Expr, { kind: "compare" }>): Code {
    const { operator } = expr;
    const [left, right] = [this.compile(expr.left), this.compile(expr.right)];
    if (operator !== "=" && operator !== "!=") return (scope) => compareBy(expr, left(scope), right(scope), scope);
    const outcome = operator === "=";
    const [wrapped] = expr.right.kind === "construct" && expr.right.type.kind === "option" ? expr.right.arguments : [];
    if (wrapped) {
      // `x = Some(y)`, without building the option.
      const item = this.compile(wrapped);
      return (scope) => {
        const [found, wanted] = [(left(scope) as CaseValue).arguments.get(0), item(scope)];
        return (found !== undefined && equal(found, wanted)) === outcome;
      };
    }
    if (!isCollection(expr.left)) return (scope) => compareBy(expr, left(scope), right(scope), scope);
    const whole: Code = (scope) => {
      const [one, other] = [left(scope), right(scope)];
      const shared = expr.left.type.kind === "seq" ? sharedPrefix(one as List<Value>, other as List<Value>) : 0;
      this.meter.charge(Math.min(itemCount(one), itemCount(other)) - shared);
      return compareBy(expr, one, other, scope);
    };
    const rewritten = asItemwise(expr);
    if (!rewritten) return whole;
    const [guard, itemwise] = [this.compile(rewritten.guard), this.compile(rewritten.itemwise)];
    return (scope) => (guard(scope) ? itemwise(scope) : whole(scope));
  }

  /** A local that is passed as an argument counts as read only if the define reads its parameter. */
  #compileCall({ define, self, arguments: passed }: Extract<Expr, { kind: "apply" }>): Code {
    const body = this.compile(define.body);
    const owner = self && (this.compile(self) as Code<string>);
    const parameters = passed.map((argument, at) => {
      const { id } = define.parameters[at]!;
      const flag = this.flag(id);
      if (argument.kind !== "local") return { id, flag, wasRead: false, value: this.compile(argument) };
      const value: Code = (scope) => scope.locals.get(argument.local.id)!;
      return { id, flag, wasRead: false, value, alias: this.flag(argument.local.id) };
    });
    return (scope) => {
      this.meter.charge(1);
      const values = parameters.map(({ value }) => value(scope));
      const inner = owner ? scope.as(owner(scope)) : scope;
      for (let at = 0; at < values.length; at++) {
        const parameter = parameters[at]!;
        scope.locals.set(parameter.id, values[at]!);
        parameter.wasRead = parameter.flag.isRead;
        parameter.flag.isRead = false;
      }
      const result = body(inner);
      for (const { flag, alias, wasRead } of parameters) {
        if (alias && flag.isRead) alias.isRead = true;
        // Under `satisfies … for`, the parameter is the caller's own local.
        flag.isRead ||= wasRead;
      }
      return result;
    };
  }

  /** Tries actions on copies of the state, or recurses. Only the interpreter can. Copying counts as reading everything. */
  #compileTrial(expr: Expr): Code {
    const flags = inputsOf(expr).locals.map(({ id }) => this.flag(id));
    return (scope) => {
      for (const flag of flags) flag.isRead = true;
      return this.#interpreter.compute(expr, new Scope(this.#interpreter, scope.view, scope));
    };
  }
}

/**
 * The interpreter tests `x ∈ { t for e in E, t in f(e) }` without building the set, by going through `E` for each `x`. Where the
 * set is cached, building it once is cheaper, and no larger than the state.
 */
function isBetterBuilt(set: Expr): boolean {
  if (set.kind === "apply") return isBetterBuilt(set.define.body);
  if (set.kind !== "setOf" || !isTestedByStructure(set)) return false;
  const { parts } = inverseOf(set);
  const matched = set.binders.filter(({ local }) => parts.has(local.id));
  const isStored = ({ domain }: Binder) => inputsOf(domain).readsState && !isTestedByStructure(domain);
  return matched.length === 1 && set.binders.length > 1 && matched.every(isStored);
}

const collectionKinds: ReadonlySet<string> = new Set(["set", "seq", "map", "bag"]);
const isCollection = ({ type }: Expr): boolean => collectionKinds.has(type.kind);

/** Whether an operation takes time in proportion to the size of its operands. */
function traversesOperands(expr: Expr): boolean {
  switch (expr.kind) {
    case "setOperation":
      return (expr.operator !== "in" && expr.operator !== "notin") || expr.right.type.kind === "seq";
    case "builtin":
      return !["len", "isQuorum", "head", "last"].includes(expr.name) && expr.arguments.some(isCollection);
    case "compare":
      return isCollection(expr.left);
    default:
      // This only estimates work, and no value depends on it.
      return false;
  }
}

/** Whether a cache lookup may be cheaper than evaluating the expression. */
const isExpensive = (expr: Expr): boolean =>
  "binders" in expr || expr.kind === "choose" || expr.kind === "recurse" || traversesOperands(expr);
