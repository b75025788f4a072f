/** Tests that messages refer to the manual by a command that works in any project, and that every address resolves. */
// @module-tag essential
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { explanationOf } from "../../../../src/apps/help/topics.ts";
import { withCommand } from "../../../../src/host/command-name.ts";
import { headingsOf } from "../../../e2e/docs/page.ts";
import { createHostWithManual } from "./manual-host.ts";

const pathsIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name.replaceAll("\\", "/")}`);

/** The source without comments, and without the module that reads the pages. */
const lines = pathsIn("src")
  .filter((path) => /(?<!\.test)\.tsx?$/.test(path) && !path.startsWith("src/apps/help/"))
  .flatMap((path) => readFileSync(path, "utf8").split("\n"))
  .filter((line) => !/^\s*(\/?\*|\/\/)/.test(line));

it("names no page by its path", () => {
  expect(lines.filter((line) => /docs\/\S+\.md/.test(line))).toEqual([]);
});

const read = (path: string) => readFileSync(path, "utf8");
const matches = (texts: readonly string[], pattern: RegExp) => texts.flatMap((text) => text.match(pattern) ?? []);
const skill = read("skills/lockstep/SKILL.md");
/** What users read besides messages and the manual. */
const shipped = [
  skill,
  read("types/index.d.ts"),
  ...["adapters", "models", "spec"]
    .flatMap(pathsIn)
    .flatMap((path) => (/\.(?:spec|go|py)$/.test(path) ? read(path) : [])),
];

it("names only topics that exist", () => {
  const texts = [...lines, ...shipped, read("docs/reference/rules.md")];
  const topics = new Set([
    // Upper case, as in `explain RULE`, is a placeholder.
    ...matches(texts, /(?<=(?:lockstep|check|\}|`) ?explain )(?![A-Z]+\\?`)[\w/ -]+(?=\\?`)/g),
    ...matches(texts, /(?<=`explain` )\w+\/[\w-]+/g),
    ...matches(matches([skill], /call `explain` with .*/g), /(?<=[ (]`)(?!explain`)[\w/ -]+(?=`)/g),
    ...matches(matches(lines, /Explains a topic: .*/g), /(?<=[ (]")[^"]+(?=")/g),
    ...matches([read("src/language/syntax/parse.ts")], /(?<=")from-[a-z-]+/g).map((page) => `migration/${page}`),
  ]);
  expect([...topics]).toEqual(expect.arrayContaining(["code/system", "refused SQL", "fairness", "reference/formats"]));
  const host = createHostWithManual();
  expect([...topics].filter((topic) => !explanationOf(topic, host))).toEqual([]);
});

it("names only pages and headings that exist", () => {
  const addresses = new Set(matches(shipped, /(?<![\w/])docs\/[\w/-]+\.md(?:#[\w-]+)?/g));
  expect(addresses.size).toBeGreaterThan(0);
  const broken = [...addresses].filter((address) => {
    const [path, heading] = address.split("#");
    return !existsSync(path) || (heading && !headingsOf(read(path)).includes(heading));
  });
  expect(broken).toEqual([]);
});

it("uses the command with which the user started Lockstep", () => {
  expect(withCommand("see `lockstep explain code/system`", "yarn lockstep")).toBe(
    "see `yarn lockstep explain code/system`",
  );
});
