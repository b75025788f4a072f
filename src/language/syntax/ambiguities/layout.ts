/**
 * Finds where the lines of a valid expression suggest another grouping than the parsed one. Each error shows both
 * groupings. The printer never produces such a layout.
 */
import { type Diagnostic, type Source, type Span, spanText } from "../../../base/source/index.ts";
import { Columns, startsLine } from "../lexer/columns.ts";
import { level, operatorForSpelling } from "../lexer/operators.ts";
import type { Expression, Unit } from "../tree/index.ts";
import { childrenOf } from "../tree/walk.ts";
import { usesBoundName } from "./bound-uses.ts";
import { excerpt, type Grouping, grouped } from "./excerpt.ts";

/** A construct whose last part, `body`, has no closing token. */
interface OpenConstruct {
  readonly node: Expression;
  readonly keyword: string;
  readonly body: Expression;
  /** The start of the expression that has the construct as an operand, or else of the construct. */
  readonly outerStart: number;
}

/** A line break between two operands, before or after their operator. */
interface LineBreak {
  readonly operator: Span;
  readonly symbol: string;
  /** The offset of the first token of the new line. */
  readonly start: number;
  readonly before: Expression;
  readonly after: Expression;
}

/** Matches the start of a line that ends in a bullet. */
const endsInBullet = /(?:^|[:=(]|\b(?:when|require|expect))\s*(?:∧|∨|and|or)\s*$/;

const isConnective = (symbol: string): boolean => operatorForSpelling(symbol)?.level === level.connective;

/** The operands of an infix operator. A bulleted list has none, because its layout is its grouping. */
function operandsOf(node: Expression): readonly Expression[] {
  if (node.kind === "binary") return [node.left, node.right];
  return node.kind === "junction" && !node.leading ? node.items : [];
}

/** The symbol of `node`, if it is an infix operator that binds less tightly than `and`. */
function looseSymbol(node: Expression): string | undefined {
  if (node.kind === "binary") return isConnective(node.symbol) ? node.symbol : undefined;
  return node.kind === "junction" && node.operator === "or" && !node.leading ? node.symbol : undefined;
}

/** The keyword of `node`, if its part `child` extends to the right over a following `and`. */
function openingKeyword(node: Expression, child: Expression): string | undefined {
  if (node.kind === "quantifier" && child === node.body) return node.symbol;
  if (node.kind === "letIn" && child === node.body) return "let";
  if (node.kind === "if" && child === node.otherwise) return "else";
  if (node.kind === "choose" && child === node.where) return "choose";
  return child === operandsOf(node)[0] ? undefined : looseSymbol(node);
}

class LayoutChecker {
  /** At most one error for each construct. */
  readonly errors = new Map<Expression, Diagnostic>();
  readonly #source: Source;
  readonly #columns: Columns;

  constructor(source: Source) {
    this.#source = source;
    this.#columns = new Columns(source);
  }

  /** Checks a node of any kind. `open` has the constructs that enclose it without brackets, innermost first. */
  visit(node: Expression, open: readonly OpenConstruct[], outerStart?: number): void {
    for (const lineBreak of this.#lineBreaks(node)) {
      this.#checkLineBelow(node, lineBreak, open);
      this.#checkPrefix(node, lineBreak);
    }
    this.#checkLinesAbove(node);
    const isOperator = node.kind === "unary" || operandsOf(node).length > 0;
    for (const child of childrenOf(node) as readonly Expression[]) {
      const keyword = openingKeyword(node, child);
      if (keyword === undefined && !isOperator) this.visit(child, []);
      else {
        const start = outerStart ?? node.span.start;
        this.visit(child, keyword ? [{ node, keyword, body: child, outerStart: start }, ...open] : open, start);
      }
    }
  }

  #lineBreaks(node: Expression): readonly LineBreak[] {
    const source = this.#source;
    return operandsOf(node).flatMap((after, at, operands) => {
      const before = operands[at - 1];
      if (!before || !source.text.slice(before.span.end, after.span.start).includes("\n")) return [];
      const operator = this.#operatorBetween(before, after);
      const [symbol, offset] = [spanText(operator), operator.start];
      // A line that ends in `=>` or `=` is plainly unfinished, but one that ends in `and` or `+` may be a whole term.
      const joinsTerms = node.kind === "junction" || operatorForSpelling(symbol)?.level === level.sum;
      const starts = joinsTerms ? [offset, after.span.start] : [offset];
      const start = starts.find((one) => startsLine(source, one));
      return start === undefined ? [] : [{ operator, symbol, start, before, after }];
    });
  }

  #operatorBetween(before: Expression, after: Expression): Span {
    const between = this.#source.text.slice(before.span.end, after.span.start);
    const found = /\S+/.exec(between.replace(/\/\/.*/g, (comment) => " ".repeat(comment.length)))!;
    const start = before.span.end + found.index;
    return { source: this.#source, start, end: start + found[0].length };
  }

  #column(offset: number): number {
    return this.#columns.at(offset).displayWidth;
  }

  #textBefore(offset: number): string {
    const { text } = this.#source;
    return text.slice(text.lastIndexOf("\n", offset) + 1, offset);
  }

  /** Whether a body that is normally indented starts the next line without indentation, so nothing shows its end. */
  #isFlat({ node, body }: OpenConstruct): boolean {
    const [head, start] = [node.span.start, body.span.start];
    if (node.kind === "letIn" || node.kind === "junction") return false;
    const isOnNextLine = /^[^\n]*\n\s*$/.test(this.#source.text.slice(head, start));
    return isOnNextLine && startsLine(this.#source, head) && this.#column(start) === this.#column(head);
  }

  /** Whether a new line is aligned with `offset`, or indented no further than its line. A bullet is indentation. */
  #isLevelWith({ start, operator }: LineBreak, offset: number): boolean {
    const column = this.#column(start);
    const before = this.#textBefore(offset).trimStart();
    if (start === operator.start && endsInBullet.test(before)) return column <= this.#column(offset);
    return column === this.#column(offset) || column <= this.#column(offset - before.length);
  }

  /** Reports a line that is part of a construct above it, but is not indented as such. */
  #checkLineBelow(node: Expression, lineBreak: LineBreak, open: readonly OpenConstruct[]): void {
    const { operator, symbol, start } = lineBreak;
    const isLogical = node.kind === "junction" || isConnective(symbol);
    const column = this.#column(start);
    let outermost: OpenConstruct | undefined;
    for (const construct of open) {
      const [head, body] = [construct.node.span.start, construct.body.span.start];
      if (!isLogical && construct.node.kind !== "if") break;
      if (column > this.#column(head)) break;
      if (column >= this.#column(body) && !this.#isFlat(construct)) break;
      // Any indentation continues a line that was merely wrapped, unless a quantifier's variable shows where it ends.
      const isQuantified = construct.node.kind === "quantifier" && usesBoundName(construct.node, body);
      const isWrapped = !startsLine(this.#source, body) && start !== operator.start && !isQuantified;
      if (isWrapped && !this.#isLevelWith(lineBreak, head) && !this.#isLevelWith(lineBreak, construct.outerStart))
        break;
      if (usesBoundName(construct.node, start)) break;
      outermost = construct;
    }
    if (!outermost) return;
    const { node: owner, keyword, body } = outermost;
    const whole = { ...owner.span, end: body.span.end };
    this.#report(owner, operator, {
      problem: `the \`${keyword}\` extends over this \`${symbol}\``,
      parsed: grouped(whole, body.span.start, whole.end),
      suggested: grouped(whole, whole.start, lineBreak.before.span.end),
      confirmation: this.#isFlat(outermost)
        ? `indent the lines below the \`${keyword}\``
        : `indent the line as far as \`${excerpt(this.#source, body.span.start, lineBreak.before.span.end)}\``,
    });
  }

  /** Reports `a` with `and b => c` below it, where the `=>` appears to belong to one line. */
  #checkLinesAbove(node: Expression): void {
    const symbol = looseSymbol(node);
    const [left, right] = operandsOf(node);
    if (!symbol || left?.kind !== "junction" || !right) return;
    const lineBreak = this.#lineBreaks(left).at(-1);
    if (!lineBreak) return;
    // A line that starts with its operator looks like an item of a list, however it is indented and continued.
    const isItem = lineBreak.start === lineBreak.operator.start;
    const isOnOneLine = (end: number): boolean => !this.#source.text.slice(lineBreak.start, end).includes("\n");
    const isMisleading = isItem
      ? isOnOneLine(node.kind === "binary" ? this.#operatorBetween(left, right).start : right.span.start)
      : isOnOneLine(right.span.start) && this.#isLevelWith(lineBreak, left.span.start);
    if (!isMisleading) return;
    const end = this.#lineBreaks(right)[0]?.before.span.end ?? node.span.end;
    this.#report(node, lineBreak.operator, {
      problem: `the following \`${symbol}\` applies to both sides of this \`${lineBreak.symbol}\``,
      parsed: grouped(node.span, left.span.start, left.span.end),
      suggested: grouped(node.span, lineBreak.after.span.start, end),
      confirmation: `start a new line at \`${symbol}\``,
    });
  }

  /** Reports a line that is indented below `not`, `always` or `eventually`, but is not part of its operand. */
  #checkPrefix(node: Expression, { operator, symbol, start, before, after }: LineBreak): void {
    let prefix = before;
    while (prefix.kind === "unary" && !startsLine(this.#source, prefix.operand.span.start)) prefix = prefix.operand;
    if (prefix.kind !== "unary") return;
    const operand = prefix.operand.span.start;
    if (this.#column(start) < this.#column(operand) || this.#column(start) === this.#column(node.span.start)) return;
    const whole = { ...before.span, end: after.span.end };
    this.#report(before, operator, {
      problem: `the \`${prefix.symbol}\` ends before this \`${symbol}\``,
      parsed: grouped(whole, whole.start, before.span.end),
      suggested: grouped(whole, operand, whole.end),
      confirmation: "indent the line less",
    });
  }

  #report(
    owner: Expression,
    span: Span,
    texts: Record<"problem" | "confirmation", string> & Record<"parsed" | "suggested", Grouping>,
  ): void {
    if (this.errors.has(owner)) return;
    this.errors.set(owner, {
      rule: "misleading-layout",
      span,
      message: `${texts.problem}, so the expression means \`${texts.parsed.text}\``,
      hint: `the layout suggests \`${texts.suggested.text}\`. Write the parentheses that you mean or, to keep the meaning, ${texts.confirmation}`,
      fix: texts.suggested.fix,
      otherFix: texts.parsed.fix,
    });
  }
}

/** The errors for `units`, which must have no syntax errors. */
export function misleadingLayouts(source: Source, units: readonly Unit[]): readonly Diagnostic[] {
  const checker = new LayoutChecker(source);
  for (const node of childrenOf(units)) checker.visit(node as Expression, []);
  return [...checker.errors.values()];
}
