/**
 * Applies operator precedence. The grammar parses an expression as a flat list of operands and operators (one rule
 * instead of one per level, which keeps the call stack shallow). This file builds the tree, using the levels in
 * `lexer/operators.ts`:
 *
 *     expression = disj [("=>"|"<=>"|"leadsto"|"until") disj]
 *     disj       = conj {"or" conj}
 *     conj       = test {"and" test}
 *     test       = ("not"|"always"|"eventually") test | range [relation range | ("is"|"at") Name]
 *     range      = sum [".." sum]
 *     sum        = product {("+"|…) product}
 *     product    = ["-"] operand {("*"|…) operand}
 *
 * A connective is right-associative if the table says so, as `=>` is. An operator at the start of a line must not
 * appear to apply to more than it does. Errors go to `reportError`, and a best-effort tree is still built.
 */

import { cover, type Diagnostic, type Span, spanText } from "../../../base/source/index.ts";
import { assert } from "../../../base/support/index.ts";
import { type Columns, compareColumns, startsLine } from "../lexer/columns.ts";
import { level, type Operator } from "../lexer/operators.ts";
import type { BinaryOperator, Expression, Name, UnaryOperator } from "../tree/index.ts";

export type InfixPart =
  | { readonly kind: "operand"; readonly operand: Expression }
  | { readonly kind: "operator"; readonly operator: Operator; readonly symbol: string; readonly span: Span }
  /** `is Case`, `at label`. */
  | { readonly kind: "test"; readonly test: "is" | "at"; readonly name: Name };

type OperatorItem = Extract<InfixPart, { kind: "operator" }>;

/**
 * Builds the tree for a flat list of operands and operators. The list must contain an operand, and end with an operand
 * or a test.
 */
export class PrecedenceParser {
  readonly #items: readonly InfixPart[];
  #at = 0;
  /** The offset where the expression visually starts. For the body of a quantifier, this is the quantifier. */
  readonly #head: number;
  readonly #columns: Columns;
  readonly #reportError: (diagnostic: Diagnostic) => void;

  constructor(
    items: readonly InfixPart[],
    head: number,
    columns: Columns,
    reportError: (diagnostic: Diagnostic) => void,
  ) {
    this.#items = items;
    this.#head = head;
    this.#columns = columns;
    this.#reportError = reportError;
  }

  parse(): Expression {
    let expression = this.#connective();
    while (this.#at < this.#items.length) {
      const item = this.#items[this.#at];
      if (item?.kind === "operator") this.#reject(item);
      this.#at++;
      if (this.#items[this.#at]) expression = this.#connective();
    }
    return expression;
  }

  /** Consumes and returns the next item if it is an operator of the `wanted` level. */
  #take(wanted: number): OperatorItem | undefined {
    const item = this.#items[this.#at];
    if (item?.kind !== "operator" || item.operator.level !== wanted) return undefined;
    this.#at++;
    return item;
  }

  #binary(operator: OperatorItem, left: Expression, right: Expression): Expression {
    this.#checkLayout(operator, left);
    return {
      kind: "binary",
      operator: operator.operator.name as BinaryOperator,
      symbol: operator.symbol,
      left,
      right,
      span: cover(left.span, right.span),
    };
  }

  /**
   * Parses `next [op next]` for a non-associative level. A second operator is an error, because `a = b = c` is
   * ambiguous. Chained comparisons are then given their mathematical meaning, which avoids follow-on errors.
   */
  #nonAssociative(wanted: number, next: () => Expression): Expression {
    let left = next.call(this);
    let last = left;
    let operator = this.#take(wanted);
    for (let count = 1; operator; count++) {
      if (count === 2) this.#rejectChain(operator);
      const right = next.call(this);
      if (count >= 2 && wanted === level.relation) {
        const items = [left, this.#binary(operator, last, right)];
        const span = cover(left.span, right.span);
        left = { kind: "junction", operator: "and", symbol: "and", leading: false, items, span };
      } else left = this.#binary(operator, left, right);
      last = right;
      operator = this.#take(wanted);
    }
    return left;
  }

  #connective(): Expression {
    const parts = [this.#disjunction()];
    const signs: OperatorItem[] = [];
    for (let sign = this.#take(level.connective); sign; sign = this.#take(level.connective)) {
      const before = signs.at(-1);
      signs.push(sign);
      parts.push(this.#disjunction());
      if (before && before.operator !== sign.operator) this.#rejectMixedOperators(before, sign, parts.slice(-3));
      else if (before && !sign.operator.chains) this.#rejectChain(sign);
    }
    return parts.reduceRight((right, left, index) => {
      const sign = signs[index];
      return sign ? this.#binary(sign, left, right) : right;
    });
  }

  #disjunction(): Expression {
    return this.#junction("or", level.or, this.#conjunction);
  }

  #conjunction(): Expression {
    return this.#junction("and", level.and, this.#test);
  }

  #junction(operator: "and" | "or", wanted: number, next: () => Expression): Expression {
    const first = next.call(this);
    const items = [first];
    let symbol: string | undefined;
    for (let sign = this.#take(wanted); sign; sign = this.#take(wanted)) {
      symbol ??= sign.symbol;
      this.#checkLayout(sign, first);
      items.push(next.call(this));
    }
    if (symbol === undefined) return first;
    const span = cover(first.span, items.at(-1)?.span ?? first.span);
    return { kind: "junction", operator, symbol, leading: false, items, span };
  }

  #test(): Expression {
    const item = this.#items[this.#at];
    if (item?.kind === "operator" && item.operator.level === undefined) {
      this.#at++;
      const operand = this.#test();
      const operator = item.operator.name as UnaryOperator;
      return { kind: "unary", operator, symbol: item.symbol, operand, span: cover(item.span, operand.span) };
    }
    const start = this.#at;
    let left = this.#nonAssociative(level.relation, this.#range);
    let relations = this.#items.slice(start, this.#at).some(isRelation) ? 1 : 0;
    for (let tested = this.#items[this.#at]; tested?.kind === "test"; tested = this.#items[this.#at]) {
      this.#at++;
      if (++relations === 2) this.#rejectTest(tested);
      const span = cover(left.span, tested.name.span);
      left =
        tested.test === "is"
          ? { kind: "is", operand: left, case: tested.name, span }
          : { kind: "at", operand: left, label: tested.name, span };
    }
    return left;
  }

  #range(): Expression {
    return this.#nonAssociative(level.range, this.#sum);
  }

  #sum(): Expression {
    return this.#leftAssociative(level.sum, this.#product);
  }

  #product(): Expression {
    return this.#leftAssociative(level.product, this.#operand);
  }

  #leftAssociative(wanted: number, next: () => Expression): Expression {
    let left = next.call(this);
    for (let operator = this.#take(wanted); operator; operator = this.#take(wanted)) {
      left = this.#binary(operator, left, next.call(this));
    }
    return left;
  }

  #operand(): Expression {
    const item = this.#items[this.#at];
    assert(item, "an operator is followed by an operand");
    if (item.kind === "operand") {
      this.#at++;
      return item.operand;
    }
    if (item.kind === "operator" && item.operator.name === "-") {
      this.#at++;
      const operand = this.#operand();
      const span = cover(item.span, operand.span);
      return { kind: "unary", operator: "negate", symbol: item.symbol, operand, span };
    }
    // A prefix operator in a position where it needs parentheses, as in `x + not y`.
    if (item.kind === "operator") this.#reject(item);
    this.#at++;
    return item.kind === "operator" && item.operator.level === undefined ? this.#test() : this.#operand();
  }

  /**
   * Checks the layout of an operator at the start of a line, which appears to continue everything above it that is
   * indented further. Its left operand must not start in the middle of such a line, unless the whole expression does,
   * and `∨` must not be indented further than an `∧` in its left operand.
   */
  #checkLayout({ operator, span, symbol }: OperatorItem, left: Expression): void {
    const { source, start } = span;
    const from = left.span.start;
    if (!startsLine(source, start)) return;
    const compareIndent = (offset: number) => compareColumns(this.#columns.at(offset), this.#columns.at(start)) ?? 1;
    const further = (item: InfixPart) =>
      item.kind === "operator" &&
      item.operator.name === "and" &&
      item.span.start > from &&
      item.span.start < start &&
      startsLine(source, item.span.start) &&
      compareIndent(item.span.start) < 0;
    const report = (message: string, hint: string) =>
      this.#reportError({
        rule: "misleading-layout",
        span,
        message: `\`${symbol}\` at the start of this line ${message}`,
        hint,
      });
    if (from !== this.#head && !startsLine(source, from) && compareIndent(from) > 0) {
      report(
        `applies only to \`${shorten(left)}\``,
        "add parentheses to show the grouping, or move the left operand to its own line",
      );
    } else if (operator.name === "or" && this.#items.some(further)) {
      report("applies to more than the line above", "add parentheses to show the grouping");
    }
  }

  #reject(item: OperatorItem): void {
    const found = `\`${item.symbol}\``;
    this.#reportError({
      rule: "operator-order",
      span: item.span,
      message: `${found} needs parentheses here`,
      found,
      hint: "put parentheses around the operator and its operands",
    });
  }

  #rejectTest({ test, name }: Extract<InfixPart, { kind: "test" }>): void {
    this.#reportError({
      rule: "operator-chain",
      span: name.span,
      message: `\`${test}\` cannot follow a comparison`,
      found: `\`${test} ${name.text}\``,
      hint: `put parentheses around the operand of \`${test}\``,
    });
  }

  #rejectMixedOperators(first: OperatorItem, second: OperatorItem, parts: readonly Expression[]): void {
    const [a, b, c] = parts.map(shorten);
    const [one, two] = [first.symbol, second.symbol];
    this.#reportError({
      rule: "operator-chain",
      span: second.span,
      message: `mixing \`${one}\` and \`${two}\` requires parentheses, because their precedence differs between languages`,
      hint: `write \`(${a} ${one} ${b}) ${two} ${c}\` or \`${a} ${one} (${b} ${two} ${c})\``,
    });
  }

  #rejectChain(item: OperatorItem): void {
    const found = `\`${item.symbol}\``;
    const hint =
      item.operator.level === level.relation
        ? `write both comparisons: \`a ${item.symbol} b and b ${item.symbol} c\``
        : "add parentheses to show the grouping";
    this.#reportError({ rule: "operator-chain", span: item.span, message: `${found} cannot be chained`, found, hint });
  }
}

/** The text of `e` for use in a message, or `…` if it is long or spans several lines. */
function shorten(e: Expression): string {
  const text = spanText(e.span);
  return text.length > 30 || text.includes("\n") ? "…" : text;
}

function isRelation(item: InfixPart): boolean {
  return item.kind === "operator" && item.operator.level === level.relation;
}
