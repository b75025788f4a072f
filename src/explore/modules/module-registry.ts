/** One copy of each module that a node's instance has loaded. It evaluates them as Node does. */
import { createRequire } from "node:module";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { cached } from "../../base/support/index.ts";
import type { GlobalKey } from "../../instrumentation/interception/index.ts";
import {
  atSite,
  attempt,
  classNameOf,
  currentActivity,
  errorSite,
  heldValues,
  keyOfClass,
  type NodeModules,
  type NodeProcess,
  outsideActivity,
  Restart,
  restart,
  userRealm,
} from "../runtime/index.ts";
import type { CompiledFile } from "./compiled-file.ts";
import { ImportReads } from "./import-reads.ts";
import { type Accessor, ModuleCopy, nameDefaultExport } from "./module-copy.ts";
import type { ModuleGraph } from "./module-graph.ts";
import {
  type CommonJsModule,
  commonKey,
  commonProperties,
  createExtensions,
  createModule,
  type ExtensionHandlers,
  handlerFor,
  runHandler,
} from "./module-object.ts";
import type { Export, ModuleRecord } from "./module-record.ts";
import { defaultVariable, importingConstructor } from "./module-syntax.ts";
import { NodeArguments } from "./node-arguments.ts";
import { NodeGlobals } from "./node-globals.ts";

/** What the registries of one search have in common. */
export interface RegistryHost {
  readonly graph: ModuleGraph;
  /** The file from which `load` resolves a path if its caller is unknown. */
  readonly baseFile: string;
  readonly hiddenGlobals: readonly GlobalKey[];
  /** Collects the global variables of which some instance has its own copy. */
  readonly nodeGlobals: Set<GlobalKey>;
  /** The existing global variables that a module should create for itself. */
  globalsClaimedBy(record: ModuleRecord): readonly GlobalKey[];
  readonly packages: {
    /** The registry that holds a module for all nodes, if its package is shared. */
    registryOf(record: ModuleRecord): ModuleRegistry | undefined;
    /** Gives every node its own packages from now on. Throws `Restart` if any was shared. */
    stop(): void;
    noteImport(record: ModuleRecord): void;
    evaluate<Result>(record: ModuleRecord, registry: ModuleRegistry, run: () => Result): Result;
  };
  externalExportsOf(record: ModuleRecord, importer: NodeProcess | undefined): unknown;
  /** Throws if the specifier names a JSON file of the user's, present or absent, that a node may have written. */
  noteJsonRead(from: ModuleRecord, specifier: string): void;
}

/** Runs the graph's code, which reads files. A restart must survive a `catch` in user code. */
function outside<Result>(work: () => Result): Result {
  try {
    return outsideActivity(work);
  } catch (problem) {
    throw problem instanceof Restart ? restart(problem.prepare) : problem;
  }
}

export class ModuleRegistry implements NodeModules {
  size = 0;
  /** Replaces the exports of `lockstep`. */
  library: object | undefined;
  readonly #host: RegistryHost;
  readonly #graph: ModuleGraph;
  readonly #copies = new Map<ModuleRecord, ModuleCopy>();
  /** `require.cache`, by file. The code may delete or replace its entries. */
  readonly #cache: Record<string, CommonJsModule | undefined> = Object.create(null);
  #isCacheExposed = false;
  /** `require.extensions`, once the code has used it. */
  #extensions: ExtensionHandlers | undefined;
  /** The module that was loaded with `main: true`. */
  #main: ModuleRecord | undefined;
  /** Undefined without a main module. */
  #arguments: NodeArguments | undefined;
  /** The `parent` of the modules that no CommonJS module has required. It stands for the scenario. */
  #root: CommonJsModule | undefined;
  /** The modules that are being evaluated. */
  readonly #loading = new Set<ModuleRecord>();
  readonly #importReads = new ImportReads();
  readonly #globals: NodeGlobals;
  /** The registry of shared packages, once this one has used it. */
  #shared: ModuleRegistry | undefined;

  constructor(host: RegistryHost) {
    this.#host = host;
    this.#graph = host.graph;
    this.#globals = new NodeGlobals(host.hiddenGlobals, host.nodeGlobals);
  }

  get isLoading(): boolean {
    return this.#loading.size > 0;
  }

  isImportedByUser(name: string): boolean {
    return this.#graph.directPackages.has(name);
  }

  /** For a script that is suspended forever in its call of `explore`. */
  endLoading(): void {
    this.#loading.clear();
  }

  /** A module that cannot be found, compiled or evaluated is a mistake in the scenario, even if the code catches the error. */
  load(specifier: string, from: string, isMain: boolean): unknown {
    const graph = this.#graph;
    const loaded = attempt(() => {
      const record = outside(() =>
        graph.resolve(graph.recordOf(from ? path.resolve(from) : this.#host.baseFile), specifier),
      );
      if (isMain) this.#setMain(record);
      return this.exportsOf(record);
    });
    if (loaded.ok) return loaded.value;
    const site = outsideActivity(() => errorSite(loaded.error));
    const reason = `${Object(loaded.error).message ?? loaded.error}${site.file === from ? "" : atSite(site)}.`;
    throw currentActivity()!.refuse("usage", `cannot load \`${specifier}\``, reason);
  }

  #setMain(record: ModuleRecord): void {
    // A shared package would not see this node's `require.main`.
    this.#host.packages.stop();
    if (this.#main !== record && (this.#main || this.#copyOf(record).status !== "new"))
      throw new Error("A node has one main module, which must not have been loaded before");
    if (this.#main) return;
    this.#main = record;
    this.#arguments = new NodeArguments(record.file);
    this.#arguments.swap();
  }

  /** Evaluates a module. Returns a promise if it has top-level `await`. */
  exportsOf(record: ModuleRecord): unknown {
    const exports = () =>
      record.compiled?.syntax ? this.#namespaceOf(record, false) : this.#copyOf(record).module.exports;
    return this.#evaluate(record)?.then(exports) ?? exports();
  }

  /** The user's own classes are matched by name, because a test runner compiles them to another text. */
  prototypeOf(key: string): object | undefined {
    const name = classNameOf(key);
    let named: object | undefined;
    for (const [record, { getVariable }] of this.#copies)
      for (const variable of record.compiled?.variablesForClass(name) ?? []) {
        const found = attempt(() => {
          const value = getVariable?.(variable);
          return typeof value === "function" && value.name === name && value.prototype;
        });
        if (!found.ok || !found.value) continue;
        if (keyOfClass(found.value) === key) return found.value;
        if (record.package === undefined) named ??= found.value;
      }
    return named ?? this.#shared?.prototypeOf(key);
  }

  get globals(): readonly unknown[] {
    return [...this.#globals.values, ...(this.#arguments?.values ?? [])];
  }

  readonly allExports = (): readonly unknown[] => [
    ...[...this.#copies.keys()].flatMap((record) => [record.file, ...this.valuesOf(record)]),
    this.#isCacheExposed && this.#cache,
    this.#extensions,
    this.#importReads.state,
  ];

  /** The exported values of a module. */
  valuesOf(record: ModuleRecord): readonly unknown[] {
    const { getVariable, module } = this.#copyOf(record);
    const { syntax, variables } = record.compiled ?? {};
    if (!syntax) return record.kind === "external" ? [] : [module.exports];
    return [...syntax.exports.values()].flatMap((local) => {
      const read = typeof local === "string" ? attempt(() => getVariable?.(variables!.get(local)!)) : undefined;
      return read?.ok ? [read.value] : [];
    });
  }

  enter(): void {
    this.#globals.enter();
    this.#arguments?.swap();
  }

  leave(): void {
    this.#arguments?.swap();
    this.#globals.leave();
  }

  /** Marks a value through which the node can reach all of its modules, for traversals of its state. */
  #loader<Value extends object>(value: Value): Value {
    heldValues.set(value, this.allExports);
    return value;
  }

  #ownerOf(record: ModuleRecord): ModuleRegistry {
    const shared = this.#host.packages.registryOf(record);
    if (shared && shared !== this) this.#shared = shared;
    return shared ?? this;
  }

  #copyOf(record: ModuleRecord): ModuleCopy {
    return cached(this.#ownerOf(record).#copies, record, () => new ModuleCopy());
  }

  #evaluate(record: ModuleRecord, parent?: CommonJsModule): Promise<void> | undefined {
    const owner = this.#ownerOf(record);
    if (owner !== this) {
      this.#host.packages.noteImport(record);
      return owner.#evaluate(record);
    }
    const copy = this.#copyOf(record);
    if (copy.status === "failed") throw copy.error;
    if (copy.status !== "new") return copy.pending;
    const handler = this.#extensions && record.kind === "code" && handlerFor(record.file, this.#extensions);
    const compiled = handler ? undefined : (record.compiled ?? outside(() => this.#graph.compile(record)));
    const finish = () => {
      this.#loading.delete(record);
      copy.status = "evaluated";
      copy.pending = undefined;
      for (const listener of copy.listeners.splice(0)) listener();
    };
    const fail = (error: unknown): never => {
      delete this.#cache[record.file];
      this.#loading.delete(record);
      // `require` tries a module again that has thrown.
      Object.assign(copy, { status: compiled?.syntax ? "failed" : "new", error });
      throw error;
    };
    for (const key of this.#host.globalsClaimedBy(record)) this.#globals.claim(key);
    copy.status = "evaluating";
    this.#loading.add(record);
    const stub = compiled?.syntax || record.suffix ? undefined : this.#cache[record.file];
    if (stub) {
      copy.module = stub;
      finish();
      return undefined;
    }
    const run = () => {
      if (handler) return runHandler(handler, this.#addModule(record, copy, parent), record);
      return compiled ? this.#runCode(record, compiled, copy, parent) : this.#loadData(record, copy, parent);
    };
    const isPackage = record.package !== undefined && record.kind !== "external";
    const result = attempt(() => (isPackage ? this.#host.packages.evaluate(record, this, run) : run()));
    if (!result.ok) fail(result.error);
    else if (result.value) copy.pending = result.value.then(finish, fail);
    else finish();
    return copy.pending;
  }

  #createModule(record: ModuleRecord, parent: CommonJsModule | undefined): CommonJsModule {
    this.#root ??= createModule(
      outside(() => this.#graph.recordOf(this.#host.baseFile)),
      undefined,
      null,
    );
    const require = this.#requireOf(record);
    const module = createModule(record, require, record === this.#main ? null : (parent ?? this.#root));
    if (record === this.#main) Object.assign(require, { main: module });
    return module;
  }

  /** Creates the `module` of a copy, and puts it in `require.cache`. */
  #addModule(record: ModuleRecord, copy: ModuleCopy, parent: CommonJsModule | undefined): CommonJsModule {
    const module = this.#createModule(record, parent);
    copy.module = module;
    this.#cache[record.file] = module;
    return module;
  }

  #loadData(record: ModuleRecord, { module }: ModuleCopy, parent: CommonJsModule | undefined): undefined {
    this.#host.noteJsonRead(record, record.file);
    const importer = currentActivity()?.node?.process;
    if (record.create) module.exports = record.create((other) => this.exportsOf(other));
    else if (record.kind === "json")
      module.exports = userRealm().JSON.parse(outside(() => this.#graph.textOf(record)).trimStart());
    else if (record.file === "lockstep") module.exports = this.library ?? this.#graph.tools.library;
    else module.exports = outside(() => this.#host.externalExportsOf(record, importer));
    if (record.kind === "json" && !record.suffix)
      this.#cache[record.file] = Object.assign(this.#createModule(record, parent), {
        exports: module.exports,
        loaded: true,
      });
    if (record.file !== "node:module") return;
    const create = this.#loader((from: string | URL) =>
      this.#requireOf(this.#graph.recordOf(String(from).startsWith("file:") ? fileURLToPath(from) : String(from))),
    );
    const get = (real: object, key: string | symbol) =>
      key === "createRequire" ? create : key === "_cache" ? this.#exposeCache() : Reflect.get(real, key);
    module.exports = this.#loader(new Proxy(module.exports as object, { get }));
  }

  #runCode(
    record: ModuleRecord,
    compiled: CompiledFile,
    copy: ModuleCopy,
    parent?: CommonJsModule,
  ): Promise<unknown> | undefined {
    const { file, folder } = record;
    this.size += compiled.text.length;
    const importer = this.#importerOf(record, compiled, copy);
    if (!compiled.syntax) {
      const module = this.#addModule(record, copy, parent);
      const { exports, require } = module;
      record.factory ??= outside(() => compiled.commonJsFactory());
      record.factory.call(exports, importer, require, file, folder, module, exports);
      module.loaded = true;
      return undefined;
    }
    const { factory, stages, live } = record.link ?? outside(() => this.#graph.link(record));
    // In CommonJS, a circular import is undefined until it is assigned. Decorator metadata reads such imports.
    const read = (source: Export) => {
      const result = attempt(() => this.#read(source, false));
      if (!result.ok && !record.typeScript?.requiresImports) throw result.error;
      return result.ok ? result.value : undefined;
    };
    for (const [name, source] of live) Object.defineProperty(importer.live, name, { get: () => read(source) });
    // TypeScript that is built as CommonJS may test `require.main === module`.
    if (!compiled.isNativeModule) copy.module = this.#createModule(record, parent);
    const { module } = copy;
    const start = factory(importer, module.require, file, folder, record.typeScript && module) as () => Generator &
      Promise<void>;
    const steps = compiled.syntax.hasAwait ? undefined : start();
    steps?.next();
    if (compiled.variables.has(defaultVariable)) copy.listeners.unshift(() => nameDefaultExport(compiled, copy));
    const runFrom = (stage: number): Promise<unknown> | undefined => {
      const run = () => (!steps ? start() : steps.next().done ? undefined : runFrom(stage + 1));
      const pending = stages[stage]!.flatMap((dependency) => this.#evaluate(dependency) ?? []);
      return pending.length > 0 ? Promise.all(pending).then(run) : run();
    };
    return runFrom(0);
  }

  /** The value of `$mport` in a module (see `compiled-file.ts`). */
  #importerOf(record: ModuleRecord, { isNativeModule, usesImporter, syntax }: CompiledFile, copy: ModuleCopy) {
    const honoursMarker = !isNativeModule && !/\.c?js$/.test(record.file);
    const importer = async (specifier: unknown) => {
      const own = currentActivity()?.node?.process.modules as ModuleRegistry | undefined;
      // Only one instance evaluates a shared package, so the imports of its top-level code must not wait.
      const mayWait = own && !(record.package !== undefined && (this.isLoading || own.isLoading));
      await undefined;
      const target = outside(() => this.#graph.resolve(record, String(specifier)));
      const reading = mayWait && own.#importReads.start(record, target, own.#copyOf(target), own.isLoading);
      if (reading) await reading;
      await this.#evaluate(target);
      return this.#namespaceOf(target, honoursMarker);
    };
    importer.live = (syntax && Object.create(null)) as object;
    importer.meta = usesImporter && this.#metaOf(record, isNativeModule);
    importer.F = usesImporter && importingConstructor(userRealm().Function, importer);
    importer.bind = (get: Accessor, set: Accessor) => {
      copy.getVariable = get;
      for (const [index, source] of record.link?.copied.entries() ?? []) {
        const assign = () => set(index, this.#read(source, honoursMarker));
        const { status, listeners } = this.#copyOf(source.owner);
        if (status === "evaluated" || (source.name === "*" && source.owner.compiled?.syntax)) assign();
        else listeners.push(assign);
      }
    };
    return usesImporter ? this.#loader(importer) : importer;
  }

  #metaOf(record: ModuleRecord, isNativeModule: boolean): object {
    return {
      get url() {
        return pathToFileURL(record.file).href + (record.suffix ?? "");
      },
      get env() {
        return isNativeModule ? undefined : userRealm().process.env;
      },
      filename: record.file,
      dirname: record.folder,
      main: record === this.#main,
      resolve: (specifier: string) => {
        if (/^\.*\//.test(specifier)) return new URL(specifier, pathToFileURL(record.file)).href;
        const { file } = outside(() => this.#graph.resolve(record, specifier));
        return path.isAbsolute(file) ? pathToFileURL(file).href : file;
      },
    };
  }

  #requireOf(record: ModuleRecord): object {
    const require = (specifier: string) => {
      if (!record.resolved.has(specifier)) this.#host.noteJsonRead(record, specifier);
      const target = record.resolved.get(specifier) ?? outside(() => this.#graph.resolve(record, specifier, "require"));
      // As in Node, an entry such as `fs` replaces a built-in module, unless the specifier is `node:fs`.
      const key = target.kind === "external" && target.file === `node:${specifier}` ? specifier : target.file;
      const self = this.#copies.get(record)?.module;
      if (!this.#cache[key]) this.#forget(target);
      if (!this.#cache[key] && this.#evaluate(target, self?.require && self))
        throw Object.assign(new Error(`require() cannot load '${specifier}', which has top-level await`), {
          code: "ERR_REQUIRE_ASYNC_MODULE",
        });
      const entry = this.#cache[key];
      const siblings = self?.children;
      if (entry && siblings && !siblings.includes(entry)) siblings.push(entry);
      if (entry) return entry.exports;
      if (!target.compiled?.syntax) return this.#copyOf(target).module.exports;
      const namespace = this.#namespaceOf(target, false);
      return Reflect.get(namespace, "module.exports") ?? namespace;
    };
    require.resolve = (specifier: string, options?: object) =>
      outside(() => createRequire(record.file).resolve(specifier, options));
    const main = this.#main && this.#copyOf(this.#main).module;
    require.main = main?.require && main;
    require[commonKey] = this.#common;
    for (const [key, descriptor] of commonProperties) Object.defineProperty(require, key, descriptor);
    return this.#loader(require);
  }

  /** The modules of shared packages are not in the cache, and could not be reloaded for one node. */
  readonly #exposeCache = (): object => {
    this.#host.packages.stop();
    this.#isCacheExposed = true;
    return this.#cache;
  };

  readonly #common = {
    cache: this.#exposeCache,
    extensions: (): object => {
      // A shared package would see other handlers than the node's.
      this.#host.packages.stop();
      this.#extensions ??= createExtensions();
      return this.#extensions;
    },
  };

  /** Lets a module that the code has deleted from the cache be evaluated again. `import` keeps giving the old exports. */
  #forget(record: ModuleRecord): void {
    const old = this.#isCacheExposed ? this.#copies.get(record) : undefined;
    if (!old || old.status === "new" || record.kind === "external" || record.create || record.compiled?.syntax) return;
    this.#copies.set(record, Object.assign(new ModuleCopy(), { imported: old.imported }));
  }

  #read({ owner, name, variable, isRequired }: Export, honoursMarker: boolean): unknown {
    const copy = this.#copyOf(owner);
    if (variable !== undefined) return copy.getVariable?.(variable);
    if (isRequired) return copy.module.exports;
    if (name === "*") return this.#namespaceOf(owner, honoursMarker);
    if (owner.compiled?.syntax) return Reflect.get(this.#namespaceOf(owner, false), name);
    if (copy.status === "evaluated") copy.imported ??= copy.module;
    const module = copy.imported ?? copy.module;
    const exports = Object(module.exports);
    const hasDefault = owner.create
      ? exports.__esModule
      : exports[Symbol.toStringTag] === "Module" && owner.kind === "external";
    return name !== "default" || hasDefault || (honoursMarker && exports.__esModule) ? exports[name] : module.exports;
  }

  #namespaceOf(record: ModuleRecord, honoursMarker: boolean): object {
    const registry = this.#ownerOf(record);
    if (registry !== this) return registry.#namespaceOf(record, honoursMarker);
    const copy = this.#copyOf(record);
    // The names of a stand-in that does nothing cannot be listed.
    if (record.create && Object(copy.module.exports).__esModule) return copy.module.exports as object;
    const isModule = record.compiled?.syntax !== undefined;
    const index = Number(honoursMarker && !isModule);
    if (copy.namespaces[index]) return copy.namespaces[index];
    const namespace = Object.create(null, { [Symbol.toStringTag]: { value: "Module" }, __esModule: { value: true } });
    copy.namespaces[index] = namespace;
    const contents = () => {
      const values = attempt(() => (record.kind === "external" ? [] : Object.values(namespace)));
      return [record.file, ...(values.ok ? values.value : this.allExports())];
    };
    heldValues.set(namespace, contents);
    const add = (name: string, source: Export) => {
      const get = () => this.#read(source, index === 1);
      heldValues.set(get, contents);
      Reflect.defineProperty(namespace, name, { get, enumerable: true });
    };
    if (isModule)
      for (const [name, source] of record.exports ?? outside(() => this.#graph.exportsOf(record))) add(name, source);
    else add("default", { owner: record, name: "default" });
    // The names that CommonJS exports are known only when it has run.
    for (const owner of this.#graph.starsOf(record).filter(({ compiled }) => !compiled?.syntax)) {
      const source = this.#copyOf(owner);
      const addAll = () => {
        for (const name of Object.keys(source.module.exports ?? {})) if (name !== "default") add(name, { owner, name });
      };
      if (source.status === "evaluated") addAll();
      else source.listeners.push(addAll);
    }
    return namespace;
  }
}
