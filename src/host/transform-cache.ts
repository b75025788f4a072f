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
