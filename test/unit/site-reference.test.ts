/** Tests the reference pages that the documentation site generates, without building the site. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { expandReference } from "../../.github/site/reference.js";
import { rules } from "../../src/base/source/index.ts";
import { verdictTerms } from "../../src/output/report/index.ts";
import { headingsOf, linksOf } from "../e2e/docs/page.ts";

const pages = Object.fromEntries(
  ["rules", "library-options", "result-fields"].map((name) => [
    name,
    expandReference(readFileSync(`docs/reference/${name}.md`, "utf8")),
  ]),
);
const sectionOf = (page, name) => pages[page].split(/^## /m).find((text) => text.startsWith(`\`${name}\`\n`));

it("has a section for every rule and term", () => {
  expect(Object.keys({ ...rules, ...verdictTerms }).filter((name) => !sectionOf("rules", name))).toEqual([]);
});

it.each([
  ["the command's name", "rules", "states audited", /```text\nlockstep FILE --audit off/],
  ["aliases", "rules", "steps cut", /Other names: `cut`/],
  ["advice on a warning", "rules", "never-enabled", /lockstep-ignore never-enabled/],
  ["doc comments", "library-options", "CheckOptions", /maxTime\?: number ``<br>Time limit/],
  ["inherited fields", "library-options", "ConformOptions", /^\* `` set\?/m],
  ["nested fields", "result-fields", "CheckResult", /^ {2}\* `` peakBytes: number/m],
  ["the types of fields", "result-fields", "KeyTotals", /conforming: number/],
])("shows %s", (_, page, name, pattern) => expect(sectionOf(page, name)).toMatch(pattern));

it.each(Object.keys(pages))("adds to %s only links to its own sections", (name) => {
  const written = linksOf(readFileSync(`docs/reference/${name}.md`, "utf8")).filter(({ file }) => file);
  const headings = headingsOf(pages[name]);
  expect(linksOf(pages[name]).filter(({ file, heading }) => file || !headings.includes(heading))).toEqual(written);
});

it("leaves other pages alone, and reports an unknown marker or type", () => {
  expect(expandReference("| `Options` |\n")).toBe("| `Options` |\n");
  expect(() => expandReference("<!-- generated: flags -->")).toThrow("unknown marker");
  expect(() => expandReference("| `Gone` |\n<!-- generated: fields -->")).toThrow("has no type Gone");
});
