/**
 * Finds imports of names that a module does not export. Node refuses to link those, but jiti compiles to CommonJS, where
 * they are `undefined`. An optional field such as `contract` or `atEnd` would then be absent, and go unchecked.
 */
import { pathToFileURL } from "node:url";
import { types } from "node:util";
import type { Jiti } from "jiti";
import { remember, type TextCache } from "../files/text-cache.ts";
import { packageOf, pathOfScript } from "../instrumentation/interception/index.ts";
import { type Node, nameOf, parseFile, type Reference, stringOf } from "../instrumentation/javascript/index.ts";

interface ImportedName {
  readonly file: string;
  readonly line: number;
  readonly specifier: string;
  readonly name: string;
}

/** The parents of a name that may stand for a type, and those among them that have an expression. */
const mayHoldType = /^TS|Specifier$|^ExportDefaultDeclaration$/;
const holdsExpression = /^TS(?:As|Satisfies|NonNull|Instantiation)Expression$|^TSTypeAssertion$/;

/** A name with a member may be a declared `const enum`. If it is missing, reading the member fails. */
const readsValue = ({ member, parent: { node } }: Reference): boolean =>
  member === undefined && (!mayHoldType.test(node.type) || holdsExpression.test(node.type));

/** The metadata of decorators tests for the names of types in this way. */
const testsPresence = ({ parent: { node } }: Reference): boolean =>
  node.type === "UnaryExpression" && node.operator === "typeof";

const textOf = (name: Node): string => nameOf(name) ?? stringOf(name)!;

/** The imports of single names, by their local names. */
function importsIn(body: readonly Node[], file: string): ReadonlyMap<string, ImportedName> {
  const imports = new Map<string, ImportedName>();
  for (const node of body) {
    if (node.type !== "ImportDeclaration" || node.importKind === "type") continue;
    for (const one of node.specifiers) {
      if (one.type === "ImportNamespaceSpecifier") continue;
      const name = one.type === "ImportSpecifier" ? textOf(one.imported) : "default";
      imports.set(one.local.name, { file, line: one.loc!.start.line, specifier: node.source.value, name });
    }
  }
  return imports;
}

/** The exports that pass on a name of another module, by their exported names. */
function forwardedIn(
  body: readonly Node[],
  file: string,
  imports: ReadonlyMap<string, ImportedName>,
): ReadonlyMap<string, ImportedName> {
  const forwarded = new Map<string, ImportedName>();
  const add = (exported: string, source: ImportedName | undefined) => source && forwarded.set(exported, source);
  for (const node of body) {
    if (node.type === "ExportDefaultDeclaration" && node.declaration.type === "Identifier")
      add("default", imports.get(node.declaration.name));
    if (node.type !== "ExportNamedDeclaration" || node.exportKind === "type") continue;
    for (const one of node.specifiers) {
      if (one.type !== "ExportSpecifier" || one.exportKind === "type") continue;
      const [name, line] = [textOf(one.local), one.loc!.start.line];
      add(textOf(one.exported), node.source ? { file, line, specifier: node.source.value, name } : imports.get(name));
    }
  }
  return forwarded;
}

/** What a file takes from other modules, as JSON data. Null if it has a syntax error. */
function namesIn(file: string, source: string) {
  const syntax = parseFile(source, file);
  if (!syntax) return null;
  const { body } = syntax.program;
  const outer = syntax.references.filter(({ scope }) => !scope);
  const imports = importsIn(body, file);
  const forwarded = forwardedIn(body, file, imports);
  return {
    reexported: body.flatMap((node) =>
      node.type === "ExportAllDeclaration" && node.exportKind !== "type" ? node.source.value : [],
    ),
    forwarded: [...forwarded],
    defaults: [...imports.values(), ...forwarded.values()].flatMap((one) =>
      one.name === "default" ? one.specifier : [],
    ),
    used: [...imports].flatMap(([local, imported]) => {
      const uses = outer.filter(({ name }) => name === local);
      return uses.some(readsValue) && !uses.some(testsPresence) ? imported : [];
    }),
  };
}

export class ImportedNames {
  readonly #loader: Jiti;
  readonly #cache: TextCache;
  readonly #imported: ImportedName[] = [];
  /** For each compiled file, the specifiers of its `export *` declarations. */
  readonly #reexported = new Map<string, readonly string[]>();
  /** For each compiled file, the exports that it takes from other modules by name. They may be types. */
  readonly #forwarded = new Map<string, ReadonlyMap<string, ImportedName>>();
  /** For each compiled file, the specifiers from which it takes the default export. */
  readonly #defaults = new Map<string, readonly string[]>();

  /** Observes the files that `loader` compiles from now on, except those of packages. */
  constructor(loader: Jiti, cache: TextCache) {
    this.#loader = loader;
    this.#cache = cache;
    const { transform } = loader.options;
    loader.options.transform = (options) => {
      const { filename, source } = options;
      if (filename !== undefined && packageOf(filename) === undefined) this.#add(filename, source);
      return transform!(options);
    };
  }

  importsDefault(file: string, specifier: string): boolean {
    return this.#defaults.get(file)?.includes(specifier) ?? false;
  }

  /** Returns the first missing name that a loaded file uses as a value. */
  async findMissing(): Promise<ImportedName | undefined> {
    for (const imported of this.#imported) {
      const missing = this.#loader.cache[imported.file]?.loaded && (await this.#missingSourceOf(imported, []));
      if (missing) return missing;
    }
    return undefined;
  }

  #add(file: string, source: string): void {
    const names = remember(this.#cache, ["imported names", file, source], () => namesIn(file, source));
    if (!names) return;
    this.#reexported.set(file, names.reexported);
    this.#forwarded.set(file, new Map(names.forwarded));
    this.#defaults.set(file, names.defaults);
    this.#imported.push(...names.used);
  }

  /**
   * Follows re-exports, and returns the import or re-export that names nothing. Packages and data files are not
   * examined. `visited` ends cycles.
   */
  async #missingSourceOf(imported: ImportedName, visited: readonly string[]): Promise<ImportedName | undefined> {
    const { file: from, specifier, name } = imported;
    const loader = this.#loader;
    const url = loader.esmResolve(specifier, { parentURL: pathToFileURL(from), try: true });
    if (!url?.startsWith("file:")) return undefined;
    const file = pathOfScript(url);
    const key = JSON.stringify([file, name]);
    if (visited.includes(key)) return imported;
    if (packageOf(file) !== undefined) return undefined;
    const [reexported, module] = [this.#reexported.get(file), loader.cache[file]];
    // An `.mjs` file can import only those names of a CommonJS module that Node detects.
    const isNative = !reexported && /\.[cm]?js$/.test(file) && (!module || from.endsWith(".mjs"));
    const exports: object = Object(isNative ? await import(url).catch(() => {}) : module?.exports);
    if (Reflect.get(exports, name) !== undefined) return undefined;
    const forwarded = this.#forwarded.get(file)?.get(name);
    if (forwarded) return this.#missingSourceOf(forwarded, [...visited, key]);
    if (name in exports) return undefined;
    if (!("__esModule" in exports || types.isModuleNamespaceObject(exports))) {
      // A CommonJS module may assign an export later. Node detects such names in its text.
      const detected = !reexported && /\.c?js$/.test(file) ? await import(url).catch(() => {}) : undefined;
      return detected && !(name in detected) ? imported : undefined;
    }
    for (const other of reexported ?? [])
      if (!(await this.#missingSourceOf({ ...imported, file, specifier: other }, [...visited, key]))) return undefined;
    return imported;
  }
}
