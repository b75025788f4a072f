/** Splits a name such as `Shard.Data.log` into its words, each of which is a symbol of its own to an editor. */
import { cover, type Span, spanText } from "../../../base/source/index.ts";
import type { Name } from "../../../language/syntax/index.ts";

export const lastWordOf = (name: string): string => name.slice(name.lastIndexOf(".") + 1);

/** The spans of the words between the dots. A span without a dot is returned itself, because it is a key of facts. */
export function wordSpansOf(span: Span): readonly Span[] {
  const text = spanText(span);
  if (!text.includes(".")) return [span];
  return [...text.matchAll(/\/\/.*|([^\s./]+)/g)].flatMap(({ index, 1: word }) =>
    word ? { ...span, start: span.start + index, end: span.start + index + word.length } : [],
  );
}

export const lastWordSpanOf = (span: Span): Span => wordSpansOf(span).at(-1) ?? span;

/** One name for a path that the parser has split, as in the setting `Data.Slots = 2`. */
export const joinedName = (names: readonly Name[]): Name => ({
  text: names.map(({ text }) => text).join("."),
  span: names.length > 1 ? cover(names[0]!.span, names.at(-1)!.span) : names[0]!.span,
});
