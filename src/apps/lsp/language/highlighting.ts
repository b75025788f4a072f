/** Classifies tokens for syntax highlighting. Most keywords can also be names, so this needs the syntax tree. */
import type { Span } from "../../../base/source/index.ts";
import { type Lexeme, lexemesOf, parse } from "../../../language/syntax/index.ts";
import { wordSpansOf } from "./qualified-names.ts";
import type { ClassifiedToken } from "./types.ts";

/** Classifies by syntax only, so every identifier has the kind `name`. */
export function classify(text: string): readonly ClassifiedToken[] {
  const starts = new Set(nameSpansIn(parse({ path: "", text }).value?.units).map(({ start }) => start));
  return classified(lexemesOf(text), ({ start }) => (starts.has(start) ? "name" : undefined));
}

export function nameSpansIn(tree: unknown, spans: Span[] = []): readonly Span[] {
  if (typeof tree !== "object" || tree === null) return spans;
  const { text, name, span, ...parts } = tree as Record<string, unknown>;
  const isTuplePattern = Array.isArray(parts.parts);
  if (typeof (text ?? name) === "string" && !isTuplePattern) spans.push(...wordSpansOf(span as Span));
  else for (const part of [name, ...Object.values(parts)]) nameSpansIn(part, spans);
  return spans;
}

/** `known` returns the class of a word, if the analysis has one. */
export function classified(
  lexemes: readonly Lexeme[],
  known: (word: Lexeme) => ClassifiedToken["kind"] | undefined,
): readonly ClassifiedToken[] {
  const classOf = (lexeme: Lexeme, at: number): ClassifiedToken["kind"] | undefined => {
    const { kind, text } = lexeme;
    if (kind === "sign") return /^[()[\]{},;.:]$/.test(text) ? undefined : "operator";
    if (kind === "comment") return /^\/\/\/(?!\/)/.test(text) ? "doc" : kind;
    if (kind !== "name" && kind !== "keyword") return kind;
    // A word that is not in any syntax tree yet is classified by its neighbours.
    const seemsName =
      (lexemes[at - 1]?.text === "." && text !== "on") || /^(?:[-+:]=|\.)$/.test(lexemes[at + 1]?.text ?? "");
    return known(lexeme) ?? (seemsName ? "name" : kind);
  };
  return lexemes.flatMap((lexeme, at) => {
    const kind = classOf(lexeme, at);
    return kind ? [{ start: lexeme.start, end: lexeme.end, kind }] : [];
  });
}
