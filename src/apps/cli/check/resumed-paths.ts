/** Finds the files of a resumed command, among which may be bundled models that were removed since it started. */
import { join, relative, sep } from "node:path";
import type { StoredSearches } from "../../../checker/driver/index.ts";
import { expandPaths, readSource } from "../../../host/files.ts";
import type { Host } from "../../../host/host.ts";
import { keptPath, pathsInReleases } from "../../../language/ir/index.ts";

/** `path` or its kept text. A bundled folder is followed by the kept texts of its removed files that have a search. */
export function resumedPaths(path: string, stored: StoredSearches, host: Host): readonly string[] {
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
