/**
 * The secret key that a system's nodes and clients share: the bytes of a file that only its owner can read. Any process
 * that can read it can connect. A missing file is created atomically, so that nodes starting together get the same key.
 */
import { randomBytes } from "node:crypto";
import { closeSync, constants, existsSync, fstatSync, openSync, readFileSync, readSync } from "node:fs";
import { dirname } from "node:path";
import { codeOf, makePrivateFolder, privateFileMode, replaceFile, syncFolderAndParents } from "../../../files/index.ts";
import { attempt, type Failure } from "../outside/failure.ts";

const sizes = { least: 32, most: 4096 };
/**
 * The version line of a key file. The key is the whole file, including this line; a file without the line has the same
 * version.
 */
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
  // Open without blocking, in case the path is a pipe.
  const file = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  try {
    const found = fstatSync(file);
    const other = "choose a path that does not exist yet, and a key will be created there";
    if (!found.isFile()) return refuse("is not a regular file, so it cannot be a key", other);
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
        "is not private: other users of this machine can read or change it",
        "restrict its permissions with `chmod 600`",
      );
    if (found.size < sizes.least || found.size > sizes.most)
      return refuse(
        `is not a key: a key has ${sizes.least} to ${sizes.most} bytes, but this file has ${found.size}`,
        other,
      );
    return readFileSync(file);
  } finally {
    closeSync(file);
  }
}

/** Creates a key file. Returns false if another process created it first. */
function makeKey(path: string): boolean {
  makePrivateFolder(dirname(path));
  try {
    replaceFile(
      path,
      Buffer.concat([Buffer.from(`lockstep ${keyVersion}\n`), randomBytes(sizes.least)]),
      "new",
      privateFileMode,
    );
    return true;
  } catch (error) {
    if (codeOf(error) === "EEXIST") return false;
    throw error;
  }
}
