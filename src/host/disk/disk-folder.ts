/**
 * The folder given to `--disk`. Everything is kept in its subfolder `lockstep-search`: the lock, a manifest of the
 * checks that the command asked for, and one folder per search. Those are named after a hash of the search's identity,
 * so a search can only ever continue its own checkpoint.
 *
 * - `manifest.json` has the version of the engine that started the command, its checks, and whether they are finished.
 *   Each check has its model, configuration, parameters, properties, symmetry and seed, the SHA-256 of each source
 *   file, and `reduce` if that option was given.
 * - `MODEL.CONFIG.HASH/checkpoint.json` is the last checkpoint of one search. Its `files` has the length and CRC-32 of
 *   each data file. Its `search` has the counts, the position in the queue, the reductions in use, the version of the
 *   engine that started the search, and a hash of the generated code.
 * - The `.data` files beside it are append-only. They hold packed states (`queue`), duplicates among them (`dropped`),
 *   predecessors (`log`, `index`) and sorted fingerprints (`run`). Files that the checkpoint does not list, and bytes
 *   beyond a listed length, are discarded.
 */

import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { type OptionSyntax, optionNamer } from "../../base/options/index.ts";
import type { Phase } from "../../base/source/index.ts";
import type { Supervisor } from "../../base/support/index.ts";
import { isError } from "../../base/support/index.ts";
import {
  engineVersion,
  type SearchIdentity,
  type StorageFolder,
  type StoredSearches,
} from "../../checker/driver/index.ts";
import {
  holderText,
  type LockHolder,
  lockSearchFolder,
  makePrivateFolder,
  reasonOf,
  syncFolderAndParents,
} from "../../files/index.ts";
import { byteSize } from "../../output/report/index.ts";
import { DamagedFile, FolderError, readCheckedJson, writeCheckedJson } from "./checked-json.ts";
import { deleteSearch, FileStorage, hasCheckpoint, type VerifiedFiles, verifyCheckpoint } from "./file-storage.ts";
import {
  changedSources,
  differences,
  folderNameOf,
  type SavedIdentity,
  savedIdentityOf,
  savedSourcesOf,
  searchFolderName,
  titleOf,
} from "./saved-identity.ts";

export interface DiskRequest {
  readonly path: string;
  readonly resume: boolean;
  /** The configurations that the command checks. A family is represented by its first member. */
  readonly checks: readonly SearchIdentity[];
  /** The time between checkpoints. By default, the search chooses it. */
  readonly checkpointSeconds?: number;
  readonly syntax: OptionSyntax;
}

export interface DiskFolder extends StorageFolder {
  /** Unlocks the folder. If the checks are finished, a later command may replace them. */
  close(isFinished: boolean): void;
}

interface Manifest {
  /** Absent up to version 3. */
  readonly engineVersion?: number;
  readonly checks: readonly { readonly identity: SavedIdentity; readonly isFinished: boolean }[];
}

const ownFolderOf = ({ path }: Pick<DiskRequest, "path">): string => join(path, "lockstep-search");
const manifestPathOf = (request: Pick<DiskRequest, "path">): string => join(ownFolderOf(request), "manifest.json");
const startAgain = (request: DiskRequest): string =>
  `to start again, choose another folder or delete \`${ownFolderOf(request)}\``;

/**
 * Describes the searches in the folder at `path`. Undefined if its manifest cannot be read, which
 * `openDiskFolder` reports. That function also compares the whole identity, once it holds the lock.
 */
export function storedSearchesIn(path: string): StoredSearches | undefined {
  try {
    const manifest = readCheckedJson<Manifest>(manifestPathOf({ path }));
    if (!manifest?.checks) return undefined;
    const identities = manifest.checks.map(({ identity }) => identity);
    return {
      engineVersion: manifest.engineVersion ?? 3,
      hasSources(sources, check) {
        const hashed = savedSourcesOf(sources);
        return identities
          .filter(({ model, config }) => !check || (model === check.model && config === check.config))
          .some((identity) => changedSources(identity.sources, hashed).length === 0);
      },
      hasText(source) {
        const { sha256 } = savedSourcesOf([source])[0]!;
        return identities.some(({ sources }) => sources.some((one) => one.sha256 === sha256));
      },
    };
  } catch (error) {
    if (error instanceof FolderError || (isError(error) && "syscall" in error)) return undefined;
    throw error;
  }
}

/** Locks the folder and prepares it for a new or resumed command. Throws `Cancelled` if `watch` stops it. */
export async function openDiskFolder(request: DiskRequest, watch: Supervisor): Promise<Phase<DiskFolder>> {
  let unlock: (() => void) | undefined;
  try {
    const root = ownFolderOf(request);
    if (request.resume && !statSync(root, { throwIfNoEntry: false })) throw nothingToResume(request);
    makePrivateFolder(root);
    const lock = await lockSearchFolder(root);
    if (typeof lock !== "function") throw inUse(request, lock);
    unlock = lock;
    const identities = request.checks.map(savedIdentityOf);
    const verified: VerifiedFiles = new Map();
    const manifest = request.resume ? await resume(request, identities, verified, watch) : start(request, identities);
    return { value: opened(request, manifest, identities, verified, lock), diagnostics: [] };
  } catch (error) {
    unlock?.();
    if (error instanceof FolderError) {
      const { diagnostic } = error;
      return {
        diagnostics: [error instanceof DamagedFile ? { ...diagnostic, hint: startAgain(request) } : diagnostic],
      };
    }
    if (!(isError(error) && "syscall" in error)) throw error;
    const message = `cannot use the folder \`${request.path}\`: ${reasonOf(error)}`;
    return { diagnostics: [{ rule: "checkpoint", message }] };
  }
}

const nothingToResume = ({ path, syntax }: DiskRequest) =>
  new FolderError(
    `there is no search to resume in \`${path}\``,
    `to start one, remove ${optionNamer("check", syntax)("resume", true)}`,
  );

const inUse = ({ path }: DiskRequest, holder: LockHolder) =>
  new FolderError(
    `\`${path}\` is in use by another search (${holderText(holder)})`,
    `wait for it to end, or choose another folder; if that search is no longer running, delete \`${holder.path}\``,
  );

const searchFoldersIn = (root: string): readonly string[] =>
  readdirSync(root, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && searchFolderName.test(entry.name))
    .map(({ name }) => join(root, name));

/** Replaces the previous command's searches, unless that would lose unfinished work. */
function start(request: DiskRequest, identities: readonly SavedIdentity[]): Manifest {
  const root = ownFolderOf(request);
  const previous = readCheckedJson<Manifest>(manifestPathOf(request));
  const searches = searchFoldersIn(root);
  if (searches.some(hasCheckpoint)) {
    if (!previous) throw new DamagedFile(manifestPathOf(request), "is missing");
    const unfinished = previous.checks.filter(({ isFinished }) => !isFinished);
    if (unfinished.length > 0)
      throw new FolderError(
        `\`${request.path}\` holds an unfinished search of ${titlesOf(unfinished)}`,
        `add ${optionNamer("check", request.syntax)("resume", true)} to continue it; ${startAgain(request)}`,
      );
  }
  for (const folder of searches) deleteSearch(folder);
  const manifest = { engineVersion, checks: identities.map((identity) => ({ identity, isFinished: false })) };
  writeCheckedJson(manifestPathOf(request), manifest);
  syncFolderAndParents(root);
  return manifest;
}

/**
 * Checks that the folder holds the requested searches, and that their files are intact. A command that resumes all of them
 * may also start those of further models, such as one that an upgrade has added to a bundled folder.
 */
async function resume(
  request: DiskRequest,
  identities: readonly SavedIdentity[],
  verified: VerifiedFiles,
  watch: Supervisor,
): Promise<Manifest> {
  const searches = searchFoldersIn(ownFolderOf(request));
  const manifest = readCheckedJson<Manifest>(manifestPathOf(request));
  if (!manifest)
    throw searches.some(hasCheckpoint)
      ? new DamagedFile(manifestPathOf(request), "is missing")
      : nothingToResume(request);
  const titles = new Set(identities.map(titleOf));
  const stored = manifest.checks.map(({ identity }) => identity);
  const added = stored.every((one) => titles.has(titleOf(one)))
    ? identities.filter(({ model }) => !stored.some((one) => one.model === model))
    : [];
  for (const identity of identities.filter((one) => !added.includes(one))) {
    const mismatch = mismatchOf(identity, manifest);
    if (mismatch === undefined) continue;
    const remedy = manifest.checks.some(
      (saved) => changedSources(saved.identity.sources, identity.sources).length === 0,
    )
      ? "resume with the same model and options, of which only limits, memory and workers may change"
      : "restore your files as they were when the search started, and if this version of Lockstep refuses them, finish the search with the previous one";
    throw new FolderError(
      `cannot resume the search in \`${request.path}\`: ${mismatch}`,
      `${remedy}; ${startAgain(request)}`,
    );
  }
  watch.enter("verifying");
  let bytes = 0;
  for (const folder of searches)
    for (const read of verifyCheckpoint(folder, verified)) {
      bytes += read;
      watch.show(`${byteSize(bytes)} read`);
      await watch.pauseOrThrow();
    }
  if (added.length === 0) return manifest;
  const checks = [...manifest.checks, ...added.map((identity) => ({ identity, isFinished: false }))];
  writeCheckedJson(manifestPathOf(request), { ...manifest, checks });
  return { ...manifest, checks };
}

/** Describes how a requested check differs from the most similar saved one. Undefined if one of them matches. */
function mismatchOf(identity: SavedIdentity, { checks }: Manifest): string | undefined {
  const [fewest] = checks
    .filter((saved) => titleOf(saved.identity) === titleOf(identity))
    .map((saved) => differences(saved.identity, identity))
    .sort((one, other) => one.length - other.length);
  if (!fewest) return `it checks ${titlesOf(checks)}, not ${titleOf(identity)}`;
  return fewest.length === 0 ? undefined : fewest.join("; ");
}

const maxTitles = 3;

function titlesOf(checks: Manifest["checks"]): string {
  const titles = checks.slice(0, maxTitles).map(({ identity }) => titleOf(identity));
  return titles.join(", ") + (checks.length > maxTitles ? ` and ${checks.length - maxTitles} more` : "");
}

function opened(
  request: DiskRequest,
  manifest: Manifest,
  identities: readonly SavedIdentity[],
  verified: VerifiedFiles,
  unlock: () => void,
): DiskFolder {
  const own = new Set(identities.map(folderNameOf));
  const mark = (isFinished: boolean) => {
    const checks = manifest.checks.map((one) => (own.has(folderNameOf(one.identity)) ? { ...one, isFinished } : one));
    writeCheckedJson(manifestPathOf(request), { ...manifest, checks });
  };
  // A finished search has work to lose again if it has to restart.
  if (manifest.checks.some(({ isFinished }) => isFinished)) mark(false);
  return {
    open: (identity) =>
      new FileStorage(join(ownFolderOf(request), folderNameOf(savedIdentityOf(identity))), request, verified),
    close(isFinished) {
      for (const step of isFinished ? [() => mark(true), unlock] : [unlock]) {
        try {
          step();
        } catch {
          // The verdict stands. The next command finds an unfinished search or a stale lock, and handles either.
        }
      }
    },
  };
}
