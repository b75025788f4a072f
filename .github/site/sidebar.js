/** Derives the sidebar from the manual's index: a group for each of its sections, with the pages that the section links to. */
import { readdirSync } from "node:fs";
import { dirname } from "node:path/posix";
import { indexPage, routeOf } from "./pages.js";

const internalSection = "Internals";

const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
const linkTo = (path) => `/${routeOf(path)}.html`.replace(/\/index\.html$/, "/");

/** Returns the `sidebar`, which pages are internal, and a line for each page in `docs` that no index lists. */
export function navigationOf(pages) {
  const { tokens, links } = pages.get(indexPage);
  const sections = tokens.flatMap(({ type, tag, map }, at) =>
    type === "heading_open" && tag === "h2" ? { name: tokens[at + 1].content, line: map[0], paths: [] } : [],
  );
  const listed = new Set([indexPage]);
  for (const { target, line } of links) {
    const section = sections.findLast((one) => one.line < line);
    if (!section || listed.has(target)) continue;
    section.paths.push(target);
    listed.add(target);
  }

  // A folder's README, such as that of the decision records, lists the pages of that folder in place of the index.
  const isListedInFolder = (path) =>
    path.split("/").length > 3 && pages.get(`${dirname(path)}/README.md`)?.links.some(({ target }) => target === path);
  const problems = readdirSync("docs", { recursive: true })
    .map((name) => `docs/${name.replaceAll("\\", "/")}`)
    .filter((path) => path.endsWith(".md") && !listed.has(path) && !isListedInFolder(path))
    .map((path) => `${path}: no section of ${indexPage} links to this page, so the sidebar would lack it`);

  const itemOf = (path) => {
    const { title } = pages.get(path);
    const text = title.replace(/^Tutorial: (.)/, (_, first) => first.toUpperCase());
    return { text: escaped(title === pages.get("README.md").title ? path : text), link: linkTo(path) };
  };
  const sidebar = sections.map(({ name, paths }, at) => ({ text: name, collapsed: at > 0, items: paths.map(itemOf) }));
  const internal = sections.find(({ name }) => name === internalSection)?.paths ?? [];
  return {
    sidebar,
    problems,
    isInternal: (path) => /^(?:docs\/internals|src)\//.test(path) || internal.includes(path),
  };
}
