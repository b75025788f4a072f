/**
 * Keeps two processes from one data folder: the file `lock` holds the number of the process that uses it. A process that was
 * killed leaves the file behind; nobody has that number any more, so the next one takes it over.
 * Who wants the folder says so first, in a file named after its own number, and only then looks who else is there: of two that
 * come together one at least sees the other, so that never both take over what a third has left.
 */
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeOf, type Failure } from "../outside/failure.ts";
import { makeFolder } from "./make-folder.ts";

/** Gives the function that lets the folder go. */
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
          hint: `stop that node first; if process ${owner} is no node, delete \`${join(folder, other)}\``,
        };
      if (other !== "lock") rmSync(join(folder, other), { force: true });
    }
    // At no moment is it in neither of the two places.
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
    return undefined; // it was let go in this moment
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
