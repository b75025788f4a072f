/**
 * Keeps the results of `tsc` between processes. They depend on the types in other files, and on files that are absent,
 * so an entry lists every path at which the compiler has looked, and is used only if none of them has changed.
 */
import { existsSync, readFileSync, realpathSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { CodeCache, cacheFolders } from "../../files/code-cache.ts";

interface Entry<Result> {
  readonly key: string;
  readonly inputs: readonly (readonly [file: string, stamp: string])[];
  readonly result: Result;
}

/** Runs in the compiler's process, and writes the paths that it uses to `inputs.json`. */
const recorder = `
  const fs = require("node:fs");
  const inputs = new Set();
  for (const name of ["statSync", "lstatSync", "existsSync", "readFileSync"]) {
    const original = fs[name];
    fs[name] = (file, ...rest) => (inputs.add(require("node:path").resolve(String(file))), original(file, ...rest));
  }
  process.on("exit", () =>
    fs.writeFileSync(__dirname + "/inputs.json", JSON.stringify([...inputs, ...Object.keys(require.cache)])));`;

/** Some file systems round times to two seconds, so a second change within this many milliseconds could go unnoticed. */
const timeResolution = 2000;

/** Describes what is at a path. Undefined for a file that has changed after the time `settled`. */
function stampOf(file: string, settled = Number.POSITIVE_INFINITY): string | undefined {
  if (!existsSync(file)) return "absent";
  const stats = statSync(file);
  if (stats.isDirectory()) return realpathSync.native(file);
  return stats.mtimeMs > settled ? undefined : [stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join();
}

/**
 * Returns the result of `compile`, or that of an earlier call with the same `key`. `compile` must pass `nodeFlags` to the
 * process that compiles `roots`, and return JSON data. `folder` is a temporary folder, whose files are not inputs.
 */
export function cachedCompilation<Result>(
  key: string,
  roots: readonly string[],
  folder: string,
  compile: (nodeFlags: readonly string[]) => { readonly result: Result; readonly isComplete: boolean },
): Result {
  const cache = new CodeCache(key, Buffer.from(key), cacheFolders("", process.env));
  const known: Entry<Result> | undefined = cache.data && JSON.parse(cache.data.toString());
  if (known?.key === key && known.inputs.every(([file, stamp]) => stampOf(file) === stamp)) return known.result;

  const [script, list] = [path.join(folder, "recorder.cjs"), path.join(folder, "inputs.json")];
  writeFileSync(script, recorder);
  // Unlike `Date.now()`, this is not affected by a test's fake timers.
  const settled = statSync(script).mtimeMs - timeResolution;
  const { result, isComplete } = compile(["--require", script]);
  const files: readonly string[] = isComplete && existsSync(list) ? JSON.parse(readFileSync(list, "utf8")) : [];
  const inputs = files.filter((file) => !file.startsWith(folder)).map((file) => [file, stampOf(file, settled)]);
  // TypeScript 7 is a native program, whose reads the recorder does not see.
  if (roots.every((root) => files.includes(root)) && inputs.every(([, stamp]) => stamp !== undefined)) {
    cache.reject();
    cache.update(key, () => Buffer.from(JSON.stringify({ key, inputs, result })));
  }
  return result;
}
