/**
 * Creates the module registries of one search, and decides which packages they share (decision 0059).
 *
 * At first, every instance evaluates its own copy of every package, which is exact. Once that becomes expensive, the
 * packages that look stateless are evaluated once and watched. If one of them changes, the search starts again without
 * sharing it.
 */
import { createRequire, isBuiltin } from "node:module";
import { pathToFileURL } from "node:url";
import { cached } from "../../../base/source/index.ts";
import { isModule } from "../../lockstep/index.ts";
import {
  attempt,
  clockReadCount,
  currentActivity,
  isOwn,
  NodeInstance,
  OuterScope,
  type Runtime,
  restart,
  userRealm,
} from "../runtime/index.ts";
import { ModuleGraph, type ModuleRecord, type ModuleTools } from "./module-graph.ts";
import { ModuleRegistry, type RegistryHost } from "./module-registry.ts";

export interface ModuleSettings extends Pick<RegistryHost, "baseFile" | "hiddenGlobals"> {
  readonly tools: ModuleTools;
  /** The options `share` and `env`. */
  readonly share: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>> | undefined;
  /** Called between two attempts with the exports of a package that Node has loaded. */
  onExternal(name: string, exports: unknown): void;
}

/** Inspecting a package takes about as long as evaluating it this many times. */
const copiesBeforeSharing = 300;
/** Compiling counts towards the time limit of a turn, so a large program is compiled over several attempts. */
const maxCompileMilliseconds = 3000;

export class ModuleSystem implements RegistryHost {
  readonly graph: ModuleGraph;
  readonly baseFile: string;
  readonly hiddenGlobals: readonly (string | symbol)[];
  readonly #runtime: Runtime;
  readonly #settings: ModuleSettings;
  readonly #external = new Map<ModuleRecord, unknown>();
  /** The modules of each package that have been evaluated, in the order of their starts. */
  readonly #evaluated = new Map<string, Set<ModuleRecord>>();
  readonly #stateful = new Set<string>();
  /** The shared packages, each with what its exports reach. That is undefined until they have been evaluated. */
  readonly #shared = new Map<string, OuterScope | undefined>();
  #sharedRegistry: ModuleRegistry | undefined;
  #isWatching = false;
  #copies = 0;
  /** When the current registry began to compile. */
  #compileStart: number | undefined;

  constructor(runtime: Runtime, settings: ModuleSettings) {
    this.#runtime = runtime;
    this.#settings = settings;
    this.baseFile = settings.baseFile;
    this.hiddenGlobals = settings.hiddenGlobals;
    this.graph = new ModuleGraph(settings.tools, settings.share, () => {
      this.#compileStart ??= runtime.realNow();
      if (runtime.realNow() - this.#compileStart > maxCompileMilliseconds) throw restart();
    });
  }

  get sharedPackages(): readonly string[] {
    return [...this.#shared.keys()].sort();
  }

  createRegistry(): ModuleRegistry {
    this.#copies++;
    this.#compileStart = undefined;
    return new ModuleRegistry(this);
  }

  sharedRegistryOf(record: ModuleRecord): ModuleRegistry | undefined {
    return this.#shared.has(record.package!) ? this.#sharedRegistry : undefined;
  }

  externalExportsOf(record: ModuleRecord): unknown {
    const { file } = record;
    if (this.#external.has(record)) return this.#external.get(record);
    if (isBuiltin(file) || file.endsWith(".node"))
      return cached(this.#external, record, () => createRequire(this.baseFile)(file));
    throw restart(async () => {
      const required = attempt(() => createRequire(file)(file));
      const exports = required.ok ? required.value : await import(pathToFileURL(file).href);
      this.#external.set(record, exports);
      if (!isOwn(file) && this.#settings.share.includes(record.package!))
        this.#settings.onExternal(record.package!, exports);
    });
  }

  /** A package is stateful if its top-level code reads the clock, draws a random value, sets a timer or adds a global. */
  evaluatePackage<Result>(record: ModuleRecord, registry: ModuleRegistry, run: () => Result): Result {
    const name = record.package!;
    const known = cached(this.#evaluated, name, () => new Set<ModuleRecord>());
    // Nothing would watch a module that the shared registry evaluates later.
    if (registry === this.#sharedRegistry && this.#isWatching) {
      this.#stateful.add(name);
      throw restart(() => this.#dropStateful());
    }
    const isNew = known.size < known.add(record).size;
    const activity = currentActivity();
    if (!activity?.node) return run();
    // What a package draws while it loads must not shift the values that the user's code gets.
    const stream = activity.stream.fork(`${name} ${record.file.split(name).at(-1)}`);
    if (!isNew) return activity.withStream(stream, run);
    const effects = () =>
      [
        clockReadCount(),
        stream.position,
        activity.node!.timers.running.length,
        Reflect.ownKeys(userRealm()).length,
      ].join();
    const before = effects();
    const result = attempt(() => activity.withStream(stream, run));
    if (activity.refusal) known.delete(record);
    else if (!result.ok || result.value !== undefined || effects() !== before) this.#stateful.add(name);
    if (!result.ok) throw result.error;
    return result.value;
  }

  /** Throws `Restart` if packages should be shared from now on, or if a shared one has changed. */
  afterStep(readsHeap: boolean): void {
    const isExpensive = this.#copies > (readsHeap ? 0 : copiesBeforeSharing);
    if (isExpensive && !this.#sharedRegistry && this.#runtime.inspector && this.#evaluated.size > this.#stateful.size)
      throw restart(() => this.#share());
    this.#checkShared("sample");
  }

  /** Like `afterStep`, for the end of a search, whatever its result. */
  verify(): void {
    this.#checkShared("find");
  }

  #checkShared(how: "sample" | "find"): void {
    const { size } = this.#shared;
    for (const [name, scope] of this.#shared) if (scope?.changes[how]().length) this.#stateful.add(name);
    // A package may also have imported a stateful one since it was shared.
    if (how === "find" || [...this.#shared.keys()].some((name) => this.#stateful.has(name))) this.#dropStateful();
    if (this.#shared.size < size) throw restart();
  }

  /** The package itself, and all that it has imported, directly or not. The user's own files count as `undefined`. */
  #dependenciesOf(name: string): ReadonlySet<string | undefined> {
    const all = new Set<string | undefined>([name]);
    for (const one of all)
      for (const { resolved } of this.#evaluated.get(one!) ?? [])
        for (const target of resolved.values()) if (target.kind !== "external") all.add(target.package);
    return all;
  }

  #dropStateful(): void {
    for (const name of this.#shared.keys())
      if ([...this.#dependenciesOf(name)].some((one) => one === undefined || this.#stateful.has(one)))
        this.#shared.delete(name);
  }

  async #share(): Promise<void> {
    const runtime = this.#runtime;
    const registry = new ModuleRegistry(this);
    this.#sharedRegistry = registry;
    for (const name of this.#evaluated.keys()) this.#shared.set(name, undefined);
    this.#dropStateful();
    const names = [...this.#shared.keys()];
    const main = () => {
      currentActivity()!.node!.process.requireModules();
      for (const name of names) for (const record of this.#evaluated.get(name)!) registry.exportsOf(record);
    };
    const options = {
      name: "packages",
      main,
      loadCode: () => ({ main }),
      targets: [],
      env: this.#settings.env,
      createModules: () => registry,
    };
    const instance = new NodeInstance(runtime, options, 0);
    const result = await runtime.turn(() => attempt(() => instance.runSync({ kind: "start" }, 0, [])));
    if (!result.ok || !instance.describe().isIdle) this.#shared.clear();
    const sizes = new Map(names.map((name) => [name, this.#dependenciesOf(name).size]));
    for (const name of names.sort((one, other) => sizes.get(one)! - sizes.get(other)!))
      if (this.#shared.has(name)) this.#watch(name, registry);
    this.#isWatching = true;
  }

  #watch(name: string, registry: ModuleRegistry): void {
    const values = [...this.#evaluated.get(name)!].flatMap((record) => registry.valuesOf(record));
    const roots = values.flatMap((value) => (isModule(value) ? Object.values(value) : [value]));
    const others = [...this.#dependenciesOf(name)].flatMap((other) => this.#shared.get(other!) ?? []);
    const scope = new OuterScope(this.#runtime.inspector!, roots, (value) =>
      others.some((other) => other.reaches(value)),
    );
    this.#shared.set(name, scope);
    this.#runtime.addSharedScope(scope);
    if (scope.reachable.isPartial) this.#stateful.add(name);
    this.#dropStateful();
  }
}
