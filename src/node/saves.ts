/**
 * Notices when files are saved. It polls paths: the system's notifications follow a file and not its name, so they are lost
 * when an editor saves by renaming or a folder is made anew, and many mounted disks send none.
 */
import { statSync } from "node:fs";
import { expandPaths } from "./files.ts";
import { disk } from "./host.ts";

const leastPause = 100;
/** A large folder is polled less often: at most this share of the time. */
const mostLoad = 0.02;

/** Differs once a file is saved, made or deleted; of a folder, once there are other `.spec` files below it. */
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
  /** It need not exist. With a `stamp` from before the file was read, no save in between is missed. */
  add(path: string, stamp?: string): void;
  close(): void;
}

/** Calls `onSaved` when changes have come to rest: a save has several steps, and "save all" several files. */
export function watchSaves(onSaved: (paths: readonly string[]) => void): SaveWatcher {
  const stamps = new Map<string, string>();
  const changed = new Set<string>();
  let timer = setTimeout(poll, leastPause);
  function poll(): void {
    const started = performance.now();
    let isAtRest = true;
    for (const [path, before] of stamps) {
      const stamp = stampOf(path);
      if (stamp === before) continue;
      stamps.set(path, stamp);
      changed.add(path);
      isAtRest = false;
    }
    timer = setTimeout(poll, Math.max(leastPause, isAtRest ? (performance.now() - started) / mostLoad : 0));
    if (!isAtRest || changed.size === 0) return;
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
