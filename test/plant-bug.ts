/**
 * Builds a copy of a module of `src` with a planted bug: one piece of text is replaced, and the result is bundled and
 * evaluated in memory. The product itself has no switches for bugs.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { runInThisContext } from "node:vm";
import { build } from "esbuild";

export interface PlantedBug {
  readonly what: string;
  /** Relative to the module's folder. */
  readonly file: string;
  /** Must occur exactly once in the file. */
  readonly replace: string;
  readonly by: string;
}

/** Returns what the files `entries` of the folder `src/<module>` export once the bug is planted. */
export async function plantIn<Exports>(
  module: string,
  { file, replace, by }: Omit<PlantedBug, "what">,
  entries: readonly string[] = ["index.ts"],
): Promise<Exports> {
  const folder = path.resolve(import.meta.dirname, "../src", module);
  const target = path.join(folder, file);
  const source = readFileSync(target, "utf8");
  if (source.split(replace).length !== 2) throw new Error(`${file} does not contain exactly once: ${replace}`);
  const built = await build({
    stdin: { contents: entries.map((entry) => `export * from "./${entry}";`).join("\n"), resolveDir: folder },
    bundle: true,
    write: false,
    format: "iife",
    globalName: "variant",
    platform: "node",
    target: "node20",
    plugins: [
      {
        name: "plant",
        setup: ({ onLoad }) =>
          onLoad({ filter: /\.ts$/ }, ({ path: loaded }) =>
            loaded === target ? { contents: source.replace(replace, () => by), loader: "ts" } : undefined,
          ),
      },
    ],
  });
  const evaluate = runInThisContext(`(require) => { ${built.outputFiles[0]?.text}; return variant; }`);
  return evaluate(createRequire(import.meta.url)) as Exports;
}
