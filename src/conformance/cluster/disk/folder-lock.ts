/**
 * Prevents two processes from using one data folder. The file `lock` holds the owner's process id. A killed process
 * leaves the file behind, and the next process takes it over because that id is no longer alive.
 *
 * A process first announces itself in a file named after its own id, and only then looks for others. Of two concurrent
 * processes at least one sees the other, so they never both take over a stale lock.
 */
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeOf, type Failure } from "../outside/failure.ts";
import { makeFolder } from "./make-folder.ts";

/** Locks the folder, and returns a function that unlocks it. */
export function lockFolder(folder: string): (() => void) | Failure {
  makeFolder(folder);
  const path = join(folder, "lock");
  const own = `${path}.${process.pid}`;
  try {
    writeFileSync(own, `${process.pid}\n`);
    for (const other of [...readdirSync(folder).filter((name) => /^lock\.\d+$/.test(name)), "lock"]) {
      const owner = ownerOf(join(folder, other));
      if (owner === undefined || owner === process.pid) continue;
      if (isAlive(owner))
        return {
          about: "data",
          failure: `\`${folder}\` is in use by process ${owner}`,
          hint: `stop that node first; if process ${owner} is not a node, delete \`${join(folder, other)}\``,
        };
      if (other !== "lock") rmSync(join(folder, other), { force: true });
    }
    // The rename is atomic, so the claim is always visible under one of the two names.
    renameSync(own, path);
    return () => rmSync(path, { force: true });
  } finally {
    rmSync(own, { force: true });
  }
}

function ownerOf(path: string): number | undefined {
  try {
    const owner = Number(readFileSync(path, "utf8"));
    return Number.isSafeInteger(owner) && owner > 0 ? owner : undefined;
  } catch {
    return undefined; // the lock was just released
  }
}

function isAlive(owner: number): boolean {
  try {
    process.kill(owner, 0);
    return true;
  } catch (error) {
    return codeOf(error) === "EPERM";
  }
}
