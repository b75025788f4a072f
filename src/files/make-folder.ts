/**
 * Creates a folder and any missing parents. Node's `recursive` option loops forever below a folder such as `/proc`,
 * where the system reports a missing path but nothing can be created.
 */
import { mkdirSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { codeOf } from "./system-errors.ts";

export function makeFolder(path: string, onCreated?: (folder: string) => void): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return;
  const above = dirname(path);
  if (above !== path) makeFolder(above, onCreated);
  try {
    mkdirSync(path);
    onCreated?.(path);
  } catch (error) {
    // Another process may have just created it.
    if (codeOf(error) !== "EEXIST" || !statSync(path).isDirectory()) throw error;
  }
}
