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
  const { shownPath, isEdited, restorable, text } = workspace;
  const path = shownPath.value;
  const paths = [...new Set([...live.paths.value, path])];
  const nameOf = (one: string) =>
    paths.some((other) => other !== one && fileName(other) === fileName(one)) ? one : fileName(one);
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
        title="Revert to the original text; you can restore your edits later"
        disabled={!isEdited(path)}
        onClick={workspace.revert}
      >
        Revert
      </button>
      <button
        type="button"
        title="Restore edits that were set aside; the current ones are set aside instead"
        disabled={restorable.value.length === 0}
        onClick={workspace.restore}
      >
        Restore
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
  const { shownPath, isEdited, areKept, isOvertaken, restorable } = workspace;
  const path = shownPath.value;
  const lines = action.value;
  const edited = live.paths.value.find((other) => other !== path && isEdited(other));
  const overtaken = live.paths.value.find((other) => other !== path && isOvertaken(other));
  const count = restorable.value.length;
  const discard = () => confirm("Delete the edits that are set aside for this file?") && workspace.discardSetAside();
  const link = (text: string, onClick: () => void) => (
    <button type="button" class="link" onClick={onClick}>
      {text}
    </button>
  );
  return (
    <div class="remark" role="status">
      {count > 0 && (
        <p class={isOvertaken(path) ? "by-fault" : undefined}>
          {isOvertaken(path) && "The file has changed. "}
          {count === 1
            ? "An edited version is set aside. Restore brings it back. "
            : `${count} edited versions are set aside. Restore brings back each in turn. `}
          {link("Discard", discard)}
        </p>
      )}
      {overtaken && (
        <p class="by-fault">
          {link(fileName(overtaken), () => (shownPath.value = overtaken))} has changed. Your edits to it are set aside.
        </p>
      )}
      {!areKept.value && <p class="by-fault">This browser cannot save your edits. Use Download to keep them.</p>}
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
