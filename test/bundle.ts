/**
 * Bundles each folder of `src` once before a run of Vitest, so that a worker loads a few hundred files instead of
 * thousands. `loader-hooks.js` then answers the import of a module with its exports from a bundle.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { SourceMap, type SourceOrigin } from "node:module";
import { tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";
import type { ParsedStack } from "vitest";
import { withSlashes } from "./paths.ts";

/**
 * The modules that are not bundled. The protocols are checked as users' code, the web UI needs Vite, and a preload would
 * run at once. Users' code refers to functions of `explore` and `instrumentation`, and V8's inspector copies the whole
 * scope of a module to inspect one of its functions, so a bundle makes some searches twice as slow.
 */
const separate = /^src\/(?:(?:protocols|apps\/web|explore|instrumentation)\/|[^/]*$)|\.test\.ts$|\/preload\.ts$/;
/** Chevrotain loads over 600 files, most of them from lodash. */
const chevrotain = "node_modules/chevrotain/lib/src/api.js";
const target = { platform: "node", format: "esm", target: "node20.19", logLevel: "error" } as const;

/** The text of each module, by its path. A file without exports is a program, and is left out. */
function readModules(): ReadonlyMap<string, string> {
  const paths = readdirSync("src", { recursive: true, encoding: "utf8" })
    .map((name) => `src/${withSlashes(name)}`)
    .filter((path) => path.endsWith(".ts") && !separate.test(path));
  const files = [...paths, chevrotain].map((path) => [path, readFileSync(path, "utf8")] as const);
  return new Map(files.filter(([, text]) => /^export /m.test(text)));
}

/** The name of a module's bundle: `checker` for `src/checker/index.ts`. */
const bundleOf = (path: string): string | undefined => path.split("/")[1];

/** Leaves imports from other bundles to Node, and gives each module its own `import.meta.url`. */
const bundleByFolder = (modules: ReadonlyMap<string, string>): Plugin => ({
  name: "bundle by folder",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^bundle:/ }, ({ path }) => ({ path: path.slice("bundle:".length), namespace: "bundle" }));
    onLoad({ filter: /./, namespace: "bundle" }, ({ path: name }) => {
      const paths = [...modules.keys()].filter((path) => bundleOf(path) === name);
      return { contents: paths.map((path) => `export * as "${path}" from "./${path}";`).join("\n"), resolveDir: "." };
    });
    onResolve({ filter: /^[\w@]|^\.\.|\.cjs$/ }, ({ path, resolveDir }) => {
      const from = withSlashes(relative(".", resolveDir));
      if (!from.startsWith("src/")) return undefined;
      if (!path.startsWith(".")) return { external: true };
      const file = resolve(resolveDir, path);
      const isInside = file.endsWith(".ts") && bundleOf(withSlashes(relative(".", file))) === bundleOf(from);
      return isInside ? { path: file } : { path: pathToFileURL(file).href, external: true };
    });
    for (const [path, text] of modules) {
      if (!text.includes("import.meta.url")) continue;
      const define = { "import.meta.url": JSON.stringify(pathToFileURL(path)) };
      onLoad({ filter: new RegExp(`${path.replaceAll("/", "[\\\\/]")}$`) }, async () => {
        const options = { entryPoints: [path], define, sourcemap: "inline", write: false } as const;
        return { contents: (await build({ ...target, ...options })).outputFiles[0]!.text };
      });
    }
  },
});

/**
 * Returns the URL of each module in a bundle, with the text that stands in for it. The names of its exports are read from
 * the bundle, where esbuild writes `__export(text_exports, { cover: () => cover })` and `text_exports as "src/text.ts"`.
 * Asking esbuild for them would take twice as long as bundling.
 */
function standIns(code: string, bundle: string): readonly (readonly [string, string])[] {
  const names = new Map<string, unknown>();
  for (const [, namespace, body] of code.matchAll(/^__export\((\S+), \{$([^}]*)/gm))
    names.set(namespace!, body!.match(/[\w$]+(?=:)/g));
  return [...code.slice(code.lastIndexOf("\nexport {")).matchAll(/(\S+) as "(.*)"/g)].map(([, namespace, path]) => [
    pathToFileURL(path!).href,
    `import { "${path}" as exports } from "${bundle}"; export const { ${names.get(namespace!) ?? ""} } = exports;`,
  ]);
}

/** Writes the bundles to the folder `TEST_BUNDLE`, and returns the function that deletes it. */
export async function setup(): Promise<() => void> {
  const modules = readModules();
  const names = [...new Set([...modules.keys()].map(bundleOf))];
  const { outputFiles } = await build({
    ...target,
    entryPoints: Object.fromEntries(names.map((name) => [`${name}.bundle`, `bundle:${name}`])),
    // Nothing is written there. The source recognizes its own stack frames by a URL below `src`.
    outdir: "src",
    write: false,
    bundle: true,
    sourcemap: "external",
    sourcesContent: false,
    plugins: [bundleByFolder(modules)],
  });
  const folder = mkdtempSync(join(tmpdir(), "lockstep-bundle-"));
  const texts = names.flatMap((name) => {
    const [map, code] = outputFiles.filter(({ path }) => path.startsWith(resolve("src", `${name}.bundle.`)));
    const url = pathToFileURL(code!.path).href;
    writeFileSync(join(folder, `${name}.map`), map!.contents);
    return [[url, code!.text], ...standIns(code!.text, url)];
  });
  writeFileSync(join(folder, "modules.json"), JSON.stringify(Object.fromEntries(texts)));
  process.env.TEST_BUNDLE = folder;
  return () => rmSync(folder, { recursive: true });
}

const sourceMaps = new Map<string, SourceMap>();

/** Changes a frame of a failed test's stack from its position in a bundle to that in `src`. */
export function mapToSource(frame: ParsedStack): void {
  const name = /(\w+)\.bundle\.js$/.exec(frame.file)?.[1];
  if (name === undefined) return;
  const mapFile = `${process.env.TEST_BUNDLE}/${name}.map`;
  if (!sourceMaps.has(name)) sourceMaps.set(name, new SourceMap(JSON.parse(readFileSync(mapFile, "utf8"))));
  const { fileName, lineNumber, columnNumber } = sourceMaps
    .get(name)!
    .findOrigin(frame.line, frame.column) as SourceOrigin;
  if (fileName)
    Object.assign(frame, { file: withSlashes(resolve("src", fileName)), line: lineNumber, column: columnNumber });
}
