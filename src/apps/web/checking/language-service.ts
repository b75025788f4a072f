/**
 * The language service, which runs in a worker. Every query includes the texts, so a new worker can take over at any
 * time.
 */

import { textLibrary } from "../../../output/view/index.ts";
import { classify, openDocument, type SpecDocument } from "../../lsp/language/index.ts";
import type { Sources } from "./protocol.ts";

export type LanguageService = ReturnType<typeof createLanguageService>;

const differInOneText = (old: Sources, { path, files }: Sources): boolean =>
  old.path === path &&
  old.files.size === files.size &&
  [...files].every(([other, text]) => other === path || old.files.get(other) === text);

export function createLanguageService() {
  let last: { readonly sources: Sources; readonly document: SpecDocument } | undefined;

  function documentOf(sources: Sources): SpecDocument {
    const { path, files } = sources;
    const text = files.get(path) ?? "";
    if (last && differInOneText(last.sources, sources)) last.document.update(text);
    else {
      const library = textLibrary((used) => files.get(used));
      last = { sources, document: openDocument({ path, text }, library) };
    }
    return last.document;
  }

  return {
    // These two only parse; they evaluate nothing.
    colours: ({ path, files }: Sources) =>
      classify(files.get(path) ?? "").filter(({ kind }) => kind === "keyword" || kind === "comment" || kind === "doc"),
    format: (sources: Sources) => documentOf(sources).format(),

    diagnostics: (sources: Sources) => documentOf(sources).diagnostics(),
    hover: (sources: Sources, offset: number) => documentOf(sources).hover(offset),
    definition: (sources: Sources, offset: number) => documentOf(sources).definition(offset),
    completions: (sources: Sources, offset: number) => documentOf(sources).completions(offset),
  };
}
