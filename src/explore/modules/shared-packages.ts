/**
 * Decides which packages the instances of nodes share.
 *
 * Every instance evaluates its own copy of every package, which is exact. But a search that merges states must inspect
 * all that an instance holds, which is too slow with those copies. It then evaluates the packages without state once, and
 * compares their data after every new step. If one changes in any way, the search starts again without sharing it, or any
 * package that imports it.
 *
 * Even code that is installed on first use ends the sharing, because it cannot be told from `client ??= { region: () =>
 * region }`, which gives one node the client of another.
 */
import { cached } from "../../base/support/index.ts";
import { PropertyPatches } from "../../instrumentation/interception/index.ts";
import {
  attempt,
  clockReadCount,
  currentActivity,
  NodeInstance,
  type NodeOptions,
  type Runtime,
  restart,
  sharedPackageGlobals,
  userRealm,
} from "../runtime/index.ts";
import type { ModuleRecord } from "./module-record.ts";
import type { ModuleRegistry } from "./module-registry.ts";
import { PackageState } from "./package-state.ts";
import { applyZodDefaults } from "./zod-setup.ts";

class Package {
  /** The modules that have been evaluated, in the order of their starts. */
  readonly modules = new Set<ModuleRecord>();
  /** The global variables that its top-level code creates, with their values in the shared copy. */
  readonly globals = new Map<string | symbol, unknown>();
  /** Whether its top-level code reads the clock. The shared copy is then right only for nodes that load it at time 0. */
  readsClock = false;
  isStateful = false;
  /** The length of the source text that instances have evaluated. */
  evaluatedLength = 0;
  /** The data of the shared copy. */
  state: PackageState | undefined;
}

/** Evaluating this much source text takes about ten seconds, twice as long as inspecting a large package for `share`. */
const costlyLength = 1_000_000_000;
/** Inspecting this many functions takes about a tenth of a second, for each state that might be merged. */
const costlyFunctions = 300;

export class SharedPackages {
  readonly #runtime: Runtime;
  readonly #packages = new Map<string, Package>();
  readonly #shared = new Map<string, Package>();
  readonly #globals = new PropertyPatches();
  #registry: ModuleRegistry | undefined;
  #isWatching = false;
  #isStopped = false;

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  get names(): readonly string[] {
    return [...this.#shared.keys()].sort();
  }

  /** The packages whose copies have taken longer to evaluate than the option `share` would cost. */
  get costly(): readonly string[] {
    return this.#unshared((one) => one.evaluatedLength > costlyLength);
  }

  /** Tells why a search that merges states is slow. */
  get advice(): readonly string[] {
    const names = this.#unshared(({ state }) => (state?.scope.reachable.variables.size ?? 0) > costlyFunctions);
    return names.map(
      (name) =>
        `merging states is slow, because ${name} has state and each node's copy of it is inspected; if that state does not matter, set \`share: ["${name}"]\``,
    );
  }

  get canStart(): boolean {
    return (
      !this.#registry &&
      !this.#isStopped &&
      this.#runtime.inspector !== undefined &&
      [...this.#packages.values()].some((one) => !one.isStateful)
    );
  }

  hasGlobal(key: string | symbol): boolean {
    return this.#isWatching && [...this.#shared.values()].some(({ globals }) => globals.has(key));
  }

  registryOf(record: ModuleRecord): ModuleRegistry | undefined {
    return this.#shared.has(record.package!) ? this.#registry : undefined;
  }

  /** Called when an instance imports a module of a shared package. */
  noteImport({ package: name }: ModuleRecord): void {
    const used = this.#packages.get(name!)!;
    if (used.readsClock && currentActivity()?.clock()) this.#abandon(used);
  }

  /** Runs the top-level code of a module. A package is stateful if that draws a random value, sets a timer, awaits,
   * listens, or uses environment variables that differ between nodes. */
  evaluate<Result>(record: ModuleRecord, registry: ModuleRegistry, run: () => Result): Result {
    const name = record.package!;
    const known = cached(this.#packages, name, () => new Package());
    // Nothing would watch a module that the shared registry evaluates later.
    if (registry === this.#registry && this.#isWatching) this.#abandon(known);
    known.evaluatedLength += record.compiled?.text.length ?? 0;
    const activity = currentActivity();
    if (!activity?.node) return run();
    // What a package draws while it loads must not shift the values that the user's code gets.
    const stream = activity.stream.fork(record.file.slice(record.file.lastIndexOf("node_modules")));
    if (known.modules.has(record)) return activity.withStream(stream, run);
    known.modules.add(record);
    const { timers, network, process: own } = activity.node;
    const before = {
      reads: clockReadCount(),
      stateUses: own.ownStateUses,
      servers: network.servers.size,
      timers: timers.running.length,
      globals: new Set(Reflect.ownKeys(userRealm())),
    };
    const result = attempt(() => activity.withStream(stream, run));
    if (activity.refusal) known.modules.delete(record);
    else
      known.isStateful ||=
        !result.ok ||
        result.value !== undefined ||
        stream.position > 0 ||
        own.ownStateUses > before.stateUses ||
        network.servers.size > before.servers ||
        timers.running.length > before.timers;
    known.readsClock ||= clockReadCount() > before.reads;
    for (const key of Reflect.ownKeys(userRealm())) if (!before.globals.has(key)) known.globals.set(key, undefined);
    if (!result.ok) throw result.error;
    return result.value;
  }

  /** Evaluates the candidates in `registry`, which is new. Must be called between two attempts. */
  async start(registry: ModuleRegistry, env: NodeOptions["env"]): Promise<void> {
    const runtime = this.#runtime;
    this.#registry = registry;
    const sizeOf = (one: Package) => this.#dependenciesOf(one).size;
    for (const [name, one] of [...this.#packages].sort(([, left], [, right]) => sizeOf(left) - sizeOf(right))) {
      this.#shared.set(name, one);
      one.readsClock ||= [...this.#dependenciesOf(one)].some((other) => other?.readsClock);
    }
    this.#dropStateful();
    const main = () => {
      currentActivity()!.node!.process.requireModules();
      for (const one of this.#shared.values()) {
        for (const record of one.modules) applyZodDefaults(record, registry.exportsOf(record));
        for (const key of one.globals.keys()) one.globals.set(key, Reflect.get(userRealm(), key));
      }
    };
    const options = {
      name: "packages",
      main,
      loadCode: () => ({ main }),
      targets: [],
      env,
      createModules: () => registry,
    };
    const instance = new NodeInstance(runtime, options, 0);
    const result = await runtime.turn(() => attempt(() => instance.runSync({ kind: "start" }, 0, [])));
    if (!result.ok || !instance.describe().isIdle) this.#shared.clear();
    this.#isWatching = true;
    this.#dropStateful();
    for (const [name, one] of this.#shared) this.#watch(name, one);
  }

  /** Throws `Restart` if a shared package has changed, or has imported a stateful one since it was shared. */
  check(): void {
    const changed = [...this.#shared.values()].filter((one) => one.state!.hasChanged || this.#hasState(one));
    if (changed.length > 0) this.#abandon(...changed);
  }

  /** Gives every node its own packages from now on. Throws `Restart` if any was shared. */
  stop(): void {
    this.#isStopped = true;
    if (this.#shared.size > 0) this.#abandon(...this.#shared.values());
  }

  close(): void {
    this.#globals.restore();
  }

  #unshared(matches: (one: Package) => boolean): readonly string[] {
    return [...this.#packages].flatMap(([name, one]) => (!this.#shared.has(name) && matches(one) ? name : []));
  }

  #abandon(...packages: readonly Package[]): never {
    for (const one of packages) one.isStateful = true;
    throw restart(() => this.#dropStateful());
  }

  /** The package itself, and all that it has imported, directly or not. The user's own files count as `undefined`. */
  #dependenciesOf(root: Package): ReadonlySet<Package | undefined> {
    const all = new Set<Package | undefined>([root]);
    for (const one of all)
      for (const { resolved } of one?.modules ?? [])
        for (const { kind, package: name } of resolved.values())
          if (kind !== "external" && (name === undefined || this.#packages.has(name)))
            all.add(this.#packages.get(name!));
    return all;
  }

  #hasState(root: Package): boolean {
    return [...this.#dependenciesOf(root)].some((one) => one?.isStateful ?? true);
  }

  #dropStateful(): void {
    this.#globals.restore();
    for (const [name, one] of this.#shared)
      if (this.#hasState(one)) this.#shared.delete(name);
      else if (this.#isWatching)
        for (const [key, value] of one.globals) {
          if (Object(value) === value) sharedPackageGlobals.add(value as object);
          this.#globals.replace(userRealm(), key, value as object);
        }
  }

  #watch(name: string, one: Package): void {
    const values = [...one.modules].flatMap((record) => this.#registry!.valuesOf(record));
    const others = [...this.#dependenciesOf(one)].flatMap((other) => (other !== one && other?.state) || []);
    one.state = new PackageState(this.#runtime.inspector!, name, [...values, ...one.globals.values()], others);
    this.#runtime.addSharedScope(one.state.scope);
    one.isStateful ||= !one.state.isReadable;
    this.#dropStateful();
  }
}
