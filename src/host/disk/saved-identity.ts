/** The stored form of a search's identity, in which hashes replace source texts, and the differences between two of them. */
import { basename, relative } from "node:path";
import type { SearchIdentity } from "../../checker/driver/index.ts";
import { isSameCode, parseExpression } from "../../language/syntax/index.ts";
import { type ModelTexts, sha256 } from "./model-texts.ts";

/** Only the texts and their order are compared, so files may be moved or renamed. */
interface SavedSource {
  readonly name: string;
  readonly sha256: string;
  /** Set for a bundled file: `models/raft.spec`. */
  readonly pathInPackage?: string;
}

/** Up to version 5 of the format, it has no `settings`, `imported` or `links`. */
export interface SavedIdentity
  extends Omit<SearchIdentity, "sources" | "settings" | "imported" | "links">,
    Partial<Pick<SearchIdentity, "settings" | "imported" | "links">> {
  readonly sources: readonly SavedSource[];
  /** Set if the folder already had a search of the same texts, linked differently. See `distinguishedFrom`. */
  readonly linkHash?: string | undefined;
}

/** Adds the texts of the sources to `texts`. */
export const savedIdentityOf = (identity: SearchIdentity, texts: ModelTexts, packageFolder: string): SavedIdentity => ({
  ...identity,
  sources: identity.sources.map(({ path, text }) => {
    const pathInPackage = relative(packageFolder, path).replaceAll("\\", "/");
    const isBundled = /^(?:models|spec|examples)\//.test(pathInPackage);
    return { name: basename(path), sha256: texts.add(text), ...(isBundled && { pathInPackage }) };
  }),
});

const portable = (name: string): string => name.replace(/\W/g, "-").slice(0, 40);

/** The start of the names of the folders of a configuration's searches, which includes the members of a family. */
export const folderPrefixOf = ({ model, config }: SavedIdentity): string => `${portable(model)}.${portable(config)}.`;

/** The name of a search's own folder. It is part of the stored format, and differs whenever `differences` finds any. */
export function folderNameOf(identity: SavedIdentity): string {
  const { model, config, sources, parameters, properties, symmetry, seed } = identity;
  const lists = [sources.map((one) => one.sha256), Object.entries(parameters), properties, symmetry];
  if (identity.reduce) lists.push([identity.reduce]);
  if (identity.linkHash) lists.push([identity.linkHash]);
  const hash = sha256(
    JSON.stringify([model, config, ...lists.map((list) => list.toSorted()), seed, identity.continue]),
  );
  return folderPrefixOf(identity) + hash.slice(0, 16);
}

export const hasOtherLinks = (saved: SavedIdentity, now: SavedIdentity): boolean =>
  saved.links !== undefined && saved.links.join() !== now.links?.join();

/**
 * Returns the identity under which a new search is stored. The name of a folder ignores the order of the texts, so it
 * needs more if the contents of two files have been swapped since one of the `others` was stored.
 */
export function distinguishedFrom(others: readonly SavedIdentity[], identity: SavedIdentity): SavedIdentity {
  const hashesOf = ({ sources }: SavedIdentity) => sources.map((one) => one.sha256);
  const hashes = hashesOf(identity);
  const isRelinked = (other: SavedIdentity) =>
    hashesOf(other).sort().join() === hashes.toSorted().join() &&
    (hashesOf(other).join() !== hashes.join() || hasOtherLinks(other, identity));
  return others.some(isRelinked)
    ? { ...identity, linkHash: sha256(JSON.stringify([hashes, identity.links])) }
    : identity;
}

export const titleOf = ({ model, config }: SavedIdentity): string =>
  config === "default" ? model : `${model} (${config})`;

/** Describes each difference between a saved search and a requested one of the same model and configuration. */
export function differences(saved: SavedIdentity, now: SavedIdentity, texts: ModelTexts): readonly string[] {
  const changed = (what: string, before = "not set", after = "not set") =>
    before === after ? [] : [`${what} was ${before} and is now ${after}`];
  const listed = (names: readonly string[], none: string) => (names.length === 0 ? none : names.toSorted().join(", "));
  const symmetryOf = ({ symmetry }: SavedIdentity) =>
    symmetry.length === 0 ? "off" : `on for ${listed(symmetry, "")}`;
  const valuesOf = ({ parameters }: SavedIdentity) => new Map(Object.entries(parameters));
  const [before, after] = [valuesOf(saved), valuesOf(now)];
  const edited = editedSources(saved, now.sources, texts);
  const isReformatted = edited.length === 0 && changedSources(saved.sources, now.sources).length > 0;
  // A structured value is listed as it is written, so its text changes with the layout.
  const isRespelled = (name: string) => isReformatted && isSameValue(saved.settings?.[name], now.settings?.[name]);
  const importsOf = ({ imported = [] }: SavedIdentity) => listed(imported, "empty");
  return [
    ...edited.map((name) => `\`${name}\` has changed`),
    ...(edited.length === 0 && hasOtherLinks(saved, now) ? ["a `use` now leads to other models or theories"] : []),
    ...[...new Set([...before.keys(), ...after.keys()])].flatMap((name) =>
      isRespelled(name) ? [] : changed(name, before.get(name), after.get(name)),
    ),
    // A parameter stands for a theory's if their defaults have the same text, even in their comments.
    ...(isReformatted ? changed("the list of the theories' own parameters", importsOf(saved), importsOf(now)) : []),
    ...changed("the list of properties", listed(saved.properties, "empty"), listed(now.properties, "empty")),
    ...changed("symmetry reduction", symmetryOf(saved), symmetryOf(now)),
    ...changed("`--reduce`", saved.reduce, now.reduce),
    ...changed("the seed", String(saved.seed), String(now.seed)),
    ...changed("`--continue`", saved.continue ? "on" : "off", now.continue ? "on" : "off"),
  ];
}

/** Whether a parameter has no setting in either search, or the same one apart from layout. */
function isSameValue(before: string | undefined, after: string | undefined): boolean {
  if (before === after || before === undefined || after === undefined) return before === after;
  const [one, other] = [before, after].map((text) => parseExpression(text).value);
  return one !== undefined && other !== undefined && isSameCode(one, other);
}

/**
 * The names of the files that are in only one of the two lists, or else of those that have changed places. With `texts`,
 * comments and layout are ignored.
 */
export function changedSources(
  saved: readonly SavedSource[],
  now: readonly SavedSource[],
  texts?: ModelTexts,
): readonly string[] {
  const isSame = (one: SavedSource, other: SavedSource | undefined) =>
    other !== undefined && (one.sha256 === other.sha256 || texts?.haveSameCode(one.sha256, other.sha256));
  const onlyIn = (list: readonly SavedSource[], others: readonly SavedSource[]) =>
    list.filter((one) => !others.some((other) => isSame(one, other)));
  const edited = [...onlyIn(now, saved), ...onlyIn(saved, now)];
  const changed = edited.length > 0 ? edited : now.filter((one, at) => !isSame(one, saved[at]));
  return [...new Set(changed.map(({ name }) => name))];
}

/** The names of the files whose code has changed. Any edit counts for a search that was stored without its texts. */
export const editedSources = (
  saved: SavedIdentity,
  now: readonly SavedSource[],
  texts: ModelTexts,
): readonly string[] => changedSources(saved.sources, now, saved.settings && texts);

/** A requested check, and the identity under which it is stored. They differ at most in comments and layout. */
export interface MatchedCheck {
  readonly requested: SavedIdentity;
  readonly saved: SavedIdentity;
}

/** Returns the identity that `search`, which belongs to the check or to its family, had with the saved texts. */
export function withSavedTexts(search: SavedIdentity, { requested, saved }: MatchedCheck): SavedIdentity {
  const parameters = Object.entries(search.parameters).map(([name, value]) => [
    name,
    value === requested.parameters[name] ? saved.parameters[name] : value,
  ]);
  return { ...search, sources: saved.sources, linkHash: saved.linkHash, parameters: Object.fromEntries(parameters) };
}
