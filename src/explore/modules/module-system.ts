/** Creates the module registries of one search, and provides what they have in common. */
import { createRequire, isBuiltin } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { cached } from "../../base/support/index.ts";
import { type GlobalKey, isPlatformGlobal } from "../../instrumentation/interception/index.ts";
import { attempt, hookedAddon, isOwn, noteFileRead, type Runtime, restart, userRealm } from "../runtime/index.ts";
import { ModuleGraph, type ModuleTools } from "./module-graph.ts";
import type { ModuleRecord } from "./module-record.ts";
import { ModuleRegistry, type RegistryHost } from "./module-registry.ts";
import { SharedPackages } from "./shared-packages.ts";
import type { StandIn } from "./stand-ins.ts";

export interface ModuleSettings extends Pick<RegistryHost, "baseFile" | "hiddenGlobals" | "nodeGlobals"> {
  readonly tools: ModuleTools;
  /** The options `standIns`, `share` and `env`. */
  readonly standIns: ReadonlyMap<string, StandIn>;
  readonly share: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>> | undefined;
  /** Called between two attempts with the exports of a package that Node has loaded. */
  onExternal(name: string, exports: unknown): void;
}

/**
 * Compiling counts towards the time limit of a turn, so a program that needs more than this part of it is compiled over
 * several attempts. That should be rare: a package may catch the error that ends an attempt, and retry until the limit.
 */
const compileShare = 0.3;

export class ModuleSystem implements RegistryHost {
  readonly graph: ModuleGraph;
  readonly packages: SharedPackages;
  readonly baseFile: string;
  readonly #runtime: Runtime;
  readonly #settings: ModuleSettings;
  readonly #external = new Map<ModuleRecord, unknown>();
  readonly #claims = new Map<ModuleRecord, readonly GlobalKey[]>();
  /** The existing global variables that are named as packages name theirs: by a registered symbol, or with two underscores. */
  readonly #registryKeys = Reflect.ownKeys(userRealm()).filter(
    (key) =>
      (typeof key === "string" ? key.startsWith("__") : Symbol.keyFor(key)) && !isPlatformGlobal(userRealm(), key),
  );
  /** When the latest registry began to compile. */
  #compileStart: number | undefined;

  constructor(runtime: Runtime, settings: ModuleSettings) {
    this.#runtime = runtime;
    this.#settings = settings;
    this.baseFile = settings.baseFile;
    this.packages = new SharedPackages(runtime);
    this.graph = new ModuleGraph(settings.tools, settings.baseFile, settings.share, settings.standIns, () => {
      this.#compileStart ??= runtime.realNow();
      if (runtime.realNow() - this.#compileStart > compileShare * (runtime.turnTimeout ?? Number.POSITIVE_INFINITY))
        throw restart();
    });
  }

  get hiddenGlobals(): readonly (string | symbol)[] {
    return this.#settings.hiddenGlobals.filter((key) => !this.packages.hasGlobal(key));
  }

  get nodeGlobals(): Set<GlobalKey> {
    return this.#settings.nodeGlobals;
  }

  /**
   * A file of the user's claims what it visibly assigns. A package claims the registries whose names it contains, such as
   * `__SENTRY__`, but no ordinary variable, which may be a stand-in from the test.
   */
  globalsClaimedBy(record: ModuleRecord): readonly GlobalKey[] {
    const { text = "", globalNames = [] } = record.compiled ?? {};
    if (record.package === undefined) return globalNames;
    return cached(this.#claims, record, () =>
      this.#registryKeys.filter((key) => text.includes(typeof key === "string" ? key : key.description!)),
    );
  }

  noteJsonRead(from: ModuleRecord, specifier: string): void {
    if (from.package === undefined && specifier.endsWith(".json"))
      noteFileRead(this.#runtime.disk, path.resolve(from.folder, specifier));
  }

  createRegistry(): ModuleRegistry {
    this.#compileStart = undefined;
    return new ModuleRegistry(this);
  }

  externalExportsOf(record: ModuleRecord): unknown {
    const { file } = record;
    if (this.#external.has(record)) return this.#external.get(record);
    if (file.endsWith(".node"))
      return cached(this.#external, record, () => hookedAddon(file, createRequire(file)(file)));
    if (isBuiltin(file)) return cached(this.#external, record, () => createRequire(this.baseFile)(file));
    throw restart(async () => {
      const required = attempt(() => createRequire(file)(file));
      const exports = required.ok ? required.value : await import(pathToFileURL(file).href);
      this.#external.set(record, exports);
      if (!isOwn(file) && this.#settings.share.includes(record.package!))
        this.#settings.onExternal(record.package!, exports);
    });
  }

  /** Throws `Restart` if packages should be shared from now on, or if a shared one has changed. */
  afterStep(readsHeap: boolean): void {
    const { packages } = this;
    // Inspecting a node would take longer with its own copies than sharing them does.
    if (readsHeap && packages.canStart) throw restart(() => packages.start(this.createRegistry(), this.#settings.env));
    packages.check();
  }
}
