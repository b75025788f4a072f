/** Tests that messages refer to the manual by a command that works in any project. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { explanationOf } from "../../../../src/apps/help/topics.ts";
import { withCommand } from "../../../../src/host/command-name.ts";
import { createFakeHost } from "./fake-host.ts";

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

it("names only topics that exist", () => {
  const pages = pathsIn("docs").filter((path) => path.endsWith(".md"));
  const host = createFakeHost(new Map(pages.map((path) => [`package/${path}`, readFileSync(path, "utf8")])));
  const topics = new Set(lines.flatMap((line) => line.match(/(?<=`lockstep explain )[a-z/ -]+(?=\\?`)/g) ?? []));
  expect(topics).toContain("code/system");
  expect([...topics].filter((topic) => !explanationOf(topic, host))).toEqual([]);
});

it("uses the command with which the user started Lockstep", () => {
  expect(withCommand("see `lockstep explain code/system`", "yarn lockstep")).toBe(
    "see `yarn lockstep explain code/system`",
  );
});
