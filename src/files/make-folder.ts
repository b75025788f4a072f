/**
 * Creates a folder and any missing parents. Node's `recursive` option loops forever below a folder such as `/proc`,
 * where the system reports a missing path but nothing can be created.
 */
import { mkdirSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { codeOf } from "./system-errors.ts";

/** The mode of a file with stored data, which only its owner may read. */
export const privateFileMode = 0o600;

/** For stored data: only the owner may enter the folders that it creates. A folder that exists keeps its mode. */
export const makePrivateFolder = (path: string): void => makeFolder(path, undefined, 0o700);

export function makeFolder(path: string, onCreated?: (folder: string) => void, mode?: number): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return;
  const above = dirname(path);
  if (above !== path) makeFolder(above, onCreated, mode);
  try {
    mkdirSync(path, mode);
    onCreated?.(path);
  } catch (error) {
    // Another process may have just created it.
    if (codeOf(error) !== "EEXIST" || !statSync(path).isDirectory()) throw error;
  }
}
