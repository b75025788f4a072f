/**
 * What every part of the grammar stands on: chevrotain's parser with spans, names, documentation comments and recovery.
 *
 * Recovery is ours and not chevrotain's: a mistake is caught by the smallest of statement, declaration and unit that holds
 * it, and parsing goes on where the next one starts. Line starts tell where that is: newlines mean nothing to the grammar,
 * but people start statements and declarations on lines of their own.
 */
import {
  EmbeddedActionsParser,
  EOF,
  type IToken,
  isRecognitionException,
  type TokenType,
  tokenMatcher,
} from "chevrotain";
import { type Diagnostic, positionAt, type Source, type Span } from "../../../base/source/index.ts";
import { declarationWords } from "../lexer/balance.ts";
import { type Column, Columns, compareColumns } from "../lexer/columns.ts";
import { showText, type Tokens } from "../lexer/tokenize.ts";
import {
  Comma,
  LeftParen,
  NameToken,
  RightBrace,
  RightBracket,
  RightParen,
  Semicolon,
  TextToken,
  tokenSpan,
  vocabulary,
  Word,
} from "../lexer/tokens.ts";
import type { Comment, Name, Text } from "../tree/index.ts";
import { expectations } from "./complaint.ts";

const noSource: Source = { path: "", text: "" };

/** A list whose items start with `sign`, one below the other. */
export interface OpenList {
  readonly operator: string;
  readonly sign: IToken;
  readonly column: Column;
  /** Brackets around it: inside further ones its column means nothing. */
  readonly depth: number;
}

export class Cursor extends EmbeddedActionsParser {
  /** chevrotain's place in the token list (that of the token consumed last); its types don't mention it. */
  declare protected currIdx: number;
  /** The names of the rules that are being parsed, outermost first; chevrotain's types don't mention it either. */
  declare protected getHumanReadableRuleStack: () => readonly string[];
  protected source: Source = noSource;
  protected columns = new Columns(noSource);
  private docs: readonly Comment[] = [];
  private depths: readonly number[] = [];
  /** Repaired mistakes: the parser reports them and goes on. */
  readonly complaints: Diagnostic[] = [];
  /** Where layouts were refused. */
  private readonly misplaced = new Set<number>();
  /** Names in what was skipped: nothing should be said about their being unknown. */
  readonly skipped: Name[] = [];
  /** Expressions and statements around the place at hand. */
  private nesting = 0;
  /** The innermost list of `∧` or `∨` whose item is being read. */
  protected list: OpenList | undefined;

  constructor() {
    super(vocabulary, {
      // Where one token does not decide, gates look further: chevrotain takes 0.1 s to work out two for every choice.
      maxLookahead: 1,
      recoveryEnabled: false,
      skipValidations: true,
      nodeLocationTracking: "none",
      errorMessageProvider: expectations,
    });
  }

  /** Makes `tokens` the input. */
  load(source: Source, tokens: Tokens): void {
    this.input = tokens.tokens;
    this.source = source;
    this.columns = new Columns(source);
    this.docs = tokens.comments.filter((comment) => comment.doc);
    this.complaints.length = 0;
    this.misplaced.clear();
    this.skipped.length = 0;
    this.nesting = 0;
    this.list = undefined;
    let depth = 0;
    this.depths = tokens.tokens.map((token) => {
      if (token.image === "}" || token.image === ")" || token.image === "]") depth--;
      const here = depth;
      if (token.image === "{" || token.image === "(" || token.image === "[") depth++;
      return here;
    });
  }

  // ------------------------------------------------------------------------------------------------- spans and names

  /** From `first` to the token that was consumed last. */
  protected spanFrom(first: IToken): Span {
    // While chevrotain records the grammar it calls rules without tokens.
    if (this.RECORDING_PHASE) return { source: noSource, start: 0, end: 0 };
    const last = this.LA(0);
    const start = tokenSpan(this.source, first).start;
    return { source: this.source, start, end: Math.max(start, tokenSpan(this.source, last).end) };
  }

  protected nameOf(token: IToken): Name {
    return { text: token.image, span: tokenSpan(this.source, token) };
  }

  protected readonly name = this.RULE("name", (): Name => this.nameOf(this.CONSUME(NameToken)));

  /** After `.` and as a field's name any word will do. */
  protected readonly word = this.RULE("word", (): Name => this.nameOf(this.CONSUME(Word)));

  protected readonly names = this.RULE("names", (): Name[] => {
    const names: Name[] = [];
    this.AT_LEAST_ONE_SEP({ SEP: Comma, DEF: () => names.push(this.SUBRULE(this.name)) });
    return names;
  });

  protected readonly text = this.RULE("text", (): Text => {
    const token = this.CONSUME(TextToken);
    return this.ACTION(() => this.unescape(token));
  });

  private unescape(token: IToken): Text {
    const span = tokenSpan(this.source, token);
    const inner = token.image.length > 1 && token.image.endsWith('"') ? token.image.slice(1, -1) : token.image.slice(1);
    const value = inner.replace(/\\(.?)/gs, (written, character: string) => {
      if (character === "n") return "\n";
      if (character === "t") return "\t";
      if (character === '"' || character === "\\") return character;
      this.complain({
        rule: "escape",
        span,
        message: `\`${showText(written)}\` is not an escape`,
        expected: '`\\"`, `\\\\`, `\\n` or `\\t`',
      });
      return character;
    });
    return { value, span };
  }

  /** The `///` lines between the last token and the next. */
  protected docHere(): string | undefined {
    if (this.docs.length === 0) return undefined;
    const before = this.LA(0);
    const from = before.tokenType === EOF ? 0 : tokenSpan(this.source, before).end;
    const to = tokenSpan(this.source, this.LA(1)).start;
    const lines: string[] = [];
    let at = this.firstDocFrom(from);
    for (let doc = this.docs[at]; doc && doc.span.start < to; doc = this.docs[++at]) {
      lines.push(doc.text.startsWith(" ") ? doc.text.slice(1) : doc.text);
    }
    return lines.length > 0 ? lines.join("\n") : undefined;
  }

  private firstDocFrom(offset: number): number {
    let low = 0;
    let high = this.docs.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.docs[middle]?.span.start ?? 0) < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  // ------------------------------------------------------------------------------------------------------ looking ahead

  protected sees(distance: number, ...types: TokenType[]): boolean {
    const token = this.LA(distance);
    return types.some((type) => tokenMatcher(token, type));
  }

  /** Whether the token at `distance` has whitespace with a newline before it. */
  protected startsLine(distance: number): boolean {
    const token = this.LA(distance);
    const previous = this.LA(distance - 1);
    if (previous.tokenType === EOF) return true;
    return this.source.text.slice(tokenSpan(this.source, previous).end, token.startOffset).includes("\n");
  }

  // -------------------------------------------------------------------------------------------------------------- lists

  /** How many brackets are open before the next token. */
  protected depthHere(): number {
    return this.depths[this.currIdx + 1] ?? 0;
  }

  /** How the next token stands to the sign of `list`, if it begins a line outside of further brackets: -1 is left of it. */
  protected besideList(list: OpenList | undefined): number | undefined {
    if (!list || this.depthHere() !== list.depth || !this.startsLine(1)) return undefined;
    const token = this.LA(1);
    const order = compareColumns(this.columns.at(token.startOffset), list.column);
    if (order !== undefined) return order;
    this.complain({
      rule: "misleading-layout",
      span: tokenSpan(this.source, token),
      message: `how this line stands to the \`${list.sign.image}\` above depends on how wide a tab is`,
      hint: "indent all lines of a list alike, with spaces or with tabs",
    });
    return 1;
  }

  /**
   * chevrotain's step to the next token; its types don't mention it. Whatever belongs to an item stands right of the sign,
   * but for brackets that close.
   */
  protected consumeToken(): void {
    const closes = this.sees(1, RightParen, RightBracket, RightBrace);
    if (this.list && !closes && (this.besideList(this.list) ?? 1) <= 0) this.rejectLeft(this.list);
    this.currIdx++;
  }

  protected rejectLeft({ sign: { image } }: OpenList): void {
    this.complain({
      rule: "misleading-layout",
      span: tokenSpan(this.source, this.LA(1)),
      message: `this belongs to the item of the \`${image}\` above, but does not stand right of that \`${image}\``,
      hint: "move it right",
    });
  }

  // ----------------------------------------------------------------------------------------------------------- recovery

  protected complain(diagnostic: Diagnostic): void {
    if (this.RECORDING_PHASE) return;
    // A line that stands wrongly does so for several reasons at once: the first is enough.
    const { rule, span } = diagnostic;
    if (rule === "misleading-layout" && this.misplaced.has(span?.start ?? 0)) return;
    if (rule === "misleading-layout") this.misplaced.add(span?.start ?? 0);
    this.complaints.push(diagnostic);
  }

  /** Gives a function that returns to this token, and takes back the mistakes that were found since. */
  protected checkpoint(): () => void {
    const { currIdx, nesting, list, errors } = this;
    const known = this.complaints.length;
    return () => {
      Object.assign(this, { currIdx, nesting, list, errors: [...errors] });
      for (const { span } of this.complaints.splice(known)) this.misplaced.delete(span?.start ?? 0);
    };
  }

  /** Runs `parse`; after a mistake skips to where `resumes` says, and gives nothing. */
  protected recover<T>(parse: () => T, resumes: () => boolean): T | undefined {
    const first = this.currIdx;
    const depth = this.depths[first + 1] ?? 0;
    const nesting = this.nesting;
    try {
      return parse();
    } catch (error) {
      if (!(error instanceof Error) || !isRecognitionException(error) || this.errors.length >= 50) throw error;
      this.nesting = nesting;
      this.list = undefined;
      this.skip(first, depth, resumes);
      return undefined;
    }
  }

  /**
   * `item` again and again up to `end`. chevrotain's own repetition stops at a token that starts no item, and the mistake
   * would be one of whatever holds the items; this way it is one of an item, and the items behind it are still read.
   */
  protected repeatUntil(end: TokenType, item: () => void): void {
    if (this.RECORDING_PHASE) this.MANY9(item);
    else while (!this.sees(1, end, EOF)) item();
  }

  private skip(first: number, depth: number, resumes: () => boolean): void {
    for (let index = first + 1; index <= this.currIdx; index++) this.noteSkipped(this.input[index]);
    // What cannot be read at all must be passed, or the next attempt would stop at the same place.
    let moved = this.currIdx > first;
    while (this.LA(1).tokenType !== EOF) {
      const here = this.depths[this.currIdx + 1] ?? 0;
      if (here < depth) return;
      if (moved && here === depth && this.startsLine(1) && (resumes() || this.alignedWith(first + 1))) return;
      this.noteSkipped(this.LA(1));
      this.SKIP_TOKEN();
      moved = true;
      if (here === depth && this.sees(0, Semicolon)) return;
    }
  }

  /** Whether a word stands here no further right than the first token of what is skipped: probably its misspelt sibling. */
  private alignedWith(index: number): boolean {
    const first = this.input[index];
    if (!first || !this.sees(1, NameToken)) return false;
    const column = (token: IToken) => positionAt(this.source, token.startOffset).column;
    return index > 0 && column(this.LA(1)) <= column(first);
  }

  private noteSkipped(token: IToken | undefined): void {
    if (token && tokenMatcher(token, NameToken)) this.skipped.push(this.nameOf(token));
  }

  /** Whether a declaration seems to start here: one of its words, with another word behind it. */
  protected declarationStarts(): boolean {
    if (!declarationWords.has(this.LA(1).image)) return false;
    return this.sees(2, Word, LeftParen) || this.LA(1).image === "assume" || this.LA(1).image === "initially";
  }

  /** Counts how deep `parse` lies in others of its kind, and gives up on files that no person wrote. */
  protected nested<T>(parse: () => T): T {
    if (this.nesting >= 150 && !this.RECORDING_PHASE) this.giveUp();
    this.nesting++;
    const result = parse();
    this.nesting--;
    return result;
  }

  protected giveUp(): never {
    throw new NestingError(tokenSpan(this.source, this.LA(1)));
  }
}

/** Expressions or statements lie too deep in each other; it ends the parse. */
export class NestingError extends Error {
  constructor(readonly span: Span) {
    super("nested too deeply");
  }
}
