/** Simulates an upgrade between two commands on one `--disk` folder. */
import { readManifest, writeManifest } from "../../src/host/disk/manifest.ts";
import { ownFolderIn } from "../../src/host/disk/search-folders.ts";

/** Makes the searches in `folder` look as if an earlier version of Lockstep had stored them. Returns `folder`. */
export function asOfEarlierVersion(folder: string): string {
  const manifest = readManifest(ownFolderIn(folder))!;
  const checks = manifest.checks.map((check) => ({ ...check, version: "0.0.1" }));
  writeManifest(ownFolderIn(folder), { ...manifest, checks });
  return folder;
}
