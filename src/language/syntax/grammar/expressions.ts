/**
 * Grammar rules for operands: names, numbers, quantifiers, conditionals, matches and aggregates, and their suffixes
 * (`.field`, `[index]`, `(arguments)`, `with`).
 */

import type { IToken, ParserMethod } from "chevrotain";
import { replace } from "../../../base/source/index.ts";
import {
  Colon,
  Comma,
  Dot,
  Exists,
  ForAll,
  Greater,
  Implies,
  In,
  Integer,
  keywords,
  LeftBrace,
  LeftBracket,
  LeftParen,
  Less,
  NameToken,
  RightBrace,
  RightBracket,
  RightParen,
  tokenSpan,
} from "../lexer/tokens.ts";
import type { Comprehension, Expression, Pattern, TypeNode } from "../tree/index.ts";
import { CollectionGrammar } from "./collections.ts";
import { maxChainLength } from "./operators.ts";

/** The built-in types that take arguments. */
const genericTypes = ["Option", "Set", "Seq", "Bag", "Map"];
/** The tokens other than names that type arguments consist of. */
const typeArgumentToken = /^(?:\d+|\.\.|div|mod|[,:+*(){}-])$/;

export abstract class ExpressionGrammar extends CollectionGrammar {
  abstract readonly type: ParserMethod<[], TypeNode>;

  /** A primary with its suffixes. */
  readonly operand = this.RULE("operand", (): Expression => {
    const first = this.LA(1);
    let expression = this.SUBRULE(this.primary);
    let suffixes = 0;
    this.MANY(() => {
      expression = this.SUBRULE(this.suffix, { ARGS: [first, expression] });
      if (++suffixes > maxChainLength) this.abortTooDeep();
    });
    return expression;
  });

  protected readonly suffix = this.RULE(
    "suffix",
    (first: IToken, object: Expression): Expression =>
      this.OR<Expression>([
        {
          ALT: () => {
            this.CONSUME(Dot);
            return this.OR2<Expression>([
              {
                GATE: () => this.sees(1, keywords.on) && this.sees(2, NameToken),
                ALT: () => {
                  this.CONSUME(keywords.on);
                  const field = this.SUBRULE(this.name);
                  return { kind: "field", object, field, on: true, span: this.spanFrom(first) };
                },
              },
              {
                ALT: () => {
                  const field = this.SUBRULE(this.word);
                  return { kind: "field", object, field, on: false, span: this.spanFrom(first) };
                },
              },
              {
                ALT: () => {
                  const field = this.nameOf(this.CONSUME(Integer));
                  return { kind: "field", object, field, on: false, span: this.spanFrom(first) };
                },
              },
            ]);
          },
        },
        {
          ALT: () => {
            this.CONSUME(LeftBracket);
            const index = this.SUBRULE(this.expression);
            this.CONSUME(RightBracket);
            return { kind: "index", object, index, span: this.spanFrom(first) };
          },
        },
        {
          ALT: () => {
            const items = this.SUBRULE(this.callArguments);
            return { kind: "call", callee: object, arguments: items, span: this.spanFrom(first) };
          },
        },
        {
          ALT: () => {
            this.CONSUME(keywords.with);
            const settings = this.SUBRULE(this.settings);
            return { kind: "with", object, settings, span: this.spanFrom(first) };
          },
        },
      ]),
  );

  protected readonly primary = this.RULE("primary", (): Expression => {
    const first = this.LA(1);
    const constant = (value: boolean): Expression => ({ kind: "boolean", value, span: this.spanFrom(first) });
    return this.OR<Expression>({
      ERR_MSG: "an expression",
      DEF: [
        {
          ALT: () => {
            const token = this.CONSUME(Integer);
            return { kind: "integer", value: Number(token.image), span: this.spanFrom(first) };
          },
        },
        { ALT: () => this.CONSUME(keywords.True) && constant(true) },
        { ALT: () => this.CONSUME(keywords.False) && constant(false) },
        { ALT: () => this.SUBRULE(this.quantifier) },
        { ALT: () => this.SUBRULE(this.conditional) },
        { ALT: () => this.SUBRULE(this.matchExpression) },
        { ALT: () => this.SUBRULE(this.sent) },
        {
          GATE: () =>
            this.sees(2, LeftParen) && this.sees(3, NameToken) && this.sees(4, LeftBrace, keywords.from, keywords.to),
          ALT: () => this.SUBRULE(this.inFlight),
        },
        {
          GATE: () => this.sees(2, LeftParen),
          ALT: () => this.SUBRULE(this.aggregate),
        },
        {
          GATE: () => this.sees(2, NameToken) && this.sees(3, In),
          ALT: () => this.SUBRULE(this.choose),
        },
        { ALT: () => this.SUBRULE(this.parenthesised) },
        { ALT: () => this.SUBRULE(this.bracketed) },
        { ALT: () => this.SUBRULE(this.braced) },
        {
          ALT: () => {
            if (!this.RECORDING_PHASE && this.#seesGenericType())
              return { kind: "typeValues", type: this.SUBRULE(this.type), span: this.spanFrom(first) };
            const name = this.CONSUME(NameToken).image;
            return { kind: "name", name, span: this.spanFrom(first) };
          },
        },
      ],
    });
  });

  /** Whether the next tokens are a type such as `Set<T>`, as opposed to a comparison with a variable named `Set`. */
  #seesGenericType(): boolean {
    if (!this.sees(2, Less) || !genericTypes.includes(this.LA(1).image)) return false;
    for (let [at, depth] = [3, 1]; ; at++) {
      if (this.sees(at, Less)) depth++;
      else if (this.sees(at, Greater)) depth--;
      else if (!this.sees(at, NameToken) && !typeArgumentToken.test(this.LA(at).image)) return false;
      if (depth === 0) return !this.sees(at + 1, Integer);
      // Two operands in a row belong to different statements or declarations.
      if (this.sees(at, NameToken, Integer) && this.sees(at + 1, NameToken)) return false;
    }
  }

  protected readonly quantifier = this.RULE("quantifier", (): Expression => {
    const first = this.LA(1);
    const quantifier = this.OR([
      { ALT: () => this.CONSUME(ForAll) && ("forall" as const) },
      { ALT: () => this.CONSUME(Exists) && ("exists" as const) },
    ]);
    const binders = this.SUBRULE(this.binders);
    this.CONSUME(Colon);
    const body = this.SUBRULE(this.expression, { ARGS: [true] });
    return { kind: "quantifier", quantifier, symbol: first.image, binders, body, span: this.spanFrom(first) };
  });

  protected readonly conditional = this.RULE("conditional", (): Expression => {
    const first = this.CONSUME(keywords.if);
    const condition = this.SUBRULE(this.expression);
    this.CONSUME(keywords.then);
    const then = this.SUBRULE2(this.expression);
    this.CONSUME(keywords.else);
    const otherwise = this.SUBRULE3(this.expression, { ARGS: [true] });
    return { kind: "if", condition, then, otherwise, span: this.spanFrom(first) };
  });

  protected readonly matchExpression = this.RULE("matchExpression", (): Expression => {
    const arms: { pattern: Pattern; value: Expression }[] = [];
    const first = this.CONSUME(keywords.match);
    const subject = this.SUBRULE(this.expression);
    this.CONSUME(LeftBrace);
    this.AT_LEAST_ONE_SEP({
      SEP: Comma,
      DEF: () => {
        const pattern = this.SUBRULE(this.pattern);
        this.SUBRULE(this.armColon);
        arms.push({ pattern, value: this.SUBRULE2(this.expression) });
      },
    });
    this.CONSUME(RightBrace);
    return { kind: "match", subject, arms, span: this.spanFrom(first) };
  });

  /** The `:` of a match arm. An arrow is reported as an error and then treated as `:`. */
  protected readonly armColon = this.RULE("armColon", () => {
    const first = this.LA(1);
    this.OR({
      ERR_MSG: "`:`",
      DEF: [
        { ALT: () => this.CONSUME(Colon) },
        {
          ALT: () => {
            this.CONSUME(Implies);
            this.reportError({
              rule: "match-arrow",
              span: tokenSpan(this.source, first),
              message: `a \`match\` arm uses \`:\`; \`${first.image}\` means implication`,
              expected: "`:`",
              found: `\`${first.image}\``,
              fix: replace(tokenSpan(this.source, first), ":"),
            });
          },
        },
      ],
    });
  });

  /** `[from p] [to q]`. */
  protected readonly ends = this.RULE("ends", (): { readonly from?: Expression; readonly to?: Expression } => {
    let from: Expression | undefined;
    let to: Expression | undefined;
    this.OPTION(() => {
      this.CONSUME(keywords.from);
      from = this.SUBRULE(this.expression);
    });
    this.OPTION2(() => {
      this.CONSUME(keywords.to);
      to = this.SUBRULE2(this.expression);
    });
    return { from, to };
  });

  protected readonly sent = this.RULE("sentExpression", (): Expression => {
    const first = this.CONSUME(keywords.sent);
    this.CONSUME(LeftParen);
    const message = this.SUBRULE(this.messageValue);
    const { from, to } = this.SUBRULE(this.ends);
    this.CONSUME(RightParen);
    return { kind: "sent", message, from, to, span: this.spanFrom(first) };
  });

  protected readonly inFlight = this.RULE("inFlightExpression", (): Expression => {
    const first = this.CONSUME(keywords.inFlight);
    this.CONSUME(LeftParen);
    const message = this.SUBRULE(this.messageValue);
    const { from, to } = this.SUBRULE(this.ends);
    this.CONSUME(RightParen);
    return { kind: "sent", inFlight: true, message, from, to, span: this.spanFrom(first) };
  });

  protected readonly aggregate = this.RULE("aggregate", (): Expression => {
    const first = this.LA(1);
    const operator = this.OR([
      { ALT: () => this.CONSUME(keywords.count) && ("count" as const) },
      { ALT: () => this.CONSUME(keywords.sum) && ("sum" as const) },
    ]);
    let value: Expression | undefined;
    let comprehension: Comprehension | undefined;
    this.CONSUME(LeftParen);
    this.OR2([
      {
        GATE: () => this.sees(2, In, Comma),
        ALT: () => {
          const binders = this.SUBRULE(this.binders);
          comprehension = { binders, where: this.SUBRULE(this.where) };
        },
      },
      {
        ALT: () => {
          value = this.SUBRULE(this.expression);
          this.OPTION(() => {
            comprehension = this.SUBRULE(this.comprehension);
          });
        },
      },
    ]);
    this.CONSUME(RightParen);
    return { kind: "aggregate", operator, value, comprehension, span: this.spanFrom(first) };
  });

  protected readonly choose = this.RULE("choose", (): Expression => {
    const first = this.CONSUME(keywords.choose);
    const binder = this.SUBRULE(this.binder, { ARGS: [true] });
    const where = this.SUBRULE(this.where, { ARGS: [true] });
    return { kind: "choose", binder, where, span: this.spanFrom(first) };
  });
}
