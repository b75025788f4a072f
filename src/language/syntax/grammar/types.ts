/**
 * Grammar rules for types. A range such as `N + 1..M` can start like a type name, so the parser looks past the first
 * operand for `..` or an arithmetic operator.
 */
import { EOF, type IToken } from "chevrotain";
import { spanText } from "../../../base/source/index.ts";
import {
  Bar,
  Colon,
  Comma,
  Dot,
  Greater,
  Integer,
  keywords,
  LeftBrace,
  LeftBracket,
  LeftParen,
  Less,
  Minus,
  NameToken,
  RangeOperator,
  RightBrace,
  RightBracket,
  RightParen,
} from "../lexer/tokens.ts";
import type { CaseNode, Expression, Name, TypeArgument, TypedName, TypeNode } from "../tree/index.ts";
import { ExpressionGrammar } from "./expressions.ts";

export class TypeGrammar extends ExpressionGrammar {
  /** The type in a declaration: any plain type, or an inline variant or member type. */
  readonly typeDefinition = this.RULE(
    "typeDefinition",
    (): TypeNode =>
      this.OR<TypeNode>({
        ERR_MSG: "a type",
        DEF: [
          {
            GATE: () => this.sees(2, LeftBrace) || this.sees(2, NameToken),
            ALT: () => this.SUBRULE(this.#symmetricType),
          },
          {
            GATE: () => this.sees(this.distanceAfterName(1), LeftBracket) && !this.#rangeStarts(),
            ALT: () => this.SUBRULE(this.#memberType, { ARGS: [false, this.LA(1)] }),
          },
          { ALT: () => this.SUBRULE(this.#alternatives) },
        ],
      }),
  );

  readonly #symmetricType = this.RULE("symmetricType", (): TypeNode => {
    const first = this.CONSUME(keywords.symmetric);
    return this.OR<TypeNode>([
      {
        ALT: () => {
          this.CONSUME(LeftBrace);
          const members: Name[] = [];
          this.AT_LEAST_ONE_SEP({ SEP: Comma, DEF: () => members.push(this.SUBRULE(this.declaredName)) });
          this.CONSUME(RightBrace);
          return { kind: "symmetricType", members, span: this.spanFrom(first) };
        },
      },
      { ALT: () => this.SUBRULE(this.#memberType, { ARGS: [true, first] }) },
    ]);
  });

  readonly #memberType = this.RULE("memberType", (symmetric: boolean, first: IToken): TypeNode => {
    let ordered = false;
    const prefix = this.SUBRULE(this.declaredName);
    this.CONSUME(LeftBracket);
    const range = this.SUBRULE(this.expression);
    this.CONSUME(RightBracket);
    this.OPTION(() => {
      this.CONSUME(keywords.ordered);
      ordered = true;
    });
    return { kind: "memberType", prefix, range, symmetric, ordered, span: this.spanFrom(first) };
  });

  /** `A | B(x: T)`. A single type with no bar is returned unchanged. */
  readonly #alternatives = this.RULE("alternatives", (): TypeNode => {
    const first = this.LA(1);
    let bars = 0;
    this.OPTION(() => {
      this.CONSUME(Bar);
      bars++;
    });
    const types = [this.SUBRULE(this.#simpleType)];
    this.MANY(() => {
      this.CONSUME2(Bar);
      bars++;
      types.push(this.SUBRULE2(this.#simpleType));
    });
    const [only] = types;
    if (bars === 0 && only) return only;
    return this.ACTION(() => ({
      kind: "variantType",
      cases: types.flatMap((type) => this.#caseOf(type)),
      span: this.spanFrom(first),
    }));
  });

  #caseOf(type: TypeNode): readonly CaseNode[] {
    if (type.kind === "variantType") return type.cases;
    if (type.kind === "namedType" && type.arguments.length === 0) {
      this.checkDeclaredName(type.name);
      return [{ name: type.name, fields: [] }];
    }
    this.reportError({
      rule: "syntax",
      span: type.span,
      message: "each case of a union type needs a name",
      expected: "`Name` or `Name(field: Type)`",
    });
    return [];
  }

  /**
   * A type in a position that does not allow an inline variant, which is anywhere but the top level of a `type` or
   * field declaration.
   */
  override readonly type = this.RULE("type", (): TypeNode => {
    if (!this.RECORDING_PHASE && this.sees(1, Bar)) return this.#inlineVariant(this.LA(1), []);
    const first = this.LA(1);
    const type = this.SUBRULE(this.#simpleType);
    return !this.RECORDING_PHASE && this.sees(1, Bar) ? this.#inlineVariant(first, [type]) : type;
  });

  /** Reports `A | B` nested in another type, and recovers by parsing it as a variant. */
  #inlineVariant(first: IToken, read: readonly TypeNode[]): TypeNode {
    const types = [...read];
    while (this.sees(1, Bar)) {
      this.SKIP_TOKEN();
      types.push(this.SUBRULE(this.#simpleType));
    }
    const span = this.spanFrom(first);
    const text = spanText(span).replace(/\s+/g, " ");
    const cases = types.flatMap((type) => this.#caseOf(type));
    if (cases.length >= types.length)
      this.reportError({
        rule: "syntax",
        span,
        message: "an inline union type is not allowed here",
        hint: `declare \`type Name = ${text.length > 60 ? "…" : text}\`, and write \`Name\` here`,
      });
    return { kind: "variantType", cases, span };
  }

  readonly #simpleType = this.RULE(
    "simpleType",
    (): TypeNode =>
      this.nested(() =>
        this.OR<TypeNode>({
          ERR_MSG: "a type",
          DEF: [
            { GATE: () => this.#rangeStarts(), ALT: () => this.SUBRULE(this.#rangeType) },
            { ALT: () => this.SUBRULE(this.#namedType) },
            { ALT: () => this.SUBRULE(this.#recordType) },
            { ALT: () => this.SUBRULE(this.#tupleType) },
          ],
        }),
      ),
  );

  readonly #rangeType = this.RULE("rangeType", (): TypeNode => {
    const range = this.SUBRULE(this.range);
    return this.ACTION(() => {
      const argument = this.#rangeOrSize(range);
      if (argument.kind === "type") return argument.type;
      this.reportError({
        rule: "syntax",
        span: range.span,
        message: "a number is not a type",
        expected: "`low..high`",
      });
      return { kind: "rangeType", low: range, high: range, span: range.span };
    });
  });

  #rangeOrSize(range: Expression): TypeArgument {
    if (range.kind !== "binary" || range.operator !== "..") return { kind: "size", size: range };
    return { kind: "type", type: { kind: "rangeType", low: range.left, high: range.right, span: range.span } };
  }

  readonly #namedType = this.RULE("namedType", (): TypeNode => {
    const first = this.LA(1);
    const name = this.SUBRULE(this.qualifiedName);
    const items: TypeArgument[] = [];
    let fields: TypedName[] | undefined;
    this.OPTION(() =>
      this.OR([
        {
          ALT: () => {
            this.CONSUME(Less);
            this.AT_LEAST_ONE_SEP({ SEP: Comma, DEF: () => items.push(this.SUBRULE(this.#typeArgument)) });
            this.CONSUME(Greater);
          },
        },
        {
          ALT: () => {
            fields = this.SUBRULE(this.parameters);
            this.ACTION(() => this.checkDeclaredName(name));
          },
        },
      ]),
    );
    const span = this.spanFrom(first);
    return fields
      ? { kind: "variantType", cases: [{ name, fields }], span }
      : { kind: "namedType", name, arguments: items, span };
  });

  readonly #typeArgument = this.RULE(
    "typeArgument",
    (): TypeArgument =>
      this.OR<TypeArgument>({
        ERR_MSG: "a type",
        DEF: [
          {
            GATE: () => this.#rangeStarts(),
            ALT: () => {
              const range = this.SUBRULE(this.range);
              return this.ACTION(() => this.#rangeOrSize(range));
            },
          },
          { ALT: () => ({ kind: "type", type: this.SUBRULE(this.type) }) },
        ],
      }),
  );

  readonly #recordType = this.RULE("recordType", (): TypeNode => {
    const first = this.LA(1);
    const fields = this.SUBRULE(this.fields);
    return { kind: "recordType", fields, span: this.spanFrom(first) };
  });

  readonly #tupleType = this.RULE("tupleType", (): TypeNode => {
    const items: TypeNode[] = [];
    const first = this.CONSUME(LeftParen);
    this.AT_LEAST_ONE_SEP({ SEP: Comma, DEF: () => items.push(this.SUBRULE(this.type)), ERR_MSG: "a type" });
    this.CONSUME(RightParen);
    const [only] = items;
    return items.length === 1 && only ? only : { kind: "tupleType", items, span: this.spanFrom(first) };
  });

  /** `{ name: Type, … }`. */
  protected readonly fields = this.RULE("fields", (): TypedName[] => {
    const fields: TypedName[] = [];
    this.CONSUME(LeftBrace);
    this.MANY_SEP({ SEP: Comma, DEF: () => fields.push(this.SUBRULE(this.#typedWord)) });
    this.CONSUME(RightBrace);
    return fields;
  });

  readonly #typedWord = this.RULE("typedWord", (): TypedName => {
    const ghost = this.OPTION({
      GATE: () => !this.sees(2, Colon),
      DEF: () => ({ span: this.spanFrom(this.CONSUME(keywords.ghost)) }),
    });
    const name = this.SUBRULE(this.word);
    this.CONSUME(Colon);
    return { ...(ghost && { ghost }), name, type: this.SUBRULE(this.type) };
  });

  /** `(name: Type, …)`. */
  readonly parameters = this.RULE("parameters", (): TypedName[] => {
    const parameters: TypedName[] = [];
    this.CONSUME(LeftParen);
    this.MANY_SEP({
      SEP: Comma,
      DEF: () => {
        const name = this.SUBRULE(this.name);
        this.CONSUME(Colon);
        parameters.push({ name, type: this.SUBRULE(this.type) });
      },
    });
    this.CONSUME(RightParen);
    return parameters;
  });

  /** Whether the next tokens start an arithmetic expression, as opposed to a type name or tuple type. */
  #rangeStarts(): boolean {
    if (this.sees(1, Integer, Minus)) return true;
    let distance = this.sees(1, LeftParen) ? this.distanceAfterBrackets(1) : this.sees(1, NameToken) ? 2 : 0;
    if (distance === 0) return false;
    while (this.sees(distance, Dot, LeftParen, LeftBracket)) {
      distance = this.sees(distance, Dot) ? distance + 2 : this.distanceAfterBrackets(distance);
    }
    return this.sees(distance, RangeOperator);
  }

  /** The lookahead distance of the token after the bracketed group that opens at `distance`. */
  protected distanceAfterBrackets(distance: number): number {
    let depth = 0;
    for (let at = distance; ; at++) {
      const token = this.LA(at);
      if (token.tokenType === EOF) return at;
      if (token.image === "(" || token.image === "[" || token.image === "{") depth++;
      else if (token.image === ")" || token.image === "]" || token.image === "}") depth--;
      if (depth === 0) return at + 1;
    }
  }
}
