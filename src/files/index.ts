/** Durable writes, folder locks and operating system errors, for the checker's `--disk` and for the nodes of a cluster. */

export { replaceFile, syncFolder, syncFolderAndParents, withFile, writeNewFile, writeWhole } from "./durable-files.ts";
export { holderText, type LockHolder, lockSearchFolder, tryLock } from "./folder-lock.ts";
export { makeFolder } from "./make-folder.ts";
export { codeOf, reasonOf } from "./system-errors.ts";
