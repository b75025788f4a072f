/** Locks the data folder of a node. */
import { holderText, makePrivateFolder, tryLock } from "../../../files/index.ts";
import type { Failure } from "../outside/failure.ts";

/** Creates the folder if necessary, and returns a function that unlocks it. */
export function lockFolder(folder: string): (() => void) | Failure {
  makePrivateFolder(folder);
  const lock = tryLock(folder);
  if (typeof lock === "function") return lock;
  return {
    about: "data",
    failure: `\`${folder}\` is in use by ${holderText(lock)}`,
    hint: `stop that node first; if process ${lock.pid} is not a node, delete \`${lock.path}\``,
  };
}
