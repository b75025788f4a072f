/** Finds the paths that match a pattern with `*`, `?`, `[a-z]` or `**`, as a shell does. */
import { join, parse, sep } from "node:path";
import type { Diagnostic } from "../base/source/index.ts";
import { realPathOf } from "../files/index.ts";
import type { Host } from "./host.ts";

export type PatternHost = Pick<Host, "kind" | "list">;

const wildcard = /[*?]|\[.+\]/;
const isWindows = sep === "\\";

/**
 * Returns the sorted matches. A name that exists is never a pattern. It is an error if nothing matches, or if a folder
 * that may contain a match cannot be read.
 */
export function expandPattern(
  host: PatternHost,
  pattern: string,
): { readonly paths: readonly string[]; readonly diagnostics: readonly Diagnostic[] } {
  if (!wildcard.test(pattern) || host.kind(pattern)) return { paths: [pattern], diagnostics: [] };
  const unreadable = new Map<string, string>();
  // Symbolic links may form cycles.
  const visited = new Set<string>();
  const matches = (path: string, parts: readonly string[]): readonly string[] => {
    const [part, ...rest] = parts;
    if (part === undefined) return [path];
    if (path !== "." && host.kind(path) !== "folder") return [];
    const visit = `${parts.length} ${realPathOf(path)}`;
    if (visited.has(visit)) return [];
    visited.add(visit);
    if (host.kind(join(path, part))) return matches(join(path, part), rest);
    const names = host
      .list(path, (reason) => unreadable.set(path, reason))
      .filter((name) => part.startsWith(".") || !name.startsWith("."));
    if (part === "**" && rest.length > 0)
      return matches(path, rest).concat(
        names.flatMap((name) => (name === "node_modules" ? [] : matches(join(path, name), parts))),
      );
    const expression = expressionOf(part);
    return names.flatMap((name) => (expression?.test(name) ? matches(join(path, name), rest) : []));
  };
  const { root } = parse(pattern);
  const paths = [...new Set(matches(root || ".", pattern.slice(root.length).split(isWindows ? /[\\/]/ : "/")))].sort();
  const diagnostics: Diagnostic[] = Array.from(unreadable, ([folder, reason]) => ({
    rule: "unreadable-file",
    message: `cannot read the folder \`${folder}\`: ${reason}`,
  }));
  if (paths.length === 0)
    diagnostics.push({ rule: "missing-file", message: `no file or folder matches \`${pattern}\`` });
  return { paths, diagnostics };
}

/** Undefined if a range is reversed, as in `[z-a]`. */
function expressionOf(part: string): RegExp | undefined {
  const source = part.replace(/\*+|\[[^\]\\]+\]|[$()+.?[\\\]^{|}]/g, (token) => {
    if (token.startsWith("*")) return ".*";
    if (token === "?") return ".";
    return token.length > 1 ? token.replace(/^\[!/, "[^") : `\\${token}`;
  });
  try {
    return new RegExp(`^${source}$`, isWindows ? "isu" : "su");
  } catch {
    return undefined;
  }
}
