/** Node's module hooks for the TypeScript files in `src`. `test/loader.ts` registers them and says why. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { transform } from "esbuild";

const sources = new URL("../src/", import.meta.url).href;
const tsconfigRaw = readFileSync(new URL("../tsconfig.json", import.meta.url), "utf8");

/** Mirrors `paths` in tsconfig.json. */
export function resolve(specifier, context, nextResolve) {
  const own = context.parentURL?.startsWith(sources) && /^lockstep(?:\/(protocols\/.+))?$/.exec(specifier);
  return nextResolve(own ? `${sources}${own[1] ? `${own[1]}/` : ""}index.ts` : specifier, context);
}

export async function load(url, context, nextLoad) {
  if (!url.startsWith(sources) || !url.endsWith(".ts")) return nextLoad(url, context);
  const sourcefile = fileURLToPath(url);
  const options = { loader: "ts", target: "node20.19", sourcemap: "inline", sourcefile, tsconfigRaw };
  const { code } = await transform(readFileSync(sourcefile, "utf8"), options);
  return { format: "module", source: code, shortCircuit: true };
}
