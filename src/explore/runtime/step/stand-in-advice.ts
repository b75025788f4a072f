/** The end of a refusal: which package is responsible, and the line that replaces it. */

import path from "node:path";
import { callerSite, callingPackages, currentFrames } from "../errors/source-lines.ts";
import { type Activity, outsideActivity } from "./activity.ts";

/** The user's file that makes the call, as a key of `standIns`. Undefined if it is the one that gives the options. */
function callingModuleOf(frames: readonly NodeJS.CallSite[], baseFile: string): string | undefined {
  const { file = baseFile } = callerSite(frames);
  if (path.resolve(file) === path.resolve(baseFile)) return undefined;
  const relative = path.relative(path.dirname(baseFile), file).replaceAll("\\", "/");
  return relative.startsWith("../") ? relative : `./${relative}`;
}

/**
 * Of the calling packages, the line names the innermost one that the user's own code imports, since the user knows its
 * interface. If the caller is the user's own code, it names `builtin`, such as `node:child_process`, or else
 * the calling file.
 */
export function standInAdvice(
  { node }: Activity,
  frames: readonly NodeJS.CallSite[] = currentFrames(),
  builtin?: string,
): string {
  const packages = outsideActivity(() => callingPackages(frames));
  const modules = node?.process.modules;
  const imported = packages.find((name) => modules?.isImportedByUser(name)) ?? packages[0];
  const through = imported === packages[0] ? "" : `, through ${packages[0]}`;
  const origin = imported === undefined ? "" : `The call comes from the package ${imported}${through}. `;
  if (!node || node.targets.length === 0)
    return `${origin}Stores and conditions must keep their state in memory: write an object with the methods that the code calls.`;
  if (!node.process.canLoad) return `${origin}Put it behind a store, and pass the store's handle to the code.`;
  const named = imported ?? builtin;
  const name = named ?? outsideActivity(() => callingModuleOf(frames, node.process.baseFile));
  if (name === undefined)
    return "Put it behind a store, or move it to a module, which the option `standIns` can replace (`lockstep explain code/applications`).";
  const entry = `${JSON.stringify(name)}: ${named ? '"noop"' : '"./its-stand-in.js"'}`;
  return (
    `${origin}To replace ${name}, ` +
    `${modules ? "" : "get the code with the node's `load`, and "}add to the options:\n\n  standIns: { ${entry} },\n\n` +
    "If the code needs its results, give a function that returns its exports (`lockstep explain code/applications`)."
  );
}
