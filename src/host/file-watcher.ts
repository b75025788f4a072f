/**
 * Watches files for changes by polling. OS notifications follow the inode rather than the path, so they are lost when
 * an editor saves by renaming or a folder is recreated, and many mounted disks send none.
 */
import { statSync } from "node:fs";
import { expandPaths } from "./files.ts";
import { disk } from "./host.ts";

const minPause = 100;
/** The maximum fraction of time spent polling. Large folders are polled less often. */
const maxLoad = 0.02;

/**
 * A value that changes when a file is saved, created or deleted, or when the set of `.spec` files below a folder
 * changes.
 */
export function stampOf(path: string): string {
  try {
    const found = statSync(path);
    return found.isDirectory()
      ? JSON.stringify(expandPaths(disk, [path]).files)
      : `${found.ino} ${found.size} ${found.mtimeMs} ${found.ctimeMs}`;
  } catch {
    return "";
  }
}

export interface SaveWatcher {
  /**
   * Watches `path`, which need not exist. Pass a `stamp` from before the file was read so that no save in between is
   * missed.
   */
  add(path: string, stamp?: string): void;
  close(): void;
}

/**
 * Calls `onSaved` once changes have settled, since one save takes several steps and "save all" touches several files.
 */
export function watchSaves(onSaved: (paths: readonly string[]) => void): SaveWatcher {
  const stamps = new Map<string, string>();
  const changed = new Set<string>();
  let timer = setTimeout(poll, minPause);
  function poll(): void {
    const started = performance.now();
    let isSettled = true;
    for (const [path, before] of stamps) {
      const stamp = stampOf(path);
      if (stamp === before) continue;
      stamps.set(path, stamp);
      changed.add(path);
      isSettled = false;
    }
    timer = setTimeout(poll, Math.max(minPause, isSettled ? (performance.now() - started) / maxLoad : 0));
    if (!isSettled || changed.size === 0) return;
    const paths = [...changed];
    changed.clear();
    onSaved(paths);
  }
  return {
    add(path, stamp) {
      if (!stamps.has(path)) stamps.set(path, stamp ?? stampOf(path));
    },
    close: () => clearTimeout(timer),
  };
}
