/**
 * Messages and help refer to models and examples by their path in the package, such as `models/raft.spec`. In a project
 * that has installed the package, a note says where to find them.
 */
import { join, relative } from "node:path";
import type { Host } from "./host.ts";

/**
 * Returns a line that locates the package files that `text` names and the working directory lacks, or an empty string.
 */
export function packagePathsNote(text: string, host: Host): string {
  const named = new Set(text.match(/(?<![\w./-])(?:docs|examples|models|spec)\/[\w./-]*\w/g));
  const inPackage = [...named].filter((path) => !host.kind(path) && host.kind(join(host.packageFolder, path)));
  return inPackage.length === 0 ? "" : `In ${displayPath(host.packageFolder)}: ${inPackage.join(", ")}\n`;
}

/** The shorter of the relative and the given form of a path. */
export function displayPath(path: string): string {
  const near = relative(".", path);
  return near.length < path.length ? near : path;
}
