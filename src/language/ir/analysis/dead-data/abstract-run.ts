/**
 * Executes an action abstractly. Its *inputs* are the control variables of the process and some fields of the received
 * message. Every other value is unknown, and both branches of an unknown condition are taken. The action is run once for
 * each combination of the inputs that it asks for.
 */
import { unreachable } from "../../../../base/support/index.ts";
import { canFail } from "../../model/failing.ts";
import { mentions } from "../../model/mentions.ts";
import type { Action, ArithmeticOperator, ComparisonOperator, Expr, Local, Stmt, Variable } from "../../model/model.ts";
import { conjunctsOf } from "../../model/parts.ts";
import type { CodeHolder } from "../../model/traversal.ts";
import type { Field } from "../../model/types.ts";
import { euclidean } from "../../program/constants.ts";
import { accessesOf } from "../accesses.ts";
import { type Digit, scalarRange } from "./scalars.ts";

export interface AbstractProcess {
  readonly control: readonly Digit<Variable>[];
  /** A distinct bit for each variable that may be dead. Sets of variables are masks of these. */
  readonly bits: ReadonlyMap<Variable, number>;
  /** Returns `index(self)`. */
  index(): number;
  /** Accounts for work, and throws if there has been too much. */
  spend(work: number): void;
  /** What runs in place of the body if a bound cuts the step (see `CutTrial`). What it reads matters too. */
  triedBodies(action: Action): readonly (readonly Stmt[])[];
}

/** One way through the code. */
interface Path {
  /** The control variables that were assigned, with their values if those are known. */
  readonly assigned: ReadonlyMap<Digit<Variable>, number | undefined>;
  /** The variables that were certainly overwritten. */
  readonly overwritten: number;
  readonly hasLeft: boolean;
}

/** What an action may do for some values of its inputs. */
export interface Summary {
  /** The inputs that are not listed make no difference. */
  readonly inputs: ReadonlyMap<Digit<unknown>, number>;
  /** The variables whose values from before the step may matter. */
  readonly reads: number;
  /** Whether it may write, send, choose, fail or be cut. */
  readonly hasEffect: boolean;
  readonly mayBeDisabled: boolean;
  /** The paths that may complete. */
  readonly paths: readonly Path[];
}

export function summariesOf(action: Action, process: AbstractProcess, fields: readonly Digit<Field>[]): Summary[] {
  const summaries: Summary[] = [];
  const guards = guardsOf(action);
  const waiting = [new Map<Digit<unknown>, number>()];
  for (let inputs = waiting.pop(); inputs; inputs = waiting.pop()) {
    const given = inputs;
    const input = (digit: Digit<unknown>): number => {
      if (given.has(digit)) return given.get(digit)!;
      for (let at = 1; at < digit.size; at++) waiting.push(new Map(given).set(digit, digit.low + at));
      given.set(digit, digit.low);
      return digit.low;
    };
    summaries.push({ inputs, ...new AbstractRun(process, fields, input).run(action, guards) });
  }
  return summaries;
}

/** The requirements that are evaluated before and after the domains of the parameters, in the evaluators' order. */
function guardsOf({ parameters, receives, conditions, guard }: Action): Record<"early" | "late", readonly Expr[]> {
  const bound = [...parameters.map(({ local }) => local), ...(receives ? [receives.sender, receives.content] : [])];
  const ids = new Set(bound.map(({ id }) => id));
  const isLate = (formula: Expr) => mentions(formula, ids);
  const hidden = conditions.map(({ condition }) => condition);
  const conjuncts = conjunctsOf(guard);
  const leading = conjuncts.some(isLate) ? conjuncts.findIndex(isLate) : conjuncts.length;
  return {
    early: [...hidden.filter((formula) => !isLate(formula)), ...conjuncts.slice(0, leading)],
    late: [...hidden.filter(isLate), ...conjuncts.slice(leading)],
  };
}

/** The value that an expression has unless it fails: a scalar, the received message, or undefined if it is unknown. */
type Value = number | "message" | undefined;
type Locals = ReadonlyMap<number, Value>;

const operators: Record<ArithmeticOperator | ComparisonOperator, (left: number, right: number) => number | boolean> = {
  "+": (left, right) => left + right,
  "-": (left, right) => left - right,
  "*": (left, right) => left * right,
  div: (left, right) => (right === 0 ? Number.NaN : euclidean(left, right).quotient),
  mod: (left, right) => (right === 0 ? Number.NaN : euclidean(left, right).remainder),
  "=": (left, right) => left === right,
  "!=": (left, right) => left !== right,
  "<": (left, right) => left < right,
  "<=": (left, right) => left <= right,
  ">": (left, right) => left > right,
  ">=": (left, right) => left >= right,
};

const isKnown = (value: Value): value is number => typeof value === "number";
const failing = new WeakMap<Expr, boolean>();

class AbstractRun {
  readonly #process: AbstractProcess;
  readonly #fields: readonly Digit<Field>[];
  readonly #input: (digit: Digit<unknown>) => number;
  #reads = 0;
  /** The number of possible effects so far. In an expression, the only effect is a failure. */
  #effects = 0;
  #mayBeDisabled = false;

  constructor(process: AbstractProcess, fields: readonly Digit<Field>[], input: (digit: Digit<unknown>) => number) {
    this.#process = process;
    this.#fields = fields;
    this.#input = input;
  }

  run(action: Action, guards: ReturnType<typeof guardsOf>): Omit<Summary, "inputs"> {
    const paths = this.#action(action, guards);
    return { paths, reads: this.#reads, hasEffect: this.#effects > 0, mayBeDisabled: this.#mayBeDisabled };
  }

  #action(action: Action, { early, late }: ReturnType<typeof guardsOf>): Path[] {
    const { receives, parameters, bound, body } = action;
    const path: Path = { assigned: new Map(), overwritten: 0, hasLeft: false };
    const locals: Locals = new Map(receives ? [[receives.content.id, "message"]] : []);
    if (!this.#passes(this.#junction(early, 0, path, locals), false)) return [];
    if (parameters.length > 0) this.#effect(parameters, path);
    if (!this.#passes(this.#junction(late, 0, path, locals), false)) return [];
    for (const tried of this.#process.triedBodies(action)) this.#block(tried, path, new Map(locals));
    return !bound || this.#passes(this.#value(bound, path, locals), true) ? this.#block(body, path, locals) : [];
  }

  /** Whether execution may continue after a requirement. `isReported` says that a false one is a cut or a failure. */
  #passes(condition: Value, isReported: boolean): boolean {
    if (condition === 1) return true;
    this.#mayBeDisabled = true;
    if (isReported) this.#effects += 1;
    return condition !== 0;
  }

  #block(block: readonly Stmt[], start: Path, locals: Locals): Path[] {
    let paths = [start];
    for (const [at, statement] of block.entries()) {
      const run = (path: Path) =>
        statement.kind === "let"
          ? this.#block(block.slice(at + 1), path, this.#bind([statement.local], [statement.value], path, locals))
          : this.#statement(statement, path, locals);
      paths = this.#merged(paths.flatMap((path) => (path.hasLeft ? path : run(path))));
      if (statement.kind === "let") break;
    }
    return paths;
  }

  /** Merges the paths that lead to the same control state. */
  #merged(paths: Path[]): Path[] {
    this.#process.spend(paths.length);
    if (paths.length < 2) return paths;
    const merged = new Map<string, Path>();
    for (const path of paths) {
      const { assigned, hasLeft } = path;
      const key = `${hasLeft} ${this.#process.control.map((digit) => assigned.has(digit) && assigned.get(digit))}`;
      merged.set(key, { ...path, overwritten: path.overwritten & (merged.get(key) ?? path).overwritten });
    }
    return [...merged.values()];
  }

  #statement(statement: Exclude<Stmt, { kind: "let" }>, path: Path, locals: Locals): Path[] {
    switch (statement.kind) {
      case "assign": {
        const { root, path: steps } = statement.place;
        const isWhole = steps.length === 0 && root.owner?.kind === "self";
        if (!isWhole) return [this.#effect(statement, path)];
        const digit = this.#digitOf(root.variable);
        this.#effects += 1;
        const overwritten = path.overwritten | (this.#process.bits.get(root.variable) ?? 0);
        if (!digit) return [{ ...this.#effect(statement.value, path), overwritten }];
        const value = this.#value(statement.value, path, locals);
        // A value out of range is a model error, which ends the path.
        if (isKnown(value) && (value < digit.low || value >= digit.low + digit.size)) return [];
        const assigned = new Map(path.assigned).set(digit, isKnown(value) ? value : undefined);
        return [{ ...path, assigned, overwritten }];
      }
      case "if": {
        const condition = this.#value(statement.condition, path, locals);
        return [
          ...(condition === 0 ? [] : this.#block(statement.then, path, locals)),
          ...(condition === 1 ? [] : this.#block(statement.otherwise, path, locals)),
        ];
      }
      case "match": {
        const subject = this.#value(statement.subject, path, locals);
        const taken = isKnown(subject) && statement.arms.find(({ caseIndex = subject }) => caseIndex === subject);
        return (taken ? [taken] : statement.arms).flatMap(({ body }) => this.#block(body, path, locals));
      }
      case "pick":
        this.#effect(statement.binders, path);
        if (statement.where) this.#unknown(statement.where, path);
        return this.#block(statement.body, path, locals);
      case "require":
      case "assert": {
        const isReported = statement.kind === "assert" || statement.cuts === true;
        return this.#passes(this.#value(statement.condition, path, locals), isReported) ? [path] : [];
      }
      case "call": {
        const { parameters, body } = statement.procedure;
        const paths = this.#block(body, path, this.#bind(parameters, statement.arguments, path, locals));
        return paths.map((end) => ({ ...end, hasLeft: false }));
      }
      case "setLocal":
        // A `var` is never bound, so its value is unknown.
        if (statement.path.length > 0) return [this.#effect(statement, path)];
        this.#unknown(statement.value, path);
        return [path];
      case "leave":
        return [{ ...path, hasLeft: true }];
      case "for": {
        const after = this.#effect(statement, path);
        return [after, { ...after, hasLeft: true }];
      }
      case "send":
      case "discard":
        return [this.#effect(statement, path)];
      default:
        return unreachable(statement);
    }
  }

  /**
   * Accounts for code without executing it. What it writes counts as read too: a partial update keeps the rest of the
   * value, and the order check of a loop compares it.
   */
  #effect(code: NonNullable<CodeHolder>, path: Path): Path {
    const { reads, writes } = accessesOf(code);
    this.#effects += 1;
    for (const variable of reads) this.#read(variable, path);
    let { assigned } = path;
    for (const variable of writes) {
      this.#read(variable, path);
      const digit = this.#digitOf(variable);
      if (digit) assigned = new Map(assigned).set(digit, undefined);
    }
    return { ...path, assigned };
  }

  #bind(names: readonly Local[], values: readonly Expr[], path: Path, locals: Locals): Locals {
    if (names.length === 0) return locals;
    const bound = new Map(locals);
    for (const [at, local] of names.entries()) bound.set(local.id, this.#value(values[at]!, path, locals));
    return bound;
  }

  #value(expr: Expr, path: Path, locals: Locals): Value {
    this.#process.spend(1);
    const value = (part: Expr) => this.#value(part, path, locals);
    switch (expr.kind) {
      case "literal":
        return Number(expr.value);
      case "local":
        if (expr.local.standsFor || expr.local.isMutable) break;
        return locals.get(expr.local.id);
      case "read": {
        if (expr.owner?.kind !== "self") break;
        this.#read(expr.variable, path);
        const digit = this.#digitOf(expr.variable);
        return digit && (path.assigned.has(digit) ? path.assigned.get(digit) : this.#input(digit));
      }
      case "field": {
        const digit = value(expr.record) === "message" && this.#fields.find(({ of }) => of.name === expr.name);
        return digit ? this.#input(digit) : undefined;
      }
      case "construct":
        if (!scalarRange(expr.type)) break;
        return expr.caseIndex;
      case "checked": {
        const [operand, { type }] = [value(expr.operand), expr];
        if (!isKnown(operand) || type.kind !== "int" || operand < type.low || operand > type.high) this.#effects += 1;
        return operand;
      }
      case "not":
      case "is": {
        const operand = value(expr.operand);
        return isKnown(operand) ? Number(operand === (expr.kind === "is" ? expr.caseIndex : 0)) : undefined;
      }
      case "compare":
      case "arithmetic": {
        const [left, right] = [value(expr.left), value(expr.right)];
        const result = isKnown(left) && isKnown(right) ? Number(operators[expr.operator](left, right)) : undefined;
        if (Number.isSafeInteger(result)) return result;
        if (expr.kind === "compare") return undefined;
        break;
      }
      case "logic":
        if (expr.operator !== "and" && expr.operator !== "or") break;
        return this.#junction(expr.operands, Number(expr.operator === "or"), path, locals);
      case "if": {
        const condition = value(expr.condition);
        if (!isKnown(condition)) break;
        return value(condition ? expr.then : expr.otherwise);
      }
      case "setOperation": {
        if (expr.right.kind !== "set" || (expr.operator !== "in" && expr.operator !== "notin")) break;
        const [item, items] = [value(expr.left), expr.right.items.map(value)];
        if (!isKnown(item) || !items.every(isKnown)) return undefined;
        return Number(items.includes(item) === (expr.operator === "in"));
      }
      case "builtin": {
        if (expr.name === "index" && expr.arguments[0]?.kind === "self") return this.#process.index();
        if ((expr.name !== "min" && expr.name !== "max") || expr.arguments.length < 2) break;
        const operands = expr.arguments.map(value);
        return operands.every(isKnown) ? Math[expr.name](...operands) : undefined;
      }
      case "apply": {
        const { define, self } = expr;
        if (self && self.kind !== "self") break;
        const bound = this.#bind(define.parameters, expr.arguments, path, locals);
        return this.#value(define.body, path, bound);
      }
      case "letIn":
        return this.#value(expr.body, path, this.#bind([expr.local], [expr.value], path, locals));
      default:
        // `#unknown` is safe for any expression.
        break;
    }
    return this.#unknown(expr, path);
  }

  /** Evaluates `and`, which 0 decides, or `or`, which 1 decides. */
  #junction(operands: readonly Expr[], decisive: number, path: Path, locals: Locals): Value {
    const [readsBefore, effectsBefore] = [this.#reads, this.#effects];
    let result: Value = 1 - decisive;
    for (const operand of operands) {
      const earlier = this.#reads;
      this.#reads = readsBefore;
      const value = this.#value(operand, path, locals);
      // The operands before a decisive one matter only if something can fail.
      if (value !== decisive || this.#effects > effectsBefore) this.#reads |= earlier;
      if (value === decisive) return value;
      if (!isKnown(value)) result = undefined;
    }
    return result;
  }

  /** The safe treatment of any expression: it reads all that it mentions, and its value is unknown. */
  #unknown(expr: Expr, path: Path): undefined {
    for (const variable of accessesOf(expr).reads) this.#read(variable, path);
    if (!failing.has(expr)) failing.set(expr, canFail(expr));
    if (failing.get(expr)) this.#effects += 1;
    return undefined;
  }

  #read(variable: Variable, { overwritten }: Path): void {
    this.#reads |= (this.#process.bits.get(variable) ?? 0) & ~overwritten;
  }

  #digitOf(variable: Variable): Digit<Variable> | undefined {
    return this.#process.control.find(({ of }) => of === variable);
  }
}
