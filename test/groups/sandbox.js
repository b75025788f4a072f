/**
 * Copies the inputs of a group to a folder of its own, so that its tests cannot depend on any other file.
 *
 * The library and the command line import all their parts, also those that a group does not use. So a source file that
 * is not an input becomes a stub with the same exports. Calling or reading an export throws, and is also recorded in
 * a file, because the code under test might catch the error.
 */
import { execFileSync, spawnSync } from "node:child_process";
import fs from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import { buildSync } from "esbuild";
import { installedIn } from "./inputs.js";

const usesFile = "stubs-used.log";
const transformCache = "node_modules/.cache/test-loader";

/** Returns the absolute path of the copy. `files` are relative to the working directory. */
export function createSandbox(name, files) {
  // A new folder, because another run may be testing other inputs of the same group. It is outside the checkout,
  // because Lockstep also looks for a model in parent folders.
  const sandbox = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), `lockstep-${name}-`)));
  for (const file of files.filter((one) => !one.includes("node_modules/")))
    fs.cpSync(file, join(sandbox, file), { verbatimSymlinks: true });
  // Hard links where possible, since a symbolic link would change the paths that Node reports.
  for (const folder of files.filter((one) => one.endsWith("/.package-lock.json")).map(dirname)) {
    fs.mkdirSync(join(sandbox, folder, ".cache"), { recursive: true });
    const isLinkable = fs.statSync(folder).dev === fs.statSync(sandbox).dev;
    execFileSync("cp", [isLinkable ? "-al" : "-a", ...installedIn(folder), join(sandbox, folder)], { cwd: folder });
  }
  fs.mkdirSync(transformCache, { recursive: true });
  fs.symlinkSync(resolve(transformCache), join(sandbox, transformCache));
  // The bundled protocols are found by listing their folder, and so need no stubs.
  fs.mkdirSync(join(sandbox, "src/protocols"), { recursive: true });
  const sources = ["types/index.d.ts", ...fs.readdirSync("src", { recursive: true }).map((file) => join("src", file))];
  const missing = sources.filter((file) => /^(?!src\/protocols\/).*\.\w+$/.test(file) && !files.includes(file));
  for (const [file, text] of stubsOf(missing, join(sandbox, usesFile))) {
    fs.mkdirSync(dirname(join(sandbox, file)), { recursive: true });
    fs.writeFileSync(join(sandbox, file), text);
  }
  return sandbox;
}

const resultsFile = "node_modules/.cache/results.json";

/** Returns the name and the first line of the error of each test that has failed in a sandbox. */
export function failuresIn(sandbox) {
  const file = join(sandbox, resultsFile);
  if (!fs.existsSync(file)) return [];
  return JSON.parse(fs.readFileSync(file, "utf8")).testResults.flatMap(({ name, message, assertionResults }) =>
    [
      ...(message ? [message] : []),
      ...assertionResults.flatMap(({ fullName, failureMessages }) =>
        failureMessages.map((one) => `${fullName}: ${one}`),
      ),
    ].map((text) => `${relative(sandbox, name)}: ${text.split("\n")[0]}`),
  );
}

/** Builds a sandbox and runs the tests that have the `tags` in the given files. Deletes it if they pass. */
export function passesIn(sandbox, tests, tags) {
  // Many of these tests wait for processes and timers, so one more worker than cores keeps the cores busy.
  // With `CI`, Vitest rejects a test that is marked as the only one to run.
  const env = { VITEST_MAX_WORKERS: String(availableParallelism() + 1), ...process.env, CI: "true" };
  // The tests start the program thousands of times.
  env.NODE_COMPILE_CACHE = join(sandbox, "node_modules/.cache/node");
  const run = (...words) => spawnSync("npm", ["--silent", "run", ...words], { cwd: sandbox, stdio: "inherit", env });
  const succeeds = (...words) => run(...words).status === 0;
  const flags = [`--tagsFilter=${tags}`, "--reporter=default", "--reporter=json", `--outputFile.json=${resultsFile}`];
  const passes = tests.length > 0 && succeeds("build") && succeeds("test:full", "--", ...tests, ...flags);
  const used = [...new Set(fs.readFileSync(join(sandbox, usesFile), { encoding: "utf8", flag: "a+" }).match(/.+/g))];
  if (used.length > 0) console.error(`The group used files that are not among its inputs:\n  ${used.join("\n  ")}`);
  if (passes && used.length === 0) fs.rmSync(sandbox, { recursive: true });
  else console.error(`The ${tests.length} test files failed in ${sandbox}, which has only the inputs in turbo.jsonc.`);
  return passes && used.length === 0;
}

/** Returns pairs of a path and its text. Styles and declarations, which the build only passes on, become empty. */
function stubsOf(files, log) {
  if (files.length === 0) return [];
  const entryPoints = files.filter((file) => /(?<!\.d)\.tsx?$/.test(file));
  const { metafile } = buildSync({ entryPoints, outdir: "stubs", format: "esm", metafile: true, write: false });
  const stubs = Object.values(metafile.outputs).map(({ entryPoint: file, exports }) => {
    const lines = [
      `import { stub as $stub } from "./${relative(dirname(file), "src/stub.ts")}";`,
      ...(fs.readFileSync(file, "utf8").match(/^export \* from .*/gm) ?? []),
      ...exports.map((name) => `export const ${name} = /* @__PURE__ */ $stub("${file}:${name}");`),
    ];
    return [file, lines.join("\n")];
  });
  return new Map([...files.map((file) => [file, ""]), ...stubs, ["src/stub.ts", stubFactory(log)]]);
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
