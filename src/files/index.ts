/** Durable writes, folder locks, the cache folder and operating system errors. */

export { CodeCache, cacheFolders } from "./code-cache.ts";
export { replaceFile, syncFolder, syncFolderAndParents, withFile, writeNewFile, writeWhole } from "./durable-files.ts";
export { holderText, type LockHolder, lockSearchFolder, tryLock } from "./folder-lock.ts";
export { makeFolder } from "./make-folder.ts";
export { codeOf, reasonOf } from "./system-errors.ts";
