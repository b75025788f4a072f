/** Finds the files of a resumed command, among which may be bundled models that were removed since it started. */
import { join, relative, resolve, sep } from "node:path";
import type { StoredSearches } from "../../../checker/driver/index.ts";
import { expandPaths, readSource } from "../../../host/files.ts";
import type { Host } from "../../../host/host.ts";
import { keptPath, pathsInReleases } from "../../../language/ir/index.ts";

/** Like `expandPaths`. A removed file whose text is stored counts as present, and `linkToResume` reads that text. */
export function expandResumedPaths(
  host: Host,
  paths: readonly string[],
  stored: StoredSearches,
): ReturnType<typeof expandPaths> {
  const removed = new Set(stored.bundled.flatMap((texts) => texts.paths).filter((path) => !host.kind(path)));
  const removedBelow = (folder: string): readonly string[] =>
    [...removed].flatMap((path) =>
      path.startsWith(resolve(folder) + sep) ? join(folder, relative(folder, path)) : [],
    );
  const kind: Host["kind"] = (path) => (removed.has(resolve(path)) ? "file" : host.kind(path));
  const all = paths.flatMap((path) => [...withReleasedPaths(path, stored, { ...host, kind }), ...removedBelow(path)]);
  return expandPaths({ ...host, kind }, all);
}

/** `path` or its kept text. A bundled folder is followed by the kept texts of its removed files that have a search. */
function withReleasedPaths(path: string, stored: StoredSearches, host: Host): readonly string[] {
  if (host.kind(path) !== "folder") return [keptPath(path, host.kind)];
  const removed = pathsInReleases(`${path}${sep}.`).flatMap((folder) =>
    expandPaths(host, [folder]).files.flatMap((file) => {
      const current = join(path, relative(folder, file));
      const read = host.kind(current) ? undefined : readSource(host, file);
      return read && "source" in read && stored.hasText(read.source) ? keptPath(current, host.kind) : [];
    }),
  );
  return [path, ...removed];
}
