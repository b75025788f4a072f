/** Reads and edits the text of the lemmas that a variant adds to a model. */
import { applyEdits, spanText } from "../../base/source/index.ts";
import { parse } from "../../language/syntax/index.ts";

const heading = "model Variant from Base\n";

const nodesOf = (text: string) =>
  (parse({ path: "", text }).value?.units[0]?.declarations ?? []).filter((node) => node.kind === "property");

/** A lemma's `formula` has no white space. */
export const lemmasIn = (declarations: string): readonly { readonly name: string; readonly formula: string }[] =>
  nodesOf(`${heading}${declarations}\n`).map(({ name, formula }) => ({
    name: name.text,
    formula: spanText(formula.span).replace(/\s+/g, ""),
  }));

/** Removes each selected lemma, and the white space that follows it. */
export function withoutLemmas(declarations: string, isRemoved: (name: string) => boolean): string {
  const text = `${heading}${declarations}\n`;
  const removals = nodesOf(text)
    .filter(({ name }) => isRemoved(name.text))
    .map(({ span }) => ({ span: { ...span, end: text.length - text.slice(span.end).trimStart().length }, text: "" }));
  return applyEdits(text, removals).slice(heading.length).trimEnd();
}
