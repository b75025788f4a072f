/**
 * Copies the inputs of a group to a folder of its own, so that its tests cannot depend on any other file.
 *
 * The library and the command line import all their parts, also those that a group does not use. So a source file that
 * is not an input becomes a stub with the same exports. Calling or reading an export throws, and is also recorded in
 * a file, because the code under test might catch the error.
 */
import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { buildSync } from "esbuild";

const packageFolders = ["node_modules", "test/clients/node_modules", "test/clients/prisma-6/node_modules"];
const usesFile = "stubs-used.log";

/** Returns the absolute path of the copy. `files` are relative to the working directory. */
export function createSandbox(name, files) {
  // A new folder, because another run may be testing other inputs of the same group. It is outside the checkout,
  // because Lockstep also looks for a model in parent folders.
  const sandbox = realpathSync(mkdtempSync(join(tmpdir(), `lockstep-${name}-`)));
  for (const file of files.filter((one) => !one.includes("node_modules/")))
    cpSync(file, join(sandbox, file), { verbatimSymlinks: true });
  // Hard links where possible, since a symbolic link would change the paths that Node reports.
  for (const folder of packageFolders.filter((one) => files.includes(`${one}/.package-lock.json`))) {
    const entries = readdirSync(folder).filter((entry) => !/^\.(?:cache|vite)/.test(entry));
    mkdirSync(join(sandbox, folder));
    const isLinkable = statSync(folder).dev === statSync(sandbox).dev;
    execFileSync("cp", [isLinkable ? "-al" : "-a", ...entries, join(sandbox, folder)], { cwd: folder });
  }
  // The bundled protocols are found by listing their folder, and so need no stubs.
  mkdirSync(join(sandbox, "src/protocols"), { recursive: true });
  const sources = readdirSync("src", { recursive: true }).map((file) => join("src", file));
  const missing = sources.filter((file) => /^(?!src\/protocols\/).*\.ts$/.test(file) && !files.includes(file));
  for (const [file, text] of stubsOf(missing, join(sandbox, usesFile))) {
    mkdirSync(dirname(join(sandbox, file)), { recursive: true });
    writeFileSync(join(sandbox, file), text);
  }
  return sandbox;
}

/** Lists the exports of stubs that were used in a sandbox, as `FILE:NAME`. */
export function stubsUsedIn(sandbox) {
  const file = join(sandbox, usesFile);
  return existsSync(file) ? [...new Set(readFileSync(file, "utf8").trim().split("\n"))] : [];
}

/** Returns pairs of a path and its text. */
function stubsOf(files, log) {
  if (files.length === 0) return [];
  const { metafile } = buildSync({ entryPoints: files, outdir: "stubs", format: "esm", metafile: true, write: false });
  const stubs = Object.values(metafile.outputs).map(({ entryPoint: file, exports }) => {
    const lines = [
      `import { stub as $stub } from "./${relative(dirname(file), "src/stub.ts")}";`,
      ...(readFileSync(file, "utf8").match(/^export \* from .*/gm) ?? []),
      ...exports.map((name) => `export const ${name} = /* @__PURE__ */ $stub("${file}:${name}");`),
    ];
    return [file, lines.join("\n")];
  });
  return [...stubs, ["src/stub.ts", stubFactory(log)]];
}

/** The handler of the proxy is a proxy too, so every operation that a proxy can trap is a use. A browser has no `process`. */
const stubFactory = (log) => `export function stub(name) {
  function use() {
    globalThis.process?.getBuiltinModule("node:fs").appendFileSync(${JSON.stringify(log)}, name + "\\n");
    throw new Error(name + " is not an input of this group of tests; see turbo.jsonc");
  }
  return new Proxy(function () {}, new Proxy({}, { get: use }));
}
`;
