/** The paths in SARIF, JUnit and lcov files, which code hosts resolve from the repository's root. */
import { dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { realPathOf } from "../files/index.ts";
import type { Host } from "./host.ts";

/**
 * Makes the path of a file relative to the repository of the working folder, or else to its own. So a file in a
 * submodule gets the path that the enclosing repository has for it. Outside a repository, the path stays as it is.
 */
export function repositoryPath(path: string, host: Pick<Host, "kind">): string {
  if (path === "" || host.kind(path) === undefined) return path;
  const root = rootAbove(resolve(), host) ?? rootAbove(resolve(path), host);
  if (root === undefined) return path;
  const inside = [resolve(path), realPathOf(path)]
    .map((file) => relative(root, file))
    .find((near) => near.split(sep)[0] !== ".." && !isAbsolute(near));
  return inside === undefined ? resolve(path) : inside.replaceAll(sep, "/") || ".";
}

/** In a worktree or a submodule, `.git` is a file. */
function rootAbove(folder: string, host: Pick<Host, "kind">): string | undefined {
  if (host.kind(join(folder, ".git")) !== undefined) return folder;
  return dirname(folder) === folder ? undefined : rootAbove(dirname(folder), host);
}
