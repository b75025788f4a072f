/**
 * Grammar rules for bracketed constructs: sets, records, maps, sequences, tuples, comprehensions, messages and
 * settings. All brace literals are parsed the same way and classified at the closing brace.
 */
import type { IToken, TokenType } from "chevrotain";
import {
  Colon,
  Comma,
  Dot,
  Equal,
  In,
  keywords,
  LeftBrace,
  LeftBracket,
  LeftParen,
  NameToken,
  RightBrace,
  RightBracket,
  RightParen,
  tokenSpan,
} from "../lexer/tokens.ts";
import type {
  Binder,
  BoundName,
  Comprehension,
  Expression,
  MessageValue,
  Name,
  Pattern,
  Setting,
} from "../tree/index.ts";
import { OperatorGrammar } from "./operators.ts";

interface Entry {
  readonly key: Expression | Name;
  readonly value?: Expression;
}

/** Reads an entry as a record field: `name: value`, or the shorthand `name`. */
function fieldOf({ key, value }: Entry): Extract<Expression, { kind: "record" }>["fields"][number] | undefined {
  if (!("kind" in key)) return value && { name: key, value };
  if (value || key.kind !== "name") return undefined;
  return { name: { text: key.name, span: key.span }, value: key, isShorthand: true };
}

export abstract class CollectionGrammar extends OperatorGrammar {
  readonly binders = this.RULE("binders", (): Binder[] => {
    const binders: Binder[] = [];
    this.AT_LEAST_ONE_SEP({ SEP: Comma, DEF: () => binders.push(this.SUBRULE(this.binder)), ERR_MSG: "a name" });
    return binders;
  });

  readonly #boundName = this.RULE(
    "boundName",
    (): BoundName =>
      this.OR<BoundName>({
        ERR_MSG: "a name",
        DEF: [
          { ALT: () => this.SUBRULE(this.name) },
          {
            ALT: () => {
              const first = this.CONSUME(LeftParen);
              const parts = [this.nested(() => this.SUBRULE(this.#boundName))];
              this.AT_LEAST_ONE(() => {
                this.CONSUME(Comma);
                parts.push(this.nested(() => this.SUBRULE2(this.#boundName)));
              });
              this.CONSUME(RightParen);
              return { text: `(${parts.map(({ text }) => text).join(", ")})`, parts, span: this.spanFrom(first) };
            },
          },
        ],
      }),
  );

  /** Whether names or tuple patterns start at `distance`, and are followed by `in`. */
  protected seesBinders(distance: number): boolean {
    for (let [at, depth] = [distance, 0]; ; at++) {
      for (; this.sees(at, LeftParen); at++) depth++;
      if (!this.sees(at++, NameToken)) return false;
      for (; depth > 0 && this.sees(at, RightParen); at++) depth--;
      if (!this.sees(at, Comma)) return depth === 0 && this.sees(at, In);
    }
  }

  protected readonly binder = this.RULE("binder", (isTail?: boolean): Binder => {
    const name = this.SUBRULE(this.#boundName);
    let symbol: string | undefined;
    let domain: Expression | undefined;
    this.OPTION(() => {
      symbol = this.CONSUME(In).image;
      domain = this.SUBRULE(this.range, { ARGS: [isTail] });
    });
    return symbol === undefined ? { name } : { name, symbol, domain };
  });

  /** `[where P]`. */
  readonly where = this.RULE("where", (isTail?: boolean): Expression | undefined => {
    let condition: Expression | undefined;
    this.OPTION(() => {
      this.CONSUME(keywords.where);
      condition = this.SUBRULE(this.expression, { ARGS: [isTail] });
    });
    return condition;
  });

  protected readonly comprehension = this.RULE("comprehension", (): Comprehension => {
    this.CONSUME(keywords.for);
    const binders = this.SUBRULE(this.binders);
    const where = this.SUBRULE(this.where);
    return { binders, where };
  });

  readonly pattern = this.RULE("pattern", (): Pattern => {
    const first = this.LA(1);
    const name = this.SUBRULE(this.qualifiedName);
    const inner: Pattern[] = [];
    this.OPTION(() => {
      this.CONSUME(LeftParen);
      this.nested(() =>
        this.AT_LEAST_ONE_SEP({ SEP: Comma, DEF: () => inner.push(this.SUBRULE(this.pattern)), ERR_MSG: "a name" }),
      );
      this.CONSUME(RightParen);
    });
    return { name, arguments: inner.length > 0 ? inner : undefined, span: this.spanFrom(first) };
  });

  readonly messageValue = this.RULE("messageValue", (): MessageValue => {
    const first = this.LA(1);
    const name = this.SUBRULE(this.qualifiedName);
    const fields: { name: Name; value?: Expression }[] = [];
    this.OPTION(() => {
      this.CONSUME(LeftBrace);
      this.MANY_SEP({
        SEP: Comma,
        DEF: () => {
          const field = this.SUBRULE(this.word);
          let value: Expression | undefined;
          this.OPTION2(() => {
            this.CONSUME(Colon);
            value = this.SUBRULE(this.expression);
          });
          fields.push({ name: field, value });
        },
      });
      this.CONSUME(RightBrace);
    });
    return { name, fields, span: this.spanFrom(first) };
  });

  protected readonly callArguments = this.RULE("callArguments", (): Expression[] => {
    const items: Expression[] = [];
    this.CONSUME(LeftParen);
    this.MANY_SEP({ SEP: Comma, DEF: () => items.push(this.SUBRULE(this.expression)) });
    this.CONSUME(RightParen);
    return items;
  });

  protected readonly parenthesised = this.RULE("parenthesised", (): Expression => {
    const items: Expression[] = [];
    const first = this.CONSUME(LeftParen);
    this.AT_LEAST_ONE_SEP({
      SEP: Comma,
      DEF: () => items.push(this.SUBRULE(this.expression)),
      ERR_MSG: "an expression",
    });
    this.CONSUME(RightParen);
    const [inner] = items;
    const span = this.spanFrom(first);
    return items.length === 1 && inner ? { kind: "paren", inner, span } : { kind: "tuple", items, span };
  });

  protected readonly bracketed = this.RULE("bracketed", (): Expression => {
    const items: Expression[] = [];
    let comprehension: Comprehension | undefined;
    const first = this.CONSUME(LeftBracket);
    this.MANY_SEP({ SEP: Comma, DEF: () => items.push(this.SUBRULE(this.expression)) });
    this.OPTION(() => {
      comprehension = this.SUBRULE(this.comprehension);
    });
    this.CONSUME(RightBracket);
    const span = this.spanFrom(first);
    const value = this.#single(items, comprehension);
    return value && comprehension
      ? { kind: "sequenceOf", value, comprehension, span }
      : { kind: "sequence", items, span };
  });

  protected readonly braced = this.RULE("braced", (): Expression => {
    const entries: Entry[] = [];
    let comprehension: Comprehension | undefined;
    const first = this.CONSUME(LeftBrace);
    this.MANY_SEP({ SEP: Comma, DEF: () => entries.push(this.SUBRULE(this.entry)) });
    this.OPTION(() => {
      comprehension = this.SUBRULE(this.comprehension);
    });
    this.CONSUME(RightBrace);
    return this.ACTION(() => this.#brace(first, entries, comprehension));
  });

  protected readonly entry = this.RULE("entry", (): Entry => {
    let value: Expression | undefined;
    const key = this.OR<Expression | Name>({
      ERR_MSG: "an expression",
      DEF: [
        {
          GATE: () => this.sees(2, Colon) && !this.sees(1, keywords.True, keywords.False),
          ALT: () => this.SUBRULE(this.word),
        },
        { ALT: () => this.SUBRULE(this.expression) },
      ],
    });
    this.OPTION(() => {
      this.CONSUME(Colon);
      value = this.SUBRULE2(this.expression);
    });
    return { key, value };
  });

  /** Classifies a brace literal as a set, record, map or comprehension. */
  #brace(first: IToken, entries: readonly Entry[], comprehension: Comprehension | undefined): Expression {
    const span = this.spanFrom(first);
    const expressionOf = (key: Entry["key"]): Expression =>
      "kind" in key ? key : { kind: "name", name: key.text, span: key.span };
    const only = this.#single(entries, comprehension);
    if (comprehension && only) {
      const key = expressionOf(only.key);
      return only.value
        ? { kind: "mapOf", key, value: only.value, comprehension, span }
        : { kind: "setOf", value: key, comprehension, span };
    }
    const pairs = entries.flatMap(({ key, value }) =>
      value && "kind" in key && key.kind === "sequence" && key.items.length === 1
        ? [{ key: key.items[0]!, value }]
        : [],
    );
    if (pairs.length > 0 && pairs.length === entries.length) return { kind: "map", entries: pairs, span };
    if (entries.every(({ value }) => !value))
      return { kind: "set", items: entries.map(({ key }) => expressionOf(key)), span };
    const fields = entries.flatMap((entry) => fieldOf(entry) ?? []);
    const odd = entries.find((entry) => !fieldOf(entry));
    if (odd) {
      const chosen =
        "kind" in odd.key && odd.key.kind === "binary" && odd.key.operator === "in" && entries.length === 1;
      this.reportError({
        rule: "mixed-braces",
        span: odd.key.span,
        message: "this is neither a set element nor a record field",
        expected: "`name: value` for each field, `[key]: value` for each key of a map, or elements without `:`",
        ...(chosen && { hint: "to filter a set, write `{ x for x in S where P }`" }),
      });
      if (chosen) return { kind: "set", items: [], span };
    }
    return { kind: "record", fields, span };
  }

  #single<T>(items: readonly T[], comprehension: Comprehension | undefined): T | undefined {
    if (!comprehension || this.RECORDING_PHASE) return undefined;
    if (items.length !== 1) {
      this.reportError({
        rule: "comprehension",
        span: comprehension.binders[0]?.name.span ?? tokenSpan(this.source, this.LA(0)),
        message: "a comprehension needs exactly one expression before `for`",
        hint: "write a pair as `(a, b)`",
      });
    }
    return items[0];
  }

  /** `{ name.part = e, [key]: e }`. */
  readonly settings = this.RULE("settings", (): Setting[] => {
    const settings: Setting[] = [];
    this.CONSUME(LeftBrace);
    this.MANY_SEP({ SEP: Comma, DEF: () => settings.push(this.SUBRULE(this.setting)) });
    this.CONSUME(RightBrace);
    return settings;
  });

  protected readonly setting = this.RULE("setting", (): Setting => {
    const first = this.LA(1);
    const target = this.OR<Setting["target"]>({
      ERR_MSG: "a name or `[`",
      DEF: [
        {
          ALT: () => {
            const names = [this.SUBRULE(this.word)];
            this.MANY(() => {
              this.CONSUME(Dot);
              names.push(this.SUBRULE2(this.word));
            });
            return { kind: "path", names };
          },
        },
        {
          ALT: () => {
            this.CONSUME(LeftBracket);
            const key = this.SUBRULE(this.expression);
            this.CONSUME(RightBracket);
            return { kind: "key", key };
          },
        },
      ],
    });
    const separator = this.OR2<TokenType>([
      { ALT: () => this.CONSUME(Colon).tokenType },
      { ALT: () => this.CONSUME(Equal).tokenType },
    ]);
    const value = this.SUBRULE2(this.expression);
    return { target, separator: separator === Equal ? "=" : ":", value, span: this.spanFrom(first) };
  });
}
