/** Joins texts, checks and editor: which lines are lit, and which file is in view. */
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
  const part = signal<Pane>("result");
  const reader = computed(() => (live.reader.view.value === "states" ? live.explorer.reader : live.reader));
  /** The result may be older than the text. */
  const lineNow = computed(() => movedLines(live.shown.value?.files.get(shownPath.value) ?? "", text.value));
  const marks = computed(() => {
    const moved = [...lineMarks(reader.value, shownPath.value)].flatMap(([line, mark]) => {
      const now = lineNow.value(line);
      return now ? [[now, mark] as const] : [];
    });
    return new Map(moved);
  });
  /** The action of the step in focus. */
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

  // A step that the reader takes brings its file along; a new result leaves the editor in the file where it is.
  let followed = live.shown.peek();
  effect(() => {
    const lines = action.value;
    if (lines && followed === live.shown.value && !editor.hasFocus()) shownPath.value = lines.path;
    followed = live.shown.value;
    if (lines) queueMicrotask(() => reveal(lines));
  });
  part.subscribe(() => requestAnimationFrame(() => action.value && reveal(action.value)));

  /** `isCurrent`: the lines are those of the text as it is, and not of the result. */
  function showPlace({ path, first }: LineRange, isCurrent = false): void {
    if (!files.value.has(path)) return;
    shownPath.value = path;
    part.value = "model";
    // On a phone the editor is hidden until the page is drawn again.
    requestAnimationFrame(() => editor.goToLine(isCurrent ? first : (lineNow.value(first) ?? first)));
  }

  return { workspace, live, editor, part, action, showPlace };
}
