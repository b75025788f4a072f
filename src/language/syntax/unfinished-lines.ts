/**
 * Finds the unfinished lines of a rejected file. Line breaks are not significant, so the parser reads such a line
 * together with the next one, and the errors appear in correct text. A line counts as unfinished if the errors around it
 * disappear once it is completed with placeholders. An error in a continuation line survives every completion.
 */
import { type Diagnostic, positionAt, type Source, type Span } from "../../base/source/index.ts";
import { getGrammar } from "./grammar/grammar.ts";
import { endOfLineError } from "./grammar/syntax-error.ts";
import { type Lexeme, lexemesOf } from "./lexemes.ts";
import { level, operatorForSpelling } from "./lexer/operators.ts";
import { type Insertion, tokenize } from "./lexer/tokenize.ts";
import type { Name, Unit } from "./tree/index.ts";
import { nodesIn } from "./tree/walk.ts";
import { ViablePrefix } from "./viable-prefix.ts";

/** The outcome of one run of the parser. */
export interface ParseAttempt {
  readonly diagnostics: readonly Diagnostic[];
  readonly units: readonly Unit[];
  /** The declarations and statements, including those with errors. */
  readonly items: readonly Span[];
}

/** A line that has code. Its range excludes indentation and comments. */
interface Line {
  readonly start: number;
  readonly end: number;
  readonly column: number;
  readonly lexemes: readonly Lexeme[];
}

interface Completed extends ParseAttempt {
  readonly line: Line;
  readonly insertion: Insertion;
}

/** The shortest completion omits what is optional: the rest of a list, a block, and an operand after a keyword. */
const optionalTokens = ["", ",", "{", "_"];
/** How many lines before an error may be its cause. */
const maxDistance = 2;
/** Limits on the work for one file. Beyond them, errors stay where they were found. */
const maxErrors = 8;
const maxParsedCharacters = 1_000_000;
const maxPrefixTokens = 1000;
const maxCompletionTokens = 16;

/** Errors in a single token, which no other text can cause. */
const isLexical = ({ rule }: Diagnostic): boolean =>
  /^(?:foreign-sign|stray-character|hidden-character|number-size|angle-equals|open-string|escape)$/.test(rule);

const errorsBetween = ({ diagnostics }: ParseAttempt, start: number, end: number): readonly Diagnostic[] =>
  diagnostics.filter((one) => one.span && start <= one.span.start && one.span.start <= end && !isLexical(one));

const startsItem = ({ items }: ParseAttempt, line: Line): boolean => items.some(({ start }) => start === line.start);

/**
 * Any name parses as a call or as a step of a scenario, so a line is known to be one only if the file declares that
 * procedure or action. Other items are recognized by their syntax.
 */
function standsAlone({ units }: ParseAttempt, line: Line): boolean {
  const nodes = nodesIn(units);
  const here = nodes.filter(({ span }) => (span as Span | undefined)?.start === line.start);
  const isCall = here[0]?.kind === "call";
  if (!isCall && !here.some((node) => node.kind === "action" && "picks" in node)) return true;
  const declared = nodes.flatMap((node): unknown => {
    if (isCall) return node.kind === "procedure" ? node : [];
    return node.kind === "task" ? node.steps : node.kind === "action" && "body" in node ? node : [];
  }) as readonly { readonly name: Name }[];
  const used = line.lexemes.find(({ text }, at) => text !== "." && line.lexemes[at + 1]?.text !== ".");
  return declared.some(({ name }) => name.text === used?.text);
}

const extended = (prefix: ViablePrefix, lexemes: readonly Lexeme[]): ViablePrefix | undefined =>
  lexemes.reduce<ViablePrefix | undefined>((shorter, lexeme) => shorter?.after(lexeme), prefix);

function linesOf(source: Source): readonly Line[] {
  const lines: Lexeme[][] = [];
  const code = lexemesOf(source.text).filter(({ kind }) => kind !== "comment");
  for (const lexeme of code) {
    const { line } = positionAt(source, lexeme.start);
    lines[line] ??= [];
    lines[line].push(lexeme);
  }
  // The grammar never sees a trailing comma.
  const dropped = new Set(code.filter(({ text }, at) => text === "," && /^[)\]}]$/.test(code[at + 1]?.text ?? "")));
  return Object.values(lines).map((lexemes) => ({
    start: lexemes[0]!.start,
    end: lexemes.at(-1)!.end,
    column: positionAt(source, lexemes[0]!.start).column,
    lexemes: lexemes.filter((one) => !dropped.has(one)),
  }));
}

export class UnfinishedLines {
  readonly #source: Source;
  readonly #parse: (insertions: readonly Insertion[]) => ParseAttempt;
  readonly #lines: readonly Line[];
  /** The completions of the unfinished lines found so far. */
  readonly #insertions: Insertion[] = [];
  #parsedCharacters = 0;

  constructor(source: Source, parse: (insertions: readonly Insertion[]) => ParseAttempt) {
    this.#source = source;
    this.#parse = parse;
    this.#lines = linesOf(source);
  }

  /** One error for each unfinished line, and the syntax errors that remain once those lines are completed. */
  syntaxErrors(original: ParseAttempt): readonly Diagnostic[] {
    const found: Diagnostic[] = [];
    let current = original;
    let from = 0;
    for (let count = 0; count < maxErrors; count++) {
      const span = errorsBetween(current, from, this.#source.text.length)[0]?.span;
      const at = span ? this.#lineAt(span.start) : -1;
      if (!span || at < 0) break;
      const completed = this.#cause(current, at);
      from = Math.max(span.start, this.#lines[at]!.end) + 1;
      if (!completed) continue;
      const { start, end } = completed.line;
      // An error that is already on the line is more specific, such as one about an unclosed bracket.
      const [own] = errorsBetween(current, start, end - 1).filter((one) => one.span!.end <= end);
      found.push(own ? { ...own, isUnfinishedLine: true } : this.#errorFor(completed));
      this.#insertions.push(completed.insertion);
      current = completed;
    }
    return [...found, ...current.diagnostics];
  }

  /**
   * For a file that parses: the error for an unfinished line that has taken the next statement or declaration as its
   * missing part, if one of `errors` is about the start of that.
   */
  causeOf(errors: readonly Span[]): Diagnostic | undefined {
    let original: ParseAttempt | undefined;
    for (const { start, end } of errors.slice(0, maxErrors)) {
      // An error about `b` in `a.b` is about the whole name.
      const qualifier = /(?:\w+\.)*$/.exec(this.#source.text.slice(Math.max(0, start - 80), start))![0];
      const at = this.#lineAt(start - qualifier.length - 1);
      const [line, next] = [this.#lines[at], this.#lines[at + 1]];
      if (!line || !next || next.start >= end || next.column > line.column) continue;
      original ??= this.#parse([]);
      if (original.diagnostics.length > 0 || startsItem(original, next)) continue;
      for (const optional of optionalTokens)
        for (const completed of this.#completions(original, at, optional))
          if (completed.diagnostics.length === 0 && startsItem(completed, next) && standsAlone(completed, next))
            return this.#errorFor(completed);
    }
    return undefined;
  }

  #lineAt(offset: number): number {
    return this.#lines.findLastIndex(({ start }) => start <= offset);
  }

  /** The completion that removes the errors on line `errorAt`, and leaves the fewest others. */
  #cause(current: ParseAttempt, errorAt: number): Completed | undefined {
    let best: Completed | undefined;
    for (const optional of optionalTokens)
      for (let at = Math.max(0, errorAt - maxDistance); at <= errorAt; at++) {
        const end = this.#lines[Math.max(errorAt, at + 1)]?.end ?? this.#source.text.length;
        for (const completed of this.#completions(current, at, optional)) {
          const count = completed.diagnostics.length;
          if (count === 0) return completed;
          // One unfinished line may hide the error of a second, so the count need not fall.
          const isBetter = best ? count < best.diagnostics.length : count <= current.diagnostics.length;
          if (isBetter && errorsBetween(completed, completed.line.start, end).length === 0) best = completed;
        }
      }
    return best;
  }

  /** Parses the file with each start of the shortest text that could end it after line `at`, followed by `optional`. */
  *#completions(current: ParseAttempt, at: number, optional: string): Generator<Completed> {
    const [line, next] = [this.#lines[at]!, this.#lines[at + 1]];
    const prefix = this.#parsedCharacters < maxParsedCharacters && this.#prefixThrough(current, at);
    if (!prefix) return;
    // An indented list is the operand that the line lacks. A placeholder would only turn its bullets into operators.
    const first = next && next.column > line.column ? next.lexemes[0] : undefined;
    if (first && operatorForSpelling(first.text)?.list && prefix.after(first)) return;
    const ending = lexemesOf(prefix.ending()).slice(0, maxCompletionTokens);
    for (let length = optional ? 0 : 1; length <= ending.length; length++) {
      const added = [...ending.slice(0, length), ...lexemesOf(optional)];
      if (!this.#closesOnlyOwnBlocks(line, added) || !extended(prefix, [...added, ...(next?.lexemes ?? [])])) continue;
      this.#parsedCharacters += this.#source.text.length;
      if (this.#parsedCharacters > maxParsedCharacters) return;
      const insertion = { offset: line.end, text: added.map(({ text }) => text).join(" ") };
      const completed = { ...this.#parse([...this.#insertions, insertion]), line, insertion };
      if (!next || this.#fitsIndentation(completed, next)) yield completed;
    }
  }

  /** The `}` of a block from an earlier line is not missing from this line in particular. */
  #closesOnlyOwnBlocks(line: Line, added: readonly Lexeme[]): boolean {
    const change = ({ text }: Lexeme): number => Number(text === "{") - Number(text === "}");
    const open = line.lexemes.reduce((depth, one) => Math.max(0, depth + change(one)), 0);
    return added.reduce((depth, one) => depth + change(one), open) >= 0;
  }

  /** Whether the indentation of the next line agrees with its role after the completion. */
  #fitsIndentation(completed: Completed, next: Line): boolean {
    const { line, insertion, items } = completed;
    if (startsItem(completed, next)) {
      const item = items.find(({ start, end }) => start < line.end && line.end <= end);
      return (
        insertion.text.endsWith("{") || next.column <= (item ? this.#lines[this.#lineAt(item.start)]! : line).column
      );
    }
    // Formulas are wrapped before a logical operator. Before any other, the continuation itself lacks an operand.
    const operator = operatorForSpelling(next.lexemes[0]?.text ?? "");
    return (
      next.column <= line.column ||
      insertion.text !== "_" ||
      !operator ||
      (operator.level ?? level.relation) < level.relation
    );
  }

  /** The text through line `at`, without the declarations and statements that end before that line. */
  #prefixThrough({ items }: ParseAttempt, at: number): ViablePrefix | undefined {
    const ends = new Map(items.flatMap(({ start, end }) => (end <= this.#lines[at]!.start ? [[start, end]] : [])));
    let skippedTo = 0;
    const kept = this.#lines
      .slice(0, at + 1)
      .flatMap(({ lexemes }) => lexemes)
      .filter(({ start, text }) => {
        if (text !== "model" && text !== "theory") skippedTo = Math.max(skippedTo, ends.get(start) ?? 0);
        return start >= skippedTo && text !== ";";
      });
    return kept.length > maxPrefixTokens ? undefined : extended(new ViablePrefix(), kept);
  }

  /** Asks the parser what it expects at the end of the line, by ending the input there. */
  #errorFor({ line, insertion }: Completed): Diagnostic {
    const source = this.#source;
    const all = tokenize(source, [...this.#insertions, insertion]);
    const grammar = getGrammar();
    grammar.load(source, { ...all, tokens: all.tokens.filter(({ startOffset }) => startOffset < line.end) });
    const span = { source, start: line.lexemes.at(-1)?.start ?? line.start, end: line.end };
    grammar.file();
    const error = endOfLineError(span, grammar.errors);
    return /^[,{]$/.test(insertion.text) ? { ...error, expected: `\`${insertion.text}\`` } : error;
  }
}
