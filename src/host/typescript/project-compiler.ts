/**
 * Compiles files with the project's own `tsc`, in a child process: the command is the one interface that TypeScript 5,
 * 6 and 7 share. Decorator metadata depends on types from other files, so one run compiles a file with all that it
 * imports. Compiling single files would give the wrong metadata for imported enums and aliases, from which TypeORM
 * derives columns.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import type { SourceMapPayload } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { cached } from "../../base/support/index.ts";
import { cachedCompilation } from "./compiler-cache.ts";
import type { ProjectConfig } from "./project-config.ts";

export interface CompilerOutput {
  readonly code: string;
  readonly map: SourceMapPayload;
}

/** The result for a file, or the compiler's messages if there is none. */
interface Compilation {
  readonly source: string;
  readonly result: CompilerOutput | string;
}

/** Increase it when `Compilation` changes. */
const cacheFormat = 1;

/** By configuration and by file, for all searches of the process. */
const compilations = new Map<string, Map<string, Compilation>>();

const compilationsOf = (config: ProjectConfig): Map<string, Compilation> =>
  cached(compilations, JSON.stringify(config), () => new Map<string, Compilation>());

/** The files that the compiler has read, apart from the declarations of packages. */
export const compiledFiles = (config: ProjectConfig): Iterable<string> => compilationsOf(config).keys();

let revision = 0;

/**
 * Forgets the output for a project if one of its sources has changed: the output for one file contains the constants and
 * types of others. Returns a number that changes whenever output is forgotten. Call it once per project and search.
 */
export function refreshOutput(config: ProjectConfig): number {
  const known = compilationsOf(config);
  if ([...known].every(([file, { source }]) => existsSync(file) && readFileSync(file, "utf8") === source))
    return revision;
  known.clear();
  return ++revision;
}

/** Options that would suppress the output, or write elsewhere. `null` removes an inherited option. */
const removedOptions = [
  ...["noEmit", "noEmitOnError", "noEmitHelpers", "importHelpers", "emitBOM", "outFile", "generateTrace"],
  ...["declaration", "declarationDir", "declarationMap", "emitDeclarationOnly"],
  ...["composite", "incremental", "tsBuildInfoFile", "inlineSourceMap", "sourceRoot", "mapRoot"],
];

/** The output keeps imports and exports for Lockstep's loader, and `async` functions for their stacks. */
function overridesFor({ file, options, compiler, definesFields }: ProjectConfig, outDir: string): object {
  const { version } = compiler!;
  return {
    ...Object.fromEntries(removedOptions.map((name) => [name, null])),
    outDir,
    rootDir: path.parse(file).root,
    target: version >= 406 ? "es2022" : "esnext",
    useDefineForClassFields: definesFields,
    module: version >= 504 ? "preserve" : "esnext",
    moduleResolution: version >= 500 ? "bundler" : "node",
    jsx: options.jsx === "react" ? "react" : "react-jsx",
    listFiles: true,
    sourceMap: true,
    removeComments: true,
    preserveConstEnums: true,
    skipLibCheck: true,
    lib: ["es2020"],
    types: [],
    ...(version >= 506 && { noCheck: true }),
    ...(version >= 507 && { rewriteRelativeImportExtensions: false }),
  };
}

/** Compiles `files` and their imports. The project's folder is not changed. */
export function runCompiler(config: ProjectConfig, files: readonly string[]): void {
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), "lockstep-tsc-")));
  try {
    const key = JSON.stringify([cacheFormat, config, overridesFor(config, ""), files]);
    const compiled = cachedCompilation(key, files, folder, (nodeFlags) => {
      const result = [...compileIn(folder, config, files, nodeFlags)];
      return {
        result,
        isComplete: result.every(([file, one]) => !files.includes(file) || typeof one.result !== "string"),
      };
    });
    for (const [file, compilation] of compiled) compilationsOf(config).set(file, compilation);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function compileIn(
  folder: string,
  config: ProjectConfig,
  files: readonly string[],
  nodeFlags: readonly string[],
): ReadonlyMap<string, Compilation> {
  const compiled = new Map<string, Compilation>();
  const record = (file: string, result: Compilation["result"]) =>
    compiled.set(file, { source: readFileSync(file, "utf8"), result });
  const compilerOptions = overridesFor(config, path.join(folder, "out"));
  const settings = { extends: config.file, compilerOptions, files, include: [] };
  writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(settings));
  // Type errors do not matter, so neither does the exit code.
  const run = spawnSync(process.execPath, [...nodeFlags, config.compiler!.program, "--project", folder], {
    encoding: "utf8",
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  const lines = (run.error?.message ?? run.stdout + run.stderr).split(/\r?\n/);
  const inputs = new Set(lines.filter((line) => path.isAbsolute(line) && existsSync(line)));
  for (const file of inputs)
    if (/\.d\.[cm]?ts$/.test(file) && !file.includes("node_modules"))
      record(path.resolve(file), "it only declares types");
  const messages = lines.filter((line) => !inputs.has(line)).join("\n");
  for (const file of files) record(file, messages);
  for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    if (!name.endsWith("js.map")) continue;
    const mapFile = path.join(folder, name);
    const map: SourceMapPayload = JSON.parse(readFileSync(mapFile, "utf8"));
    const code = readFileSync(mapFile.slice(0, -".map".length), "utf8");
    if (map.sources[0]) record(path.resolve(path.dirname(mapFile), map.sources[0]), { code, map });
  }
  return compiled;
}

/**
 * The files to compile for `file`, given the project's files that are already loaded. If an earlier run has missed it, it
 * is probably found by a pattern such as `*.entity.ts`, so the files with its suffix and its siblings are compiled too.
 */
export function rootsFor(config: ProjectConfig, file: string, loaded: readonly string[]): readonly string[] {
  if (compilationsOf(config).size === 0) return [...loaded, file];
  const suffixOf = (one: string) => path.basename(one).replace(/^[^.]*/, "");
  const isSimilar = (one: string) => suffixOf(one) === suffixOf(file);
  return [file, ...filesIn(path.dirname(suffixOf(file) === ".ts" ? file : config.file)).filter(isSimilar)];
}

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.name !== "node_modules" && !entry.name.startsWith(".") && !entry.isSymbolicLink())
    .flatMap((entry) => (entry.isDirectory() ? filesIn(path.join(folder, entry.name)) : path.join(folder, entry.name)));

/** Undefined if this text of the file has not been compiled. Throws if the compiler has failed. */
export function outputOf(config: ProjectConfig, file: string, source: string): CompilerOutput | undefined {
  const known = compilationsOf(config).get(file);
  if (known?.source.trim() !== source.trim()) return undefined;
  if (typeof known.result !== "string") return known.result;
  throw new Error(`the project's \`tsc\` gave no output for it: ${known.result.trim().slice(0, 500)}`);
}
