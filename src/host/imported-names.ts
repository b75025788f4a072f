/**
 * Finds imports of names that a module does not export. Node refuses to link those, but jiti compiles to CommonJS, where
 * they are `undefined`. An optional field such as `contract` or `atEnd` would then be absent, and go unchecked.
 */
import { pathToFileURL } from "node:url";
import { types } from "node:util";
import type { Jiti } from "jiti";
import { packageOf, pathOfScript } from "../instrumentation/interception/index.ts";
import { nameOf, parseFile, type Reference, stringOf } from "../instrumentation/javascript/index.ts";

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

export class ImportedNames {
  readonly #loader: Jiti;
  readonly #imported: ImportedName[] = [];
  /** For each compiled file, the specifiers of its `export *` declarations. */
  readonly #reexported = new Map<string, readonly string[]>();

  /** Observes the files that `loader` compiles from now on, except those of packages. */
  constructor(loader: Jiti) {
    this.#loader = loader;
    const { transform } = loader.options;
    loader.options.transform = (options) => {
      const { filename, source } = options;
      if (filename !== undefined && packageOf(filename) === undefined) this.#add(filename, source);
      return transform!(options);
    };
  }

  /** Returns the first missing name that a loaded file uses as a value. */
  async findMissing(): Promise<ImportedName | undefined> {
    for (const imported of this.#imported) {
      const { file, specifier, name } = imported;
      if (this.#loader.cache[file]?.loaded && !(await this.#mayExport(specifier, file, name, []))) return imported;
    }
    return undefined;
  }

  #add(file: string, source: string): void {
    const syntax = parseFile(source, file);
    if (!syntax) return;
    const { body } = syntax.program;
    const reexported = body.flatMap((node) =>
      node.type === "ExportAllDeclaration" && node.exportKind !== "type" ? node.source.value : [],
    );
    this.#reexported.set(file, reexported);
    const outer = syntax.references.filter(({ scope }) => !scope);
    for (const node of body) {
      if (node.type !== "ImportDeclaration" || node.importKind === "type") continue;
      for (const one of node.specifiers) {
        const uses = outer.filter(({ name }) => name === one.local.name);
        if (one.type === "ImportNamespaceSpecifier" || !uses.some(readsValue) || uses.some(testsPresence)) continue;
        const name = one.type === "ImportSpecifier" ? (nameOf(one.imported) ?? stringOf(one.imported)!) : "default";
        this.#imported.push({ file, line: one.loc!.start.line, specifier: node.source.value, name });
      }
    }
  }

  /** True for packages and CommonJS, whose exports depend on the tool that loads them. `visited` ends cycles. */
  async #mayExport(specifier: string, from: string, name: string, visited: readonly string[]): Promise<boolean> {
    const loader = this.#loader;
    const url = loader.esmResolve(specifier, { parentURL: pathToFileURL(from), try: true });
    if (!url?.startsWith("file:")) return true;
    const file = pathOfScript(url);
    if (visited.includes(file)) return false;
    if (packageOf(file) !== undefined) return true;
    const [reexported, module] = [this.#reexported.get(file), loader.cache[file]];
    // An `.mjs` file can import only those names of a CommonJS module that Node detects.
    const isNative = !reexported && /\.[cm]?js$/.test(file) && (!module || from.endsWith(".mjs"));
    const exports: object = Object(isNative ? await import(url).catch(() => {}) : module?.exports);
    if (name in exports || !("__esModule" in exports || types.isModuleNamespaceObject(exports))) return true;
    for (const other of reexported ?? []) if (await this.#mayExport(other, file, name, [...visited, file])) return true;
    return false;
  }
}
