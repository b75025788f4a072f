/**
 * Keeps what is derived from the text of users' modules between runs, such as Babel's output. The text and all settings
 * are the key, so the size and time of a file play no part.
 */
import jitiPackage from "jiti/package.json" with { type: "json" };
import { cacheFolders } from "../files/code-cache.ts";
import { TextCache } from "../files/text-cache.ts";

/** Opens the cache for the module `entry` and its imports. `version` is Lockstep's. */
export function openTransformCache(entry: string, version: string): TextCache {
  const switches = Object.entries(process.env).filter(([name]) => name.startsWith("BABEL_"));
  const compiler = JSON.stringify([version, jitiPackage.version, switches]);
  return new TextCache(`modules of ${entry}`, cacheFolders("", process.env), compiler);
}

/** Returns the result of `compute`, which must be JSON data that `inputs` determine, or that of an earlier run. */
export function remember<Result>(
  cache: TextCache | undefined,
  inputs: readonly unknown[],
  compute: () => Result,
  isLasting: (result: Result) => boolean = () => true,
): Result {
  if (!cache) return compute();
  const key = JSON.stringify(inputs);
  const known = cache.get(key);
  if (known !== undefined) return JSON.parse(known);
  const result = compute();
  if (isLasting(result)) cache.set(key, JSON.stringify(result));
  return result;
}
