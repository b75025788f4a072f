/**
 * Finds the site's pages by following links from the README, checks each link, and points it at the site. A linked
 * source file or folder becomes a page too, so that no link needs the repository's host.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, extname, join } from "node:path/posix";

export const indexPage = "docs/README.md";

/** Returns the path of a page in the site, without `.html`. */
export const routeOf = (path) => path.replace(/(^|\/)README\.md$|(\/)$/, "$1$2index").replace(/\.md$/, "");

const statusOf = (path) => statSync(path, { throwIfNoEntry: false });
const isAsset = (path) => /\.(?:svg|html)$/.test(path) || readFileSync(path).includes(0);

/** Returns the Markdown of a page. The path of a folder ends with a slash. */
function contentOf(path) {
  if (path.endsWith("/")) {
    const names = readdirSync(path).filter((name) => !/^\.|^node_modules$/.test(name));
    const items = names.sort().map((name) => `* [\`${name}\`](${encodeURIComponent(name)})\n`);
    return { kind: "folder", text: `# \`${path}\`\n\n${items.join("")}` };
  }
  const text = readFileSync(path, "utf8");
  if (path.endsWith(".md")) return { kind: "markdown", text };
  const fence = (text.match(/`{3,}/g) ?? []).reduce((longest, run) => (run > longest ? run : longest), "```");
  const language = extname(path).slice(1) || "text";
  const lines = text.split("\n").length;
  return { kind: "source", lines, text: `# \`${path}\`\n\n\`${fence}${language}\n${text}\n\`${fence}\n` };
}

/** Replaces each address in `tokens` with the result of `replace(address, line, isImage)`. */
function replaceAddresses(tokens, replace) {
  let line = 1;
  for (const block of tokens) {
    if (block.map) line = block.map[0] + 1;
    for (const token of block.children ?? [block]) {
      const name = { link_open: "href", image: "src" }[token.type];
      if (name) token.attrSet(name, replace(token.attrGet(name), line, name === "src"));
      if (token.type.startsWith("html_"))
        token.content = token.content.replace(
          /\b(href|src)=(["'])(.*?)\2/g,
          (_, key, _quote, address) => `${key}="${replace(address, line, key === "src")}"`,
        );
    }
  }
}

function anchorsOf(tokens) {
  const html = tokens.flatMap((block) => block.children ?? block).filter(({ type }) => type.startsWith("html_"));
  const written = html.flatMap(({ content }) => [...content.matchAll(/\b(?:id|name)=["'](.*?)["']/g)]);
  return new Set([...tokens.map((token) => token.attrGet("id")), ...written.map(([, name]) => name)]);
}

/** Returns the inline tokens of the first heading, without its permalink. */
function headingOf(tokens) {
  const at = tokens.findIndex(({ type }) => type === "heading_open");
  return at < 0 ? [] : tokens[at + 1].children.filter(({ type }) => type === "text" || type === "code_inline");
}

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Returns the page or file that a link from `page` leads to, or undefined if the repository has none. */
function targetOf(page, file) {
  if (file === "") return page;
  const path = join(file.startsWith("/") ? "." : page.endsWith("/") ? page : dirname(page), file).replace(/\/$/, "");
  const status = /^\.\.(?:\/|$)/.test(path) ? undefined : statusOf(path);
  if (!status?.isDirectory()) return status && path;
  return statusOf(join(path, "README.md")) ? join(path, "README.md") : `${path}/`;
}

/** Returns the `pages` by their paths, the `assets` that are copied as they are, and a line for each broken link. */
export function readPages(markdown, base) {
  const [pages, assets, problems] = [new Map(), new Set(), []];
  const paths = new Set(["README.md", indexPage]);
  for (const path of paths) {
    const content = contentOf(path);
    const tokens = markdown.parse(content.text);
    const links = [];
    replaceAddresses(tokens, (address, line, isImage) => {
      const report = (problem) => problems.push(`${path}:${line}: ${address}: ${problem}`);
      if (/^(?:[a-z][\w+.-]*:|\/\/)/i.test(address)) {
        if (isImage) report("an image must be in the repository, because the site needs no network");
        return address;
      }
      const [file, anchor] = address.split("#");
      const target = targetOf(path, decoded(file.split("?")[0]));
      if (target === undefined) return report("broken link: there is no such file") && address;
      if (!target.endsWith("/") && isAsset(target)) return assets.add(target) && encodeURI(base + target);
      paths.add(target);
      links.push({ target, line, anchor: anchor && decoded(anchor), report });
      const route = `${base}${routeOf(target)}.html`.replace(/\/index\.html$/, "/");
      return (file === "" ? "" : encodeURI(route)) + (anchor === undefined ? "" : `#${anchor}`);
    });
    const title = headingOf(tokens).reduce((text, { content }) => text + content, "");
    pages.set(path, { ...content, tokens, links, title: title.trim() || basename(path), anchors: anchorsOf(tokens) });
  }
  for (const { target, anchor, report } of [...pages.values()].flatMap(({ links }) => links)) {
    const { anchors, lines } = pages.get(target);
    const isLine = Number(/^(?:L\d+-)?L(\d+)$/.exec(anchor)?.[1]) <= lines;
    if (anchor && !isLine && !anchors.has(anchor)) report(`broken link: ${target} has no such heading`);
  }
  return { pages, assets, problems };
}
