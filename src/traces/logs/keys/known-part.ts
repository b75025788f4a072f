/**
 * Reduces an action to the parts that can run while some variables and parameters are unknown. An unknown condition is a
 * choice, and each way through such choices is a part. Together they allow every step that the action allows, so an event
 * that all of them refuse is impossible whatever the unknown values are.
 */
import type { Span } from "../../../base/source/index.ts";
import {
  type Action,
  allCodeIn,
  type Binder,
  bool,
  type Code,
  type CodeHolder,
  cardinality,
  conjunctsOf,
  declaredSizeOf,
  type Expr,
  eachStatement,
  type Local,
  type MatchArm,
  type Stmt,
  type Type,
  type Variable,
} from "../../../language/ir/index.ts";
import { readsBeyondVariables, summaryOf, variablesOf } from "../../matching/index.ts";
import { typesIn } from "../sizes/sized-types.ts";
import { narrowed, type Ranges } from "./known-ranges.ts";

/** What is known before a step, and which values are worth following. */
export interface Knowledge {
  readonly unknown: ReadonlySet<Variable>;
  readonly ranges?: Ranges | undefined;
  /** The parameters that have a value. */
  readonly given: readonly string[];
  /**
   * Whether the step is one of any number, in a model of any size. Then it computes only variables of small types, so
   * that the steps reach few states, and whatever `grows` is unknown.
   */
  readonly isRepeated: boolean;
  /** Whether each value of a type can be tried, or each combination of `copies` values. */
  isSmall(type: Type, copies?: number): boolean;
  /** Whether a number or a type that is used as a value depends on a parameter in `grow`. */
  grows(code: Code): boolean;
}

export interface KnownPart {
  /** An action without messages, which reads only known values. */
  readonly action: Action;
  /** The variables that are unknown after it. */
  readonly unknown: ReadonlySet<Variable>;
  readonly ranges?: Ranges;
  /** The first domain with a size whose values are each tried. */
  readonly tried?: Expr | undefined;
  /** Set if the part stands for more ways than can be followed, so that it also allows impossible steps. */
  readonly isCoarse?: boolean;
}

/** The limit on the parts of an action, and on the combinations of values that one part picks. */
export const maxWays = 256;

/** Whether an expression or statement reads one of these variables, or the messages, which are never known. */
export const readsUnknown = (part: CodeHolder, unknown: ReadonlySet<Variable>): boolean =>
  readsBeyondVariables(part) || [...variablesOf(part)].some((variable) => unknown.has(variable));

export const slotCountOf = ({ process }: Variable): number => process?.members.length ?? 1;

/** Whether a type contains a range, a capacity or a number of members, which a real run may exceed. */
export const hasSize = (type: Type): boolean => typesIn(type).some((one) => one.kind === "int" || declaredSizeOf(one));

/** With `total` unknown, `if refunded = total { status := Refunded }` gives two parts, and `status` is known after each. */
export function knownPartsOf(action: Action, knowledge: Knowledge): readonly KnownPart[] {
  const ways: number[][] = [[]];
  const parts: KnownPart[] = [];
  for (const way of ways) {
    let taken = 0;
    const choose = (count: number): number => {
      if (taken === way.length) {
        for (let other = 1; other < count; other++) ways.push([...way, other]);
        way.push(0);
      }
      return way[taken++]!;
    };
    const part = new PartBuilder(knowledge, choose).build(action);
    if (parts.length === maxWays || !part) return [...parts, coarsePartOf(action, knowledge)];
    parts.push(part);
  }
  return parts;
}

/** The part that only checks the known conditions of the guard, and after which all that the action assigns is unknown. */
export function coarsePartOf(action: Action, knowledge: Knowledge): KnownPart {
  const unknown = new Set([...knowledge.unknown, ...summaryOf(action).writes.keys()]);
  const head = new PartBuilder({ ...knowledge, isSmall: () => false }, () => 0).headOf(action);
  return { action: { ...head, body: [] }, unknown, isCoarse: true };
}

/** Builds the part for one way. Its body is a single line of statements, which continues inside each `pick` and `match`. */
class PartBuilder {
  readonly #knowledge: Knowledge;
  /** Returns which of some alternatives this way takes. */
  #choose: (count: number) => number;
  readonly #unknown: Set<Variable>;
  readonly #unknownLocals = new Set<number>();
  /** The block to which statements are added. */
  #block: Stmt[] = [];
  #tried: Expr | undefined;
  #combinations = 1;
  #ranges: Ranges;

  constructor(knowledge: Knowledge, choose: (count: number) => number) {
    this.#knowledge = knowledge;
    this.#choose = choose;
    this.#unknown = new Set(knowledge.unknown);
    this.#ranges = knowledge.ranges ?? new Map();
  }

  /** Undefined if the part picks too many combinations of values. */
  build(action: Action): KnownPart | undefined {
    const head = this.headOf(action);
    const open = [...action.conditions.map(({ condition }) => condition), ...conjunctsOf(action.guard)];
    for (const one of open.filter((condition) => !this.#isKnown(condition))) this.#assume(one, true, one.span);
    this.#skip(action.rounds?.flatMap((handler) => handler.body) ?? []);
    this.#addAll(action.body);
    if (this.#combinations > maxWays) return undefined;
    return { action: head, unknown: this.#unknown, ranges: this.#ranges, tried: this.#tried };
  }

  /** The action with its known parameters and conditions, and with the block that is being built as its body. */
  headOf({ receives, rounds, affectedMessages, ...action }: Action): Action {
    for (const local of receives ? [receives.sender, receives.content] : []) this.#unknownLocals.add(local.id);
    const parameters = action.parameters.flatMap((one) =>
      this.#knowledge.given.includes(one.local.name) && this.#isKnown(one.domain) ? one : (this.#choiceOf(one) ?? []),
    );
    const conditions = action.conditions.filter((one) => this.#isKnown(one));
    const operands = conjunctsOf(action.guard).filter((one) => this.#isKnown(one));
    const guard = operands.length > 1 ? ({ ...action.guard, operands } as Expr) : operands[0];
    return { ...action, kind: "action", parameters, conditions, guard, body: this.#block };
  }

  #isKnown(part: CodeHolder): boolean {
    const { unknown: before, isRepeated, grows } = this.#knowledge;
    const isOpen = (code: Code): boolean =>
      ("local" in code && this.#unknownLocals.has(code.local.id)) ||
      (code.kind === "old" && readsUnknown(code, before)) ||
      (isRepeated && grows(code));
    return !readsUnknown(part, this.#unknown) && !allCodeIn(part).some(isOpen);
  }

  /** Whether the variable is known after an assignment of a known value. */
  #keeps({ place: { root, path }, value }: Assignment, isUnconditional: boolean): boolean {
    const { variable } = root;
    const { isRepeated, isSmall } = this.#knowledge;
    if (isRepeated && !isSmall(variable.type, slotCountOf(variable)) && (path.length > 0 || !isConstant(value)))
      return false;
    return !this.#unknown.has(variable) || (isUnconditional && path.length === 0 && slotCountOf(variable) === 1);
  }

  #canRun(statement: Stmt): boolean {
    const isPlain = (one: Stmt): boolean =>
      one.kind === "assign"
        ? this.#keeps(one, false)
        : !["pick", "send", "discard", "leave"].includes(one.kind) && !(one.kind === "require" && one.cuts);
    return this.#isKnown(statement) && nestedIn([statement]).every(isPlain);
  }

  /** Whether a statement ends alike on every way through it, as `if n > 0 { n -= 1; send … }` does if `n` is unknown. */
  #isInert(statement: Stmt): boolean {
    return nestedIn([statement]).every((one) =>
      one.kind === "assign"
        ? this.#unknown.has(one.place.root.variable) &&
          (!this.#keeps(one, true) || variablesOf(one.value).has(one.place.root.variable))
        : ["if", "match", "for", "call", "let", "send", "discard"].includes(one.kind),
    );
  }

  /** Returns whether the statements end with `return`. */
  #addAll(statements: readonly Stmt[]): boolean {
    return statements.some((statement) => this.#add(statement));
  }

  #add(statement: Stmt): boolean {
    if (this.#canRun(statement)) {
      this.#block.push(statement);
      this.#forgetRanges([statement]);
    } else if (statement.kind === "let" || statement.kind === "setLocal") this.#bind(statement);
    else if (statement.kind === "assign") this.#assign(statement);
    else if (statement.kind === "leave") return true;
    else if (statement.kind === "require" || statement.kind === "assert") {
      if (statement.kind === "require" && statement.cuts) return false;
      for (const condition of conjunctsOf(statement.condition))
        if (this.#isKnown(condition)) this.#block.push({ ...statement, condition });
        else this.#assume(condition, true, condition.span);
    } else if (this.#isInert(statement)) this.#forgetRanges([statement]);
    else if (statement.kind === "if")
      return this.#addAll(this.#decide(statement.condition) ? statement.then : statement.otherwise);
    else if (statement.kind === "match") return this.#addAll(this.#armOf(statement.subject, statement.arms));
    else if (statement.kind === "pick") {
      for (const binder of statement.binders) this.#pick(binder);
      if (statement.where) this.#assume(statement.where, true, statement.where.span);
      return this.#addAll(statement.body);
    } else if (statement.kind === "call") {
      for (const [at, local] of statement.procedure.parameters.entries()) this.#let(local, statement.arguments[at]!);
      this.#addAll(statement.procedure.body);
    } else return this.#skip([statement]);
    return false;
  }

  /**
   * Passes over statements that run an unknown number of times. Each assignment of a constant may be the last one to its
   * variable, and any other makes the variable unknown. Returns whether they end with `return`.
   */
  #skip(statements: readonly Stmt[]): boolean {
    this.#forgetRanges(statements);
    const nested = nestedIn(statements);
    for (const one of nested) if ("local" in one) this.#unknownLocals.add(one.local.id);
    const assignments = nested.filter((one) => one.kind === "assign");
    for (const { place, value } of assignments)
      if (place.root.owner || place.path.length > 0 || !isConstant(value) || !this.#isKnown(value))
        this.#unknown.add(place.root.variable);
    for (const one of assignments)
      if (!this.#unknown.has(one.place.root.variable) && this.#choose(2) === 1) this.#block.push(one);
    return nested.some(({ kind }) => kind === "leave") && this.#choose(2) === 1;
  }

  #assign(statement: Assignment): void {
    const { place } = statement;
    const { variable } = place.root;
    const isPossible = this.#isKnown({ ...statement, value: truthOf(true, place.span) });
    const isWanted = isPossible && this.#keeps(statement, true);
    const value = isWanted ? this.#valueOf(statement.value, place.type) : undefined;
    if (value) {
      this.#block.push({ ...statement, value });
      this.#unknown.delete(variable);
    } else this.#unknown.add(variable);
    this.#forgetRanges([statement]);
  }

  #forgetRanges(statements: readonly Stmt[]): void {
    const written = nestedIn(statements).flatMap((one) => (one.kind === "assign" ? one.place.root.variable : []));
    this.#ranges = new Map([...this.#ranges].filter(([, { reads }]) => !reads.some((one) => written.includes(one))));
  }

  #bind(statement: Extract<Stmt, { readonly kind: "let" | "setLocal" }>): void {
    const isWhole = statement.kind === "let" || statement.path.length === 0;
    const value = isWhole ? this.#valueOf(statement.value, statement.local.type) : undefined;
    if (value) {
      this.#block.push({ ...statement, value });
      this.#unknownLocals.delete(statement.local.id);
    } else this.#unknownLocals.add(statement.local.id);
  }

  #let(local: Local, value: Expr): void {
    this.#bind({ kind: "let", local, value, span: value.span });
  }

  /** Returns a known expression for a value on this way, if there is one. A type without a size offers each of its values. */
  #valueOf(expr: Expr, type: Type): Expr | undefined {
    if (this.#isKnown(expr)) return expr;
    const { span } = expr;
    const inner = this.#unfolded(expr);
    if (inner) return this.#valueOf(inner, type);
    if (expr.type.kind === "bool") return truthOf(this.#decide(expr), span);
    if (expr.kind === "checked") {
      const operand = this.#valueOf(expr.operand, type);
      return operand && { ...expr, operand };
    }
    // The domain is unknown, like the expression, so the pick ranges over the type.
    const local = { id: --lastLocalId, name: "value", type };
    return this.#pick({ local, domain: expr }) ? { kind: "local", local, type, span } : undefined;
  }

  /** Returns the expression that decides the value of a conditional, a `let` or a call on this way. */
  #unfolded(expr: Expr): Expr | undefined {
    if (expr.kind === "if") return this.#decide(expr.condition) ? expr.then : expr.otherwise;
    if (expr.kind === "match") return this.#armOf(expr.subject, expr.arms);
    if (expr.kind === "letIn") {
      this.#let(expr.local, expr.value);
      return expr.body;
    }
    if (expr.kind !== "apply" || (expr.self && expr.self.kind !== "self")) return undefined;
    // In `f(1, f(2, n))`, the inner call would replace a parameter of the outer one.
    if (allCodeIn(expr.arguments).some((one) => one.kind === "apply" && one.define === expr.define)) return undefined;
    for (const [at, local] of expr.define.parameters.entries()) this.#let(local, expr.arguments[at]!);
    return expr.define.body;
  }

  #decide(condition: Expr): boolean {
    const truth = this.#choose(2) === 0;
    this.#assume(condition, truth);
    return truth;
  }

  /**
   * Continues only if a condition may have this truth value. `required` is the text that the step is refused for otherwise.
   * Without it, another way covers that case.
   */
  #assume(condition: Expr, truth: boolean, required?: Span): void {
    if (this.#isKnown(condition)) {
      this.#block.push(requirementOf(condition, truth, required));
      return;
    }
    if (condition.kind === "compare") {
      const ranges = narrowed(this.#ranges, condition, truth, this.#knowledge.grows);
      if (!ranges) {
        this.#block.push(requirementOf(truthOf(!truth, condition.span), truth, required));
        // This way ends here, so its later choices need no parts.
        this.#choose = () => 0;
      } else if (!this.#knowledge.isRepeated) this.#ranges = ranges;
    }
    const inner = this.#unfolded(condition);
    if (inner) this.#assume(inner, truth, required);
    else if (condition.kind === "not") this.#assume(condition.operand, !truth, required);
    else if (condition.kind === "logic" && condition.operator !== "iff") {
      const { operator, operands } = condition;
      const all = operands.map((one, at) => [one, operator === "implies" && at === 0 ? !truth : truth] as const);
      const needsAll = (operator === "and") === truth;
      for (const [one, value] of needsAll ? all : [all[this.#choose(all.length)]!]) this.#assume(one, value, required);
    } else if (condition.kind === "compare" && condition.operator === (truth ? "=" : "!=")) {
      this.#learn(condition.left, condition.right, required);
      this.#learn(condition.right, condition.left, required);
    } else this.#learn(condition, truthOf(truth, condition.span), required);
  }

  /** After `cents = total`, `total` is known. Only a value that the step requires may make a type grow. */
  #learn(read: Expr, known: Expr, required: Span | undefined): void {
    if (read.kind !== "read" || !this.#unknown.has(read.variable) || !this.#isKnown(known)) return;
    const { variable, owner, span } = read;
    const { type } = variable;
    if (hasSize(type) && !required) return;
    const value: Expr = hasSize(type) ? { kind: "checked", operand: known, type, span } : known;
    this.#assign({ kind: "assign", place: { root: { variable, owner }, path: [], type, span }, value, span });
  }

  #armOf<T>(subject: Expr, arms: readonly MatchArm<T>[]): T {
    const known = this.#valueOf(subject, subject.type);
    const arm = arms[this.#choose(arms.length)]!;
    for (const { id } of arm.binds.filter((local) => local !== undefined))
      if (known) this.#unknownLocals.delete(id);
      else this.#unknownLocals.add(id);
    if (!known) return arm.body;
    const { span } = subject;
    const otherWay = [requirementOf(truthOf(false, span), true)];
    this.#enter((body) => ({
      kind: "match",
      subject: known,
      arms: arms.map((one) => ({ ...one, body: one === arm ? body : otherWay })),
      span,
    }));
    return arm.body;
  }

  /** Returns whether each value of a choice is tried. Otherwise it is unknown. */
  #pick(binder: Binder): boolean {
    const choice = this.#choiceOf(binder);
    if (choice) this.#enter((body) => ({ kind: "pick", binders: [choice], body, span: choice.domain.span }));
    return choice !== undefined;
  }

  #choiceOf({ local, domain }: Binder): Binder | undefined {
    const { isSmall, grows } = this.#knowledge;
    const { type } = local;
    const isListed = this.#isKnown(domain) && !allCodeIn(domain).some(grows);
    if (!isSmall(type) || (hasSize(type) && !isListed)) {
      this.#unknownLocals.add(local.id);
      return undefined;
    }
    this.#unknownLocals.delete(local.id);
    this.#combinations *= cardinality(type);
    if (hasSize(type) && variablesOf(domain).size === 0) this.#tried ??= domain;
    const all: Expr = { kind: "domain", of: type, type: { kind: "set", item: type }, span: domain.span };
    return { local, domain: isListed ? domain : all };
  }

  /** Adds a statement with an empty block, and continues in that block. */
  #enter(statementWith: (body: readonly Stmt[]) => Stmt): void {
    const body: Stmt[] = [];
    this.#block.push(statementWith(body));
    this.#block = body;
  }
}

type Assignment = Extract<Stmt, { readonly kind: "assign" }>;

/** The locals that parts add have negative ids, unlike those of the model. */
let lastLocalId = 0;

const truthOf = (value: boolean, span: Span): Expr => ({ kind: "literal", value, type: bool, span });

/** Without `required`, a false condition cuts the step, and is no reason for a refusal. */
function requirementOf(left: Expr, truth: boolean, required?: Span): Stmt {
  const span = required ?? left.span;
  const condition: Expr = { kind: "compare", operator: "=", left, right: truthOf(truth, span), type: bool, span };
  return { kind: "require", condition, span, ...(!required && { cuts: true }) };
}

const isConstant = (value: Expr): boolean =>
  allCodeIn(value).every(({ kind }) => ["literal", "construct", "set", "sequence"].includes(kind));

function nestedIn(statements: readonly Stmt[]): readonly Stmt[] {
  const all: Stmt[] = [];
  eachStatement(statements, (one) => all.push(one));
  return all;
}
