/**
 * The manifest of a `--disk` folder, which lists the checks that commands have started in it, with the texts of their
 * models. It is `manifest.json`. If an earlier release wrote that file, it stays as it is, because that release needs it
 * to finish its searches. The manifest is then `manifest-6.json`, and takes over the checks of the other file.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readCheckedJson, writeCheckedJson } from "./checked-json.ts";
import { ModelTexts } from "./model-texts.ts";
import { folderNameOf, type SavedIdentity } from "./saved-identity.ts";

export interface SavedCheck {
  readonly identity: SavedIdentity;
  readonly isFinished: boolean;
  /** Set once another command has started in the folder without `--resume`. */
  readonly isEarlier?: boolean;
  /** The version of Lockstep that stored its texts. */
  readonly version?: string;
}

export interface Manifest {
  /** The version of the engine that started the last command. */
  readonly engineVersion: number;
  readonly checks: readonly SavedCheck[];
  readonly texts: ModelTexts;
}

interface ManifestFile {
  /** Absent up to version 3. */
  readonly engineVersion?: number;
  readonly checks?: readonly SavedCheck[];
  /** By their hash. Absent up to version 5 of the format. */
  readonly texts?: Readonly<Record<string, string>>;
}

const version = 6;

export const manifestPathIn = (root: string): string => join(root, "manifest.json");
const secondPathIn = (root: string): string => join(root, `manifest-${version}.json`);

/** Returns undefined if there is none. Throws `FolderError` if it is damaged or has a later format. */
export function readManifest(root: string): Manifest | undefined {
  const first = readCheckedJson<ManifestFile>(manifestPathIn(root));
  const file = readCheckedJson<ManifestFile>(secondPathIn(root)) ?? first;
  if (!file?.checks) return undefined;
  const known = new Set(file.checks.map(({ identity }) => folderNameOf(identity)));
  // The earlier release may have started further searches since.
  const others = (first?.checks ?? []).filter(({ identity }) => !known.has(folderNameOf(identity)));
  return {
    engineVersion: file.engineVersion ?? 3,
    checks: [...file.checks, ...others.map((check) => ({ ...check, isEarlier: true }))],
    texts: new ModelTexts(file.texts),
  };
}

/** Whether an earlier release wrote `manifest.json`, and so can still use the folder. */
export function hasEarlierManifest(root: string): boolean {
  const first = readCheckedJson<ManifestFile>(manifestPathIn(root));
  return (first && !first.texts) || existsSync(secondPathIn(root));
}

export function writeManifest(root: string, { engineVersion, checks, texts }: Manifest): void {
  const hashes = checks.flatMap(({ identity }) => identity.sources.map(({ sha256 }) => sha256));
  const content = { engineVersion, checks, texts: Object.fromEntries(hashes.map((hash) => [hash, texts.get(hash)])) };
  writeCheckedJson(hasEarlierManifest(root) ? secondPathIn(root) : manifestPathIn(root), content, version);
}
