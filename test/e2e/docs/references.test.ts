/**
 * What pages refer to is there: headings, and files of the repository. A file is named as `src/ir/types.ts`, or with something
 * that stands in it, as `src/ir/operators.ts:interval`; `*` stands for any letters, and `src/` may be left out.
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
  ["models/README.md", (name: string) => /^models\/[^/]+\.spec$/.test(name)],
])("%s leaves nothing out", (index, belongs) => {
  const known = new Set([index, ...linkedFrom(index), ...linkedFrom("docs/decisions/README.md")]);
  const all = [...documentation(), ...readdirSync("models").map((name) => `models/${name}`)];
  expect(all.filter((name) => belongs(name) && !known.has(name))).toEqual([]);
});

describe.each(documentation())("%s", (page) => {
  it("links to headings that are there", () => {
    const lost = linksOf(textOf(page)).filter(({ file, heading }) => {
      const target = file === undefined ? page : path.join(path.dirname(page), file);
      return heading !== undefined && existsSync(target) && !headingsOf(textOf(target)).includes(heading);
    });
    expect(lost).toEqual([]);
  });

  it("names files that are there, and what is in them", () => {
    const names = [...proseOf(textOf(page)).matchAll(/`((?:[\w.*-]+\/)*[\w.*-]*)(?::(#?\w+))?`/g)];
    const lost = names.filter(([, file = "", content]) => {
      const isOurs = content === undefined ? folders.has(file.split("/")[0] ?? "") && file.includes("/") : file !== "";
      if (!isOurs || formatVersion.test(file) || importSpecifier.test(file)) return false;
      const found = [file, `src/${file}`].flatMap(filesCalled);
      if (content === undefined) return found.length === 0;
      const word = new RegExp(`(?<![\\w#])${content}\\b`);
      return !found.some((name) => word.test(textOf(name)));
    });
    expect(lost.map(([name]) => name)).toEqual([]);
  });
});

/** Names that look like paths below `src/` and are none: `log/2`, `lockstep/protocols/raft`. */
const formatVersion = /\/\d+$/;
const importSpecifier = /^lockstep\/(protocols|dist)\//;

/** The first folders of names that are the repository's, and not those of a reader's project. */
const folders = new Set(
  [".", "src"].flatMap((place) => readdirSync(place).filter((name) => statSync(path.join(place, name)).isDirectory())),
);

function filesCalled(name: string): readonly string[] {
  return name
    .split("/")
    .filter((part) => part !== "")
    .reduce<readonly string[]>(
      (places, part) => {
        const pattern = new RegExp(`^${part.replaceAll(".", "\\.").replaceAll("*", ".*")}$`);
        return places
          .filter((place) => statSync(place).isDirectory())
          .flatMap((place) => readdirSync(place).map((entry) => ({ place, entry })))
          .flatMap(({ place, entry }) => (pattern.test(entry) ? path.join(place, entry) : []));
      },
      ["."],
    );
}
