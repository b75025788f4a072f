/**
 * The grammar of operators: an expression is read as one flat line of operands and operators, which `arrange.ts` turns into
 * a tree by precedence. What an operand is stands in `expressions.ts`.
 */
import type { IToken, ParserMethod } from "chevrotain";
import { compareColumns } from "../lexer/columns.ts";
import { operatorSpelt } from "../lexer/operators.ts";
import { InfixOperator, ListSign, PrefixOperator, RangeOperator, RelationTest, tokenSpan } from "../lexer/tokens.ts";
import type { Expression } from "../tree/index.ts";
import { Arrangement, type InfixPart } from "./arrange.ts";
import type { OpenList } from "./cursor.ts";
import { LegacyCursor } from "./legacy.ts";
import { LegacyArrangement } from "./legacy-arrange.ts";

/** More operands than a person writes in one expression; the tree is as deep as they are many. */
export const longestChain = 500;

export abstract class OperatorGrammar extends LegacyCursor {
  protected abstract readonly operand: ParserMethod<[], Expression>;
  /** Where the expression at hand starts, as a reader sees it. */
  private head = 0;

  /**
   * Any expression. One that is the open end of another (a quantifier's body, what follows `else`) says so: a line below
   * may seem to continue the whole of it.
   */
  readonly expression = this.RULE(
    "expression",
    (isEnd?: boolean): Expression => this.withLegacyLayout(() => this.operandsAndOperators(isEnd)),
  );

  private operandsAndOperators(isEnd?: boolean): Expression {
    const items: InfixPart[] = [];
    const around = this.head;
    if (!isEnd) this.head = this.LA(1).startOffset;
    return this.nested(() => {
      this.SUBRULE(this.operandWithPrefixes, { ARGS: [items] });
      this.MANY({
        // What begins a line in the column of a list, or left of it, is no part of the item above.
        GATE: () => this.isRightOfList(),
        DEF: () =>
          this.OR([
            {
              ALT: () => {
                this.checkLine(items);
                this.noteOperator(items, this.CONSUME(InfixOperator));
                this.SUBRULE2(this.operandWithPrefixes, { ARGS: [items] });
              },
            },
            {
              ALT: () => {
                this.checkLine(items);
                const test = this.CONSUME(RelationTest).image === "is" ? "is" : "at";
                items.push({ kind: "test", test, name: this.SUBRULE(this.name) });
              },
            },
          ]),
      });
      const expression = this.arrange(items);
      this.head = around;
      return expression;
    });
  }

  /** An expression of arithmetic and `..` only: a binder's domain, a bound of a type. */
  readonly range = this.RULE("range", (isEnd?: boolean): Expression => {
    const items: InfixPart[] = [];
    const around = this.head;
    if (!isEnd) this.head = this.LA(1).startOffset;
    return this.nested(() => {
      this.SUBRULE(this.operandWithPrefixes, { ARGS: [items] });
      this.MANY(() => {
        this.noteOperator(items, this.CONSUME(RangeOperator));
        this.SUBRULE2(this.operandWithPrefixes, { ARGS: [items] });
      });
      const expression = this.arrange(items);
      this.head = around;
      return expression;
    });
  });

  protected readonly operandWithPrefixes = this.RULE("operandWithPrefixes", (items: InfixPart[]) => {
    while (this.ignoresLayout && this.sees(1, ListSign)) {
      this.noteOperator(items, this.LA(1));
      this.SKIP_TOKEN();
    }
    this.MANY(() => this.noteOperator(items, this.CONSUME(PrefixOperator)));
    const operand = this.OR<Expression>({
      ERR_MSG: "an expression",
      DEF: [
        { GATE: () => !this.ignoresLayout && this.isRightOfList(), ALT: () => this.SUBRULE(this.bullets) },
        { ALT: () => this.SUBRULE(this.operand) },
      ],
    });
    this.ACTION(() => items.push({ kind: "operand", operand }));
  });

  /** `∧ a`, and below it `∧ b`: the items of a list stand in one column, and each is read as if in parentheses. */
  private readonly bullets = this.RULE("bullets", (): Expression => {
    const items: Expression[] = [];
    const sign = this.LA(1);
    const around = this.list;
    const operator = operatorSpelt(sign.image)?.name === "or" ? "or" : "and";
    const list: OpenList = {
      operator,
      sign,
      column: this.columns.at(this.RECORDING_PHASE ? 0 : sign.startOffset),
      depth: this.depthHere(),
    };
    // Behind brackets that close further left a line can start there too.
    const isNested = around?.depth === list.depth;
    if (isNested && (compareColumns(list.column, around.column) ?? 1) <= 0) this.rejectLeft(around);
    this.AT_LEAST_ONE({
      GATE: () => items.length === 0 || (this.nextOperator() === operator && this.besideList(list) === 0),
      DEF: () => {
        this.CONSUME(ListSign);
        this.list = list;
        items.push(this.SUBRULE(this.expression));
        this.list = around;
        if (items.length > longestChain) this.giveUp();
      },
    });
    return { kind: "junction", operator, symbol: sign.image, leading: true, items, span: this.spanFrom(sign) };
  });

  private nextOperator(): string | undefined {
    return operatorSpelt(this.LA(1).image)?.name;
  }

  protected isRightOfList(): boolean {
    return (this.besideList(this.list) ?? 1) > 0;
  }

  /** Reports an operator that begins a line and does not continue what it seems to. */
  private checkLine(items: readonly InfixPart[]): void {
    if (this.RECORDING_PHASE) return;
    const operator = this.nextOperator();
    const found = `\`${this.LA(1).image}\``;
    const before = items.at(-1);
    const above = before?.kind === "operand" && before.operand.kind === "junction" ? before.operand : undefined;
    if (above?.leading) {
      const column = (offset: number) => this.columns.at(offset).characters + 1;
      const here = column(this.LA(1).startOffset);
      this.complain({
        rule: "misleading-layout",
        span: tokenSpan(this.source, this.LA(1)),
        ...(operator === above.operator
          ? {
              message: `this ${found} stands in column ${here}, the list's in column ${column(above.span.start)}`,
              hint: "put them below each other",
            }
          : {
              message: `${found} follows the list above`,
              hint: `put the list in parentheses, or move ${found} right, into its last item`,
            }),
      });
    } else if (this.list && operator === this.list.operator && this.besideList(this.list) === 1) {
      this.complain({
        rule: "misleading-layout",
        span: tokenSpan(this.source, this.LA(1)),
        message: `this ${found} is not in the column of its list`,
        hint: "put them below each other; what belongs to the item above needs parentheses or a list of its own",
      });
    }
  }

  private noteOperator(items: InfixPart[], token: IToken): void {
    this.ACTION(() => {
      const operator = operatorSpelt(token.image);
      if (!operator) return;
      const span = tokenSpan(this.source, token);
      items.push({ kind: "operator", operator, symbol: token.image, span });
      if (items.length > longestChain) this.giveUp();
    });
  }

  private arrange(items: readonly InfixPart[]): Expression {
    const Rules = this.ignoresLayout ? LegacyArrangement : Arrangement;
    return this.ACTION(() => new Rules(items, this.head, this.columns, (mistake) => this.complain(mistake)).whole());
  }
}
