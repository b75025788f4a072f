/**
 * Syntax highlighting. It needs the parser, since nearly every keyword can also be a name. Until the worker responds,
 * the old decorations are mapped through the edits.
 */
import { type Extension, StateEffect, StateField } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, ViewPlugin } from "@codemirror/view";
import type { LanguageClient } from "../checking/language-client.ts";

const keyword = Decoration.mark({ class: "keyword" });
const comment = Decoration.mark({ class: "comment" });
const recoloured = StateEffect.define<DecorationSet>();

const coloured = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { effects, changes }) => effects.find((effect) => effect.is(recoloured))?.value ?? old.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

export function colours(language: LanguageClient): Extension {
  const plugin = ViewPlugin.define((view) => ({
    destroy: language.sources.subscribe(async () => {
      const tokens = await language.aboutSyntax((service, sources) => service.colours(sources));
      const ranges = tokens?.map(({ kind, start, end }) => (kind === "keyword" ? keyword : comment).range(start, end));
      if (ranges) view.dispatch({ effects: recoloured.of(Decoration.set(ranges, true)) });
    }),
  }));
  return [coloured, plugin];
}
