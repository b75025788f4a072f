/** Connects the texts, the checker and the editor: it decides which lines are highlighted and which file is shown. */
import { computed, effect, signal } from "@preact/signals";
import type { LineRange } from "../../../output/view/index.ts";
import { createLanguageClient } from "../checking/language-client.ts";
import type { Pane } from "../controls/buttons.tsx";
import { movedLines } from "../editor/difference.ts";
import { createEditor } from "../editor/editor.ts";
import { lineMarks } from "../result/line-marks.ts";
import type { LiveCheck } from "./live-check.ts";
import type { OpenFiles } from "./workspace.ts";

export type PageSession = ReturnType<typeof createPageSession>;

export function createPageSession(workspace: OpenFiles, live: LiveCheck, firstVerdict: Promise<void>) {
  const { model, shownPath, text, files } = workspace;
  const pane = signal<Pane>("result");
  const reader = computed(() => (live.reader.view.value === "states" ? live.explorer.reader : live.reader));
  /** Maps the result's line numbers to the current text, which may have been edited since. */
  const lineNow = computed(() => movedLines(live.shown.value?.files.get(shownPath.value) ?? "", text.value));
  const marks = computed(() => {
    const moved = [...lineMarks(reader.value, shownPath.value)].flatMap(([line, mark]) => {
      const now = lineNow.value(line);
      return now ? [[now, mark] as const] : [];
    });
    return new Map(moved);
  });
  /** The source lines of the selected step's action. */
  const action = computed(() => {
    const { view, run, step } = reader.value;
    const places = view.value === "steps" ? run.value?.steps[step.value]?.places : undefined;
    return live.shown.value?.model === model.value
      ? places?.find(({ path }) => live.paths.value.includes(path))
      : undefined;
  });

  const editor = createEditor({
    language: createLanguageClient(
      workspace.shown,
      computed(() => live.permission.value !== "none"),
      navigator.hardwareConcurrency < 4 ? firstVerdict : undefined,
    ),
    file: computed(() => ({ id: `${model.value.project} ${shownPath.value}`, text: text.value, marks: marks.value })),
    edit: workspace.edit,
    showFile: (path) => (shownPath.value = path),
    leave: () => document.querySelector<HTMLElement>(".file-tools :enabled")?.focus(),
  });

  function reveal({ path, first, last }: LineRange): void {
    const line = lineNow.value(first);
    if (path === shownPath.value && line) editor.reveal(line, line + last - first);
  }

  // Selecting a step switches to that step's file. A new result does not change the file.
  let followed = live.shown.peek();
  effect(() => {
    const lines = action.value;
    if (lines && followed === live.shown.value && !editor.hasFocus()) shownPath.value = lines.path;
    followed = live.shown.value;
    if (lines) queueMicrotask(() => reveal(lines));
  });
  pane.subscribe(() => requestAnimationFrame(() => action.value && reveal(action.value)));

  /**
   * Shows lines in the editor. `isCurrent` means that the line numbers refer to the current text instead of the
   * result's.
   */
  function showLines({ path, first }: LineRange, isCurrent = false): void {
    if (!files.value.has(path)) return;
    shownPath.value = path;
    pane.value = "model";
    // On a phone, the editor is hidden until the next frame.
    requestAnimationFrame(() => editor.goToLine(isCurrent ? first : (lineNow.value(first) ?? first)));
  }

  return { workspace, live, editor, part: pane, action, showLocation: showLines };
}
