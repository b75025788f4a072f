/** Language support in the editor: diagnostics and quick fixes, hover, completion, and go to definition. */
import { autocompletion, type CompletionSource, closeCompletion, selectedCompletion } from "@codemirror/autocomplete";
import {
  type Diagnostic,
  forEachDiagnostic,
  linter,
  nextDiagnostic,
  previousDiagnostic,
  setDiagnostics,
} from "@codemirror/lint";
import { type Extension, Prec } from "@codemirror/state";
import { activateHover, EditorView, hoverTooltip, keymap, type Tooltip, ViewPlugin } from "@codemirror/view";
import { effect } from "@preact/signals";
import { render } from "preact";
import type { FileRange, Problem } from "../../lsp/language/index.ts";
import type { LanguageClient } from "../checking/language-client.ts";

/** Milliseconds after the last keystroke before diagnostics are updated. */
const lintDelayMs = 150;

function fixAtCursor(view: EditorView): boolean {
  const { head } = view.state.selection.main;
  forEachDiagnostic(view.state, ({ actions }, from, to) => {
    if (from <= head && head <= to) actions?.[0]?.apply(view, from, to);
  });
  return true;
}

function diagnostics(language: LanguageClient): Extension {
  async function underline(view: EditorView, path: string) {
    const problems = await language.aboutMeaning((service, sources) => service.diagnostics(sources));
    const { doc } = view.state;
    const shown = ({ start, end, severity, message, rule, fix, otherFix }: Problem): Diagnostic => {
      const actions = [fix, otherFix].flatMap((one) => {
        if (!one?.edits.every((edit) => edit.path === path)) return [];
        const changes = one.edits.map((edit) => ({ from: edit.start, to: edit.end, insert: edit.text }));
        return { name: one.title, apply: () => view.state.doc === doc && view.dispatch({ changes }) };
      });
      return {
        from: start,
        to: end,
        severity: severity === "advice" || severity === "note" ? "info" : severity,
        message,
        source: rule,
        actions,
      };
    };
    if (problems) view.dispatch(setDiagnostics(view.state, problems.map(shown)));
  }
  // CodeMirror's own lint timer is not enough, because a dependency of this file may change too.
  const plugin = ViewPlugin.define((view) => ({
    destroy: effect(() => {
      if (!language.mayEvaluate.value) return;
      const timer = setTimeout(underline, lintDelayMs, view, language.sources.value.path);
      return () => clearTimeout(timer);
    }),
  }));
  // Use key bindings instead of CodeMirror's lint panel, whose buttons are not accessible to screen readers.
  const keys = keymap.of([
    { key: "F8", run: nextDiagnostic, shift: previousDiagnostic },
    { key: "Mod-.", run: fixAtCursor },
  ]);
  return [linter(null), plugin, keys];
}

function hover(language: LanguageClient): Extension {
  async function describe(offset: number): Promise<Tooltip | null> {
    const found = await language.aboutMeaning((service, sources) => service.hover(sources, offset));
    if (!found) return null;
    const dom = document.createElement("div");
    render(
      <div class="hover" role="alert">
        <pre>{found.code}</pre>
        {found.doc && <p>{found.doc}</p>}
      </div>,
      dom,
    );
    return { pos: found.start, end: found.end, above: true, create: () => ({ dom }) };
  }
  // At any update of the view, such as new diagnostics, CodeMirror drops a pending hover and retries at the mouse pointer.
  // So the key activates the hover only once the answer is there.
  let ready: Tooltip | null | undefined;
  const tooltip = hoverTooltip((_, offset) => (ready === undefined ? describe(offset) : ready), { hideOnChange: true });
  const atCursor = (view: EditorView) => {
    const { head } = view.state.selection.main;
    describe(head).then((found) => {
      if (view.state.selection.main.head !== head) return;
      ready = found;
      activateHover(view, head, 1, { until: ({ docChanged, selection }) => docChanged || !!selection });
      ready = undefined;
    });
    return true;
  };
  return [tooltip, keymap.of([{ key: "Mod-i", run: atCursor }])];
}

function completion(language: LanguageClient): Extension {
  const source: CompletionSource = async (context) => {
    if (!context.explicit && !context.matchBefore(/[\p{L}_][\p{L}\d_]*$|[^.\d]\.$|\p{L}\d+\.$/u)) return null;
    const found = await language.aboutMeaning((service, sources) => service.completions(sources, context.pos));
    if (!found) return null;
    const options = found.items.map(({ label, detail, doc }, at) => ({
      label,
      detail,
      info: doc || undefined,
      boost: -at / found.items.length,
    }));
    return { from: found.start, options, validFor: /^[\p{L}\d_]*$/u };
  };
  // Most lines end with a name. If it is already complete, Enter should start a new line instead of accepting the
  // completion.
  const closeIfWhole = (view: EditorView) => {
    const label = selectedCompletion(view.state)?.label;
    if (label && view.state.sliceDoc(0, view.state.selection.main.head).endsWith(label)) closeCompletion(view);
    return false;
  };
  return [
    Prec.highest(keymap.of([{ key: "Enter", run: closeIfWhole }])),
    autocompletion({ override: [source], icons: false, maxRenderedOptions: 8 }),
  ];
}

function definitions(language: LanguageClient, select: (range: FileRange) => void): Extension {
  function goFrom(offset: number): boolean {
    language.aboutMeaning((service, sources) => service.definition(sources, offset)).then((to) => to && select(to));
    return true;
  }
  return [
    keymap.of([{ key: "F12", run: ({ state }) => goFrom(state.selection.main.head) }]),
    EditorView.domEventHandlers({
      mousedown: (event, view) => (event.ctrlKey || event.metaKey) && goFrom(view.posAtCoords(event, false)),
    }),
  ];
}

export const assistance = (language: LanguageClient, select: (range: FileRange) => void): Extension => [
  diagnostics(language),
  hover(language),
  completion(language),
  definitions(language, select),
];
