/**
 * The modules that Node itself loads, once for all nodes: its own, add-ons, reflect-metadata, and the packages of test
 * runners and of the option `share`.
 */
import { createHook, executionAsyncId } from "node:async_hooks";
import { createRequire, isBuiltin } from "node:module";
import { pathToFileURL } from "node:url";
import { cached } from "../../base/support/index.ts";
import { type Attempt, attempt, hookedAddon, isOwn, type NodeProcess, restart } from "../runtime/index.ts";
import { isPolyfill, type ModuleGraph } from "./module-graph.ts";
import type { ModuleRecord } from "./module-record.ts";

export interface ExternalSettings {
  readonly baseFile: string;
  readonly share: readonly string[];
  /**
   * Called with the exports of files of shared packages, by the names to report, before any node gets them. Returns
   * whether the search can go on without starting again.
   */
  onShared(modules: readonly (readonly [name: string, exports: unknown])[]): boolean;
}

/** The modules that the searches with one `share` option have used. `operations` makes many such searches. */
const usedModules = new WeakMap<object, Map<string, ModuleRecord>>();

export class ExternalModules {
  /** Whether the running attempt has loaded a file, which its earlier steps have not seen. */
  hasLoadedInStep = false;
  readonly #settings: ExternalSettings;
  readonly #graph: ModuleGraph;
  readonly #exports = new Map<string, unknown>();
  readonly #used: Map<string, ModuleRecord>;

  constructor(settings: ExternalSettings, graph: ModuleGraph) {
    this.#graph = graph;
    this.#settings = settings;
    this.#used = cached(usedModules, settings.share, () => new Map());
  }

  /** Gets the modules of earlier searches at once, which is faster than one by one. Must be called between two attempts. */
  preload(): Promise<void> {
    return this.#load([...this.#used.values()]);
  }

  /** Call it in a step, outside its activity. Without `importer`, the turn has too little time left to load a file. */
  exportsOf(record: ModuleRecord, importer: NodeProcess | undefined): unknown {
    const { file } = record;
    if (this.#exports.has(file)) return this.#exports.get(file);
    if (file.endsWith(".node")) return cached(this.#exports, file, () => hookedAddon(file, createRequire(file)(file)));
    if (isBuiltin(file) || isPolyfill(record.package))
      return cached(this.#exports, file, () => createRequire(this.#settings.baseFile)(file));
    // The first file usually loads most of its package, which may take longer than a step is allowed to.
    const isKnown = [...this.#used.values()].some((one) => one.package === record.package);
    if (isKnown && importer) {
      // The package must not see the node's global variables, and those that it creates belong to no node.
      importer.leave();
      try {
        if (this.#loadInStep(record)) return this.#exports.get(file);
      } finally {
        importer.enter();
      }
    }
    throw restart(() => this.#load([record]));
  }

  /** Returns false if the module needs the event loop, or has queued work that would run as part of the step. */
  #loadInStep(record: ModuleRecord): boolean {
    this.hasLoadedInStep = true;
    let hasQueued = false;
    const hook = createHook({
      init(_id, type, trigger) {
        hasQueued ||= type === "PROMISE" ? trigger !== executionAsyncId() : /^(?:TickObject|Microtask)$/.test(type);
      },
    }).enable();
    const loaded = required(record);
    hook.disable();
    return loaded.ok && !hasQueued && this.#add([[record, loaded.value]]);
  }

  async #load(records: readonly ModuleRecord[]): Promise<void> {
    const queue = new Set(records);
    const modules: (readonly [ModuleRecord, unknown])[] = [];
    for (const record of queue) {
      if (this.#exports.has(record.file)) continue;
      const loaded = required(record);
      modules.push([record, loaded.ok ? loaded.value : await import(pathToFileURL(record.file).href)]);
      // Each module with top-level `await` would otherwise need another start.
      if (!loaded.ok) for (const one of this.#graph.siblingsOf(record)) if (this.#isShared(one)) queue.add(one);
    }
    this.#add(modules);
  }

  #add(modules: readonly (readonly [ModuleRecord, unknown])[]): boolean {
    for (const [{ file }, exports] of modules) this.#exports.set(file, exports);
    const shared = modules.filter(([record]) => this.#isShared(record));
    for (const [record] of shared) this.#used.set(record.file, record);
    return (
      shared.length === 0 || this.#settings.onShared(shared.map(([record, exports]) => [record.package!, exports]))
    );
  }

  #isShared({ file, package: name }: ModuleRecord): boolean {
    return this.#settings.share.includes(name!) && !isOwn(file) && !file.endsWith(".node");
  }
}

const required = ({ file }: ModuleRecord): Attempt<unknown> => attempt(() => createRequire(file)(file));
