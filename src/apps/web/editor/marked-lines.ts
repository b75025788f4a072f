/** Shows a result's line marks in the editor, as a background colour and a gutter symbol. */
import { type Extension, RangeSet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, GutterMarker, gutter, gutterLineClass } from "@codemirror/view";
import type { LineMark } from "../result/line-marks.ts";

export type MarkedLines = ReadonlyMap<number, LineMark>;
export const markLines = StateEffect.define<MarkedLines>();

class GutterSymbol extends GutterMarker {
  constructor(readonly text: string) {
    super();
  }
  override eq = (other: GutterSymbol) => other.text === this.text;
  override toDOM = () => document.createTextNode(this.text);
}

class Background extends GutterMarker {
  constructor(override readonly elementClass: string) {
    super();
  }
}

const marked = StateField.define<readonly (LineMark & { readonly at: number })[]>({
  create: () => [],
  update(old, { effects, changes, newDoc }) {
    const lines = effects.find((effect): effect is StateEffect<MarkedLines> => effect.is(markLines))?.value;
    if (!lines) return changes.empty ? old : old.map((mark) => ({ ...mark, at: changes.mapPos(mark.at) }));
    return [...lines]
      .filter(([line]) => line <= newDoc.lines)
      .map(([line, mark]) => ({ ...mark, at: newDoc.line(line).from }))
      .sort((a, b) => a.at - b.at);
  },
});

export const markedLines: Extension = [
  marked,
  EditorView.decorations.from(marked, (marks) =>
    Decoration.set(marks.map(({ kind, at }) => Decoration.line({ class: `line-${kind}` }).range(at))),
  ),
  gutterLineClass.from(marked, (marks) =>
    RangeSet.of(marks.map(({ kind, at }) => new Background(`line-${kind}`).range(at))),
  ),
  gutter({
    class: "signs",
    markers: ({ state }) =>
      RangeSet.of(state.field(marked).map(({ gutterText = "", at }) => new GutterSymbol(gutterText).range(at))),
  }),
];
