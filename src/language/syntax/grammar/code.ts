/** Grammar rules for processes and their fields, handlers, actions, tasks, procedures and definitions. */

import type { ParserMethod } from "chevrotain";
import {
  Bar,
  Colon,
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
} from "../lexer/tokens.ts";
import type {
  Binder,
  CodeDeclaration,
  CodeTarget,
  Declaration,
  Expression,
  FieldDeclaration,
  HandlerEvent,
  Name,
  ProcessDeclaration,
  ProcessEdit,
  TaskStep,
  TypedName,
  TypeNode,
} from "../tree/index.ts";
import { misplacedDeclarationError, type Owner } from "./misplaced-declarations.ts";
import { StatementGrammar } from "./statements.ts";
import { intendedStorage, multipleStorageKeywordsError } from "./storage-keywords.ts";

/** The first words of the declarations that are allowed only at the top level. */
const topLevelWords =
  /^(?:invariant|axiom|lemma|property|reachable|possible|terminal|constraint|initially|assume|param|type|message|network|fault|fair|satisfies|refines|object|history|include|check|proof|run)$/;

export abstract class CodeGrammar extends StatementGrammar {
  protected abstract readonly declaration: ParserMethod<[], Declaration>;

  protected readonly process = this.RULE("process", (): ProcessDeclaration => {
    const doc = this.docComment();
    let range: Expression | undefined;
    let ordered = false;
    const first = this.CONSUME(keywords.process);
    const name = this.SUBRULE(this.declaredName);
    this.CONSUME(keywords.as);
    const alias = this.SUBRULE2(this.declaredName);
    this.OPTION(() => {
      this.CONSUME(LeftBracket);
      range = this.SUBRULE(this.expression);
      this.CONSUME(RightBracket);
    });
    this.OPTION2(() => {
      this.CONSUME(keywords.ordered);
      ordered = true;
    });
    this.CONSUME(LeftBrace);
    const body = this.processItems(name, range ? "several" : { only: alias.text }, () =>
      this.OR<FieldDeclaration | CodeDeclaration>({
        ERR_MSG: "a field, an action or a handler",
        DEF: [
          { GATE: () => !this.seesSharedTask(), ALT: () => this.SUBRULE(this.field) },
          { ALT: () => this.SUBRULE(this.code) },
        ],
      }),
    );
    this.CONSUME(RightBrace);
    return { kind: "process", name, alias, range, ordered, body, doc, span: this.spanFrom(first) };
  });

  /** Parses the items of a process up to its `}`. A top-level declaration among them is reported and left out. */
  protected processItems<Item extends FieldDeclaration | CodeDeclaration | ProcessEdit>(
    name: Name,
    members: Owner["members"],
    parse: () => Item,
  ): Item[] {
    const items: Item[] = [];
    const misplaced: [Declaration, Name][] = [];
    const parseNext = () => {
      const first = this.LA(1);
      const isTopLevel = !this.RECORDING_PHASE && topLevelWords.test(this.LA(first.image === "step" ? 2 : 1).image);
      if (isTopLevel) misplaced.push([this.SUBRULE(this.declaration), this.nameOf(first)]);
      else items.push(parse());
    };
    this.repeatUntil(RightBrace, () => this.recover(parseNext, () => this.declarationStarts()));
    const parts = new Set(items.flatMap((one) => (one.kind === "field" || one.kind === "define" ? one.name.text : [])));
    for (const [declaration, keyword] of misplaced) {
      this.reportError(misplacedDeclarationError(declaration, keyword.span, { name: name.text, members, parts }));
      if ("name" in declaration && declaration.name) this.skipped.push(declaration.name);
    }
    return items;
  }

  /** Whether `shared task NAME` follows. In contrast, `shared task: T` declares a field named `task`. */
  protected seesSharedTask(): boolean {
    return this.sees(1, keywords.shared) && this.sees(2, keywords.task) && this.sees(3, NameToken);
  }

  protected readonly field = this.RULE("field", (): FieldDeclaration => {
    const doc = this.docComment();
    const first = this.LA(1);
    const words = this.#wordsBeforeFieldName();
    let timer = false;
    let storage = this.OR<FieldDeclaration["storage"]>([
      { ALT: () => this.CONSUME(keywords.state) && "state" },
      { ALT: () => this.CONSUME(keywords.ghost) && "ghost" },
      { ALT: () => this.CONSUME(keywords.shared) && "shared" },
      { ALT: () => this.CONSUME(keywords.durable) && "durable" },
      { ALT: () => this.CONSUME(keywords.volatile) && "volatile" },
    ]);
    const hasInvalidModifiers = words.length > 2 || (words.length === 2 && words[1]?.text !== "timer");
    if (hasInvalidModifiers) for (const _word of words.slice(1)) this.SKIP_TOKEN();
    this.OPTION({
      // `durable timer: T` declares a field named `timer`.
      GATE: () => this.sees(2, NameToken),
      DEF: () => {
        this.CONSUME(keywords.timer);
        timer = true;
      },
    });
    const optional = this.OPTION2({ GATE: () => this.sees(2, NameToken), DEF: () => this.CONSUME(keywords.optional) });
    const name = this.SUBRULE(this.declaredName);
    if (hasInvalidModifiers) {
      const inProcess = this.#isInProcess();
      this.reportError(multipleStorageKeywordsError(words, name, inProcess));
      storage = intendedStorage(words, inProcess);
      timer = words.some(({ text }) => text === "timer");
    }
    this.CONSUME(Colon);
    const type = this.SUBRULE(this.typeDefinition);
    const initial = this.SUBRULE(this.#initial);
    const span = this.spanFrom(first);
    return { kind: "field", storage, timer, ...(optional && { optional: true }), name, type, initial, doc, span };
  });

  /**
   * The storage keywords and `timer` at the current position. The last word before the colon is always the field's
   * name.
   */
  #wordsBeforeFieldName(): readonly Name[] {
    if (this.RECORDING_PHASE) return [];
    const { state, ghost, shared, durable, volatile, timer } = keywords;
    const words: Name[] = [];
    for (
      let at = 1;
      this.sees(at, state, ghost, shared, durable, volatile, timer) && this.sees(at + 1, NameToken);
      at++
    )
      words.push(this.nameOf(this.LA(at)));
    return words;
  }

  #isInProcess(): boolean {
    return this.getHumanReadableRuleStack().some((rule) => rule === "process" || rule === "openedProcess");
  }

  /** Whether an inline variant follows: a bar comes first, or after the first case. */
  #seesVariant(): boolean {
    if (this.RECORDING_PHASE) return false;
    const afterCase = this.sees(2, LeftParen) ? this.distanceAfterBrackets(2) : 2;
    return this.sees(1, Bar) || (this.sees(1, NameToken) && this.sees(afterCase, Bar));
  }

  #variantValues(): Expression {
    const type = this.SUBRULE(this.typeDefinition);
    return { kind: "typeValues", type, span: type.span };
  }

  readonly #initial = this.RULE("initial", (): FieldDeclaration["initial"] => {
    const symbol = this.LA(1).image;
    let initial: FieldDeclaration["initial"];
    this.OPTION(() =>
      this.OR([
        {
          ALT: () => {
            this.CONSUME(Equal);
            initial = { mode: "=", symbol, value: this.SUBRULE(this.expression) };
          },
        },
        {
          ALT: () => {
            this.CONSUME(In);
            const value = this.#seesVariant() ? this.#variantValues() : this.SUBRULE2(this.expression);
            initial = { mode: "in", symbol, value };
          },
        },
      ]),
    );
    return initial;
  });

  protected readonly code = this.RULE(
    "code",
    (): CodeDeclaration =>
      this.OR<CodeDeclaration>([
        { ALT: () => this.SUBRULE(this.#handler) },
        { ALT: () => this.SUBRULE(this.#action) },
        { ALT: () => this.SUBRULE(this.#task) },
        { ALT: () => this.SUBRULE(this.#procedure) },
        { ALT: () => this.SUBRULE(this.#define) },
        { ALT: () => this.SUBRULE(this.#after) },
        { ALT: () => this.SUBRULE(this.#loopInvariant) },
      ]),
  );

  readonly #after = this.RULE("after", (): CodeDeclaration => {
    const doc = this.docComment();
    const first = this.CONSUME(keywords.after);
    const target = this.SUBRULE(this.#codeTarget);
    const sender = this.OPTION(() => {
      this.CONSUME(keywords.from);
      return this.SUBRULE(this.name);
    });
    const body = this.SUBRULE(this.block);
    return { kind: "after", target, sender, body, doc, span: this.spanFrom(first) };
  });

  readonly #loopInvariant = this.RULE("loopInvariant", (): CodeDeclaration => {
    const doc = this.docComment();
    const first = this.CONSUME(keywords.loop);
    this.CONSUME(keywords.invariant);
    const name = this.SUBRULE(this.declaredName);
    this.CONSUME(In);
    const target = this.SUBRULE(this.#codeTarget);
    this.CONSUME(keywords.for);
    const variable = this.SUBRULE2(this.name);
    const uses = this.SUBRULE(this.using);
    this.CONSUME(Colon);
    const formula = this.SUBRULE(this.expression);
    return { kind: "loop invariant", name, target, variable, uses, formula, doc, span: this.spanFrom(first) };
  });

  readonly #codeTarget = this.RULE("codeTarget", (): CodeTarget => {
    // An action may be named `on`.
    const on = this.OPTION({ GATE: () => this.sees(2, NameToken), DEF: () => this.CONSUME(keywords.on) });
    return { isEvent: on !== undefined, name: this.SUBRULE(this.qualifiedName) };
  });

  /** `[using A, B]`. */
  protected readonly using = this.RULE("using", (): Name[] | undefined =>
    this.OPTION(() => {
      this.CONSUME(keywords.using);
      return this.SUBRULE(this.names);
    }),
  );

  /** `[when P]`. */
  readonly #guard = this.RULE("guard", (): Expression | undefined => {
    let guard: Expression | undefined;
    this.OPTION(() => {
      this.CONSUME(keywords.when);
      guard = this.SUBRULE(this.expression);
    });
    return guard;
  });

  /** `[bound P]`. */
  readonly #bound = this.RULE("bound", (): Expression | undefined =>
    this.OPTION(() => {
      this.CONSUME(keywords.bound);
      return this.SUBRULE(this.expression);
    }),
  );

  readonly #handler = this.RULE("handler", (): CodeDeclaration => {
    const doc = this.docComment();
    const first = this.CONSUME(keywords.on);
    const event = this.SUBRULE(this.event);
    const guard = this.SUBRULE(this.#guard);
    const bound = this.SUBRULE(this.#bound);
    const body = this.SUBRULE(this.block);
    return { kind: "handler", event, guard, bound, body, doc, span: this.spanFrom(first) };
  });

  protected readonly event = this.RULE(
    "event",
    (): HandlerEvent =>
      this.OR<HandlerEvent>([
        {
          ALT: () => {
            this.CONSUME(keywords.round);
            let index: Expression | undefined;
            this.OPTION({
              GATE: () => !this.sees(1, LeftBrace, keywords.because),
              DEF: () => {
                index = this.SUBRULE(this.expression);
              },
            });
            return { kind: "round", index };
          },
        },
        { ALT: () => this.CONSUME(keywords.restart) && { kind: "restart" } },
        {
          ALT: () => {
            const message = this.SUBRULE(this.qualifiedName);
            let from: Name | undefined;
            this.OPTION2(() => {
              this.CONSUME(keywords.from);
              from = this.SUBRULE2(this.name);
            });
            return { kind: "message", message, from };
          },
        },
      ]),
  );

  readonly #action = this.RULE("action", (): CodeDeclaration => {
    const doc = this.docComment();
    const first = this.LA(1);
    let urgent = false;
    let binders: Binder[] = [];
    this.OPTION(() => {
      this.CONSUME(keywords.urgent);
      urgent = true;
    });
    this.CONSUME(keywords.action);
    const name = this.SUBRULE(this.declaredName);
    this.OPTION2(() => {
      this.CONSUME(LeftParen);
      this.OPTION3(() => {
        binders = this.SUBRULE(this.binders);
      });
      this.CONSUME(RightParen);
    });
    const guard = this.SUBRULE(this.#guard);
    const bound = this.SUBRULE(this.#bound);
    const body = this.SUBRULE(this.block);
    return { kind: "action", urgent, name, binders, guard, bound, body, doc, span: this.spanFrom(first) };
  });

  readonly #task = this.RULE("task", (): CodeDeclaration => {
    const doc = this.docComment();
    const steps: TaskStep[] = [];
    const first = this.LA(1);
    const shared = this.OPTION(() => this.CONSUME(keywords.shared)) !== undefined;
    this.CONSUME(keywords.task);
    const name = this.SUBRULE(this.name);
    this.CONSUME(LeftBrace);
    this.repeatUntil(RightBrace, () => {
      const step = this.recover(
        () => (this.seesProperty() ? this.misplacedProperty() : this.SUBRULE(this.step)),
        () => this.sees(1, keywords.step),
      );
      if (step) steps.push(step);
    });
    this.CONSUME(RightBrace);
    return { kind: "task", shared, name, steps, doc, span: this.spanFrom(first) };
  });

  protected readonly step = this.RULE("step", (): TaskStep => {
    const doc = this.docComment();
    const first = this.CONSUME(keywords.step);
    const name = this.SUBRULE(this.name);
    const guard = this.SUBRULE(this.#guard);
    const bound = this.SUBRULE(this.#bound);
    const body = this.SUBRULE(this.block);
    return { name, guard, bound, body, doc, span: this.spanFrom(first) };
  });

  readonly #procedure = this.RULE("procedure", (): CodeDeclaration => {
    const doc = this.docComment();
    const first = this.CONSUME(keywords.procedure);
    const name = this.SUBRULE(this.declaredName);
    const parameters = this.SUBRULE(this.parameters);
    const body = this.SUBRULE(this.block);
    return { kind: "procedure", name, parameters, body, doc, span: this.spanFrom(first) };
  });

  readonly #define = this.RULE("define", (): CodeDeclaration => {
    const doc = this.docComment();
    let parameters: TypedName[] | undefined;
    let result: TypeNode | undefined;
    const first = this.CONSUME(keywords.define);
    const name = this.SUBRULE(this.declaredName);
    this.OPTION(() => {
      parameters = this.SUBRULE(this.parameters);
    });
    this.OPTION2(() => {
      this.CONSUME(Colon);
      result = this.SUBRULE(this.type);
    });
    this.CONSUME(Equal);
    const value = this.SUBRULE(this.expression);
    return { kind: "define", name, parameters, result, value, doc, span: this.spanFrom(first) };
  });
}
