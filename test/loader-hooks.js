/**
 * Node's module hooks for the TypeScript files in `src`. `test/loader.ts` registers them and says why. Most modules come
 * from the bundle of `test/bundle.ts`, and the others are compiled one by one.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { transformSync, version } from "esbuild";

const sources = new URL("../src/", import.meta.url).href;
const cache = new URL("../node_modules/.cache/test-loader/", import.meta.url);
const tsconfigRaw = readFileSync(new URL("../tsconfig.json", import.meta.url), "utf8");
/** The texts of the bundle and of the modules that stand in for its sources, by URL. */
const bundled = JSON.parse(readFileSync(`${process.env.TEST_BUNDLE}/modules.json`, "utf8"));

/** Mirrors `paths` in tsconfig.json. */
export function resolve(specifier, context, nextResolve) {
  if (Object.hasOwn(bundled, specifier)) return { url: specifier, shortCircuit: true };
  const own = context.parentURL?.startsWith(sources) && /^lockstep(?:\/(protocols\/.+))?$/.exec(specifier);
  return nextResolve(own ? `${sources}${own[1] ? `${own[1]}/` : ""}index.ts` : specifier, context);
}

export function load(url, context, nextLoad) {
  if (Object.hasOwn(bundled, url)) return { format: "module", source: bundled[url], shortCircuit: true };
  if (!url.startsWith(sources) || !url.endsWith(".ts")) return nextLoad(url, context);
  // Relative to the source map, which is in the cache.
  const sourcefile = `../../../src/${url.slice(sources.length)}`;
  const text = readFileSync(new URL(url), "utf8");
  // The inspector sends every inline source map each time that a lock-step search enables the debugger.
  const options = { loader: "ts", target: "node20.19", sourcemap: "external", sourcefile, tsconfigRaw };
  const key = createHash("sha256")
    .update(JSON.stringify([version, options, text]))
    .digest("hex");
  const [codeFile, mapFile] = [new URL(`${key}.js`, cache), new URL(`${key}.js.map`, cache)];
  if (!existsSync(codeFile)) {
    const { code, map } = transformSync(text, options);
    mkdirSync(cache, { recursive: true });
    writeAtomically(mapFile, map);
    writeAtomically(codeFile, code);
  }
  return { format: "module", source: `${readFileSync(codeFile)}//# sourceMappingURL=${mapFile}\n`, shortCircuit: true };
}

/** Another worker may read the file at any time. */
function writeAtomically(file, text) {
  const temporary = new URL(`${file}.${process.pid}`);
  writeFileSync(temporary, text);
  renameSync(temporary, file);
}
