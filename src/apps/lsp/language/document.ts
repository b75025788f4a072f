/**
 * A file that is being edited. Two analyses are kept: the latest, and the last one without syntax errors, which still
 * resolves names in code that the parser now skips. Offsets are mapped between their texts and the current text.
 */

import {
  type Phase,
  positionAt,
  type Source,
  type Span,
  spanText,
  withLineEndingsOf,
} from "../../../base/source/index.ts";
import { errorMessage } from "../../../base/support/index.ts";
import type { Library } from "../../../language/ir/index.ts";
import {
  type File,
  format,
  fragmentAt,
  type Lexeme,
  lexemesOf,
  operatorForSpelling,
  parse,
} from "../../../language/syntax/index.ts";
import { Alignment } from "./alignment.ts";
import { FileAnalysis, runToCompletion, type Sliced } from "./analysis.ts";
import { completionsAt } from "./completion.ts";
import { asDeclared, describeSymbol } from "./describe.ts";
import { keywordEntries } from "./glossary.ts";
import { graft } from "./graft.ts";
import { classified } from "./highlighting.ts";
import { lensesOf, outlineOf } from "./outline.ts";
import { fileRange, problemsOf } from "./problems.ts";
import { asRenamable, renameIn } from "./rename.ts";
import { occurrenceKey } from "./resolve-expressions.ts";
import { kindOfRole } from "./symbols.ts";
import type { FileRange, Problem, SpecDocument } from "./types.ts";
import { SpecWorkspace } from "./workspace.ts";

/** Unlike `openDocument`, this class lets internal errors propagate, so that tests see them. */
export class EditedFile implements SpecDocument {
  #latest?: FileAnalysis;
  #lastParsed?: FileAnalysis;
  /** The lexemes and the syntax tree of the current text, computed on demand. */
  #cached: { lexemes?: readonly Lexeme[]; parsed?: Phase<File> } = {};
  readonly #alignments = new Map<FileAnalysis, Alignment>();
  #source: Source;
  readonly #library: Library;

  constructor(source: Source, library: Library) {
    this.#source = source;
    this.#library = library;
  }

  update(text: string): void {
    if (text === this.#source.text) return;
    this.#source = { path: this.#source.path, text };
    this.#cached = {};
    this.#alignments.clear();
  }

  diagnostics() {
    return problemsOf(this.#analyse(), this.#library);
  }

  hover(offset: number) {
    const word = this.#lexemeAt(offset);
    if (!word) return undefined;
    const { start, end, text } = word;
    const found = this.#lookUp(word)?.occurrences[0];
    if (found?.symbol) {
      const { symbol, facts, span } = found;
      return {
        start,
        end,
        ...describeSymbol(asDeclared(symbol, facts), facts, text, symbol.node ? undefined : facts.types.get(span)),
      };
    }
    const entry = word.kind === "name" ? undefined : keywordEntries.get(operatorForSpelling(text)?.ascii ?? text);
    return entry && { start, end, code: entry.usage ?? text, doc: entry.doc ?? "" };
  }

  definition(offset: number): FileRange | undefined {
    const word = this.#lexemeAt(offset);
    if (word?.kind === "string" && this.#lexemes()[this.#lexemes().indexOf(word) - 1]?.text === "use") {
      const path = this.#library.resolve(word.text.slice(1, -1), this.#source.path);
      return this.#library.load(path) && { path, start: 0, end: 0 };
    }
    const known = word && this.#lookUp(word);
    const found = known?.occurrences.at(-1);
    const span = found?.symbol && asDeclared(found.symbol, found.facts).span;
    return known && span && this.#toCurrentRange(span, known.analysis);
  }

  completions(offset: number) {
    if (!this.#latest?.program) this.#analyse();
    return completionsAt(
      this.#source.text,
      this.#lexemes(),
      offset,
      this.#analyses().flatMap(({ program }) => program ?? []),
    );
  }

  tokens() {
    return classified(this.#lexemes(), (word) => {
      const symbol = this.#recall(word)?.occurrences[0]?.symbol;
      return symbol && (symbol.span ? kindOfRole[symbol.role] : "builtin");
    });
  }

  outline() {
    return outlineOf(this.#parsed().value);
  }

  lenses() {
    return lensesOf(this.#parsed().value);
  }

  format() {
    const { value, diagnostics } = this.#parsed();
    if (!value || diagnostics.length > 0) return undefined;
    const { value: text, diagnostics: reasons } = format(value);
    if (text !== undefined) return withLineEndingsOf(this.#source, text);
    // The refusal comes last, after any warnings that cause it.
    const [cause, refusal] = [reasons.at(-2) ?? reasons[0]!, reasons.at(-1)!];
    const line = cause.span ? ` on line ${positionAt(cause.span.source, cause.span.start).line}` : "";
    return { refused: `${refusal.message}${line}: ${cause === refusal ? cause.hint : cause.message}` };
  }

  references(offset: number, others: readonly Source[] = []) {
    const found = this.#occurrenceNow(offset);
    if (!found?.symbol?.span) return [];
    return this.#workspace(others)
      .tiedTo(occurrenceKey(found), found.symbol.name)
      .map(({ span, declares }) => ({ ...fileRange(span), declares }));
  }

  renamable(offset: number) {
    const found = asRenamable(this.#occurrenceNow(offset));
    return "refused" in found ? found : { start: found.span.start, end: found.span.start + found.symbol.name.length };
  }

  rename(offset: number, name: string, others?: readonly Source[]) {
    const found = asRenamable(this.#occurrenceNow(offset));
    const mayChange = (path: string) => !others || [this.#source, ...others].some((one) => one.path === path);
    return "refused" in found ? found : renameIn(this.#workspace(others ?? []), found, name, mayChange);
  }

  #lexemes(): readonly Lexeme[] {
    this.#cached.lexemes ??= lexemesOf(this.#source.text);
    return this.#cached.lexemes;
  }

  #parsed(): Phase<File> {
    this.#cached.parsed ??= parse(this.#source);
    return this.#cached.parsed;
  }

  #analyse(): FileAnalysis {
    return runToCompletion(this.analyseInSlices());
  }

  *analyseInSlices(): Sliced<FileAnalysis> {
    if (this.#latest?.source === this.#source && this.#latest.isCurrent(this.#library)) return this.#latest;
    const parsed = this.#parsed();
    yield;
    this.#latest = yield* FileAnalysis.of(this.#source, this.#library, parsed);
    this.#alignments.clear();
    if (parsed.diagnostics.length === 0) this.#lastParsed = this.#latest;
    return this.#latest;
  }

  #analyses(): readonly FileAnalysis[] {
    const latest = this.#latest ?? this.#analyse();
    return this.#lastParsed && this.#lastParsed !== latest ? [latest, this.#lastParsed] : [latest];
  }

  #alignment(analysis: FileAnalysis): Alignment {
    if (!this.#alignments.has(analysis))
      this.#alignments.set(analysis, new Alignment(analysis.source.text, this.#source.text));
    return this.#alignments.get(analysis)!;
  }

  /** A cursor just after a word counts as being on that word. */
  #lexemeAt(offset: number): Lexeme | undefined {
    const touched = this.#lexemes().filter(({ start, end }) => start <= offset && offset <= end);
    return touched.find(({ kind }) => kind === "name" || kind === "keyword") ?? touched.at(-1);
  }

  /** Returns what the word resolved to in the most recent analysis that resolved it. */
  #recall({ start, text }: Lexeme) {
    for (const analysis of this.#analyses()) {
      const there = analysis.at(this.#alignment(analysis).back(start) ?? -1);
      const occurrences = there.filter(({ span, symbol }) => symbol && spanText(span) === text);
      if (occurrences.length > 0) return { analysis, occurrences };
    }
    return undefined;
  }

  /**
   * Resolves a word. A name typed since the last analysis is looked up in the old tree; a full analysis runs only if
   * its declaration is also new.
   */
  #lookUp(word: Lexeme) {
    const known = this.#recall(word);
    if (known || word.kind !== "name") return known;
    const { unit } = fragmentAt(this.#source.text, this.#lexemes(), word);
    for (const analysis of this.#analyses()) {
      const all = unit && analysis.program ? graft(analysis.program, unit).occurrences : [];
      const occurrences = all.filter(({ span, symbol }) => symbol && span.start === word.start);
      if (occurrences.length > 0) return { analysis, occurrences };
    }
    if (this.#lexemes().some((other) => other !== word && other.text === word.text)) this.#analyse();
    return this.#recall(word);
  }

  #toCurrentRange(span: Span, analysis: FileAnalysis): FileRange | undefined {
    const { path } = span.source;
    // A fragment has no path, and its offsets refer to the current text.
    if (path === "") return { ...fileRange(span), path: this.#source.path };
    const text =
      path === this.#source.path ? this.#source.text : (this.#library.load(path)?.file?.span.source.text ?? "");
    const alignment = path === this.#source.path ? this.#alignment(analysis) : new Alignment(span.source.text, text);
    const start = alignment.forward(span.start);
    return start !== undefined && text.startsWith(spanText(span), start)
      ? { path, start, end: start + span.end - span.start }
      : undefined;
  }

  #occurrenceNow(offset: number) {
    return this.#analyse()
      .at(this.#lexemeAt(offset)?.start ?? -1)
      .at(-1);
  }

  #workspace(others: readonly Source[]): SpecWorkspace {
    const workspace = new SpecWorkspace([...others, this.#source], this.#library);
    workspace.add(this.#analyse());
    return workspace;
  }
}

/**
 * Opens a document whose methods never throw. An internal error fails only one request, and in `diagnostics` it is
 * reported as a diagnostic.
 */
export function openDocument(source: Source, library: Library): SpecDocument {
  const file = new EditedFile(source, library);
  const attempt = <Answer>(ask: () => Answer, otherwise: (why: string) => NoInfer<Answer>): Answer => {
    try {
      return ask();
    } catch (error) {
      return otherwise(`Lockstep cannot analyze this file: ${errorMessage(error)}`);
    }
  };
  const nothing = () => undefined;
  const none = () => [];
  const declined = (refused: string) => ({ refused });
  const failure = (message: string): Problem[] => [
    { start: 0, end: 0, rule: "unreadable-file", severity: "error", message, related: [] },
  ];
  return {
    update: (text) => file.update(text),
    analyseInSlices() {
      const slices = file.analyseInSlices();
      return {
        next: () =>
          attempt<IteratorResult<void>>(
            () => slices.next(),
            () => ({ done: true, value: undefined }),
          ),
      };
    },
    diagnostics: () => attempt(() => file.diagnostics(), failure),
    hover: (offset) => attempt(() => file.hover(offset), nothing),
    definition: (offset) => attempt(() => file.definition(offset), nothing),
    completions: (offset) =>
      attempt(
        () => file.completions(offset),
        () => ({ start: offset, end: offset, items: [] }),
      ),
    tokens: () => attempt(() => file.tokens(), none),
    outline: () => attempt(() => file.outline(), none),
    lenses: () => attempt(() => file.lenses(), none),
    format: () => attempt(() => file.format(), nothing),
    references: (offset, others) => attempt(() => file.references(offset, others), none),
    renamable: (offset) => attempt(() => file.renamable(offset), declined),
    rename: (offset, name, others) => attempt(() => file.rename(offset, name, others), declined),
  };
}
