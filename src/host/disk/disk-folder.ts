/**
 * The folder given to `--disk`. Everything is kept in its subfolder `lockstep-search`: the lock, a manifest of the
 * checks that commands have asked for, and one folder per search. Those are named after a hash of the search's identity,
 * so a search can only ever continue its own checkpoint. A search that does not continue a stored one starts beside it.
 *
 * - The manifest has the version of the engine that started the last command, the checks, whether they are finished,
 *   and the texts of their models. Each check has its model, configuration, parameters, properties, symmetry and seed,
 *   the SHA-256 of each source file, and `reduce` if that option was given.
 * - `MODEL.CONFIG.HASH/checkpoint.json` is the last checkpoint of one search. Its `files` has the length and CRC-32 of
 *   each data file. Its `search` has the counts, the position in the queue, the reductions in use, the version of the
 *   engine that started the search, and a hash of the generated code.
 * - The `.data` files beside it are append-only. They hold packed states (`queue`), duplicates among them (`dropped`),
 *   predecessors (`log`, `index`) and sorted fingerprints (`run`). Files that the checkpoint does not list, and bytes
 *   beyond a listed length, are discarded.
 */

import { statSync } from "node:fs";
import { join } from "node:path";
import { type OptionSyntax, optionNamer } from "../../base/options/index.ts";
import type { Phase } from "../../base/source/index.ts";
import type { Supervisor } from "../../base/support/index.ts";
import { isError } from "../../base/support/index.ts";
import { engineVersion, familySize, type SearchIdentity, type StorageFolder } from "../../checker/driver/index.ts";
import {
  holderText,
  type LockHolder,
  lockSearchFolder,
  makePrivateFolder,
  reasonOf,
  syncFolderAndParents,
} from "../../files/index.ts";
import { byteSize } from "../../output/report/index.ts";
import { packageVersion } from "../host.ts";
import { DamagedFile, FolderError } from "./checked-json.ts";
import { deleteSearch, FileStorage, type VerifiedFiles, verifyCheckpoint } from "./file-storage.ts";
import {
  hasEarlierManifest,
  type Manifest,
  manifestPathIn,
  readManifest,
  type SavedCheck,
  writeManifest,
} from "./manifest.ts";
import { ModelTexts } from "./model-texts.ts";
import {
  changedSources,
  differences,
  distinguishedFrom,
  editedSources,
  folderNameOf,
  folderPrefixOf,
  hasOtherLinks,
  type MatchedCheck,
  type SavedIdentity,
  savedIdentityOf,
  titleOf,
  withSavedTexts,
} from "./saved-identity.ts";
import { folderAfter, hasCheckpoint, newestSearchesIn, ownFolderIn, searchFoldersIn } from "./search-folders.ts";

export interface DiskRequest {
  readonly path: string;
  readonly resume: boolean;
  /** The configurations that the command checks. A family is represented by its first member. */
  readonly checks: readonly SearchIdentity[];
  /** The time between checkpoints. By default, the search chooses it. */
  readonly checkpointSeconds?: number;
  readonly syntax: OptionSyntax;
  /** The folder of the installed package, which has the bundled models. */
  readonly packageFolder: string;
}

export interface DiskFolder extends StorageFolder {
  /** Unlocks the folder. If the checks are finished, a later command may start others beside them. */
  close(isFinished: boolean): void;
}

/** What a locked folder holds. */
interface Contents {
  readonly root: string;
  readonly manifest: Manifest;
  /** See `newestSearchesIn`. */
  readonly searches: ReadonlyMap<string, string>;
}

const startAgain = ({ path }: DiskRequest): string =>
  `to start again, choose another folder or delete \`${ownFolderIn(path)}\``;

/** Locks the folder and prepares it for a new or resumed command. Throws `Cancelled` if `watch` stops it. */
export async function openDiskFolder(request: DiskRequest, watch: Supervisor): Promise<Phase<DiskFolder>> {
  let unlock: (() => void) | undefined;
  try {
    const root = ownFolderIn(request.path);
    if (request.resume && !statSync(root, { throwIfNoEntry: false })) throw nothingToResume(request);
    makePrivateFolder(root);
    const lock = await lockSearchFolder(root);
    if (typeof lock !== "function") throw inUse(request, lock);
    unlock = lock;
    const contents = contentsOf(root, request);
    const { texts } = contents.manifest;
    const identities = request.checks.map((one) => savedIdentityOf(one, texts, request.packageFolder));
    const verified: VerifiedFiles = new Map();
    const manifest = request.resume
      ? await prepareResume(request, contents, identities, verified, watch)
      : prepareStart(request, contents);
    return { value: opened(request, { ...contents, manifest }, identities, verified, lock), diagnostics: [] };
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

function contentsOf(root: string, request: DiskRequest): Contents {
  const [manifest, searches] = [readManifest(root), newestSearchesIn(root)];
  if (!manifest && searches.size > 0) throw new DamagedFile(manifestPathIn(root), "is missing");
  if (!manifest && request.resume) throw nothingToResume(request);
  return { root, searches, manifest: manifest ?? { engineVersion, checks: [], texts: new ModelTexts() } };
}

/** The paths of the last searches of a check. The members of a family are known only by the start of their names. */
function searchesOf(identity: SavedIdentity, { searches }: Contents): readonly string[] {
  const start = familySize in identity.parameters ? folderPrefixOf(identity) : folderNameOf(identity);
  return [...searches].flatMap(([name, path]) => (name.startsWith(start) ? path : []));
}

/** Keeps the searches of earlier commands. If one is unfinished, the user has most likely forgotten `--resume`. */
function prepareStart(request: DiskRequest, contents: Contents): Manifest {
  const { root, manifest } = contents;
  const kept = manifest.checks.filter(({ identity }) => searchesOf(identity, contents).length > 0);
  if (kept.some(({ isFinished }) => !isFinished))
    throw new FolderError(
      `\`${request.path}\` holds an unfinished search of ${titlesOf(manifest.checks.filter((one) => !one.isFinished))}`,
      `add ${optionNamer("check", request.syntax)("resume", true)} to continue it; ${startAgain(request)}`,
    );
  // A search that was killed before its first checkpoint leaves data that nothing can use.
  for (const { path } of searchFoldersIn(root)) if (!hasCheckpoint(path)) deleteSearch(path);
  return { ...manifest, engineVersion, checks: kept.map((check) => ({ ...check, isEarlier: true })) };
}

/**
 * Checks that the folder holds the requested searches, and that their files are intact. A command that resumes all of the
 * last one's may also start those of further models, such as one that an upgrade has added to a bundled folder.
 */
async function prepareResume(
  request: DiskRequest,
  contents: Contents,
  identities: readonly SavedIdentity[],
  verified: VerifiedFiles,
  watch: Supervisor,
): Promise<Manifest> {
  const { manifest } = contents;
  const titles = new Set(identities.map(titleOf));
  const last = manifest.checks.filter(({ isEarlier }) => !isEarlier).map(({ identity }) => identity);
  const mayAdd = last.every((one) => titles.has(titleOf(one)));
  for (const identity of identities) {
    const isAdded = mayAdd && !last.some(({ model }) => model === identity.model);
    const mismatch = isAdded ? undefined : mismatchOf(identity, manifest);
    if (mismatch === undefined) continue;
    const remedy = manifest.checks.some(
      ({ identity: saved }) =>
        editedSources(saved, identity.sources, manifest.texts).length === 0 && !hasOtherLinks(saved, identity),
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
  const resumed = identities.flatMap((identity) => savedCheckOf(identity, manifest) ?? []);
  for (const folder of new Set(resumed.flatMap(({ identity }) => searchesOf(identity, contents))))
    for (const read of verifyCheckpoint(folder, verified)) {
      bytes += read;
      watch.show(`${byteSize(bytes)} read`);
      await watch.pauseOrThrow();
    }
  return manifest;
}

/** The saved checks of the same model and configuration with their differences, the most similar and latest one first. */
const comparisonsOf = (identity: SavedIdentity, { checks, texts }: Manifest) =>
  checks
    .filter((saved) => titleOf(saved.identity) === titleOf(identity))
    .map((saved) => ({ saved, found: differences(saved.identity, identity, texts) }))
    .reverse()
    .sort((one, other) => one.found.length - other.found.length);

const savedCheckOf = (identity: SavedIdentity, manifest: Manifest): SavedCheck | undefined =>
  comparisonsOf(identity, manifest).find(({ found }) => found.length === 0)?.saved;

/** Describes how a requested check differs from the most similar saved one. Undefined if one of them matches. */
function mismatchOf(identity: SavedIdentity, manifest: Manifest): string | undefined {
  const [closest] = comparisonsOf(identity, manifest);
  if (!closest) return `it checks ${titlesOf(manifest.checks)}, not ${titleOf(identity)}`;
  return closest.found.length === 0 ? undefined : closest.found.join("; ");
}

const maxTitles = 3;

function titlesOf(checks: readonly SavedCheck[]): string {
  const titles = [...new Set(checks.map(({ identity }) => titleOf(identity)))];
  const more = titles.length > maxTitles ? ` and ${titles.length - maxTitles} more` : "";
  return titles.slice(0, maxTitles).join(", ") + more;
}

/** Lists the requested checks in the manifest as unfinished. One that an earlier release stored gets its texts. */
function opened(
  request: DiskRequest,
  { root, manifest, searches }: Contents,
  identities: readonly SavedIdentity[],
  verified: VerifiedFiles,
  unlock: () => void,
): DiskFolder {
  const version = packageVersion(request.packageFolder);
  const listed = manifest.checks.map(({ identity }) => identity);
  const own = identities.map((requested): MatchedCheck & { readonly check: SavedCheck } => {
    const same = request.resume ? savedCheckOf(requested, manifest) : undefined;
    const identity = same ? requested : distinguishedFrom(listed, requested);
    const check = same?.version ? same : { ...same, identity, isFinished: false, version };
    return { requested, saved: check.identity, check };
  });
  const names = new Set(own.map(({ saved }) => folderNameOf(saved)));
  const others = manifest.checks.filter(({ identity }) => !names.has(folderNameOf(identity)));
  const mark = (isFinished: boolean) =>
    writeManifest(root, { ...manifest, checks: [...others, ...own.map(({ check }) => ({ ...check, isFinished }))] });
  const isListed = ({ saved }: MatchedCheck) =>
    manifest.checks.some((one) => one.identity === saved && !one.isFinished);
  if (!request.resume || !own.every(isListed)) {
    mark(false);
    syncFolderAndParents(root);
  }
  // An earlier release deletes all folders without a number once the checks in its own manifest are finished.
  const isShared = hasEarlierManifest(root);
  const firstFolderOf = (name: string) => (isShared ? folderAfter(join(root, name)) : join(root, name));
  return {
    open(identity) {
      const search = savedIdentityOf(identity, manifest.texts, request.packageFolder);
      const check = own.find(
        ({ requested }) =>
          titleOf(requested) === titleOf(search) && changedSources(requested.sources, search.sources).length === 0,
      );
      const name = folderNameOf(check ? withSavedTexts(search, check) : search);
      const stored = searches.get(name);
      const keptFolder = request.resume ? undefined : stored;
      let folder = keptFolder ? folderAfter(keptFolder) : (stored ?? firstFolderOf(name));
      // This command may have started the search beside the stored one already.
      while (hasCheckpoint(folderAfter(folder))) folder = folderAfter(folder);
      return new FileStorage(folder, { ...request, keptFolder }, verified);
    },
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
