/**
 * Grammar rules for operands: names, numbers, quantifiers, conditionals, matches and aggregates, and their suffixes
 * (`.field`, `[index]`, `(arguments)`, `with`).
 */

import type { IToken, ParserMethod } from "chevrotain";
import { replace } from "../../../base/source/index.ts";
import { maxChainLength } from "../lexer/limits.ts";
import {
  Assign,
  Colon,
  Comma,
  Dot,
  Equal,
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
  Range,
  RightBrace,
  RightBracket,
  RightParen,
  tokenSpan,
} from "../lexer/tokens.ts";
import type { Comprehension, Expression, LocalDefinition, Pattern, TypeNode } from "../tree/index.ts";
import { CollectionGrammar } from "./collections.ts";

/** The built-in types that take arguments. */
const genericTypes = ["Option", "Set", "Seq", "Bag", "Map"];
/** The tokens other than names that type arguments consist of. */
const typeArgumentToken = /^(?:\d+|\.\.?|div|mod|[,:+*(){}-])$/;
/** The rules that appear to start with any name, with the names that their gates accept. */
export const leadingNames = { extreme: ["min", "max"], copiesExpression: ["copies"] };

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
                  const field = this.SUBRULE(this.qualifiedName);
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
            const inside = this.OR3<
              { kind: "index"; index: Expression } | { kind: "openSlice"; low?: Expression; high?: Expression }
            >({
              ERR_MSG: "an expression",
              DEF: [
                {
                  ALT: () => {
                    const index = this.SUBRULE(this.expression);
                    const isOpen = this.OPTION(() => this.CONSUME(Range));
                    return isOpen ? { kind: "openSlice", low: index } : { kind: "index", index };
                  },
                },
                { ALT: () => this.CONSUME2(Range) && { kind: "openSlice", high: this.SUBRULE2(this.expression) } },
              ],
            });
            this.CONSUME(RightBracket);
            return { ...inside, object, span: this.spanFrom(first) };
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
        { GATE: () => this.#seesMessagePattern(), ALT: () => this.SUBRULE(this.inFlight) },
        {
          GATE: () => leadingNames.copiesExpression.includes(first.image) && this.#seesMessagePattern(),
          ALT: () => this.SUBRULE(this.#copies),
        },
        { ALT: () => this.SUBRULE(this.#letExpression) },
        { GATE: () => this.#seesGenerator("fold"), ALT: () => this.SUBRULE(this.#fold) },
        { GATE: () => this.#seesGenerator(...leadingNames.extreme), ALT: () => this.SUBRULE(this.#extreme) },
        {
          GATE: () => this.#seesGenerator("count", "sum") || (this.sees(2, LeftParen) && this.seesBinders(3)),
          ALT: () => this.SUBRULE(this.aggregate),
        },
        {
          GATE: () => (this.sees(2, NameToken) ? this.sees(3, In) : this.#seesChosenTuple()),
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

  /** Whether the next tokens are `name(M …)` with more than a bare message name, which would be a call. */
  #seesMessagePattern(): boolean {
    return (
      this.sees(2, LeftParen) &&
      this.sees(3, NameToken) &&
      this.sees(this.distanceAfterName(3), LeftBrace, keywords.from, keywords.to, keywords.before)
    );
  }

  /** Whether the next tokens are `name(… for …)` with one of these names. Without `for`, they are a call. */
  #seesGenerator(...names: readonly string[]): boolean {
    return names.includes(this.LA(1).image) && this.sees(2, LeftParen) && this.seesInBrackets(2, keywords.for);
  }

  /** Whether the next tokens are `choose (a, b) in`. In a file that defines `choose`, that is a membership test. */
  #seesChosenTuple(): boolean {
    return (
      this.sees(1, keywords.choose) &&
      this.seesBinders(2) &&
      !this.input.some(({ image }, at, all) => image === "define" && all[at + 1]?.image === "choose")
    );
  }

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
    const condition = this.withWordIn("operator", () => this.SUBRULE(this.expression));
    this.CONSUME(keywords.then);
    const then = this.withWordIn("operator", () => this.SUBRULE2(this.expression));
    this.CONSUME(keywords.else);
    const otherwise = this.SUBRULE3(this.expression, { ARGS: [true] });
    return { kind: "if", condition, then, otherwise, span: this.spanFrom(first) };
  });

  protected readonly matchExpression = this.RULE("matchExpression", (): Expression => {
    const arms: { pattern: Pattern; value: Expression }[] = [];
    const first = this.CONSUME(keywords.match);
    const subject = this.withWordIn("operator", () => this.SUBRULE(this.expression));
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

  /** `(M { … } [from p] [to q] [before N { … }])`. Lowering reports a `before` that is not in `inFlight`. */
  readonly #messagePattern = this.RULE("messagePattern", () => {
    this.CONSUME(LeftParen);
    const message = this.SUBRULE(this.messageValue);
    const { from, to } = this.SUBRULE(this.ends);
    const before = this.OPTION(() => {
      this.CONSUME(keywords.before);
      const later = this.SUBRULE2(this.messageValue);
      if (!this.RECORDING_PHASE && this.sees(1, keywords.from, keywords.to)) {
        this.reportError({
          rule: "message-order",
          span: tokenSpan(this.source, this.LA(1)),
          message: "both messages are in the same channel, so `from` and `to` go in front of `before`",
          expected: "inFlight(A from p to q before B)",
        });
        this.SUBRULE2(this.ends);
      }
      return later;
    });
    this.CONSUME(RightParen);
    return { message, from, to, ...(before && { before }) };
  });

  protected readonly sent = this.RULE("sentExpression", (): Expression => {
    const first = this.CONSUME(keywords.sent);
    return { kind: "sent", ...this.SUBRULE(this.#messagePattern), span: this.spanFrom(first) };
  });

  protected readonly inFlight = this.RULE("inFlightExpression", (): Expression => {
    const first = this.CONSUME(keywords.inFlight);
    return { kind: "sent", inFlight: true, ...this.SUBRULE(this.#messagePattern), span: this.spanFrom(first) };
  });

  readonly #copies = this.RULE("copiesExpression", (): Expression => {
    const first = this.CONSUME(NameToken);
    const pattern = this.SUBRULE(this.#messagePattern);
    return { kind: "sent", inFlight: true, copies: true, ...pattern, span: this.spanFrom(first) };
  });

  protected readonly aggregate = this.RULE("aggregate", (): Expression => {
    const first = this.LA(1);
    const operator = this.OR([
      { ALT: () => this.CONSUME(keywords.count) && ("count" as const) },
      { ALT: () => this.CONSUME(keywords.sum) && ("sum" as const) },
    ]);
    let value: Expression | undefined;
    this.CONSUME(LeftParen);
    const comprehension = this.OR2<Comprehension>({
      ERR_MSG: "an expression",
      DEF: [
        {
          GATE: () => !this.seesInBrackets(0, keywords.for),
          ALT: () => ({ binders: this.SUBRULE(this.binders), where: this.SUBRULE(this.where) }),
        },
        {
          ALT: () => {
            value = this.SUBRULE(this.expression);
            return this.SUBRULE(this.comprehension);
          },
        },
      ],
    });
    this.CONSUME(RightParen);
    return { kind: "aggregate", operator, value, comprehension, span: this.spanFrom(first) };
  });

  readonly #extreme = this.RULE("extreme", (): Expression => {
    const first = this.CONSUME(NameToken);
    this.CONSUME(LeftParen);
    const value = this.SUBRULE(this.expression);
    const comprehension = this.SUBRULE(this.comprehension);
    this.CONSUME(RightParen);
    const operator = first.image === "min" ? "min" : "max";
    return { kind: "aggregate", operator, value, comprehension, span: this.spanFrom(first) };
  });

  readonly #fold = this.RULE("foldExpression", (): Expression => {
    const first = this.CONSUME(keywords.fold);
    this.CONSUME(LeftParen);
    const local = this.SUBRULE(this.localDefinition);
    const comprehension = this.SUBRULE(this.comprehension);
    this.CONSUME(Colon);
    const body = this.SUBRULE(this.expression);
    this.CONSUME(RightParen);
    return { kind: "fold", local, comprehension, body, span: this.spanFrom(first) };
  });

  readonly #letExpression = this.RULE("letExpression", (): Expression => {
    const first = this.CONSUME(keywords.let);
    const local = this.withWordIn("end", () => this.SUBRULE(this.localDefinition));
    this.CONSUME(In);
    const body = this.SUBRULE(this.expression, { ARGS: [true] });
    return { kind: "letIn", local, body, span: this.spanFrom(first) };
  });

  protected readonly localDefinition = this.RULE("localDefinition", (): LocalDefinition => {
    const name = this.SUBRULE(this.name);
    const type = this.OPTION(() => this.CONSUME(Colon) && this.SUBRULE(this.type));
    this.SUBRULE(this.#localEquals);
    return { name, type, value: this.SUBRULE(this.expression) };
  });

  /** The `=` of a local. A `:=` is reported as an error and then treated as `=`. */
  readonly #localEquals = this.RULE("localEquals", () => {
    const first = this.LA(1);
    this.OR({
      ERR_MSG: "`=`",
      DEF: [
        { ALT: () => this.CONSUME(Equal) },
        {
          ALT: () => {
            this.CONSUME(Assign);
            this.reportError({
              rule: "assignment",
              span: tokenSpan(this.source, first),
              message: "a local is initialized with `=`",
              expected: "`=`",
              found: "`:=`",
              hint: "`:=` assigns to an existing variable",
              fix: replace(tokenSpan(this.source, first), "="),
            });
          },
        },
      ],
    });
  });

  protected readonly choose = this.RULE("choose", (): Expression => {
    const first = this.CONSUME(keywords.choose);
    const binder = this.SUBRULE(this.binder, { ARGS: [true] });
    const where = this.SUBRULE(this.where, { ARGS: [true] });
    return { kind: "choose", binder, where, span: this.spanFrom(first) };
  });
}
