/** Checks the conventions of the manual that CONTRIBUTING.md states. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { subcommands } from "../../../src/apps/cli/commands/index.ts";
import { documentation } from "./documentation.ts";

const pages = documentation();
const pagesWith = (pattern: RegExp) => pages.filter((page) => pattern.test(readFileSync(page, "utf8")));
const commands = ["check", ...subcommands.keys()].map((name) => (name === "lockstep" ? "compare" : name));

it.each(commands)("has one page named after `%s`", (name) => {
  expect(pages.filter((page) => page.endsWith(`/${name}.md`) && !page.includes("/internals/"))).toHaveLength(1);
});

it("names releases by commit only on the upgrade page", () => {
  expect(pagesWith(/0f38c42|7ab3765|e7064343|587ab68e|39a60717/)).toEqual(["docs/migration/upgrading.md"]);
});

it("writes `npx lockstep` on the pages for users", () => {
  expect(pagesWith(/npx check|^\$ check /m).filter((page) => /^docs\/(?!internals)/.test(page))).toEqual([]);
});
