/**
 * Decides which packages the instances of nodes share (decision 0059).
 *
 * At first, every instance evaluates its own copy of every package, which is exact. Once that becomes expensive, the
 * packages that look stateless are evaluated once and watched. If one of them changes, the search starts again without
 * sharing it, or any package that imports it.
 */
import { cached } from "../../../base/source/index.ts";
import { isModule, PropertyPatches, packageOf } from "../../interception/index.ts";
import {
  type AnyFunction,
  attempt,
  type Change,
  clockReadCount,
  currentActivity,
  NodeInstance,
  type NodeOptions,
  OuterScope,
  type Runtime,
  restart,
  userRealm,
} from "../runtime/index.ts";
import type { ModuleRecord } from "./module-record.ts";
import type { ModuleRegistry } from "./module-registry.ts";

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
  /** What the exports of the shared copy reach. */
  scope: OuterScope | undefined;
}

/** Evaluating this much source text takes about a second. */
const costlyLength = 200_000_000;

export class SharedPackages {
  readonly #runtime: Runtime;
  readonly #packages = new Map<string, Package>();
  readonly #shared = new Map<string, Package>();
  readonly #globals = new PropertyPatches();
  #registry: ModuleRegistry | undefined;
  #isWatching = false;

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  get names(): readonly string[] {
    return [...this.#shared.keys()].sort();
  }

  /** The packages that are not shared, and whose copies take noticeable time. */
  get costly(): readonly string[] {
    return [...this.#packages].flatMap(([name, one]) =>
      !this.#shared.has(name) && one.evaluatedLength > costlyLength ? name : [],
    );
  }

  get canStart(): boolean {
    return (
      !this.#registry &&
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
      envUses: own.ownEnvUses,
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
        own.ownEnvUses > before.envUses ||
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
        for (const record of one.modules) registry.exportsOf(record);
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
    for (const one of this.#shared.values()) this.#watch(one);
  }

  /** Throws `Restart` if a shared package has changed. A sample is cheap enough to take after every step. */
  check(how: "sample" | "find"): void {
    for (const one of this.#shared.values()) {
      // It may also have imported a stateful package since it was shared.
      if (how === "find" && this.#hasState(one)) this.#abandon(one);
      const scope = one.scope!;
      if (scope.changes[how]().every((change) => isIdentityMarker(change, scope))) continue;
      if (!scope.changes.find().every((change) => isIdentityMarker(change, scope) || this.#isLazyCode(change)))
        this.#abandon(one);
      throw restart(() => this.#watch(one));
    }
  }

  close(): void {
    this.#globals.restore();
  }

  #abandon(one: Package): never {
    one.isStateful = true;
    throw restart(() => this.#dropStateful());
  }

  /** Whether a change only installs functions of a package where there were none, or replaces a thunk with its result. */
  #isLazyCode({ assignments }: Change): boolean {
    const isFunction = (value: unknown) =>
      typeof value === "function" &&
      packageOf(this.#runtime.inspector!.fileOf(value as AnyFunction) ?? "") !== undefined;
    const isCode = (value: unknown) => {
      const parts = typeof value === "object" && value !== null ? Object.values(value) : [value];
      return parts.length > 0 && parts.every(isFunction);
    };
    const rest = assignments?.filter(([before, now]) => before !== undefined || !isCode(now));
    const isThunk =
      rest?.length === 2 &&
      rest.some(([before, now]) => isFunction(before) && now === undefined) &&
      rest.some(([before, now]) => before === undefined && typeof now === "boolean");
    return rest?.length === 0 || isThunk;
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
        for (const [key, value] of one.globals) this.#globals.replace(userRealm(), key, value as object);
  }

  #watch(one: Package): void {
    const values = [...one.modules].flatMap((record) => this.#registry!.valuesOf(record));
    const roots = [
      ...values,
      ...values.flatMap((value) => (isModule(value) ? Object.values(value) : [])),
      ...one.globals.values(),
    ];
    const others = [...this.#dependenciesOf(one)].flatMap((other) => (other !== one && other?.scope) || []);
    const isExcluded = (value: object) => others.some((other) => other.reaches(value));
    one.scope = new OuterScope(this.#runtime.inspector!, roots, { isExcluded });
    this.#runtime.addSharedScope(one.scope);
    one.isStateful ||= one.scope.reachable.isPartial;
    this.#dropStateful();
  }
}

/**
 * Whether a changed variable only remembers an object to compare it with another, as in `last !== node.schema`. The
 * objects of two instances are never identical, so it tells one instance nothing about another.
 */
function isIdentityMarker({ name, object, assignments }: Change, { reachable }: OuterScope): boolean {
  if (
    object ||
    !/^\w+$/.test(name) ||
    !assignments![0]!.every((value) => value === undefined || typeof value === "object")
  )
    return false;
  const otherUse = new RegExp(String.raw`(?<![\w$.])${name}\b(?! = | [!=]== \w+\.)`);
  return [...reachable.variables].every(
    ([fn, variables]) =>
      !variables.some((one) => one.name === name) || !otherUse.test(Function.prototype.toString.call(fn)),
  );
}
