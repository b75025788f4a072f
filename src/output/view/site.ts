/** The files that a page knows. It has no disk: they are texts by their paths, with `/` between folders. */

import type { Diagnostic } from "../../base/source/index.ts";
import type { Library } from "../../language/ir/index.ts";
import { type File, parse } from "../../language/syntax/index.ts";

/** What `site.json` says. */
export interface Site {
  /** `models/`, `spec/` and `examples/` of the package, and what `opened` needs. */
  readonly files: Readonly<Record<string, string>>;
  /** What `check view` was given. */
  readonly opened?: { readonly path: string; readonly config?: string };
  /** How the user started `check view`. Absent on a static host, whose visitors may have no clone. */
  readonly command?: string;
  /** The server says when a file is saved. */
  readonly isLive?: boolean;
}

export interface TextLibrary extends Library {
  open(path: string): File | undefined;
  /** What the parser has found in the files that were asked for. */
  readonly diagnostics: readonly Diagnostic[];
  /** Those files: all that a link has to carry. */
  readonly texts: ReadonlyMap<string, string>;
}

export function textLibrary(read: (path: string) => string | undefined): TextLibrary {
  const known = new Map<string, ReturnType<Library["load"]>>();
  const texts = new Map<string, string>();
  const diagnostics: Diagnostic[] = [];
  const load = (path: string) => {
    const text = known.has(path) ? undefined : read(path);
    if (text !== undefined) {
      const parsed = parse({ path, text });
      texts.set(path, text);
      diagnostics.push(...parsed.diagnostics);
      known.set(path, { file: parsed.value, failed: parsed.diagnostics.length > 0 });
    }
    return known.get(path);
  };
  return { diagnostics, texts, load, open: (path) => load(path)?.file, resolve };
}

function resolve(use: string, from: string): string {
  const named = use.endsWith(".spec") ? use : `${use}.spec`;
  if (named.startsWith("lockstep/")) return named.replace("lockstep", "spec");
  if (named.startsWith("/")) return named;
  const parts = from.split("/").slice(0, -1);
  for (const part of named.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  return parts.join("/");
}
