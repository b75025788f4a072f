/** Derives the sidebar from the manual's index: a group for each of its sections, with the pages that the section links to. */
import { readdirSync } from "node:fs";
import { basename } from "node:path/posix";
import { indexPage, routeOf } from "./pages.js";

const internalSection = "Internals";

const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
const linkTo = (path) => `/${routeOf(path)}.html`.replace(/\/index\.html$/, "/");

const fillers = new Set("a an the my your how do does i to of".split(" "));

/** Returns what tells a title apart: its words without their order, their endings, or a label such as "Tutorial:". */
function keyOf(title) {
  const words =
    title
      .toLowerCase()
      .replace(/^\S+: /, "")
      .match(/[\p{L}\d]+/gu) ?? [];
  const stems = words.filter((word) => !fillers.has(word)).map((word) => word.replace(/(?:ing|es|e|s)$/, ""));
  // The manual uses both verbs for code.
  return stems
    .map((stem) => (stem === "test" ? "check" : stem))
    .sort()
    .join(" ");
}

/** Whether `long` only adds words to `short`. A single word, such as "Models", may start other titles. */
const continues = (long, short) => short.includes(" ") && long.startsWith(`${short} `);

const areSimilar = (one, other) => keyOf(one) === keyOf(other) || continues(one, other) || continues(other, one);

/** Returns a line for each page whose title is a path, or is similar to that of an earlier page. */
function titleProblems(paths, pages) {
  return paths.flatMap((path, at) => {
    const { title } = pages.get(path);
    if (title === path || title === basename(path))
      return `${path}: the sidebar would show a path; list a Markdown page that has a title`;
    const other = paths.slice(0, at).find((earlier) => areSimilar(title, pages.get(earlier).title));
    return other ? `${path}: the title "${title}" is too similar to "${pages.get(other).title}" of ${other}` : [];
  });
}

/**
 * Returns the `sidebar`, which pages are internal, the command that each page describes, and a line for each page that the
 * sidebar would lack or name badly.
 */
export function navigationOf(pages) {
  const { text, tokens, links } = pages.get(indexPage);
  const sections = tokens.flatMap(({ type, tag, map }, at) =>
    type === "heading_open" && tag === "h2" ? { name: tokens[at + 1].content, line: map[0], paths: [] } : [],
  );
  const listed = new Set([indexPage]);
  const commands = new Map();
  const lines = text.split("\n");
  for (const { target, line } of links) {
    const section = sections.findLast((one) => one.line < line);
    if (!section || listed.has(target)) continue;
    section.paths.push(target);
    listed.add(target);
    // As in "* [Prove a model](models/prove.md) `prove`".
    if (links.find((one) => one.line === line).target === target)
      commands.set(target, /^\* \[.*?\]\(\S+\) `(?:--)?(\w+)`/.exec(lines[line - 1])?.[1]);
  }

  const problems = readdirSync("docs", { recursive: true })
    .map((name) => `docs/${name.replaceAll("\\", "/")}`)
    .filter((path) => path.endsWith(".md") && !listed.has(path))
    .map((path) => `${path}: no section of ${indexPage} links to this page, so the sidebar would lack it`);
  problems.push(...titleProblems([...new Set(["README.md", ...listed])], pages));

  const itemOf = (path) => {
    const { title } = pages.get(path);
    const shown = title.replace(/^Tutorial: (.)/, (_, first) => first.toUpperCase());
    return { text: escaped(shown), link: linkTo(path) };
  };
  const sidebar = sections.map(({ name, paths }, at) => ({ text: name, collapsed: at > 0, items: paths.map(itemOf) }));
  const internal = sections.find(({ name }) => name === internalSection)?.paths ?? [];
  return {
    sidebar,
    problems,
    commands,
    isInternal: (path) => /^(?:docs\/internals|src)\//.test(path) || internal.includes(path),
  };
}
