/** Collects the licence notices of bundled packages. A package without a notice is an error. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const separator = `\n${"=".repeat(80)}\n\n`;

/** The whole text of the MIT licence, which a package such as imurmurhash has only in its README. */
const mitLicence = /^Copyright .+\s+Permission is hereby granted[\s\S]+?DEALINGS\s+IN\s+THE\s+SOFTWARE\./m;

/** The files of jiti that are copied to `dist`. They are bundles themselves, and come without notices. */
export const jitiFiles = ["jiti.cjs", "babel.cjs"];
export const jitiNoticesFile = new URL("jiti.txt", import.meta.url);

/** Returns `name@version` of the package in a folder. */
function idOf(folder) {
  const { name, version } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return `${name}@${version}`;
}

function noticeOf(folder) {
  const read = (pattern) =>
    readdirSync(folder)
      .filter((name) => pattern.test(name))
      .sort()
      .map((name) => readFileSync(join(folder, name), "utf8").replaceAll("\r\n", "\n").trim());
  const files = read(/^(?:licen[cs]e|copying)/i);
  const licences = files.some(Boolean) ? files : read(/^readme/i).flatMap((text) => mitLicence.exec(text) ?? []);
  if (!licences.some(Boolean))
    throw new Error(`${idOf(folder)} is bundled, but ${folder} has no licence text. Use another version or package.`);
  return [...licences, ...read(/^(?:third-?party-?)?notice/i)].join("\n\n");
}

/** Returns the notices of the packages to which these paths belong. Packages with the same text share an entry. */
export function noticesFor(paths) {
  const folders = new Set(paths.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []));
  const idsByText = new Map();
  for (const folder of folders) {
    const text = noticeOf(folder);
    idsByText.set(text, (idsByText.get(text) ?? new Set()).add(idOf(folder)));
  }
  const entries = [...idsByText].map(([text, ids]) => `${separator}${[...ids].sort().join("\n")}\n\n${text}\n`);
  return entries.sort().join("");
}

/** Returns `name@version` of each package whose path appears in jiti's files. */
export function packagesNamedInJiti(folder) {
  const text = jitiFiles.map((name) => readFileSync(join(folder, "dist", name), "utf8")).join("");
  const paths = text.matchAll(/node_modules\/\.pnpm\/(@?[^@/]+@[^_/]+)/g);
  return [...new Set(Array.from(paths, ([, id]) => id.replace("+", "/")))];
}

/** Returns the name and version of each package that a text of notices covers. */
export function packagesIn(notices) {
  const ids = notices.split(separator).flatMap((entry) => entry.split("\n\n")[0].split("\n"));
  const matches = [...new Set(ids)].map((id) => /^((?:@[^\s@/]+\/)?[^\s@/]+)@(\d\S*)$/.exec(id));
  return matches.filter(Boolean).map(([, name, version]) => ({ name, version }));
}

export const jitiHeading = (folder) => `The following packages are embedded in ${idOf(folder)}.`;

/** Returns the committed notices of what jiti embeds, if they cover the copy of jiti in `folder`. */
export function noticesInJiti(folder) {
  const text = readFileSync(jitiNoticesFile, "utf8");
  const lines = new Set(text.split(/\r?\n/));
  const missing = packagesNamedInJiti(folder).filter((id) => !lines.has(id));
  if (!lines.has(jitiHeading(folder))) missing.unshift(idOf(folder));
  if (missing.length > 0)
    throw new Error(`licences/jiti.txt does not cover ${missing.join(", ")}. Review and run licences/update-jiti.js.`);
  return separator + text;
}
