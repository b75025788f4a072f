/** The stored form of a search's identity, in which hashes replace source texts, and the differences between two of them. */
import { createHash } from "node:crypto";
import { basename } from "node:path";
import type { SearchIdentity } from "../../checker/driver/index.ts";

export interface SavedIdentity extends Omit<SearchIdentity, "sources"> {
  /** Only the hashes are compared, so files may be moved or renamed. */
  readonly sources: readonly { readonly name: string; readonly sha256: string }[];
}

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

/** Line endings are ignored, because Git converts them on Windows. */
export const savedSourcesOf = (sources: SearchIdentity["sources"]): SavedIdentity["sources"] =>
  sources.map(({ path, text }) => ({ name: basename(path), sha256: sha256(text.replaceAll("\r\n", "\n")) }));

export const savedIdentityOf = (identity: SearchIdentity): SavedIdentity => ({
  ...identity,
  sources: savedSourcesOf(identity.sources),
});

/** Matches the results of `folderNameOf`. */
export const searchFolderName = /^[\w-]+\.[\w-]+\.[0-9a-f]{16}$/;

/** The name of a search's own folder. It is part of the stored format, and differs whenever `differences` finds any. */
export function folderNameOf(identity: SavedIdentity): string {
  const { model, config, sources, parameters, properties, symmetry, seed } = identity;
  const lists = [sources.map((one) => one.sha256), Object.entries(parameters), properties, symmetry];
  if (identity.reduce) lists.push([identity.reduce]);
  const hash = sha256(
    JSON.stringify([model, config, ...lists.map((list) => list.toSorted()), seed, identity.continue]),
  );
  const portable = (name: string) => name.replace(/\W/g, "-").slice(0, 40);
  return `${portable(model)}.${portable(config)}.${hash.slice(0, 16)}`;
}

export const titleOf = ({ model, config }: SavedIdentity): string =>
  config === "default" ? model : `${model} (${config})`;

/** Describes each difference between a saved search and a requested one of the same model and configuration. */
export function differences(saved: SavedIdentity, now: SavedIdentity): readonly string[] {
  const changed = (what: string, before = "not set", after = "not set") =>
    before === after ? [] : [`${what} was ${before} and is now ${after}`];
  const listed = (names: readonly string[], none: string) => (names.length === 0 ? none : names.toSorted().join(", "));
  const symmetryOf = ({ symmetry }: SavedIdentity) =>
    symmetry.length === 0 ? "off" : `on for ${listed(symmetry, "")}`;
  const valuesOf = ({ parameters }: SavedIdentity) => new Map(Object.entries(parameters));
  const [before, after] = [valuesOf(saved), valuesOf(now)];
  return [
    ...changedSources(saved.sources, now.sources).map((name) => `\`${name}\` has changed`),
    ...[...new Set([...before.keys(), ...after.keys()])].flatMap((name) =>
      changed(name, before.get(name), after.get(name)),
    ),
    ...changed("the list of properties", listed(saved.properties, "empty"), listed(now.properties, "empty")),
    ...changed("symmetry reduction", symmetryOf(saved), symmetryOf(now)),
    ...changed("`--reduce`", saved.reduce, now.reduce),
    ...changed("the seed", String(saved.seed), String(now.seed)),
    ...changed("`--continue`", saved.continue ? "on" : "off", now.continue ? "on" : "off"),
  ];
}

/** The names of the files whose text is in only one of the two lists. */
export function changedSources(saved: SavedIdentity["sources"], now: SavedIdentity["sources"]): readonly string[] {
  const onlyIn = (one: SavedIdentity["sources"], other: SavedIdentity["sources"]) =>
    one.filter(({ sha256: hash }) => other.every((source) => source.sha256 !== hash));
  return [...new Set([...onlyIn(now, saved), ...onlyIn(saved, now)].map(({ name }) => name))];
}
