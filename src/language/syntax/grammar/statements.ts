/**
 * Grammar rules for statements. A statement with a syntax error is dropped from its block, and parsing resumes at the
 * next one. Words such as `start` and `send` are contextual keywords and remain valid names elsewhere.
 */

import { replace, spanText } from "../../../base/source/index.ts";
import {
  Assign,
  Colon,
  Comma,
  Dot,
  Equal,
  keywords,
  LeftBrace,
  LeftBracket,
  LeftParen,
  MinusAssign,
  NameToken,
  PlusAssign,
  RightBrace,
  RightBracket,
  Semicolon,
  tokenSpan,
} from "../lexer/tokens.ts";
import type { Block, Expression, Name, Pattern, Statement } from "../tree/index.ts";
import { joinNames } from "./cursor.ts";
import { TypeGrammar } from "./types.ts";

export class StatementGrammar extends TypeGrammar {
  readonly block = this.RULE("block", (): Block => {
    const statements: Statement[] = [];
    const first = this.CONSUME(LeftBrace);
    this.nested(() =>
      this.repeatUntil(RightBrace, () => {
        const statement = this.recover(
          () => (this.seesProperty() ? this.misplacedProperty() : this.SUBRULE(this.#statement)),
          () => this.sees(1, NameToken, keywords.if, keywords.match, keywords.for, keywords.let, keywords.pick),
        );
        if (statement) statements.push(statement);
        this.MANY2(() => this.CONSUME(Semicolon));
      }),
    );
    this.CONSUME(RightBrace);
    return { statements, span: this.spanFrom(first) };
  });

  /** Whether `invariant NAME:` or the start of another property follows. No statement starts like that. */
  protected seesProperty(): boolean {
    if (this.RECORDING_PHASE) return false;
    const at = this.LA(1).image === "step" ? 2 : 1;
    const isKeyword = /^(?:invariant|lemma|property|reachable|possible)$/.test(this.LA(at).image);
    return isKeyword && this.sees(at + 1, NameToken) && this.sees(at + 2, Colon);
  }

  /** Reports a property inside a block or a task, and skips it. */
  protected misplacedProperty(): undefined {
    const first = this.LA(1);
    while (!this.sees(2, Colon)) this.SKIP_TOKEN();
    const span = this.spanFrom(first);
    this.skipped.push(this.nameOf(this.LA(1)));
    this.reportError({
      rule: "syntax",
      span,
      message: `\`${spanText(span)}\` cannot be declared inside code`,
      hint: 'move it to the top level, or write `assert CONDITION, "reason"` to test a condition during a step',
    });
    this.SKIP_TOKEN();
    this.SKIP_TOKEN();
    this.SUBRULE(this.expression);
  }

  readonly #statement = this.RULE("statement", (): Statement => {
    const first = this.LA(1);
    const span = () => this.spanFrom(first);
    // `start := 3` assigns to a field named `start`, and `start(x)` calls a procedure.
    const isKeywordBeforeName = () =>
      !this.sees(2, Assign, PlusAssign, MinusAssign, Equal, Dot, LeftBracket, LeftParen);
    const isKeywordBeforeValue = () => !this.sees(2, Assign, PlusAssign, MinusAssign, Equal, Dot);
    return this.OR<Statement>({
      ERR_MSG: "a statement",
      DEF: [
        { ALT: () => this.SUBRULE(this.#conditionalStatement) },
        { ALT: () => this.SUBRULE(this.#matchStatement) },
        { ALT: () => this.SUBRULE(this.#loop) },
        { ALT: () => this.SUBRULE(this.#pick) },
        { GATE: isKeywordBeforeName, ALT: () => this.SUBRULE(this.#local) },
        {
          GATE: isKeywordBeforeName,
          ALT: () => {
            this.CONSUME(keywords.send);
            const message = this.SUBRULE(this.messageValue);
            this.CONSUME(keywords.to);
            return { kind: "send", message, to: this.SUBRULE(this.expression), span: span() };
          },
        },
        {
          GATE: isKeywordBeforeName,
          ALT: () => {
            this.CONSUME(keywords.broadcast);
            const message = this.SUBRULE2(this.messageValue);
            let to: Expression | undefined;
            this.OPTION(() => {
              this.CONSUME2(keywords.to);
              to = this.SUBRULE2(this.expression);
            });
            return { kind: "broadcast", message, to, span: span() };
          },
        },
        {
          GATE: isKeywordBeforeName,
          ALT: () => {
            this.CONSUME(keywords.reply);
            return { kind: "reply", message: this.SUBRULE3(this.messageValue), span: span() };
          },
        },
        { GATE: isKeywordBeforeValue, ALT: () => this.SUBRULE(this.#collectionStatement) },
        { GATE: isKeywordBeforeName, ALT: () => this.SUBRULE(this.#historyStatement) },
        {
          GATE: isKeywordBeforeName,
          ALT: () => {
            this.CONSUME(keywords.start);
            const timer = this.SUBRULE(this.#timer);
            let at: Expression | undefined;
            this.OPTION2(() => {
              this.CONSUME(keywords.at);
              at = this.SUBRULE3(this.expression);
            });
            return { kind: "start", ...(timer.owner && { owner: timer.owner }), timer: timer.name, at, span: span() };
          },
        },
        {
          GATE: isKeywordBeforeName,
          ALT: () => {
            this.CONSUME(keywords.stop);
            return { kind: "stop", ...this.SUBRULE2(this.#timer), span: span() };
          },
        },
        {
          GATE: isKeywordBeforeName,
          ALT: () => {
            this.CONSUME(keywords.goto);
            return { kind: "goto", name: this.SUBRULE3(this.name), span: span() };
          },
        },
        { GATE: isKeywordBeforeValue, ALT: () => this.SUBRULE(this.#demand) },
        { GATE: () => this.sees(1, NameToken), ALT: () => this.SUBRULE(this.#assignment) },
      ],
    });
  });

  /** `t`, or a path that ends in it, such as `p.t` or `peers[i].value.t`. */
  readonly #timer = this.RULE("timerName", (): { owner?: Expression; name: Name } => {
    const first = this.LA(1);
    let timer: { owner?: Expression; name: Name } = { name: this.SUBRULE(this.name) };
    this.MANY(() => {
      const { owner: object, name } = timer;
      let owner: Expression = object
        ? { kind: "field", object, field: name, on: false, span: this.spanFrom(first) }
        : { kind: "name", name: name.text, span: name.span };
      this.MANY2(() => {
        this.CONSUME(LeftBracket);
        const index = this.SUBRULE(this.expression);
        this.CONSUME(RightBracket);
        owner = { kind: "index", object: owner, index, span: this.spanFrom(first) };
      });
      this.CONSUME(Dot);
      timer = { owner, name: this.SUBRULE2(this.name) };
    });
    return timer;
  });

  readonly #conditionalStatement = this.RULE("conditionalStatement", (): Statement => {
    const first = this.CONSUME(keywords.if);
    const condition = this.SUBRULE(this.expression);
    const then = this.SUBRULE(this.block);
    let otherwise: Block | undefined;
    let elseIf = false;
    this.OPTION(() => {
      this.CONSUME(keywords.else);
      this.OR([
        {
          ALT: () => {
            const next = this.LA(1);
            const statement = this.nested(() => this.SUBRULE(this.#conditionalStatement));
            elseIf = true;
            otherwise = { statements: [statement], span: this.spanFrom(next) };
          },
        },
        {
          ALT: () => {
            otherwise = this.SUBRULE2(this.block);
          },
        },
      ]);
    });
    return { kind: "if", condition, then, otherwise, elseIf, span: this.spanFrom(first) };
  });

  readonly #matchStatement = this.RULE("matchStatement", (): Statement => {
    const arms: { pattern: Pattern; body: Block }[] = [];
    const first = this.CONSUME(keywords.match);
    const subject = this.SUBRULE(this.expression);
    this.CONSUME(LeftBrace);
    this.AT_LEAST_ONE(() => {
      const pattern = this.SUBRULE(this.pattern);
      arms.push({ pattern, body: this.SUBRULE(this.block) });
    });
    this.CONSUME(RightBrace);
    return { kind: "match", subject, arms, span: this.spanFrom(first) };
  });

  readonly #loop = this.RULE("loop", (): Statement => {
    const first = this.CONSUME(keywords.for);
    const binders = this.SUBRULE(this.binders);
    const where = this.SUBRULE(this.where);
    const body = this.SUBRULE(this.block);
    return { kind: "for", binders, where, body, span: this.spanFrom(first) };
  });

  readonly #pick = this.RULE("pick", (): Statement => {
    const first = this.CONSUME(keywords.pick);
    const binders = this.SUBRULE(this.binders);
    const where = this.SUBRULE(this.where);
    let body: Block | undefined;
    this.OPTION(() => {
      body = this.SUBRULE(this.block);
    });
    return { kind: "pick", binders, where, body, span: this.spanFrom(first) };
  });

  readonly #local = this.RULE("local", (): Statement => {
    const first = this.OR([{ ALT: () => this.CONSUME(keywords.let) }, { ALT: () => this.CONSUME(keywords.var) }]);
    const local = this.SUBRULE(this.localDefinition);
    return { kind: "let", ...(first.image === "var" && { isMutable: true }), ...local, span: this.spanFrom(first) };
  });

  readonly #collectionStatement = this.RULE("collectionStatement", (): Statement => {
    const first = this.LA(1);
    return this.OR<Statement>([
      {
        ALT: () => {
          this.CONSUME(keywords.insert);
          const value = this.SUBRULE(this.expression);
          this.CONSUME(keywords.into);
          return { kind: "insert", value, place: this.SUBRULE2(this.expression), span: this.spanFrom(first) };
        },
      },
      {
        ALT: () => {
          this.CONSUME(keywords.remove);
          const value = this.SUBRULE3(this.expression);
          this.CONSUME(keywords.from);
          return { kind: "remove", value, place: this.SUBRULE4(this.expression), span: this.spanFrom(first) };
        },
      },
      {
        ALT: () => {
          this.CONSUME(keywords.append);
          const value = this.SUBRULE5(this.expression);
          this.CONSUME(keywords.to);
          return { kind: "append", value, place: this.SUBRULE6(this.expression), span: this.spanFrom(first) };
        },
      },
    ]);
  });

  readonly #historyStatement = this.RULE("historyStatement", (): Statement => {
    const first = this.LA(1);
    let value: Expression | undefined;
    return this.OR<Statement>([
      {
        ALT: () => {
          this.CONSUME(keywords.invoke);
          const parts = [this.SUBRULE(this.name)];
          this.AT_LEAST_ONE(() => {
            this.CONSUME(Dot);
            parts.push(this.SUBRULE(this.word));
          });
          const operation = parts.pop()!;
          const history = this.ACTION(() => joinNames(parts));
          const items = this.SUBRULE(this.callArguments);
          const by = this.SUBRULE(this.#client);
          return { kind: "invoke", history, operation, arguments: items, by, span: this.spanFrom(first) };
        },
      },
      {
        ALT: () => {
          this.CONSUME(keywords.respond);
          const history = this.SUBRULE2(this.qualifiedName);
          this.OPTION2(() => {
            this.CONSUME(keywords.with);
            value = this.SUBRULE2(this.expression);
          });
          const by = this.SUBRULE2(this.#client);
          return { kind: "respond", history, value, by, span: this.spanFrom(first) };
        },
      },
    ]);
  });

  /** `[by c]`. A `by := 1`, or a line that starts with `by[`, is the next statement instead. */
  readonly #client = this.RULE("client", (): Expression | undefined =>
    this.OPTION({
      GATE: () =>
        !this.sees(2, Assign, PlusAssign, MinusAssign, Equal, Dot) &&
        !(this.startsLine(1) && this.sees(2, LeftBracket)),
      DEF: () => {
        this.CONSUME(keywords.by);
        return this.SUBRULE(this.expression);
      },
    }),
  );

  /** `require`, `assert` and `return`. */
  readonly #demand = this.RULE("demand", (): Statement => {
    const first = this.LA(1);
    return this.OR<Statement>([
      {
        ALT: () => {
          this.CONSUME(keywords.require);
          return { kind: "require", condition: this.SUBRULE(this.expression), span: this.spanFrom(first) };
        },
      },
      {
        ALT: () => {
          this.CONSUME(keywords.assert);
          const condition = this.SUBRULE2(this.expression);
          this.CONSUME(Comma);
          return { kind: "assert", condition, why: this.SUBRULE(this.text), span: this.spanFrom(first) };
        },
      },
      {
        ALT: () => {
          this.CONSUME(keywords.return);
          let value: Expression | undefined;
          this.OPTION({
            GATE: () => !this.sees(1, RightBrace, Semicolon) && !(this.sees(1, keywords.let) && this.startsLine(1)),
            DEF: () => {
              value = this.SUBRULE3(this.expression);
            },
          });
          return { kind: "return", value, span: this.spanFrom(first) };
        },
      },
    ]);
  });

  /** An assignment, or a procedure called for its effect. */
  readonly #assignment = this.RULE("assignment", (): Statement => {
    const first = this.LA(1);
    const place = this.SUBRULE(this.operand);
    if (!this.RECORDING_PHASE && place.kind === "call" && !this.sees(1, Assign, PlusAssign, MinusAssign, Equal)) {
      return { kind: "call", call: place, span: this.spanFrom(first) };
    }
    const operatorToken = this.LA(1);
    const operator = this.OR({
      ERR_MSG: "`:=`, `+=` or `-=`",
      DEF: [
        { ALT: () => this.CONSUME(Assign) && (":=" as const) },
        { ALT: () => this.CONSUME(PlusAssign) && ("+=" as const) },
        { ALT: () => this.CONSUME(MinusAssign) && ("-=" as const) },
        { ALT: () => this.CONSUME(Equal) && ("=" as const) },
      ],
    });
    const value = this.SUBRULE(this.expression);
    if (operator !== "=") return { kind: "assign", place, operator, value, span: this.spanFrom(first) };
    this.reportError({
      rule: "assignment",
      span: tokenSpan(this.source, operatorToken),
      message: "cannot assign with `=`",
      expected: "`:=`",
      found: "`=`",
      hint: "`=` is equality; use `:=` for assignment",
      fix: replace(tokenSpan(this.source, operatorToken), ":="),
    });
    return { kind: "assign", place, operator: ":=", value, span: this.spanFrom(first) };
  });
}
