/** What one instance of a node has done with files. The paths are real paths. */

export interface OpenFile {
  readonly path: string;
  readonly isReadable: boolean;
  readonly isWritable: boolean;
  /** Whether its asynchronous operations need no step: it is a log, or `readFile` or `writeFile` has opened it. */
  readonly isPrompt: boolean;
  position: number;
}

export class NodeFiles {
  /** By descriptor. */
  readonly open = new Map<number, OpenFile>();
  /** The files that it has written, and the listings of folders that it has changed. */
  readonly written = new Set<string>();
  /** The folders that it has created. */
  readonly folders = new Set<string>();
  /** The paths that it has looked for and not found. */
  readonly missing = new Set<string>();
  /** The paths that a logging package has used. */
  readonly logs = new Set<string>();
  /** The logs that have been renamed or removed, and not opened since. */
  readonly rotated = new Set<string>();

  /** What later operations depend on. It is empty after a completed read, so that reading does not keep states apart. */
  get state(): readonly unknown[] {
    return [this.open, this.written, this.folders, this.rotated].filter(({ size }) => size > 0);
  }
}
