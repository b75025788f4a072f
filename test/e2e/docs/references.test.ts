/**
 * Checks that the headings and repository files that pages refer to exist. A file is written as `src/index.ts`, or with
 * a symbol that it contains, as `src/index.ts:check`. `*` is a wildcard, and `src/` may be omitted.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { documentation } from "./documentation.ts";
import { headingsOf, linksOf, proseOf } from "./page.ts";

const textOf = (page: string) => readFileSync(page, "utf8");
const linkedFrom = (page: string) =>
  linksOf(textOf(page)).flatMap(({ file }) => (file === undefined ? [] : path.join(path.dirname(page), file)));

it.each([
  ["docs/README.md", (name: string) => documentation().includes(name) && name !== "README.md"],
  ["models/README.md", (name: string) => /^models\/(?:backend\/|components\/)?[^/]+\.spec$/.test(name)],
])("%s lists every file", (index, belongs) => {
  const known = new Set([index, ...linkedFrom(index)]);
  const models = ["models", "models/backend", "models/components"].flatMap((folder) =>
    readdirSync(folder).map((name) => `${folder}/${name}`),
  );
  const all = [...documentation(), ...models];
  expect(all.filter((name) => belongs(name) && !known.has(name))).toEqual([]);
});

describe.each(documentation())("%s", (page) => {
  it("links only to headings that exist", () => {
    const broken = linksOf(textOf(page)).filter(({ file, heading }) => {
      const target = file === undefined ? page : path.join(path.dirname(page), file);
      return heading !== undefined && existsSync(target) && !headingsOf(textOf(target)).includes(heading);
    });
    expect(broken).toEqual([]);
  });

  // In a generated page, such a name is an example, as in `file:line`.
  it.skipIf(textOf(page).startsWith("<!-- Generated"))("names only files and symbols that exist", () => {
    const names = [...proseOf(textOf(page)).matchAll(/`((?:[\w.*-]+\/)*[\w.*-]*)(?::(#?\w+))?`/g)];
    const broken = names.filter(([, file = "", content]) => {
      const isOurs = content === undefined ? folders.has(file.split("/")[0] ?? "") && file.includes("/") : file !== "";
      if (!isOurs || formatVersion.test(file) || importSpecifier.test(file) || file === exampleWorkflow) return false;
      const found = [file, `src/${file}`].flatMap(filesMatching);
      if (content === undefined) return found.length === 0;
      const word = new RegExp(`(?<![\\w#])${content}\\b`);
      return !found.some((name) => word.test(textOf(name)));
    });
    expect(broken.map(([name]) => name)).toEqual([]);
  });
});

/** Names that look like paths under `src/` but are not: `log/2`, `lockstep/protocols/raft`, `node:timers`. */
const formatVersion = /\/\d+$/;
const importSpecifier = /^lockstep\/(protocols|dist)\/|^node$/;
/** The file that `docs/tools/ci.md` tells readers to create in their own repository. */
const exampleWorkflow = ".github/workflows/models.yml";

/** A path that starts with one of these folders refers to this repository rather than to the reader's project. */
const folders = new Set(
  [".", "src"].flatMap((folder) =>
    readdirSync(folder).filter((name) => name !== "node_modules" && statSync(path.join(folder, name)).isDirectory()),
  ),
);

function filesMatching(name: string): readonly string[] {
  return name
    .split("/")
    .filter((part) => part !== "")
    .reduce<readonly string[]>(
      (parents, part) => {
        const pattern = new RegExp(`^${part.replaceAll(".", "\\.").replaceAll("*", ".*")}$`);
        return parents
          .filter((folder) => statSync(folder).isDirectory())
          .flatMap((folder) => readdirSync(folder).map((entry) => ({ place: folder, entry })))
          .flatMap(({ place: folder, entry }) => (pattern.test(entry) ? path.join(folder, entry) : []));
      },
      ["."],
    );
}
