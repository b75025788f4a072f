/**
 * Models as data: the texts of some files and of everything that they use, with the resolution of each `use`. A worker
 * links them exactly as the client did, under the client's paths, without reading a file.
 */
import * as z from "zod/v4";
import type { Source } from "../../../base/source/index.ts";
import type { Files } from "../../../host/files.ts";
import { type Library, link } from "../../../language/ir/index.ts";
import { parse } from "../../../language/syntax/index.ts";

export const modelBundleSchema = z.array(
  z.object({
    /** The path in the file's spans. */
    path: z.string(),
    /** The paths under which it is loaded. */
    names: z.array(z.string()),
    text: z.string(),
    /** Each `use` in the file, with the path that it resolves to. */
    uses: z.array(z.tuple([z.string(), z.string()])),
  }),
);

export type ModelBundle = z.infer<typeof modelBundleSchema>;

/** Bundles the files at `paths`, as `library` has read them. */
export function bundleModels(paths: readonly string[], library: Library): ModelBundle {
  const entries = new Map<Source, { readonly names: Set<string>; readonly uses: Map<string, string> }>();
  const entryOf = (path: string) => {
    const source = library.load(path)?.file?.span.source;
    if (source && !entries.has(source)) entries.set(source, { names: new Set(), uses: new Map() });
    return source && entries.get(source);
  };
  const recording: Library = {
    load(path) {
      entryOf(path)?.names.add(path);
      return library.load(path);
    },
    resolve(use, from) {
      const target = library.resolve(use, from);
      entryOf(from)?.uses.set(use, target);
      return target;
    },
  };
  for (const path of new Set(paths)) link(path, recording);
  return [...entries].map(([{ path, text }, { names, uses }]) => ({ path, names: [...names], text, uses: [...uses] }));
}

/** Returns a file system that has only the bundle's models. Each is parsed on first use. */
export function filesOfBundle(bundle: ModelBundle, packageFolder = ""): Files & { readonly library: Library } {
  const byName = new Map(bundle.flatMap((entry) => entry.names.map((name) => [name, entry] as const)));
  const loaded = new Map<ModelBundle[number], ReturnType<Library["load"]>>();
  const library: Library = {
    resolve: (use, from) => byName.get(from)?.uses.find(([name]) => name === use)?.[1] ?? use,
    load(name) {
      const entry = byName.get(name);
      if (entry && !loaded.has(entry)) {
        const { value, diagnostics } = parse({ path: entry.path, text: entry.text });
        loaded.set(entry, diagnostics.length === 0 ? { file: value, failed: false } : undefined);
      }
      return entry && loaded.get(entry);
    },
  };
  return {
    library,
    packageFolder,
    kind: (path) => (byName.has(path) ? "file" : undefined),
    read: () => ({ failure: "a worker reads no files for a job" }),
  };
}
