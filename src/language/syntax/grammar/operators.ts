/**
 * Grammar rules for operators. An expression is parsed as a flat list of operands and operators, which `precedence.ts`
 * turns into a tree. Operands are defined in `expressions.ts`.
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

/** The maximum length of an operator chain. It limits the depth of the resulting tree. */
export const longestChain = 500;

export abstract class OperatorGrammar extends LegacyCursor {
  protected abstract readonly operand: ParserMethod<[], Expression>;
  /** The offset where the current expression visually starts. */
  #head = 0;

  /**
   * Any expression. `isTail` marks the open-ended tail of an enclosing expression (a quantifier's body, an `else`
   * branch), because a following line may appear to continue the whole enclosing expression.
   */
  readonly expression = this.RULE(
    "expression",
    (isEnd?: boolean): Expression => this.withLegacyLayout(() => this.#operandsAndOperators(isEnd)),
  );

  #operandsAndOperators(isEnd?: boolean): Expression {
    const items: InfixPart[] = [];
    const around = this.#head;
    if (!isEnd) this.#head = this.LA(1).startOffset;
    return this.nested(() => {
      this.SUBRULE(this.operandWithPrefixes, { ARGS: [items] });
      this.MANY({
        // A line that starts at or to the left of the bullet's column ends the current item.
        GATE: () => this.isRightOfList(),
        DEF: () =>
          this.OR([
            {
              ALT: () => {
                this.#checkLine(items);
                this.#noteOperator(items, this.CONSUME(InfixOperator));
                this.SUBRULE2(this.operandWithPrefixes, { ARGS: [items] });
              },
            },
            {
              ALT: () => {
                this.#checkLine(items);
                const test = this.CONSUME(RelationTest).image === "is" ? "is" : "at";
                items.push({ kind: "test", test, name: this.SUBRULE(this.name) });
              },
            },
          ]),
      });
      const expression = this.#arrange(items);
      this.#head = around;
      return expression;
    });
  }

  /** An expression with only arithmetic and `..`, such as a binder's domain or a bound of a type. */
  readonly range = this.RULE("range", (isEnd?: boolean): Expression => {
    const items: InfixPart[] = [];
    const around = this.#head;
    if (!isEnd) this.#head = this.LA(1).startOffset;
    return this.nested(() => {
      this.SUBRULE(this.operandWithPrefixes, { ARGS: [items] });
      this.MANY(() => {
        this.#noteOperator(items, this.CONSUME(RangeOperator));
        this.SUBRULE2(this.operandWithPrefixes, { ARGS: [items] });
      });
      const expression = this.#arrange(items);
      this.#head = around;
      return expression;
    });
  });

  protected readonly operandWithPrefixes = this.RULE("operandWithPrefixes", (items: InfixPart[]) => {
    while (this.ignoresLayout && this.sees(1, ListSign)) {
      this.#noteOperator(items, this.LA(1));
      this.SKIP_TOKEN();
    }
    this.MANY(() => this.#noteOperator(items, this.CONSUME(PrefixOperator)));
    const operand = this.OR<Expression>({
      ERR_MSG: "an expression",
      DEF: [
        { GATE: () => !this.ignoresLayout && this.isRightOfList(), ALT: () => this.SUBRULE(this.#bullets) },
        { ALT: () => this.SUBRULE(this.operand) },
      ],
    });
    this.ACTION(() => items.push({ kind: "operand", operand }));
  });

  /** A bulleted list: `∧ a` with `∧ b` aligned below it. Each item is parsed as if in parentheses. */
  readonly #bullets = this.RULE("bullets", (): Expression => {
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
    // A nested bullet can be too far left without starting a line, if it follows an outdented closing bracket.
    const isNested = around?.depth === list.depth;
    if (isNested && (compareColumns(list.column, around.column) ?? 1) <= 0) this.rejectLeft(around);
    this.AT_LEAST_ONE({
      GATE: () => items.length === 0 || (this.#nextOperator() === operator && this.besideList(list) === 0),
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

  #nextOperator(): string | undefined {
    return operatorSpelt(this.LA(1).image)?.name;
  }

  protected isRightOfList(): boolean {
    return (this.besideList(this.list) ?? 1) > 0;
  }

  /** Reports an operator at the start of a line whose position suggests the wrong left operand. */
  #checkLine(items: readonly InfixPart[]): void {
    if (this.RECORDING_PHASE) return;
    const operator = this.#nextOperator();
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
              message: `this ${found} is in column ${here}, but the bullets of the list are in column ${column(above.span.start)}`,
              hint: "align the bullets",
            }
          : {
              message: `${found} cannot directly follow a bulleted list`,
              hint: `put the list in parentheses, or indent ${found} so that it is part of the last item`,
            }),
      });
    } else if (this.list && operator === this.list.operator && this.besideList(this.list) === 1) {
      this.complain({
        rule: "misleading-layout",
        span: tokenSpan(this.source, this.LA(1)),
        message: `this ${found} is not aligned with the bullets of its list`,
        hint: "align it with the other bullets; to continue the item above, use parentheses or a nested list",
      });
    }
  }

  #noteOperator(items: InfixPart[], token: IToken): void {
    this.ACTION(() => {
      const operator = operatorSpelt(token.image);
      if (!operator) return;
      const span = tokenSpan(this.source, token);
      items.push({ kind: "operator", operator, symbol: token.image, span });
      if (items.length > longestChain) this.giveUp();
    });
  }

  #arrange(items: readonly InfixPart[]): Expression {
    const Rules = this.ignoresLayout ? LegacyArrangement : Arrangement;
    return this.ACTION(() => new Rules(items, this.#head, this.columns, (mistake) => this.complain(mistake)).whole());
  }
}
