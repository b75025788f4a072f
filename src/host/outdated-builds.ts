/**
 * Finds JavaScript that is older than the TypeScript file beside it. Without `outDir`, `tsc` writes `server.js` next to
 * `server.ts`, and an import of `./server` or `./server.js` loads the former, so later edits would go unchecked.
 */
import { statSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { Jiti } from "jiti";
import type { Diagnostic } from "../base/source/index.ts";
import { packageOf, pathOfScript } from "../instrumentation/interception/index.ts";
import { displayPath } from "./display-paths.ts";
import { disk } from "./host.ts";

/** A checkout or a copy writes the two files in any order, and some file systems round times. */
const toleranceMilliseconds = 2000;

/** Node loads some files itself, so imports are found in the text. The first alternative skips those of types. */
const relativeImport =
  /\b(?:import|export)\s+type\s*\{[^}]*\}\s*from|\b(?:from|import|require|load)\s*(?:\(\s*)?["'](\.\.?\/[^"'\n]*)["']/g;

const modifiedAt = (file: string): number => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Number.NaN;

/** The loader reports a file that cannot be read, if the code really imports it. */
function textOf(file: string): string {
  const bytes = disk.read(file);
  return "failure" in bytes ? "" : new TextDecoder().decode(bytes);
}

/** Returns a warning for each outdated file among `entry` and the files that it reaches by relative paths. */
export function outdatedBuilds(entry: string, loader: Jiti): readonly Diagnostic[] {
  const files = new Set([entry]);
  // The set grows during iteration.
  for (const from of files)
    for (const [, specifier] of textOf(from).matchAll(relativeImport)) {
      const url = specifier && loader.esmResolve(specifier, { parentURL: pathToFileURL(from), try: true });
      const file = url?.startsWith("file:") ? pathOfScript(url) : "";
      if (/\.[cm]?[jt]sx?$/.test(file) && packageOf(file) === undefined) files.add(file);
    }
  return [...files].flatMap((file): Diagnostic[] => {
    const source = file.replace(/js$/, "ts");
    if (!(modifiedAt(source) - modifiedAt(file) > toleranceMilliseconds)) return [];
    const message = `\`${displayPath(file)}\` is loaded instead of \`${displayPath(source)}\`, which is newer`;
    return [{ rule: "no-effect", message, hint: "build the project again, or delete the JavaScript file" }];
  });
}
