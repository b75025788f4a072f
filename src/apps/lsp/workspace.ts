/**
 * The workspace as the editor sees it: the unsaved text of open files, and the disk content of the others. All paths
 * are absolute.
 */
import { createHash } from "node:crypto";
import { existsSync, realpathSync, statSync } from "node:fs";
import { dirname, resolve, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import {
  type Connection,
  type Location,
  type Range,
  TextDocuments,
  type TextEdit,
  type WorkspaceEdit,
  type WorkspaceFoldersChangeEvent,
} from "vscode-languageserver";
import { TextDocument } from "vscode-languageserver-textdocument";
import type { Source } from "../../base/source/index.ts";
import { type SaveWatcher, stampOf, watchSaves } from "../../host/file-watcher.ts";
import { createLibrary, expandPaths, readSource, withTexts } from "../../host/files.ts";
import type { Host } from "../../host/host.ts";
import type { Library } from "../../language/ir/index.ts";
import { type FileEdit, type FileRange, openDocument, type SpecDocument, type TextRange } from "./language/index.ts";

export interface OpenFile {
  readonly path: string;
  readonly text: TextDocument;
  readonly spec: SpecDocument;
}

export const rangeIn = (text: TextDocument, { start, end }: TextRange): Range => ({
  start: text.positionAt(start),
  end: text.positionAt(end),
});

function pathOf(uri: string): string {
  try {
    return resolve(fileURLToPath(uri));
  } catch {
    // An unsaved document such as `untitled:1` resolves its `use` paths from the working folder.
    const name = uri.replace(/[^\w.]/g, "-").slice(-40);
    const isUnambiguous = uri === name.replace("-", ":");
    return resolve(isUnambiguous ? name : `${createHash("sha256").update(uri).digest("hex").slice(0, 8)}-${name}`);
  }
}

/** The cached text and parse result of one version of a file. */
interface Version {
  readonly stamp: string;
  readonly text: TextDocument;
  loaded?: ReturnType<Library["load"]>;
}

export class Workspace {
  readonly open = new Map<string, OpenFile>();
  /** The texts of the open files. */
  readonly texts = new Map<string, string>();
  readonly #folders = new Set<string>();
  readonly #versions = new Map<string, Version>();
  readonly #host: Host;
  readonly #watcher: SaveWatcher;

  /** `onChange` is called when a file is opened, edited or closed, or a dependency changes on disk. */
  constructor(connection: Connection, host: Host, onChange: (path: string) => void) {
    // A model may `use` a device or a pipe, and reading it could block forever.
    const read = (path: string) =>
      host.kind(path) && !statSync(path).isFile() ? { failure: "it is not a regular file" } : host.read(path);
    this.#host = withTexts({ ...host, read }, this.texts);
    this.#watcher = watchSaves((paths) => paths.forEach(onChange));
    const library = this.#library();
    const documents = new TextDocuments(TextDocument);
    documents.onDidChangeContent(({ document }) => {
      const [path, text] = [pathOf(document.uri), document.getText()];
      const spec = this.open.get(path)?.spec ?? openDocument({ path, text }, library);
      spec.update(text);
      this.open.set(path, { path, text: document, spec });
      this.texts.set(path, text);
      this.#versions.delete(path);
      onChange(path);
    });
    documents.onDidClose(({ document }) => {
      const path = pathOf(document.uri);
      this.open.delete(path);
      this.texts.delete(path);
      onChange(path);
    });
    documents.listen(connection);
  }

  /** Returns a library that reparses a file only when it has changed. */
  #library(): Library {
    return {
      resolve: (use, from) => resolve(createLibrary(this.#host).resolve(use, from)),
      load: (path) => {
        const version = this.#versionOf(path);
        if (!this.open.has(path)) this.#watcher.add(path, version.stamp);
        version.loaded ??= createLibrary(this.#host).load(path);
        return version.loaded;
      },
    };
  }

  #versionOf(path: string): Version {
    const opened = this.open.get(path);
    const stamp = opened ? "open" : stampOf(path);
    const known = this.#versions.get(path);
    if (known?.stamp === stamp) return known;
    const version = { stamp, text: opened?.text ?? this.#read(path) };
    this.#versions.set(path, version);
    return version;
  }

  #read(path: string): TextDocument {
    const read = readSource(this.#host, path);
    return TextDocument.create(pathToFileURL(path).href, "lockstep", 0, "source" in read ? read.source.text : "");
  }

  fileAt(uri: string): OpenFile | undefined {
    return this.open.get(pathOf(uri));
  }

  /** Returns an empty document if the file cannot be read. */
  textOf(path: string): TextDocument {
    return this.#versionOf(path).text;
  }

  locate(range: FileRange): Location {
    const text = this.textOf(range.path);
    return { uri: text.uri, range: rangeIn(text, range) };
  }

  edit(edits: readonly FileEdit[]): WorkspaceEdit {
    const changes: Record<string, TextEdit[]> = {};
    // With symlinks, a file can have several paths. Edit it only once, preferring the path under which it is open.
    const real = (path: string) => (existsSync(path) ? realpathSync(path) : path);
    const chosen = new Map<string, string>();
    for (const path of new Set(edits.map((edit) => edit.path)))
      if (!chosen.has(real(path)) || this.open.has(path)) chosen.set(real(path), path);
    const paths = new Set(chosen.values());
    for (const edit of edits.filter(({ path }) => paths.has(path))) {
      const { uri, range } = this.locate(edit);
      changes[uri] ??= [];
      changes[uri].push({ range, newText: edit.text });
    }
    return { changes };
  }

  changeFolders({ added, removed }: WorkspaceFoldersChangeEvent): void {
    for (const { uri } of removed) this.#folders.delete(pathOf(uri));
    for (const { uri } of added) this.#folders.add(pathOf(uri));
  }

  /**
   * Returns the user's other model files. If `file` is outside the workspace, its folder is included. Bundled files are
   * not included just because they are open.
   */
  othersThan(file: OpenFile): readonly Source[] {
    const isInside = [...this.#folders].some((folder) => file.path.startsWith(folder + sep));
    const own = isInside || !file.text.uri.startsWith("file:") ? [] : [dirname(file.path)];
    const { files } = expandPaths(this.#host, [...this.#folders, ...own]);
    const opened = [...this.open.keys()].filter((path) => !path.startsWith(this.#host.packageFolder + sep));
    return [...new Set([...files, ...opened])]
      .filter((path) => path !== file.path)
      .map((path) => ({ path, text: this.textOf(path).getText() }));
  }

  close(): void {
    this.#watcher.close();
  }
}
