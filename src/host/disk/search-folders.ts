/**
 * Names the folders of searches. The first search of an identity has the folder `MODEL.CONFIG.HASH`. One that starts
 * beside it has `MODEL.CONFIG.HASH.2`, and so on. Release 0.8.0 and earlier ones ignore the numbered folders, so where
 * one of them has its manifest, a first search is numbered too.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

export const checkpointName = "checkpoint.json";
const searchFolderName = /^([\w-]+\.[\w-]+\.[0-9a-f]{16})(?:\.(\d+))?$/;

/** The subfolder of the folder given to `--disk` in which everything is kept. */
export const ownFolderIn = (path: string): string => join(path, "lockstep-search");

export const hasCheckpoint = (folder: string): boolean => existsSync(join(folder, checkpointName));

/** The path with the next number. */
export const folderAfter = (folder: string): string =>
  folder.replace(/(?:(?<=\.[0-9a-f]{16})\.(\d+))?$/, (_end, number = "1") => `.${Number(number) + 1}`);

/** The folders of the searches in `root`, in the order of their numbers. `name` has no number. */
export const searchFoldersIn = (root: string): readonly { readonly name: string; readonly path: string }[] =>
  readdirSync(root, { withFileTypes: true })
    .flatMap((entry) => {
      const [, name, number = 1] = searchFolderName.exec(entry.name) ?? [];
      return name && entry.isDirectory() ? { name, path: join(root, entry.name), number: Number(number) } : [];
    })
    .sort((one, other) => one.number - other.number);

/** The path of the last search with a checkpoint, by the name of its identity. */
export const newestSearchesIn = (root: string): ReadonlyMap<string, string> =>
  new Map(searchFoldersIn(root).flatMap(({ name, path }) => (hasCheckpoint(path) ? [[name, path]] : [])));
