/**
 * The key that the nodes and clients of one system share: the bytes of a file that only its owner can read. Whoever can read
 * it is let in. A file that is not there is made, whole or not at all, so that nodes which start together agree.
 */
import { randomBytes } from "node:crypto";
import {
  closeSync,
  constants,
  existsSync,
  fstatSync,
  linkSync,
  openSync,
  readFileSync,
  readSync,
  rmSync,
} from "node:fs";
import { dirname } from "node:path";
import { attempt, codeOf, type Failure } from "../outside/failure.ts";
import { syncFolderAndParents, writeNewFile } from "./durable-files.ts";
import { makeFolder } from "./make-folder.ts";

const sizes = { least: 32, most: 4096 };
/** All bytes of the file are the key, this line included. A file without such a line has the same version. */
const keyVersion = "key/1";
const versionLine = /^lockstep (key\/[\w.]+)/;

export interface Key {
  readonly bytes: Uint8Array;
  readonly isNew: boolean;
}

export function openKey(path: string, make: boolean): Key | Failure {
  return attempt("key", `cannot use the key \`${path}\``, () => {
    const isNew = make && !existsSync(path) && makeKey(path);
    const found = readKey(path);
    if ("failure" in found) return found;
    // Another node may have made it a moment ago, and not have synced it yet.
    if (make) syncFolderAndParents(dirname(path));
    return { bytes: found, isNew };
  });
}

function readKey(path: string): Uint8Array | Failure {
  const refuse = (failure: string, hint: string): Failure => ({
    about: "key",
    failure: `\`${path}\` ${failure}`,
    hint,
  });
  // A pipe would keep this waiting.
  const file = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  try {
    const found = fstatSync(file);
    const other = "choose a file that is not there yet: it is made";
    if (!found.isFile()) return refuse("is no file, and so no key", other);
    const start = Buffer.alloc(32);
    const version = versionLine.exec(start.toString("latin1", 0, readSync(file, start, 0, start.length, 0)))?.[1];
    if (version !== undefined && version !== keyVersion)
      return refuse(
        `has the format ${version}, from a newer version of Lockstep`,
        `this version reads ${keyVersion}: upgrade Lockstep; the file was not changed`,
      );
    // Windows has no such permissions.
    if (process.platform !== "win32" && (found.mode & 0o077) !== 0)
      return refuse(
        "is no secret: other users of this machine can read or change it",
        "let only yourself read it: `chmod 600` does",
      );
    if (found.size < sizes.least || found.size > sizes.most)
      return refuse(`is no key: a key has ${sizes.least} to ${sizes.most} bytes, and this has ${found.size}`, other);
    return readFileSync(file);
  } finally {
    closeSync(file);
  }
}

/** Whether nobody else made it in this moment. */
function makeKey(path: string): boolean {
  makeFolder(dirname(path));
  // Linked, the file is there with its content or not at all.
  const own = `${path}.${randomBytes(8).toString("hex")}`;
  try {
    writeNewFile(own, Buffer.concat([Buffer.from(`lockstep ${keyVersion}\n`), randomBytes(sizes.least)]), 0o600);
    linkSync(own, path);
    return true;
  } catch (error) {
    if (codeOf(error) === "EEXIST") return false;
    throw error;
  } finally {
    rmSync(own, { force: true });
  }
}
