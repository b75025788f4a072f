/** Writes measured tables into the manual. A table stands after the comment `<!-- bench: NAME -->`, on one of the pages. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The page for users, and the page with all other tables. */
export const pages = ["docs/reference/performance.md", "docs/internals/benchmarks.md"];

const placeOf = (name) => new RegExp(`(?<=<!-- bench: ${name} -->\\r?\\n\\r?\\n)(?:\\|.*\\r?\\n)+`, "g");
const textOf = (root, page) => readFileSync(join(root, page), "utf8");

/** Returns the page that has the table. Throws unless there is exactly one place for it. */
export function pageOf(root, name) {
  const found = pages.flatMap((page) => (textOf(root, page).match(placeOf(name)) ?? []).map(() => page));
  if (found.length !== 1)
    throw new Error(`${pages.join(" and ")} have ${found.length} tables after \`<!-- bench: ${name} -->\`, not one.`);
  return found[0];
}

/** Replaces a table of the page with these lines. Throws if the page lacks it. */
export function writeTable(root, page, name, lines) {
  const text = textOf(root, page);
  if (!placeOf(name).test(text)) throw new Error(`${page} has no table after \`<!-- bench: ${name} -->\`.`);
  writeFileSync(
    join(root, page),
    text.replace(placeOf(name), () => `${lines.join("\n")}\n`),
  );
}
