/**
 * Messages and help name pages, models and examples as they lie in the package: `docs/traces.md`. In a project that has
 * the package installed, that is somewhere else, and people are told where.
 */
import { join, relative } from "node:path";
import type { Host } from "./host.ts";

/** Where the files of the package are that `text` names and that are not here: a line, or nothing. */
export function whereabouts(text: string, host: Host): string {
  const named = new Set(text.match(/(?<![\w./-])(?:docs|examples|models|spec)\/[\w./-]*\w/g));
  const away = [...named].filter((path) => !host.kind(path) && host.kind(join(host.packageFolder, path)));
  return away.length === 0 ? "" : `In ${shortest(host.packageFolder)}: ${away.join(", ")}\n`;
}

/** The path as people want to see it: relative where that is shorter. */
export function shortest(path: string): string {
  const near = relative(".", path);
  return near.length < path.length ? near : path;
}
