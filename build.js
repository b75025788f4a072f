/**
 * Bundles the command line into dist/cli.js, the library into dist/index.js, and the page into dist/page: a bundle starts in a
 * fraction of the time that separate modules take, and the package needs no other one. A file that would be the same is left
 * alone: nobody who runs it notices a build. With `--names`, functions keep theirs: for profiles and stack traces.
 */
import { createHash } from "node:crypto";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import { build } from "esbuild";

const folder = "dist";
const keepsNames = process.argv.includes("--names");
/** Protocols that come along: each is a file that `check` finds by its name. */
const protocols = readdirSync("src/protocols").filter((name) => !name.includes("."));
/** jiti, which loads programs of users, and the Babel that it looks for beside itself: half of all code, and seldom needed. */
const compressed = ["jiti.cjs", "babel.cjs"];
const beside = (filter, path) => ({
  name: `${path} is a file of its own`,
  setup: ({ onResolve }) => onResolve({ filter }, ({ importer }) => (importer ? { path, external: true } : undefined)),
});
/** Nearly half of the MCP SDK validates forms that a server has its user fill in. Ours has none. */
const withoutAjv = {
  name: "no validator of forms",
  setup: ({ onLoad }) =>
    onLoad({ filter: /ajv-provider\.js$/ }, () => ({ contents: "export class AjvJsonSchemaValidator {}" })),
};
/** An imported protocol cannot say where it lies. The mark lets `src/node/model-path.ts` find its model in the package. */
const markBundled = {
  name: "mark the bundled protocols",
  setup: ({ onLoad }) =>
    onLoad({ filter: /src[\\/]protocols[\\/][\w-]+[\\/]index\.ts$/ }, ({ path }) => {
      const [before, name, after] = readFileSync(path, "utf8").split(/^export default (\w+);$/m);
      if (name === undefined) throw new Error(`${path} must end with \`export default NAME;\``);
      const marked = `export default { ...${name}, [Symbol.for("lockstep.bundledProtocol")]: true };`;
      return { contents: `${before}${marked}${after}`, loader: "ts" };
    }),
};
const { outputFiles, metafile } = await build({
  entryPoints: {
    cli: "src/cli.ts",
    index: "src/index.ts",
    // The writer of traces.
    log: "src/base/log/index.ts",
    // The threads of a search.
    worker: "src/node/worker.ts",
    // A command in a process of its own.
    child: "src/apps/cli/child.ts",
    // As `stdin` below, and apart from it: it brings `immutable` along.
    map: "src/conformance/protocol/runtime/persistent-map.ts",
    ...Object.fromEntries(protocols.map((name) => [`protocols/${name}/index`, `src/protocols/${name}/index.ts`])),
    // How a protocol's data and commands of release 0f38c42 are read.
    ...Object.fromEntries(
      protocols
        .filter((name) => existsSync(`src/protocols/${name}/legacy.ts`))
        .map((name) => [`protocols/${name}/legacy`, `src/protocols/${name}/legacy.ts`]),
    ),
  },
  // What cores import gets a small part of its own this way, which the bundler of a user can take without the checker.
  stdin: {
    contents: ["definition/rules", "definition/effects", "runtime/same-data"]
      .map((name) => `export * from "./${name}.ts";`)
      .join(""),
    resolveDir: "src/conformance/protocol",
  },
  outdir: folder,
  bundle: true,
  platform: "node",
  target: "node20.19",
  format: "esm",
  // What several of them need is there once; what only some commands need is in files of its own, loaded when such a command runs.
  splitting: true,
  chunkNames: "part-[hash]",
  // Only `check code` needs it, and it is several times as large as all the rest: it is the project's.
  external: ["ts-morph"],
  plugins: [beside(/\/dist\/jiti\.cjs$/, "./jiti.cjs"), withoutAjv, markBundled],
  minifyIdentifiers: !keepsNames,
  minifyWhitespace: true,
  minifySyntax: true,
  legalComments: "none",
  define: { "import.meta.url": "__url" },
  metafile: true,
  write: false,
});
const files = new Map();

/** Compressing takes longer than all the rest: what the last build has compressed is taken again. */
function addCompressed(name, text, quality = 9) {
  const path = join(folder, `${name}.br`);
  const last = existsSync(path) && readFileSync(path);
  const params = { [constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_LGWIN]: 22 };
  const isSame = last && brotliDecompressSync(last).equals(Buffer.from(text));
  files.set(`${name}.br`, isSame ? last : brotliCompressSync(text, { params }));
}

/** What all code finds: `require` is for parts that were written for CommonJS. */
const preamble = `#!/usr/bin/env node
import { createRequire as __createRequire } from "node:module";
const __url = import.meta.url, require = __createRequire(__url);
`;

/** Of a large module only imports and exports stay: what is between them lies beside it, compressed (decision 0033). */
function shellOf(name, text, imports) {
  const isListed = (path) => imports.some((listed) => basename(listed.path) === basename(path));
  const statements = [];
  const given = ["require", "__url", "__import"];
  const localNames = (clause) => clause.match(/[\w$]+(?= ?(?:[,}]|$))/g) ?? [];
  const [last, exported] = /export\{([^}]*)\};\n$/.exec(text);
  const body = text
    .slice(0, -last.length)
    .replace(/\bimport(?:([\w$ ,*{}]+)from)?"([^"]+)";/g, (statement, clause = "", path) => {
      if (!isListed(path)) return statement;
      statements.push(statement);
      given.push(...localNames(clause));
      return "";
    })
    .replace(/\bimport\("([^"]+)"\)/g, (call, path) => (isListed(path) ? `__${call}` : call));
  const results = [...new Set(exported.split(",").map((item) => item.split(" ")[0]))].filter(
    (id) => !given.includes(id),
  );
  addCompressed(name, `(function(${given}){"use strict";${body};return[${results}]})`);
  return `${statements.join("")}
const __import = (path) => import(path), __file = require("node:url").fileURLToPath(__url);
const [${results}] = require("node:vm").runInThisContext(
  require("node:zlib").brotliDecompressSync(require("node:fs").readFileSync(__file + ".br")).toString(), __file)(${given});
${last}`;
}

for (const { path, text } of outputFiles) {
  const name = relative(folder, path).replaceAll("\\", "/");
  const isForCores = metafile.outputs[`${folder}/map.js`].imports.some((part) => basename(part.path) === name);
  const isLarge = name.startsWith("part-") && text.length > 16_000 && !keepsNames && !isForCores;
  files.set(
    name,
    Buffer.from(preamble + (isLarge ? shellOf(name, text, metafile.outputs[`${folder}/${name}`].imports) : text)),
  );
}
for (const name of ["stdin.js", "map.js"]) files.delete(name);

const page = await build({
  entryPoints: [
    "start.ts",
    "main.tsx",
    "alone.tsx",
    "worker.ts",
    "thread.ts",
    "isolation.ts",
    "style.css",
    "index.html",
  ].map((name) => `src/apps/web/${name}`),
  outdir: "page",
  bundle: true,
  format: "esm",
  target: "es2022",
  plugins: [beside(/\/main\.tsx$/, "./main.js")],
  loader: { ".html": "copy" },
  minify: !keepsNames,
  legalComments: "none",
  metafile: true,
  write: false,
});
const { "alone.js": script, ...pageFiles } = Object.fromEntries(
  page.outputFiles.map(({ path, text }) => [relative("page", path), text]),
);
const hash = createHash("sha256").update(script).digest("base64");
pageFiles["alone.html"] = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'sha256-${hash}'; style-src 'unsafe-inline'; img-src data: blob:">
<title>Lockstep</title>
<style>${pageFiles["style.css"]}</style>
<script type="application/json" id="data"></script>
<script type="module">${script}</script>
<body></body>
</html>
`;
for (const [name, text] of Object.entries(pageFiles)) addCompressed(`page/${name}`, text);

for (const name of compressed) {
  // These seldom change, so they may take longer.
  addCompressed(name, readFileSync(`node_modules/jiti/dist/${name}`), 11);
  files.set(
    name,
    Buffer.from(`const text = require("node:fs").readFileSync(\`\${__filename}.br\`);
module._compile(require("node:zlib").brotliDecompressSync(text).toString(), __filename);
`),
  );
}

// For CommonJS, the same code. Node requires ES modules by itself. A test runner with a loader and a `process` of its own, such
// as Jest, does not: so it is Node's that is asked, outside of the runner's sandbox.
files.set(
  "index.cjs",
  Buffer.from(`const node = require("node:vm").runInThisContext("process");
module.exports = node.getBuiltinModule("node:module").createRequire(__filename)("./index.js");
`),
);
// Written by test/unit/api/declarations.test.ts. A compiler takes the ending for the kind of module.
files.set("index.d.cts", readFileSync("types/index.d.ts"));
files.set("index.d.ts", Buffer.from('export * from "./index.cjs";\n'));
files.set(
  "protocols/definition.d.ts",
  Buffer.from(`import type { Protocol } from "../index.js";
declare const protocol: Protocol;
export default protocol;
`),
);

// The legacy import path of the trace writer.
files.set(
  "protocols.js",
  Buffer.from(`export { createTraceLog, mergeClocks } from "./log.js";
process.emitWarning(
  '"lockstep/dist/protocols.js" is deprecated: import "lockstep/log", or "lockstep/protocols/NAME" for a protocol',
  "DeprecationWarning",
);
`),
);

// The licences of what is bundled ask to come along; many packages have the same terms.
const packages = new Map();
for (const path of Object.keys({ ...metafile.inputs, ...page.metafile.inputs })) {
  const [home, name] = /^.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path) ?? [];
  const licence = home && readdirSync(home).find((file) => /^licen[cs]e/i.test(file));
  if (!licence) continue;
  const text = readFileSync(join(home, licence), "utf8").trim();
  const start = Math.max(0, text.indexOf("Permission is hereby granted"));
  const key = text.slice(start).replace(/\W+/g, " ");
  if (!packages.has(key)) packages.set(key, { terms: text.slice(start), holders: new Set() });
  packages.get(key).holders.add(`${name}\n${text.slice(0, start)}`.replace(/\s*\n\s*/g, "\n"));
}
const licences = [...packages.values()].map(({ terms, holders }) => `${[...holders].sort().join("\n")}\n${terms}\n`);
files.set("licences.txt", Buffer.from(licences.sort().join(`\n${"=".repeat(80)}\n\n`)));

mkdirSync(folder, { recursive: true });
mkdirSync("node_modules/.cache", { recursive: true });
for (const [name, contents] of files) {
  const path = join(folder, name);
  if (existsSync(path) && readFileSync(path).equals(contents)) continue;
  // Whole or not at all: another process may be reading it.
  const draft = join("node_modules/.cache", `${name.replaceAll("/", "-")}.${process.pid}`);
  writeFileSync(draft, contents);
  mkdirSync(dirname(path), { recursive: true });
  if (name === "cli.js") chmodSync(draft, 0o755);
  renameSync(draft, path);
}
// What earlier builds have left.
for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" }))
  if (![...files.keys()].some((file) => `${file}/`.startsWith(`${name.replaceAll("\\", "/")}/`)))
    rmSync(join(folder, name), { recursive: true, force: true });
