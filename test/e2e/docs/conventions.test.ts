/** Checks the conventions of the manual that CONTRIBUTING.md states. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { subcommands } from "../../../src/apps/cli/commands/index.ts";
import { releases } from "../../compat/releases.ts";
import { documentation } from "./documentation.ts";

const pages = documentation();
const formatsPage = "docs/reference/formats.md";
const pagesWith = (pattern: RegExp) => pages.filter((page) => pattern.test(readFileSync(page, "utf8")));
const commands = ["check", ...subcommands.keys()];

it.each(commands)("has a page or a topic named after `%s`", (name) => {
  const named = pages.filter((page) => page.endsWith(`/${name}.md`) && !page.includes("/internals/"));
  expect([...named, ...pagesWith(new RegExp(`^<!-- topic: ${name} -->`, "m"))]).not.toEqual([]);
});

it.each(releases)("names the commit %s only once, in a table of the page on formats", (commit) => {
  expect(pagesWith(new RegExp(commit))).toEqual([formatsPage]);
  const lines = readFileSync(formatsPage, "utf8").split("\n");
  expect(lines.filter((line) => line.includes(commit))).toEqual([expect.stringMatching(/^\| \d+\.\d+\.\d+/)]);
});

it("writes `npx lockstep` on the pages for users", () => {
  expect(pagesWith(/npx check|^\$ check /m).filter((page) => /^docs\/(?!internals)/.test(page))).toEqual([]);
});

it("never sends a user to the internals", () => {
  const forUsers = /^docs\/(?!internals|README)/;
  expect(pagesWith(/\]\([./]*internals\//).filter((page) => forUsers.test(page))).toEqual([]);
});
