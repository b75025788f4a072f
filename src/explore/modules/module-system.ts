/** Creates the module registries of one search, and provides what they have in common. */
import path from "node:path";
import { cached } from "../../base/support/index.ts";
import { type GlobalKey, isPlatformGlobal } from "../../instrumentation/interception/index.ts";
import { type NodeProcess, noteFileRead, type Runtime, restart, userRealm } from "../runtime/index.ts";
import { ExternalModules, type ExternalSettings } from "./external-modules.ts";
import { ModuleGraph, type ModuleTools } from "./module-graph.ts";
import type { ModuleRecord } from "./module-record.ts";
import { ModuleRegistry, type RegistryHost } from "./module-registry.ts";
import { SharedPackages } from "./shared-packages.ts";
import type { StandIn } from "./stand-ins.ts";

export interface ModuleSettings extends ExternalSettings, Pick<RegistryHost, "hiddenGlobals" | "nodeGlobals"> {
  readonly tools: ModuleTools;
  /** The options `standIns` and `env`. */
  readonly standIns: ReadonlyMap<string, StandIn>;
  readonly env: Readonly<Record<string, string | undefined>> | undefined;
}

/**
 * Compiling counts towards the time limit of a turn, so a program that needs more than this part of it is compiled over
 * several attempts. That should be rare: a package may catch the error that ends an attempt, and retry until the limit.
 */
const compileShare = 0.3;

export class ModuleSystem implements RegistryHost {
  readonly graph: ModuleGraph;
  readonly packages: SharedPackages;
  readonly external: ExternalModules;
  readonly baseFile: string;
  readonly #runtime: Runtime;
  readonly #settings: ModuleSettings;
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
      if (runtime.hasSpent(compileShare, this.#compileStart)) throw restart();
    });
    this.external = new ExternalModules(settings, this.graph);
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

  externalExportsOf(record: ModuleRecord, importer: NodeProcess | undefined): unknown {
    return this.external.exportsOf(record, this.#runtime.hasSpent(compileShare) ? undefined : importer);
  }

  /** Throws `Restart` if packages should be shared from now on, or if a shared one has changed. */
  afterStep(readsHeap: boolean): void {
    const { packages } = this;
    // Inspecting a node would take longer with its own copies than sharing them does.
    if (readsHeap && packages.canStart) throw restart(() => packages.start(this.createRegistry(), this.#settings.env));
    packages.check();
  }
}
