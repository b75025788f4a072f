/** Resolves, compiles and links the modules of one search. */
import { readFileSync, realpathSync, statSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { cached } from "../../base/support/index.ts";
import { packageOf, shortPath } from "../../instrumentation/interception/index.ts";
import { attempt, isOwn, Restart, userRealm } from "../runtime/index.ts";
import { CompiledFile } from "./compiled-file.ts";
import type { Export, Link, ModuleRecord, TypeScriptSettings } from "./module-record.ts";
import type { Import } from "./module-syntax.ts";
import { type StandIn, StandIns } from "./stand-ins.ts";

/** What the graph needs from the loader of users' modules. */
export interface ModuleTools {
  /** Compiles TypeScript to JavaScript with the same lines, imports and exports. `runSlowly` gets work that takes seconds. */
  compile(text: string, file: string, runSlowly: (work: () => void) => void): string;
  settingsOf(file: string): TypeScriptSettings;
  /** Returns the path or URL of an import, by the rules of Node and of TypeScript. */
  resolve(specifier: string, from: string): string | undefined;
  /** The exports of `lockstep`. */
  readonly library: object;
}

/** The packages of test runners hold the runner's state, so a copy would not work. */
const testTools = /^(?:vitest|chai|expect|@(?:vitest|jest)\/.*)$/;

/**
 * reflect-metadata adds itself to `Reflect`, where each copy would stay and keep its instance in memory. Its data is
 * attached to the classes of the instances, so one copy serves them all.
 */
export const isPolyfill = (name: string | undefined): boolean =>
  name === "reflect-metadata" && userRealm() === globalThis;

/** Searches in one process compile a file again only if its text or its TypeScript key has changed. */
const compiledFiles = new Map<
  string,
  { readonly key: string | undefined; readonly source: string; readonly compiled: CompiledFile }
>();

class KnownFiles {
  readonly found = new Map<string, string>();
  readonly texts = new Map<string, string>();
  readonly manifests = new Map<string, { readonly type?: unknown; readonly sideEffects?: unknown }>();
}

/** The searches of one call of `explore` have the same tools, and see the same files. The next call reads them again. */
const knownFiles = new WeakMap<ModuleTools, KnownFiles>();

/** A step has a time limit, so slow work is done before the search starts again. */
function betweenAttempts(work: () => void): never {
  throw new Restart(work);
}

export class ModuleGraph {
  readonly tools: ModuleTools;
  readonly standIns: StandIns;
  /** The packages that the user's own files have imported. */
  readonly directPackages = new Set<string>();
  readonly #ownPackage: string | undefined;
  readonly #external: readonly string[];
  readonly #beforeCompile: () => void;
  readonly #records = new Map<string, ModuleRecord>();
  readonly #files: KnownFiles;
  readonly #stars = new Map<ModuleRecord, readonly ModuleRecord[]>();
  readonly #stages = new Map<ModuleRecord, Link["stages"]>();

  /** `external` names further packages that Node loads. The package that contains `baseFile` counts as the user's. */
  constructor(
    tools: ModuleTools,
    baseFile: string,
    external: readonly string[],
    standIns: ReadonlyMap<string, StandIn>,
    beforeCompile: () => void,
  ) {
    this.#files = cached(knownFiles, tools, () => new KnownFiles());
    this.standIns = new StandIns(standIns, (specifier) =>
      this.#resolveReal(this.recordOf(baseFile), specifier, "import"),
    );
    this.#ownPackage = packageOf(baseFile);
    this.tools = tools;
    this.#external = external;
    this.#beforeCompile = beforeCompile;
  }

  recordOf(file: string, suffix?: string): ModuleRecord {
    return cached(this.#records, suffix ? `${file}\0${suffix}` : file, () => {
      const name = packageOf(file) === this.#ownPackage ? undefined : packageOf(file);
      const isExternal =
        !path.isAbsolute(file) ||
        file.endsWith(".node") ||
        isOwn(file) ||
        (name !== undefined && (testTools.test(name) || isPolyfill(name) || this.#external.includes(name)));
      return {
        file,
        folder: path.dirname(file),
        suffix,
        package: name,
        kind: isExternal ? "external" : file.endsWith(".json") ? "json" : "code",
        resolved: new Map(),
        typeScript: /\.[cm]?tsx?$/.test(file) && !isExternal ? this.tools.settingsOf(file) : undefined,
      };
    });
  }

  /** Throws an error with Node's `code` if there is no such module. */
  resolve(from: ModuleRecord, specifier: string, how: "import" | "require" = "import"): ModuleRecord {
    return cached(from.resolved, how === "require" ? specifier : `import ${specifier}`, () => {
      const [, plain, suffix] = (how === "import" && /^((?:\.{0,2}\/|file:)[^?#]*)([?#].+)$/.exec(specifier)) || [];
      if (plain !== undefined) {
        const target = this.resolve(from, plain);
        return target.kind === "json" || this.compile(target)?.syntax ? this.recordOf(target.file, suffix) : target;
      }
      const rules = from.typeScript?.requiresImports && !specifier.startsWith(".") ? "require" : how;
      const record = this.standIns.resolve(from, specifier, () => this.#resolveReal(from, specifier, rules));
      if (from.package === undefined && record.package !== undefined) this.directPackages.add(record.package);
      return record;
    });
  }

  #resolveReal(from: ModuleRecord, specifier: string, how: "import" | "require"): ModuleRecord {
    if (specifier === "lockstep") return this.recordOf(specifier);
    if (isBuiltin(specifier)) return this.recordOf(specifier.replace(/^(?:node:)?/, "node:"));
    const found = cached(this.#files.found, `${how} ${from.folder} ${specifier}`, () =>
      this.#find(from.file, specifier, how),
    );
    if (found) return this.recordOf(found);
    const code = how === "import" ? "ERR_MODULE_NOT_FOUND" : "MODULE_NOT_FOUND";
    throw Object.assign(new Error(`Cannot find module '${specifier}' from ${shortPath(from.file)}`), { code });
  }

  /** Returns the empty string if there is no such module. */
  #find(from: string, specifier: string, how: "import" | "require"): string {
    const near = path.resolve(path.dirname(from), specifier);
    if (/^\.\.?\//.test(specifier) && statSync(near, { throwIfNoEntry: false })?.isFile())
      return realpathSync.native(near);
    const required = how === "require" ? attempt(() => createRequire(from).resolve(specifier)) : undefined;
    const found = required?.ok ? required.value : this.tools.resolve(specifier, from);
    const real = attempt(() => realpathSync.native(found?.startsWith("file:") ? fileURLToPath(found) : found!));
    return real.ok ? real.value : "";
  }

  textOf({ file }: ModuleRecord): string {
    return cached(this.#files.texts, file, () => readFileSync(file, "utf8"));
  }

  /** The number of modules that have been resolved. */
  get size(): number {
    return this.#records.size;
  }

  /** The modules that are imported statically together with this one. */
  siblingsOf(record: ModuleRecord): readonly ModuleRecord[] {
    return [...this.#stages.values()].flatMap((stages) => stages.filter((stage) => stage.includes(record)).flat());
  }

  get compiledRecords(): readonly ModuleRecord[] {
    return [...this.#records.values()].filter(({ compiled }) => compiled);
  }

  /** The JavaScript of the user's own modules that have been compiled. */
  get ownTexts(): readonly string[] {
    return this.compiledRecords.flatMap((record) => (record.package === undefined ? record.compiled!.text : []));
  }

  /** Undefined unless the module is code. */
  compile(record: ModuleRecord): CompiledFile | undefined {
    if (record.compiled || record.kind !== "code") return record.compiled;
    const { file } = record;
    const source = this.textOf(record);
    const key = record.typeScript?.key;
    const known = compiledFiles.get(file);
    if (known?.source !== source || known.key !== key) {
      this.#beforeCompile();
      const isModule = file.endsWith(".mjs") || (file.endsWith(".js") && this.#manifestOf(file).type === "module");
      try {
        const text = record.typeScript ? this.tools.compile(source, file, betweenAttempts) : source;
        compiledFiles.set(file, {
          key,
          source,
          compiled: new CompiledFile(file, text, isModule, record.typeScript?.isCommonJs),
        });
      } catch (problem) {
        if (problem instanceof Restart) throw problem;
        throw new SyntaxError(`${shortPath(file)}: ${(problem as Error).message}`);
      }
    }
    record.compiled = compiledFiles.get(file)!.compiled;
    return record.compiled;
  }

  /** The record must be that of an ES module. */
  link(record: ModuleRecord): Link {
    if (record.link) return record.link;
    const compiled = this.compile(record)!;
    const imports = Array.from(
      compiled.syntax!.imports,
      ([local, wanted]) => [local, this.#import(record, wanted)] as const,
    );
    const cycles = new Map<ModuleRecord, boolean>();
    const isLive = ({ owner, name, variable }: Export) =>
      variable !== undefined &&
      (owner.compiled!.syntax!.reassigned.has(name) || cached(cycles, owner, () => this.#dependsOn(owner, record)));
    const copied = imports.filter(([, source]) => !isLive(source));
    record.link = {
      stages: this.#stagesOf(record),
      copied: copied.map(([, source]) => source),
      live: imports.filter(([, source]) => isLive(source)),
      factory: compiled.moduleFactory(copied.map(([local]) => local)),
    };
    return record.link;
  }

  /** The exports of an ES module, sorted by name, except for those that `export *` takes from CommonJS. */
  exportsOf(record: ModuleRecord): ReadonlyMap<string, Export> {
    record.exports ??= new Map(
      this.starsOf(record)
        .flatMap((one) => [...(one.compiled?.syntax?.exports.keys() ?? [])])
        .sort()
        .flatMap((name) => {
          const found = this.#export(record, name);
          return found ? [[name, found] as const] : [];
        }),
    );
    return record.exports;
  }

  /** A module, followed by all that it re-exports with `export *`. */
  starsOf(record: ModuleRecord): readonly ModuleRecord[] {
    return cached(this.#stars, record, () => {
      const all = new Set([record]);
      for (const one of all)
        for (const specifier of this.compile(one)?.syntax?.stars ?? []) all.add(this.resolve(one, specifier));
      return [...all];
    });
  }

  #import(record: ModuleRecord, { specifier, name }: Import): Export {
    const owner = this.resolve(record, specifier);
    if (name === "*" && record.typeScript?.lacksInterop && !this.compile(owner)?.syntax)
      return { owner, name, isRequired: true };
    const found = this.#export(owner, name);
    if (found) return found;
    if (!record.compiled!.isNativeModule || this.starsOf(owner).some(({ compiled }) => !compiled?.syntax))
      return { owner, name };
    throw new SyntaxError(`${shortPath(record.file)}: the module '${specifier}' has no export named '${name}'`);
  }

  #export(record: ModuleRecord, name: string): Export | undefined {
    const syntax = name === "*" ? undefined : this.compile(record)?.syntax;
    if (!syntax) return { owner: record, name };
    for (const owner of name === "default" || syntax.exports.has(name) ? [record] : this.starsOf(record)) {
      const source = owner.compiled?.syntax?.exports.get(name);
      if (typeof source === "string") return { owner, name: source, variable: owner.compiled!.variables.get(source)! };
      if (source) return this.#import(owner, source);
    }
    return undefined;
  }

  /** Like a bundler, this skips what a package re-exports but is not imported, if it declares `sideEffects: false`. */
  #stagesOf(record: ModuleRecord): Link["stages"] {
    return cached(this.#stages, record, () => {
      const syntax = this.compile(record)?.syntax;
      const modulesFor = (specifier: string) => {
        const target = this.resolve(record, specifier);
        const isPure =
          target.package !== undefined &&
          target.package !== record.package &&
          this.#manifestOf(target.file).sideEffects === false;
        const isWhole = syntax!.stars.includes(specifier) || syntax!.bareImports.includes(specifier);
        if (!isPure || isWhole || !this.compile(target)?.syntax?.isBarrel) return target;
        return [...syntax!.imports.values(), ...syntax!.exports.values()].flatMap((one) =>
          typeof one !== "string" && one.specifier === specifier ? this.#import(record, one).owner : [],
        );
      };
      return syntax?.stages.map((stage) => [...new Set(stage)].flatMap(modulesFor)) ?? [];
    });
  }

  #dependsOn(record: ModuleRecord, other: ModuleRecord): boolean {
    const all = new Set([record]);
    for (const one of all) for (const dependency of this.#stagesOf(one).flat()) all.add(dependency);
    return all.has(other);
  }

  /** The nearest `package.json` above a file or folder. */
  #manifestOf(file: string): { readonly type?: unknown; readonly sideEffects?: unknown } {
    const folder = path.dirname(file);
    return cached(this.#files.manifests, folder, () => {
      const read = attempt(() => JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8")));
      if (!read.ok) return folder === file ? {} : this.#manifestOf(folder);
      const { type, sideEffects } = Object(read.value);
      return { type, sideEffects: Array.isArray(sideEffects) ? sideEffects.length > 0 : sideEffects };
    });
  }
}
