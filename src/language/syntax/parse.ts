/**
 * Text to tree: `parse` never throws and never hangs, whatever it is given. Files that no parser should be asked about
 * (binary data, more than a few megabytes, thousands of nested brackets) are refused with one diagnostic; of all others the
 * mistakes are reported, and the tree holds every declaration and statement without one.
 */
import { type Diagnostic, type Phase, type Source, spanText } from "../../base/source/index.ts";
import { explainException } from "./grammar/complaint.ts";
import { NestingError } from "./grammar/cursor.ts";
import { Grammar } from "./grammar/grammar.ts";
import { modernize } from "./legacy/modernize.ts";
import { hiddenCharacters } from "./lexer/hidden.ts";
import { mistakenSigns } from "./lexer/mistakes.ts";
import { type Tokens, tokenize } from "./lexer/tokenize.ts";
import { tokenSpan } from "./lexer/tokens.ts";
import type { File } from "./tree/index.ts";

/** In UTF-16 units; the largest models that people write are a hundredth of it. */
const largestFile = 4 * 1024 * 1024;
/** More than this nobody reads, and most of them follow from the first. */
const mostDiagnostics = 50;

/** Whole files of other languages, known by a line that none of ours has, and the page for who comes from there. */
const foreignFiles = [
  { line: /^\s*-{4,}\s*MODULE\b[^\n]*/, what: "a TLA+ module", page: "from-tla-and-quint" },
  { line: /^\s*module\s+\w+\s*\{[^\n]*/, what: "a Quint module", page: "from-tla-and-quint" },
  { line: /^\s*--(?:fair\s+)?algorithm\b[^\n]*/, what: "a PlusCal algorithm", page: "from-promela-and-pluscal" },
  {
    line: /^[ \t]*(?:active\s*(?:\[\s*\w+\s*\]\s*)?)?proctype\s+\w+\s*\([^\n]*/m,
    what: "a Promela program",
    page: "from-promela-and-pluscal",
  },
] as const;

let built: Grammar | undefined;

export function grammarOnce(): Grammar {
  built ??= new Grammar();
  return built;
}

/** What is wrong with `source` before its grammar matters. */
function refusal(source: Source): Diagnostic | undefined {
  const { text } = source;
  const start = { source, start: 0, end: 0 };
  if (text.length > largestFile) {
    const found = `${(text.length / 1024 / 1024).toFixed(1)} million characters`;
    return { rule: "file-size", span: start, message: "the file is too large to be a specification", found };
  }
  for (const { line, what, page } of foreignFiles) {
    const found = line.exec(text);
    // Further down, where a Promela program may say what it is, a model of ours could say the same in its own sense.
    if (!found || (found.index > 0 && /^[ \t]*(?:model|theory)\b/m.test(text))) continue;
    const end = found.index + found[0].trimEnd().length;
    const span = { source, start: found.index + found[0].length - found[0].trimStart().length, end };
    const hint = `docs/${page}.md says, construct by construct, what is written here`;
    return { rule: "syntax", span, message: `this is ${what}`, expected: "`theory Name` or `model Name`", hint };
  }
  const zero = text.indexOf("\0");
  if (zero >= 0) {
    const span = { source, start: zero, end: zero + 1 };
    return { rule: "not-text", span, message: "the file is not text", found: "a zero byte" };
  }
  return undefined;
}

function nothingIn(source: Source): Diagnostic {
  return {
    rule: "empty-file",
    span: { source, start: 0, end: 0 },
    message: "a file must contain a theory or a model",
    expected: "`theory Name` or `model Name`",
    found: "nothing",
  };
}

function tooDeep(error: unknown, source: Source): Diagnostic {
  if (error instanceof NestingError) {
    return { rule: "too-deep", span: error.span, message: "expressions or statements nest too deeply here" };
  }
  // Our own limits are far below the stack's, unless the caller has used most of it.
  if (error instanceof RangeError) {
    return { rule: "too-deep", span: { source, start: 0, end: 0 }, message: "the file nests too deeply" };
  }
  throw error;
}

function byPlace(a: Diagnostic, b: Diagnostic): number {
  return (a.span?.start ?? 0) - (b.span?.start ?? 0);
}

/** The parser's mistakes without those that only follow from a repaired bracket or sign. */
function lonelyErrors(tokens: Tokens, errors: readonly Diagnostic[]): Diagnostic[] {
  const reported = new Set(tokens.diagnostics.map(({ span }) => span?.start));
  return errors.filter(({ span }) => {
    const start = span?.start ?? 0;
    return !reported.has(start) && !tokens.gaps.some((gap) => start >= gap.start && start <= gap.end + 1);
  });
}

/** Without those that stand right behind a sign that was dropped: `x' = 1` and `x++;` are one mistake each. */
function withoutEchoes(tokens: Tokens, errors: readonly Diagnostic[]): Diagnostic[] {
  const dropped = tokens.diagnostics.flatMap(({ rule, span }) =>
    rule === "foreign-sign" && span && mistakenSigns.get(spanText(span))?.means === undefined ? [span.end] : [],
  );
  return errors.filter(
    ({ span }) =>
      !span || !dropped.some((end) => end <= span.start && /^ *$/.test(span.source.text.slice(end, span.start))),
  );
}

/** Closing brackets too many, unless something before them was misread and they only follow from it. */
function lonelyExtras(tokens: Tokens, diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const explained = (since: number, until: number) =>
    diagnostics.some(({ span }) => span !== undefined && span.start >= since && span.start <= until);
  return tokens.extras
    .slice(0, mostDiagnostics)
    .filter(({ since, diagnostic }) => !explained(since, diagnostic.span?.start ?? 0))
    .map(({ diagnostic }) => diagnostic);
}

/** The tree of `source` and every mistake in its syntax; the tree lacks what has mistakes that can't be repaired. */
export function parse(source: Source): Phase<File> {
  const refused = refusal(source);
  if (refused) return { diagnostics: [refused] };
  const hidden = hiddenCharacters(source, mostDiagnostics);
  const tokens = tokenize(source);
  if (tokens.tooDeep) return { diagnostics: tokens.diagnostics.slice(-1) };
  const isHidden = ({ span }: Diagnostic) =>
    span !== undefined &&
    hidden.some((item) => item.span && item.span.start >= span.start && item.span.end <= span.end);
  const strange = tokens.diagnostics.slice(0, mostDiagnostics);
  const diagnostics = [...hidden, ...strange.filter((item) => item.rule !== "stray-character" || !isHidden(item))];
  if (tokens.tokens.length === 0) return { diagnostics: diagnostics.length > 0 ? diagnostics : [nothingIn(source)] };

  const grammar = grammarOnce();
  grammar.load(source, tokens);
  let file: Omit<File, "comments"> | undefined;
  try {
    file = grammar.file();
  } catch (error) {
    return { diagnostics: [...diagnostics, tooDeep(error, source)].sort(byPlace) };
  }
  const errors = grammar.errors.map((error) => explainException(source, error));
  const complaints = grammar.complaints.slice(0, mostDiagnostics);
  diagnostics.push(...withoutEchoes(tokens, [...lonelyErrors(tokens, errors), ...complaints]));
  diagnostics.push(...lonelyExtras(tokens, diagnostics));
  const { units, deprecations, errors: unrewritable } = modernize(file?.units ?? [], grammar.legacyForms);
  diagnostics.push(...unrewritable);
  diagnostics.sort(byPlace);
  diagnostics.splice(mostDiagnostics);
  if (!file || file.units.length === 0) {
    return { diagnostics: diagnostics.length > 0 ? diagnostics : [nothingIn(source)] };
  }
  // Where brackets were guessed, any name may have been read in another place than its own.
  const torn = diagnostics.some(({ rule }) => rule === "unbalanced");
  const names = tokens.tokens.filter(({ image }) => /^[\p{L}_]/u.test(image));
  const guessed = () => names.map((token) => ({ text: token.image, span: tokenSpan(source, token) }));
  const unread = torn ? guessed() : errors.length === 0 ? undefined : [...grammar.skipped];
  const optional = { ...(unread && { unread }), ...(deprecations.length > 0 && { deprecations }) };
  return { value: { ...file, units, comments: tokens.comments, ...optional }, diagnostics };
}
