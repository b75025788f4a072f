/** The editor, and below it what can be done with its file. */
import { useLayoutEffect, useRef } from "preact/hooks";
import type { PageSession } from "./session.ts";
import { fileName } from "./workspace.ts";

const keys = {
  "Ctrl+Enter": "check now, or stop",
  F6: "next area",
  Esc: "leave the editor, where Tab indents",
  "Ctrl+Space": "complete",
  "Ctrl+I": "type and documentation",
  "F12, Ctrl+click": "go to the definition",
  F8: "next mistake",
  "Ctrl+.": "take the fix that it offers",
  "Shift+Alt+F": "format",
  "Ctrl+F": "find and replace",
};

function download(path: string, text: string): void {
  const anchor = document.createElement("a");
  anchor.href = `data:application/octet-stream,${encodeURIComponent(text.replace(/\p{Cs}/gu, "\ufffd"))}`;
  // A link must not choose what kind of file lands on the disk.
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
        title={canRestore ? "Bring back your edits" : "Back to the original text; your edits can be restored"}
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
        Keys
      </button>
      <div id="keys" popover="auto">
        <dl>{Object.entries(keys).map(([key, what]) => [<dt key={key}>{key}</dt>, <dd key={what}>{what}</dd>])}</dl>
      </div>
    </div>
  );
}

/** What the text in view does not show. */
function Remark({ workspace, live, action, showPlace }: PageSession) {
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
      {isOvertaken.value && <p class="by-fault">The file has changed. Restore brings back what you typed here.</p>}
      {!areKept.value && isEdited(path) && (
        <p class="by-fault">This browser does not keep your edits: download them.</p>
      )}
      {edited && <p>Checked with your edits of {link(fileName(edited), () => (shownPath.value = edited))}</p>}
      {lines && lines.path !== path && (
        <p>This step is in {link(`${fileName(lines.path)}:${lines.first}`, () => showPlace(lines))}</p>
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
      <Remark {...session} />
      <FileTools {...session} />
    </section>
  );
}
