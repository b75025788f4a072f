/** Builds the site in `dist`. It writes the pages and the playground to `generated`, from which VitePress makes the site. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vitepress";
import { createMarkdown, grammarFile } from "./markdown.js";
import { readPages, routeOf } from "./pages.js";
import { navigationOf } from "./sidebar.js";

const folder = import.meta.dirname;
const repository = join(folder, "../..");
const generated = join(folder, "generated");
export const output = join(folder, "dist");
/** Holds the hash of the inputs of `output`. */
const stamp = join(generated, "inputs.txt");

function write(name, contents) {
  mkdirSync(dirname(join(generated, name)), { recursive: true });
  writeFileSync(join(generated, name), contents);
}

const filesIn = (parent) =>
  readdirSync(parent)
    .map((name) => join(parent, name))
    .filter((path) => statSync(path).isFile());

/** Exports the playground as `lockstep view --out` does. Returns its folder. */
function exportPlayground() {
  const run = (...words) => execFileSync(process.execPath, words, { cwd: repository, stdio: ["ignore", "ignore", 2] });
  const playground = join(generated, "public/playground");
  run("build.js");
  run("dist/cli.js", "view", "--out", playground);
  return playground;
}

/** Imports a module that needs bundling because it imports TypeScript. */
async function importBundled(name) {
  const outfile = join(generated, `${name}.mjs`);
  const { buildSync } = createRequire(join(repository, "package.json"))("esbuild");
  const entryPoints = [join(folder, `${name}.js`)];
  buildSync({ entryPoints, outfile, bundle: true, platform: "node", format: "esm", packages: "external" });
  return import(pathToFileURL(outfile).href);
}

/**
 * Writes a page as finished HTML, and as a stub that includes it. VitePress would compile Markdown as a Vue template,
 * in which `<` and `{{` have a meaning, and which is slow for long listings.
 */
function writePage(route, html, settings) {
  write(`${route}.txt`, html);
  write(
    `${route}.md`,
    `---\n${JSON.stringify(settings)}\n---\n
<script setup>import html from ${JSON.stringify(`./${basename(route)}.txt?raw`)};</script>\n
<div v-html="html"></div>\n`,
  );
}

/** Builds the site for the path `base`, unless it is current. Returns the problems that prevent a build. */
export async function buildSite(base) {
  const markdown = await createMarkdown(base);
  const { pages, assets, problems } = readPages(markdown, base);
  const navigation = problems.length === 0 && navigationOf(pages);
  if (!navigation || navigation.problems.length > 0) return navigation.problems ?? problems;

  const previous = existsSync(stamp) && existsSync(output) && readFileSync(stamp, "utf8");
  rmSync(generated, { recursive: true, force: true });
  const playground = exportPlayground();
  const { createModels } = await importBundled("models");
  const tools = [folder, join(folder, ".vitepress"), join(folder, ".vitepress/theme"), generated, playground];
  const hash = createHash("sha256").update(JSON.stringify([base, [...pages].map(([path, { text }]) => [path, text])]));
  for (const file of [...tools.flatMap(filesIn), grammarFile, ...assets]) hash.update(readFileSync(file));
  const inputs = hash.digest("hex");

  if (inputs !== previous) {
    const site = JSON.parse(readFileSync(join(playground, "site.json"), "utf8"));
    const models = createModels(site.files);
    for (const [path, page] of pages) {
      const html = markdown.render(page.tokens, models.buttonsOf(path, page));
      const search = page.kind === "markdown" && !navigation.isInternal(path);
      const settings = {
        title: page.title,
        search,
        command: navigation.commands.get(path),
        aside: page.kind !== "source",
      };
      writePage(join("pages", routeOf(path)), html, settings);
    }
    const manual = { address: `${base}docs/`, themeKey: "vitepress-theme-appearance" };
    write("public/playground/site.json", JSON.stringify({ ...site, files: models.files, manual }));
    for (const path of assets) write(join("public", path), readFileSync(path));
    write("colours.css", markdown.colours());
    write("sidebar.json", JSON.stringify(navigation.sidebar));
    await build(folder, { base });
  }
  writeFileSync(stamp, inputs);
  return [];
}
