/** Relates the names that are written in a component's text to their full names in the model that includes it. */
import { type Span, spanText } from "../../../base/source/index.ts";
import type { Parameter } from "../model/model.ts";

/** The full name that a top-level declaration of `name` at `span` would have. */
export const qualifiedAt = (name: string, { component }: Span): string =>
  component && !name.includes(".") ? `${component.name}.${name}` : name;

const qualifiedWord = /[\p{L}_][\p{L}\p{M}\p{Nd}_]*(?:\.[\p{L}_][\p{L}\p{M}\p{Nd}_]*)*/gu;

/** The full names that the words at `span` may refer to. `Log.Peers.size` may mean `Log`, `Log.Peers` or itself. */
export function namesWrittenAt(span: Span, parameters: readonly Parameter[]): readonly string[] {
  const { component } = span;
  const words =
    spanText(span)
      .replace(/\/\/.*/g, "")
      .match(qualifiedWord) ?? [];
  return words.flatMap((word) => {
    const parts = word.split(".");
    const paths = parts.map((_, at) => parts.slice(0, at + 1).join("."));
    // `Terms.MaxTerm` is listed as `MaxTerm` if that is unambiguous.
    const imported = parameters.flatMap(({ name, isImported }) =>
      isImported && (parts.includes(name) || paths.includes(name)) ? name : [],
    );
    if (!component) return parameters.some(({ name }) => name === word) ? [word, ...imported] : [...paths, ...parts];
    const own = paths.flatMap((path) => component.names.get(path) ?? []);
    return own.length > 0 ? own : imported;
  });
}
