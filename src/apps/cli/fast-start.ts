/**
 * Starts a plain check of models from `dist/plain-check.js`, a single script that has only the code for that and whose bytecode is
 * cached. This module must import nothing of the checker.
 */

import { cacheFolders } from "../../files/code-cache.ts";
import { type CachedScript, loadCachedScript } from "../../host/startup/cached-script.ts";
import { tuneForShortRun, withShortRunFlags } from "../../host/startup/v8-flags.ts";
import type * as PlainCheck from "./plain-check.ts";

/** The options that the script supports. Any other needs the whole program. */
const plainOptions = new Set(
  `-a -c -f -q -s -w --all --as-run --config --continue --coverage --depth --engine --exact --fault --format --json --junit
   --max-depth --max-memory --max-states --max-time --memory --model --models --only --profile --quiet --sarif --seed --set --simulate --strict
   --audit --guided --reduce --sample-above --symmetry --trace --trace-out --verbose --walks --workers`.split(/\s+/),
);

/** Whether `args` look like a plain check. The script decides; this only avoids loading it in vain. */
const looksPlain = (args: readonly string[]): boolean =>
  !/^[a-z]*$/.test(args[0] ?? "") &&
  args.every((arg) => !arg.startsWith("-") || plainOptions.has(arg.replace(/=.*/s, "")));

let script: CachedScript<typeof PlainCheck> | undefined;

/** Runs `args` as the whole process if they are a plain check, and returns whether they were. `entry` is the URL of `dist/cli.js`. */
export async function tryPlainCheck(args: readonly string[], entry: string): Promise<boolean> {
  // Node applies source maps only to modules.
  if (!looksPlain(args) || process.sourceMapsEnabled) return false;
  script ??= load(entry);
  if (!script?.exports.isPlainCheck(args)) return false;
  const { exports, updateCache } = script;
  await exports.runPlainCheck(args, entry);
  withShortRunFlags(() => updateCache(JSON.stringify([args, process.exitCode])));
  return true;
}

function load(entry: string): typeof script {
  const { dirname } = process.getBuiltinModule("node:path");
  const file = process.getBuiltinModule("node:url").fileURLToPath(new URL("./plain-check.js", entry));
  if (!process.getBuiltinModule("node:fs").existsSync(file)) return undefined;
  // The script needs these, and Node's own cached bytecode is valid only for the default flags.
  for (const name of ["node:os", "node:tty", "node:vm"]) process.getBuiltinModule(name);
  tuneForShortRun();
  return loadCachedScript(file, cacheFolders(dirname(dirname(file)), process.env));
}
