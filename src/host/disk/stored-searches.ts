/** Tells a resumed command which texts the searches in its `--disk` folder were started with. */
import { join, resolve } from "node:path";
import type { Source } from "../../base/source/index.ts";
import { distinct, isError } from "../../base/support/index.ts";
import type { BundledTexts, StoredSearches } from "../../checker/driver/index.ts";
import { packageVersion } from "../host.ts";
import { FolderError } from "./checked-json.ts";
import { type Manifest, readManifest } from "./manifest.ts";
import { editedSources } from "./saved-identity.ts";
import { ownFolderIn } from "./search-folders.ts";

/**
 * Describes the searches in the folder at `path`. Undefined if its manifest cannot be read, which
 * `openDiskFolder` reports. That function also compares the whole identity, once it holds the lock.
 */
export function storedSearchesIn(path: string, packageFolder: string): StoredSearches | undefined {
  try {
    const manifest = readManifest(ownFolderIn(path));
    return manifest && searchesOf(manifest, packageFolder);
  } catch (error) {
    if (error instanceof FolderError || (isError(error) && "syscall" in error)) return undefined;
    throw error;
  }
}

function searchesOf({ engineVersion, checks, texts }: Manifest, packageFolder: string): StoredSearches {
  const identities = checks.map(({ identity }) => identity);
  const identitiesOf = (check: Parameters<StoredSearches["hasSources"]>[1]) =>
    identities.filter(({ model, config }) => !check || (model === check.model && config === check.config));
  const hashed = ({ path, text }: Source) => ({ name: path, sha256: texts.add(text) });
  const current = packageVersion(packageFolder);
  const bundled = checks.map(({ identity, version }) => ({
    isOfThisVersion: version === current,
    files: identity.sources.flatMap(({ pathInPackage, sha256 }) =>
      pathInPackage ? [[resolve(join(packageFolder, pathInPackage)), sha256] as const] : [],
    ),
  }));
  return {
    engineVersion,
    hasSources(sources, check) {
      const now = sources.map(hashed);
      return identitiesOf(check).some((identity) => editedSources(identity, now, texts).length === 0);
    },
    storedTextOf(source, check) {
      const { sha256 } = hashed(source);
      const saved = identitiesOf(check).flatMap(({ sources, settings }) => (settings ? sources : []));
      const same = saved.findLast((one) => texts.haveSameCode(one.sha256, sha256));
      return same && texts.get(same.sha256);
    },
    hasText(source) {
      const { sha256 } = hashed(source);
      return identities.some(({ sources }) => sources.some((one) => one.sha256 === sha256));
    },
    bundled: distinct(bundled, (one) => JSON.stringify(one)).map(({ isOfThisVersion, files }): BundledTexts => {
      const byPath = new Map(files.map(([path, hash]) => [path, texts.get(hash)]));
      return { isOfThisVersion, paths: [...byPath.keys()], textAt: (path) => byPath.get(resolve(path)) };
    }),
  };
}
