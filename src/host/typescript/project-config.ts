/** Reads the `tsconfig.json` that applies to a file, as far as it affects what the code does. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { cached } from "../../base/support/index.ts";
import { type Node, parseFile } from "../../instrumentation/javascript/index.ts";

interface CompilerOptions {
  readonly target?: string;
  readonly module?: string;
  readonly jsx?: string;
  readonly useDefineForClassFields?: boolean;
  readonly [name: string]: unknown;
}

interface ConfigFile {
  readonly extends?: string | readonly string[];
  readonly compilerOptions?: CompilerOptions;
  readonly files?: readonly string[];
  readonly references?: readonly { readonly path: string }[];
}

export interface ProjectConfig {
  readonly file: string;
  /** `file` and the files that it extends. */
  readonly files: readonly string[];
  /** With those that it inherits. */
  readonly options: CompilerOptions;
  /** The project's `tsc` and its `package.json`, and its version as in 509 for 5.9. Undefined if it is not installed. */
  readonly compiler: { readonly program: string; readonly manifest: string; readonly version: number } | undefined;
  /** The effective value of `useDefineForClassFields`. */
  readonly definesFields: boolean;
  /** Whether the project is compiled to CommonJS. */
  readonly isCommonJs: boolean;
  /** Whether it is compiled to CommonJS without `esModuleInterop`, which is the default in TypeScript 6 and fixed in 7. */
  readonly lacksInterop: boolean;
}

function dataOf(node: Node | null | undefined): unknown {
  if (node?.type === "ArrayExpression") return node.elements.map(dataOf);
  if (node?.type !== "ObjectExpression") return Object(node).value;
  const properties = node.properties.filter((one) => one.type === "ObjectProperty");
  return Object.fromEntries(properties.map(({ key, value }) => [dataOf(key), dataOf(value)]));
}

/** The format is JSON with comments and trailing commas, and may be empty. */
function readConfig(file: string): ConfigFile {
  const statement = parseFile(`[${readFileSync(file, "utf8")}\n]`, "config.js")?.program.body[0];
  if (statement?.type !== "ExpressionStatement") throw new SyntaxError(`${file} is not valid JSON`);
  return (dataOf(statement.expression) as ConfigFile[])[0] ?? {};
}

function tryResolve(from: string, specifier: string): string | undefined {
  try {
    return createRequire(from).resolve(specifier);
  } catch {
    return undefined;
  }
}

/**
 * Adds the files that it reads to `read`. Like `tsc`, this goes on without a base that is missing, such as one that a
 * framework has yet to generate.
 */
function optionsOf(file: string, read: string[], extenders: readonly string[] = []): CompilerOptions {
  read.push(file);
  const config = readConfig(file);
  const inherited = [config.extends ?? []].flat().map((name) => {
    const candidates = [name, `${name}.json`, `${name}/tsconfig.json`].map((one) => tryResolve(file, one));
    const base = candidates.find((one) => one?.endsWith(".json"));
    return base && !extenders.includes(base) ? optionsOf(base, read, [...extenders, file]) : {};
  });
  return Object.assign({}, ...inherited, config.compilerOptions);
}

/** A file with `"files": []` only lists others, as in Nx and Vite. The first of them in its folder is the application's. */
function mainConfigOf(file: string): string {
  const { files, references = [] } = readConfig(file);
  const folder = path.dirname(file);
  const listed = files?.length === 0 ? references.map((one) => path.resolve(folder, one.path)) : [];
  return (
    listed.find((one) => path.dirname(one) === folder && statSync(one, { throwIfNoEntry: false })?.isFile()) ?? file
  );
}

function compilerOf(file: string): ProjectConfig["compiler"] {
  const manifest = tryResolve(file, "typescript/package.json");
  if (manifest === undefined) return undefined;
  const { version, bin } = JSON.parse(readFileSync(manifest, "utf8"));
  const [major = 0, minor = 0] = String(version).split(".").map(Number);
  const program = bin?.tsc ?? Object.values(bin ?? {})[0];
  return program && { program: path.join(path.dirname(manifest), program), manifest, version: 100 * major + minor };
}

function packageTypeOf(folder: string): unknown {
  const manifest = path.join(folder, "package.json");
  if (existsSync(manifest)) return JSON.parse(readFileSync(manifest, "utf8")).type;
  return folder === path.dirname(folder) ? undefined : packageTypeOf(path.dirname(folder));
}

function projectOf(file: string): ProjectConfig {
  const files: string[] = [];
  const options = optionsOf(file, files);
  const compiler = compilerOf(file);
  const followsNode = /^node/i.test(options.module ?? "");
  const target = options.target ?? (compiler && compiler.version < 600 && !followsNode ? "es5" : "esnext");
  const version = compiler?.version ?? 0;
  const defaultsToCommonJs = options.module === undefined && version < 600 && /^es[35]$/i.test(target);
  const isCommonJs =
    followsNode || defaultsToCommonJs
      ? packageTypeOf(path.dirname(file)) !== "module"
      : /^commonjs$/i.test(options.module ?? "");
  return {
    file,
    files,
    options,
    compiler,
    lacksInterop: isCommonJs && version < 700 && !(options.esModuleInterop ?? (followsNode || version >= 600)),
    definesFields: options.useDefineForClassFields ?? !/^es(?:\d|201\d|202[01])$/i.test(target),
    isCommonJs,
  };
}

export class ProjectConfigs {
  readonly #byFolder = new Map<string, ProjectConfig | undefined>();

  /** The nearest configuration above a file. That of a project does not apply to its installed packages. */
  of(file: string): ProjectConfig | undefined {
    const folder = path.dirname(file);
    if (folder === file || path.basename(folder) === "node_modules") return undefined;
    const config = path.join(folder, "tsconfig.json");
    return cached(this.#byFolder, folder, () =>
      existsSync(config) ? projectOf(mainConfigOf(config)) : this.of(folder),
    );
  }
}
