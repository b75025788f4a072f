/** Hides from tests how paths and folders differ on Windows. */
import { rmSync } from "node:fs";
import { sep } from "node:path";

/** Replaces Windows' separators in a path, or in a text that has no other backslashes. */
export const withSlashes = (text: string): string => text.replaceAll(sep, "/");

/** Removes a temporary folder that is still in use. Windows may refuse, and then the folder stays. */
export function removeBusyFolder(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch (problem) {
    if (process.platform !== "win32") throw problem;
  }
}
