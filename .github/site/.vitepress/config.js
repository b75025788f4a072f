/** Configures VitePress, whose sources are the files that `build.js` writes to `generated`. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const generated = (name) => fileURLToPath(new URL(`../generated/${name}`, import.meta.url));

/** Returns the HTML that the search indexes for a page. The title of a command's page starts with that command. */
function searchedHtml(stub, { path }) {
  const { search, command } = JSON.parse(stub.split("\n")[1]);
  if (!search) return "";
  const html = readFileSync(path.replace(/\.md$/, ".txt"), "utf8");
  return html
    .replace(/<a class="playground".*?<\/a>|<span class="lang">.*?<\/span>/g, "")
    .replace(/<h1.*?>/, (tag) => (command ? `${tag}${command}: ` : tag));
}

/** VitePress sends these functions to the browser as text, so they cannot use other names of this file. */
const searchOptions = {
  // Replaces what readers type with the manual's words for it.
  tokenize: (query) =>
    [
      [/\b(?:vscode|visual studio code)\b/gi, "VS Code"],
      [/\b(?:intellij|webstorm)\b/gi, "JetBrains"],
      [/\b(?:out.of.memory|oom|state (?:space )?explosion)\b/gi, "large memory disk"],
      [/\b(?:(?:message|packet) loss|(?:lost|dropped) (?:message|packet)s?)\b/gi, "loss duplication"],
      [/\bnetsplits?\b/gi, "partitions"],
    ]
      .reduce((text, [typed, words]) => text.replace(typed, words), query)
      .split(/[\s\p{P}]+/u),
  // A short word with one letter changed is usually another word, as with "loss" and "logs".
  fuzzy: (term) => (term.length > 5 ? 0.2 : false),
  // A page ranks above a section with the same words, especially for its command.
  // The notes on releases and the generated reference rank below both.
  boostDocument: (id, term, { title, titles }) => {
    if (titles.length === 0) return title.toLowerCase().startsWith(`${term}: `) ? 6 : 1.5;
    return /\/(?:upgrading|flags|rules|library-options|result-fields)\.html/.test(id) ? 0.2 : 1;
  },
};

export default {
  title: "Lockstep",
  description: "A model checker for distributed systems",
  head: [["link", { rel: "icon", href: "data:," }]],
  srcDir: "generated/pages",
  outDir: "dist",
  cacheDir: "generated/cache",
  // The sidebar and the table of pages are one script, instead of a copy in each page.
  metaChunk: true,
  vite: { publicDir: generated("public"), build: { chunkSizeWarningLimit: 4000 } },
  themeConfig: {
    nav: [
      { text: "All pages", link: "/docs/" },
      { text: "Language", link: "/docs/language/core.html" },
      { text: "Models", link: "/models/" },
      // Without a target, VitePress would look for the playground among its own pages.
      { text: "Playground", link: "/playground/", target: "_blank" },
    ],
    sidebar: JSON.parse(readFileSync(generated("sidebar.json"), "utf8")),
    outline: [2, 3],
    search: { provider: "local", options: { _render: searchedHtml, miniSearch: { searchOptions } } },
  },
};
