/** Durable writes, folder locks, the cache folder, installed packages and operating system errors. */

export { CodeCache, cacheFolders } from "./code-cache.ts";
export { destinationOf, realPathOf } from "./destination.ts";
export { syncFolder, syncFolderAndParents, withFile, writeWhole } from "./durable-files.ts";
export { holderText, type LockHolder, lockSearchFolder, tryLock } from "./folder-lock.ts";
export { makeFolder, makePrivateFolder, privateFileMode } from "./make-folder.ts";
export { unusablePackages } from "./optional-packages.ts";
export { replaceFile, replaceFiles, type WriteKind } from "./replace-file.ts";
export { codeOf, reasonOf } from "./system-errors.ts";
