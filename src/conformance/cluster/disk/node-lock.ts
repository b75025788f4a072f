/**
 * Locks the data folder of a node. It also writes the PID files, `lock.PID` and then `lock`, which are all that a node
 * of a release up to e7064343 looks for.
 */
import { renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { holderText, makePrivateFolder, privateFileMode, tryLock } from "../../../files/index.ts";
import type { Failure } from "../outside/failure.ts";

/** Locks the data folder of a node, and returns a function that unlocks it. */
export function lockFolder(folder: string): (() => void) | Failure {
  makePrivateFolder(folder);
  const pidFile = join(folder, "lock");
  const draft = `${pidFile}.${process.pid}`;
  try {
    writeFileSync(draft, `${process.pid}\n`, { mode: privateFileMode });
    const lock = tryLock(folder);
    if (typeof lock !== "function")
      return {
        about: "data",
        failure: `\`${folder}\` is in use by ${holderText(lock)}`,
        hint: `stop that node first; if process ${lock.pid} is not a node, delete \`${lock.path}\``,
      };
    try {
      renameSync(draft, pidFile);
    } catch (error) {
      lock();
      throw error;
    }
    return () => {
      rmSync(pidFile, { force: true });
      lock();
    };
  } finally {
    rmSync(draft, { force: true });
  }
}
