/** Tests where `npm run bench -- --write` puts its tables, without measuring anything. */
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { pageOf, pages, writeTable } from "../../bench/result-pages.js";
import { machine, tables } from "../../bench/tables/index.js";

const textsIn = (root) => pages.map((page) => readFileSync(join(root, page), "utf8").replaceAll("\r", ""));

function copyOfPages() {
  const root = mkdtempSync(join(tmpdir(), "lockstep-bench-pages-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const page of pages) cpSync(page, join(root, page));
  return root;
}

it("has one place for each table, with its columns, and the machine on each page", () => {
  const places = textsIn(".").flatMap((text) => text.match(/<!-- bench: .*\n\n.*/g));
  const expected = [...Object.entries(tables), ...pages.map(() => ["machine", machine])].map(
    ([name, { columns }]) => `<!-- bench: ${name} -->\n\n| ${columns.join(" | ")} |`,
  );
  expect(places.sort()).toEqual(expected.sort());
});

it.each([
  ["checkers", "docs/reference/performance.md"],
  ["rumur", "docs/internals/benchmarks.md"],
])("writes the table %s to %s, and changes nothing else", (name, page) => {
  const root = copyOfPages();
  expect(pageOf(root, name)).toBe(page);
  writeTable(root, page, name, ["| price |", "|---|", "| $& |"]);

  const expected = textsIn(".").map((text) => {
    const blocks = text.split("\n\n");
    const at = blocks.indexOf(`<!-- bench: ${name} -->`);
    return at < 0 ? text : blocks.with(at + 1, "| price |\n|---|\n| $& |").join("\n\n");
  });
  expect(textsIn(root)).toEqual(expected);
});

it("refuses a table that has no place, or two", () => {
  const root = copyOfPages();
  expect(() => pageOf(root, "missing")).toThrow("have 0 tables");
  expect(() => writeTable(root, pages[0], "rumur", [])).toThrow("has no table");
  appendFileSync(join(root, pages[0]), "\n<!-- bench: rumur -->\n\n| model |\n");
  expect(() => pageOf(root, "rumur")).toThrow("have 2 tables");
});
