/** The model pane: the editor and its file toolbar. */
import { useLayoutEffect, useRef } from "preact/hooks";
import type { PageSession } from "./session.ts";
import { fileName } from "./workspace.ts";

const shortcuts = {
  "Ctrl+Enter": "start or stop the check",
  F6: "move to the next area",
  Esc: "leave the editor (Tab indents inside it)",
  "Ctrl+Space": "complete",
  "Ctrl+I": "show type and documentation",
  "F12, Ctrl+click": "go to definition",
  F8: "go to the next error",
  "Ctrl+.": "apply the quick fix",
  "Shift+Alt+F": "format",
  "Ctrl+F": "find and replace",
};

function download(path: string, text: string): void {
  const anchor = document.createElement("a");
  anchor.href = `data:application/octet-stream,${encodeURIComponent(text.replace(/\p{Cs}/gu, "\ufffd"))}`;
  // Force the extension: a link must not control the type of the downloaded file.
  anchor.download = `${fileName(path).replace(/\.spec$/, "")}.spec`;
  anchor.click();
}

function FileTools({ workspace, live, editor }: PageSession) {
  const { shownPath, isEdited, aside, text } = workspace;
  const path = shownPath.value;
  const paths = [...new Set([...live.paths.value, path])];
  const nameOf = (one: string) =>
    paths.some((other) => other !== one && fileName(other) === fileName(one)) ? one : fileName(one);
  const canRestore = !isEdited(path) && aside.value !== undefined;
  return (
    <div class="file-tools">
      <select aria-label="File in the editor" onChange={(event) => (shownPath.value = event.currentTarget.value)}>
        {paths.map((one) => (
          <option key={one} value={one} selected={one === path}>
            {nameOf(one) + (isEdited(one) ? ", edited" : "")}
          </option>
        ))}
      </select>
      <button
        type="button"
        class="revert"
        title={canRestore ? "Restore your edits" : "Revert to the original text; you can restore your edits later"}
        disabled={!canRestore && !isEdited(path)}
        onClick={canRestore ? workspace.restore : workspace.revert}
      >
        {canRestore ? "Restore" : "Revert"}
      </button>
      <button type="button" onClick={editor.format}>
        Format
      </button>
      <button type="button" onClick={() => download(path, text.value)}>
        Download
      </button>
      <button type="button" class="wide-only" popovertarget="keys">
        Shortcuts
      </button>
      <div id="keys" popover="auto">
        <dl>
          {Object.entries(shortcuts).map(([key, what]) => [<dt key={key}>{key}</dt>, <dd key={what}>{what}</dd>])}
        </dl>
      </div>
    </div>
  );
}

/** Notices about things that are not visible in the current file. */
function Notices({ workspace, live, action, showLocation }: PageSession) {
  const { shownPath, isEdited, areKept, isOvertaken } = workspace;
  const path = shownPath.value;
  const lines = action.value;
  const edited = live.paths.value.find((other) => other !== path && isEdited(other));
  const link = (text: string, onClick: () => void) => (
    <button type="button" class="link" onClick={onClick}>
      {text}
    </button>
  );
  return (
    <div class="remark" role="status">
      {isOvertaken.value && <p class="by-fault">The file has changed. Use Restore to recover your edits.</p>}
      {!areKept.value && isEdited(path) && (
        <p class="by-fault">This browser cannot save your edits. Download the file to keep them.</p>
      )}
      {edited && <p>Checked with your edits to {link(fileName(edited), () => (shownPath.value = edited))}</p>}
      {lines && lines.path !== path && (
        <p>This step is in {link(`${fileName(lines.path)}:${lines.first}`, () => showLocation(lines))}</p>
      )}
    </div>
  );
}

export function ModelPane(session: PageSession) {
  const pane = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => pane.current?.append(session.editor.element), []);
  return (
    <section class="editor editable" aria-label="Editor" data-area>
      {session.part.value === "model" && <h1 class="hidden phone-only">Model</h1>}
      <div ref={pane} />
      <Notices {...session} />
      <FileTools {...session} />
    </section>
  );
}
