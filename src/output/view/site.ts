/** The files available to the web UI. It has no file system, so they are held as texts keyed by `/`-separated paths. */

import type { Diagnostic } from "../../base/source/index.ts";
import type { Library } from "../../language/ir/index.ts";
import { type File, parse } from "../../language/syntax/index.ts";

/** The arguments of `--set` and `--fault`. */
export interface Overrides {
  readonly set?: readonly string[];
  readonly fault?: readonly string[];
}

/** A file that `--trace-out` has written. */
export interface SavedTrace {
  readonly name: string;
  readonly text: string;
  readonly model: string;
  /** The configuration to replay it in, instead of the saved one. */
  readonly config?: string;
}

/** The contents of `site.json`. */
export interface Site {
  /** The package's `models/`, `spec/` and `examples/`, plus the files that `opened` needs. */
  readonly files: Readonly<Record<string, string>>;
  /** The arguments of `check view`. */
  readonly opened?: {
    readonly path: string;
    readonly config?: string;
    readonly overrides?: Overrides;
    readonly trace?: SavedTrace;
  };
  /** How the user started `check view`. Absent on a static host, whose visitors may have no clone. */
  readonly command?: string;
  readonly shell?: "posix" | "cmd";
  /** With `command`: the path of each of `files`, as seen from the folder in which it was started. */
  readonly paths?: Readonly<Record<string, string>>;
  /** Whether the server notifies the UI when a file is saved. */
  readonly isLive?: boolean;
  /** The documentation site that includes the playground: its address, and the key of its theme in localStorage. */
  readonly manual?: { readonly address: string; readonly themeKey: string };
}

export interface TextLibrary extends Library {
  open(path: string): File | undefined;
  /** The syntax errors in the files loaded so far. */
  readonly diagnostics: readonly Diagnostic[];
  /** The texts of the files loaded so far, which are all that a shared link must contain. */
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
  if (named.startsWith("lockstep/models/")) return named.replace("lockstep/", "");
  if (named.startsWith("lockstep/")) return named.replace("lockstep", "spec");
  if (named.startsWith("/")) return named;
  const parts = from.split("/").slice(0, -1);
  for (const part of named.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  return parts.join("/");
}
