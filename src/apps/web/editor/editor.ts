/** A CodeMirror editor that switches between files. Each file keeps its cursor, scroll position and undo history. */
import { isolateHistory } from "@codemirror/commands";
import { nextDiagnostic } from "@codemirror/lint";
import { EditorSelection, EditorState, type StateEffect } from "@codemirror/state";
import { closeHoverTooltips, EditorView, hasHoverTooltips, keymap } from "@codemirror/view";
import { effect, type ReadonlySignal, untracked } from "@preact/signals";
import type { FileRange } from "../../lsp/language/index.ts";
import type { LanguageClient } from "../checking/language-client.ts";
import { assistance } from "./assistance.tsx";
import { changesBetween } from "./difference.ts";
import { editing } from "./editing.ts";
import { colours } from "./highlighting.ts";
import { type MarkedLines, markedLines, markLines } from "./marked-lines.ts";

interface EditorOptions {
  readonly language: LanguageClient;
  /** The file to show. A different `id` means a different file. */
  readonly file: ReadonlySignal<{ readonly id: string; readonly text: string; readonly marks: MarkedLines }>;
  /** `keepsOld` is set if the old text must be set aside, because it may exist nowhere else. */
  edit(text: string, keepsOld: boolean): void;
  showFile(path: string): void;
  /** Moves the focus out of the editor, where Tab indents instead. */
  leave(): void;
}

export function createEditor({ language, file, edit, showFile, leave }: EditorOptions) {
  const view = new EditorView();
  /** The texts that were not typed here, but restored or taken from another tab. One undo removes such a text whole. */
  const received = new Set<string>();

  function replaceText(text: string): void {
    const old = view.state.doc.toString();
    if (text !== old) view.dispatch({ changes: changesBetween(old, text), annotations: isolateHistory.of("full") });
  }

  function putCursor(anchor: number): void {
    view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
    view.focus();
  }

  function select({ path, start }: FileRange): void {
    showFile(path);
    putCursor(start);
  }

  function format(): boolean {
    language
      .aboutSyntax(async (service, sources) => service.format(sources))
      .then((text) => (typeof text === "string" ? replaceText(text) : nextDiagnostic(view)));
    return true;
  }

  function dismiss(): boolean {
    if (hasHoverTooltips(view.state)) view.dispatch({ effects: closeHoverTooltips });
    else leave();
    return true;
  }

  const extensions = [
    markedLines,
    colours(language),
    assistance(language, select),
    editing(),
    keymap.of([
      { key: "Shift-Alt-f", run: format },
      { key: "Escape", run: dismiss },
    ]),
    EditorView.contentAttributes.of({ "aria-label": "Model source. Press Escape to leave the editor.", tabindex: "0" }),
    EditorView.updateListener.of(({ docChanged, state, transactions }) => {
      const old = file.peek().text;
      if (!docChanged || state.doc.toString() === old) return;
      edit(state.doc.toString(), received.has(old) && transactions.some((one) => one.isUserEvent("undo")));
    }),
  ];

  const others = new Map<string, { readonly state: EditorState; readonly place: StateEffect<unknown> }>();
  let shownId = "";
  effect(() => {
    const { id, text, marks } = file.value;
    untracked(() => {
      if (id !== shownId) {
        others.set(shownId, { state: view.state, place: view.scrollSnapshot() });
        shownId = id;
        view.setState(others.get(id)?.state ?? EditorState.create({ doc: text, extensions }));
        view.dispatch({ effects: others.get(id)?.place ?? EditorView.scrollIntoView(0, { yMargin: 8 }) });
      }
      if (text !== view.state.doc.toString()) received.add(text);
      replaceText(text);
      view.dispatch({ effects: markLines.of(marks) });
    });
  });

  const hasFocus = (): boolean => view.dom.contains(document.activeElement);
  const startOf = (line: number): number => view.state.doc.line(Math.min(line, view.state.doc.lines)).from;
  return {
    element: view.dom,
    hasFocus,
    format,
    goToLine: (line: number) => putCursor(startOf(line)),
    /** Scrolls the lines into view, as little as possible, and never while the editor has the focus. */
    reveal(first: number, last: number): void {
      const lines = EditorSelection.range(startOf(last), startOf(first));
      if (!hasFocus()) view.dispatch({ effects: EditorView.scrollIntoView(lines, { yMargin: 60, xMargin: 16 }) });
    },
  };
}
