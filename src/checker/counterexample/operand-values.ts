/**
 * Lists the values behind the facts of an explanation: the operands of a comparison, what they are computed from, the
 * members that a `count` counts, and what decides a quantifier for each member.
 */

import {
  asWritten,
  type Binder,
  boundBy,
  type Expr,
  isTooLargeToBuild,
  mentions,
  operations,
  partsOf,
} from "../../language/ir/index.ts";
import { ImmutableSet, is, List, type Machine, type State, type Value } from "../interpreter/index.ts";
import { frameOfCall, isBuiltIn, isHiddenRead, isStateless, isWorthShowing } from "./reads.ts";
import { abbreviate } from "./text/abbreviate.ts";
import { differences } from "./text/changes.ts";
import { type Frame, inside, substitutedText } from "./text/expressions.ts";
import { type Show, valueFormatter } from "./text/show.ts";

/** `label` and `value` are in characters. `members` applies to each quantifier or aggregate. */
const limits = { lines: 8, label: 24, value: 100, visits: 2000, members: 1000 };

/** Expressions that name a part of the state. */
const places: ReadonlySet<Expr["kind"]> = new Set(["read", "field", "index", "valueOf", "caseField", "slice", "old"]);
/** Expressions whose value is shown in addition to those that `isWorthShowing` accepts. */
const computed: ReadonlySet<Expr["kind"]> = new Set(["setOf", "mapOf", "sequenceOf", "setOperation", "arithmetic"]);

export class OperandValues {
  /** The lines, by the full text of what they describe. */
  readonly #lines = new Map<string, { readonly label: string; readonly rest: string }>();
  /** Variables bound by a comprehension or a pattern, which have no single value. */
  readonly #open = new Set<number>();
  readonly #machine: Machine;
  readonly #state: State;
  readonly #old: State | undefined;
  readonly #show: Show;
  #visits = 0;

  constructor(machine: Machine, state: State, old: State | undefined) {
    this.#machine = machine;
    this.#state = state;
    this.#old = old;
    this.#show = valueFormatter(machine);
  }

  /** Returns lines such as `votes = {s1}`. A long expression is abbreviated, unless that makes it ambiguous. */
  lines(): readonly string[] {
    const all = [...this.#lines];
    const lines = all.map(([text, { label, rest }]) => {
      const isAmbiguous = all.some(([other, line]) => other !== text && line.label === label);
      return (isAmbiguous ? text : label) + rest;
    });
    return lines.length > limits.lines ? [...lines.slice(0, limits.lines), "…"] : lines;
  }

  /** Adds the values behind an expression. `isStated` means that the reader already knows its own value. */
  add(lowered: Expr, scope: Frame, isStated: boolean): void {
    const expression = asWritten(lowered);
    if (this.#lines.size > limits.lines || ++this.#visits > limits.visits) return;
    if (isStateless(expression) || isHiddenRead(expression)) return;
    if (expression.kind === "checked") {
      this.add(expression.operand, scope, isStated);
      return;
    }
    const value = this.#value(lowered, scope);
    if (value === undefined) this.#addParts(expression, scope);
    else if (places.has(expression.kind) || isBuiltIn(expression)) {
      if (!isStated) this.#put(expression, scope, value);
      if (expression.kind === "old" && typeof value === "boolean") this.#addOld(expression.operand, scope);
    } else this.#addComputed(expression, scope, value, isStated);
  }

  /** Adds the values behind a condition in the state before the step. */
  #addOld(condition: Expr, scope: Frame): void {
    if (!this.#old) return;
    const before = new OperandValues(this.#machine, this.#old, undefined);
    before.add(condition, scope, true);
    for (const [text, { label, rest }] of before.#lines)
      if (rest !== "") this.#lines.set(`old(${text})`, { label: `old(${label})`, rest });
  }

  #addComputed(expression: Expr, scope: Frame, value: Value, isStated: boolean): void {
    const isShown =
      !isStated && typeof value !== "boolean" && (isWorthShowing(expression) || computed.has(expression.kind));
    switch (expression.kind) {
      case "not":
        this.add(expression.operand, scope, isStated);
        break;
      case "logic":
        this.#addLogic(expression, scope, isStated);
        break;
      case "quantifier": {
        const { binders, body, quantifier } = expression;
        const members = this.#members(binders, scope);
        const witness = members.find((inner) => this.#value(body, inner) === (quantifier === "exists"));
        this.add(binders[0]!.domain, scope, false);
        for (const inner of witness ? [witness] : members) this.add(body, inner, isStated && !witness);
        break;
      }
      case "if":
        this.add(expression.condition, scope, false);
        this.add(this.#value(expression.condition, scope) ? expression.then : expression.otherwise, scope, false);
        break;
      case "compare":
        this.#addComparison(expression, scope, value, isStated);
        break;
      case "aggregate":
        this.#addAggregate(expression, scope, value, isStated);
        break;
      case "apply": {
        if (isShown) this.#put(expression, scope, value);
        for (const argument of expression.arguments) this.add(argument, scope, false);
        const { body } = expression.define;
        const inner = body.kind !== "recurse" && frameOfCall(expression, (part) => this.#value(part, scope));
        // A collection is its own explanation, but a number or a truth value has operands.
        if (inner && typeof value !== "object") this.add(body, inner, isStated || isShown);
        break;
      }
      default: {
        // Any expression can be shown by its own value and those of its parts.
        const [only, ...others] = expression.kind === "builtin" ? expression.arguments : [];
        const argument = only && others.length === 0 && computed.has(only.kind) ? this.#value(only, scope) : undefined;
        if (isShown && only && argument !== undefined) {
          // `len({s1, s2}) = 2` gives both values without repeating the argument's text.
          const name = this.#text(expression, scope).split("(", 1)[0];
          this.#put(expression, scope, value, { label: `${name}(${this.#shown(argument, only)})` });
          this.add(only, scope, true);
          break;
        }
        if (isShown) this.#put(expression, scope, value);
        this.#addParts(expression, scope);
        if (expression.kind === "setOperation" && expression.operator === "subset") this.#addExcess(expression, scope);
      }
    }
  }

  #addParts(expression: Expr, scope: Frame): void {
    if (expression.kind === "old" || expression.kind === "recurse" || isBuiltIn(expression)) return;
    const bound = boundBy(expression).filter(({ id }) => !this.#open.has(id));
    for (const { id } of bound) this.#open.add(id);
    // The partial results of `a + b + c` are left out.
    for (const part of partsOf(expression)) this.add(part, scope, part.kind === expression.kind && "left" in part);
    for (const { id } of bound) this.#open.delete(id);
  }

  /** Adds the operand that decides the result alone, or else all of them. */
  #addLogic({ operator, operands }: Expr & { kind: "logic" }, scope: Frame, isStated: boolean): void {
    const { shortCircuit } = operations[operator];
    const decides = (operand: Expr, at: number) =>
      this.#value(operand, scope) === (at < operands.length - 1 ? shortCircuit?.on : shortCircuit?.result);
    const isShortCircuit = shortCircuit !== undefined;
    const deciding = isShortCircuit ? operands.find(decides) : undefined;
    for (const operand of deciding ? [deciding] : operands)
      this.add(operand, scope, isStated && isShortCircuit && !deciding);
  }

  #addComparison(expression: Expr & { kind: "compare" }, scope: Frame, value: Value, isStated: boolean): void {
    const { operator, left, right } = expression;
    const isEquation = isStated && operator === (value ? "=" : "!=") && (isStateless(left) || isStateless(right));
    for (const operand of [left, right]) this.add(operand, scope, isEquation);
    const [first, second] = [left, right].map((operand) => {
      const result = this.#value(operand, scope);
      // A parameter, or a formula of parameters.
      const isNamed = isStateless(operand) && inside(operand.span, expression.span) && typeof result === "number";
      if (isNamed && /\p{L}/u.test(this.#text(operand, scope))) this.#put(operand, scope, result);
      return result;
    });
    if (first === undefined || second === undefined || is(first, second)) return;
    // Cutting a large value may hide the difference.
    if ([first, second].every((one) => this.#shown(one, left) === this.#show(one, left.type))) return;
    const [difference = ""] = differences(left.type, first, second, "", this.#show);
    this.#note(`first difference${difference.startsWith(":") ? "" : " at "}${abbreviate(difference, limits.value)}`);
  }

  /** Adds the items that keep `left` from being a subset of `right`. */
  #addExcess({ left, right }: Expr & { kind: "setOperation" }, scope: Frame): void {
    const [part, whole] = [this.#value(left, scope), this.#value(right, scope)];
    if (!ImmutableSet.isSet(part) || !ImmutableSet.isSet(whole)) return;
    const excess = (part as ImmutableSet<Value>).subtract(whole as ImmutableSet<Value>);
    if (excess.size > 0 && excess.size < part.size) this.#note(`only on the left: ${this.#shown(excess, left)}`);
  }

  /** Adds a count with the members that it counts, or a sum with its terms. */
  #addAggregate(expression: Expr & { kind: "aggregate" }, scope: Frame, value: Value, isStated: boolean): void {
    const { binders, where, value: term } = expression;
    const members = this.#members(binders, scope).filter((inner) => !where || this.#value(where, inner) === true);
    const names = members.map(({ bindings }) => {
      const items = binders.map(({ local }) => this.#show(bindings.get(local.id)!, local.type));
      return items.length === 1 ? items[0] : `(${items.join(", ")})`;
    });
    const isListed = !term && members.length > 0 && members.length === value;
    const suffix = isListed ? ` ${abbreviate(`(${names.join(", ")})`, limits.value)}` : "";
    if (!isStated || isListed) this.#put(expression, scope, value, { suffix });
    if (term) for (const inner of members) this.add(term, inner, false);
    else this.#addParts(expression, scope);
  }

  /** Returns a scope for each combination of the binders' values, up to a limit. */
  #members(binders: readonly Binder[], scope: Frame): readonly Frame[] {
    let scopes = [scope];
    for (const { local, domain } of binders) {
      const inner: Frame[] = [];
      for (const { bindings, self } of scopes)
        for (const item of this.#machine.items(domain, this.#state, this.#old, bindings, self) ?? []) {
          if (inner.length === limits.members) break;
          inner.push({ bindings: new Map(bindings).set(local.id, item), self });
        }
      scopes = inner;
    }
    return scopes;
  }

  #put(expression: Expr, scope: Frame, value: Value, { label, suffix = "" }: { label?: string; suffix?: string } = {}) {
    const text = this.#text(expression, scope);
    const shown = this.#shown(value, expression);
    if (shown === text || this.#lines.has(text)) return;
    label ??= places.has(expression.kind) || typeof value === "boolean" ? text : abbreviate(text, limits.label);
    this.#lines.set(text, { label, rest: ` ${typeof value === "boolean" ? "is" : "="} ${shown}${suffix}` });
  }

  #note(text: string): void {
    this.#lines.set(text, { label: text, rest: "" });
  }

  /** Formats a value of `expression`. A large one is cut, and a set or sequence then says how many items it has. */
  #shown(value: Value, expression: Expr): string {
    const whole = this.#show(value, expression.type);
    const short = abbreviate(whole, limits.value);
    const isCounted = short !== whole && (ImmutableSet.isSet(value) || List.isList(value));
    return isCounted ? `${short} (${value.size} items)` : short;
  }

  #text(expression: Expr, scope: Frame): string {
    return substitutedText(expression, scope, this.#machine);
  }

  #value(expression: Expr, { bindings, self }: Frame): Value | undefined {
    if (mentions(expression, this.#open) || isTooLargeToBuild(expression)) return undefined;
    return this.#machine.value(expression, this.#state, this.#old, bindings, self);
  }
}
