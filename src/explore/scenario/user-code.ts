/** Prepares the user's functions for a search: their modules, their imports, and the state that they must not share. */
import path from "node:path";
import { isModule, PropertyPatches } from "../../instrumentation/interception/index.ts";
import { serverOf } from "../databases/index.ts";
import type { ModuleSettings, ModuleSystem, ModuleTools, ScenarioCopies, ScenarioSource } from "../modules/index.ts";
import type { Remark } from "../outcome/outcome.ts";
import { asAdvice } from "../outcome/remarks.ts";
import {
  NodeError,
  type NodeOptions,
  namesOf,
  type OuterScope,
  Restart,
  type Runtime,
  restart,
  type ScopeOptions,
  StartCounts,
} from "../runtime/index.ts";
import { ServerSearch } from "../servers/index.ts";
import {
  hookCompiledImports,
  hookRequire,
  preloadNativeImports,
  preloadRequiredFiles,
} from "../sharing/dynamic-imports.ts";
import { ambiguousClasses, OuterClasses } from "../sharing/outer-classes.ts";
import { SharedState } from "../sharing/shared-state.ts";
import { UnwatchedState } from "../sharing/unwatched-state.ts";
import { AtomicCalls, StoreScope } from "../stores/index.ts";
import { acceptable, type Settings } from "./options.ts";

export interface CodeSource {
  /** The absolute path of the file that gives the options. */
  readonly file: string;
  /** Set if each instance should evaluate that file itself. */
  readonly scenario: ScenarioSource | undefined;
  loadTools(): Promise<ModuleTools>;
  /** Set once a node has needed a module, so that the next search of these options need not start again for that. */
  hasModules?: boolean;
}

/** The kinds of omission that concern shared state and classes. */
export type Doubt = "sampledState" | "sampledCopies" | "builtInState" | "largeGlobal" | "ambiguousClass";

const rootsOf = ([name, exports]: readonly [string, unknown]): (readonly [string, unknown])[] =>
  isModule(exports) ? Object.entries(exports) : [[name, exports]];

export class UserCode {
  readonly runtime: Runtime;
  readonly atomic: AtomicCalls;
  /** What each store can reach outside itself. */
  readonly storeScopes = new Map<string, StoreScope>();
  /** The stores that are servers. */
  readonly servers = new Map<string, ServerSearch>();
  readonly sharedState: SharedState;
  readonly notes: string[] = [];
  readonly starts: StartCounts;
  /** Both are undefined until a node needs a module. */
  modules: ModuleSystem | undefined;
  classes: OuterClasses | undefined;
  readonly #settings: Settings;
  readonly #source: CodeSource;
  #scenario: ScenarioCopies | undefined;
  #tools: Promise<ModuleTools> | undefined;
  readonly #patches = new PropertyPatches();
  #scannedScopes = 0;
  /** What the packages of the option `share` reach. */
  #packageScopes: readonly OuterScope[] = [];

  constructor(runtime: Runtime, settings: Settings, source: CodeSource) {
    this.runtime = runtime;
    this.atomic = new AtomicCalls(runtime);
    this.sharedState = new SharedState(runtime);
    this.#settings = settings;
    this.#source = source;
    this.starts = settings.staging?.starts ?? new StartCounts();
    for (const [name, store] of settings.stores) {
      const server = serverOf(store);
      if (!server) continue;
      const search = new ServerSearch(name, store, server, settings.reduce === false, settings.staging?.serverNeeds);
      search.listsPublished = settings.staging !== undefined;
      this.servers.set(name, search);
    }
  }

  get copiesScenario(): boolean {
    return this.#scenario !== undefined;
  }

  /** The number of distinct requests that the servers have run. */
  get serverRequests(): number {
    return [...this.servers.values()].reduce((sum, { stepCount }) => sum + stepCount, 0);
  }

  /** What a verdict assumes about stand-ins and files. */
  get assumptions(): readonly string[] {
    return [...(this.modules?.graph.standIns.assumptions ?? []), ...this.runtime.disk.assumptions];
  }

  /** The names of the variables and classes for which the search has relied on a guess. */
  get doubts(): readonly (readonly [Doubt, subject: string])[] {
    const graph = this.modules?.graph;
    const { builtIns, largeGlobals } = new UnwatchedState(this.runtime, graph?.ownTexts ?? []);
    const all: Record<Doubt, readonly string[]> = {
      sampledState: this.sharedState.sampled,
      sampledCopies: this.#scenario?.unwatched ?? [],
      builtInState: builtIns,
      largeGlobal: largeGlobals,
      ambiguousClass: ambiguousClasses(this.runtime, graph?.compiledRecords ?? [], this.classes?.tested),
    };
    return Object.entries(all).flatMap(([kind, names]) => names.map((name) => [kind as Doubt, name] as const));
  }

  get topLevelWarnings(): readonly Remark[] {
    const file = path.basename(this.#source.file);
    return Array.from(this.#scenario?.repeatedStores ?? [], (store) =>
      acceptable(
        `top-level requests to ${store}`,
        `each operation evaluates ${file} again, and so repeats the requests that its top level sends to ${store}; insert data in \`setup\`, and get the application with \`load\``,
        this.#settings,
      ),
    );
  }

  /** Advice for each key of `standIns` that no import has matched. */
  get unusedStandIns(): readonly Remark[] {
    return [...this.#settings.standIns.keys()]
      .filter((key) => !this.modules?.graph.standIns.used.has(key))
      .map((key) =>
        asAdvice(`the stand-in for ${key} was not used, because no module that a node loads imports it`, "standIn"),
      );
  }

  async prepare(): Promise<void> {
    const { stores, always, atEnd, atUntil, as } = this.#settings;
    const outer = {
      ...Object.fromEntries(stores),
      "(always)": always,
      "(atEnd)": atEnd,
      "(atUntil)": atUntil,
      "(as)": as,
      "(call)": this.atomic.main,
    };
    if (this.#source.scenario) this.runtime.prepare(outer);
    else this.#useGivenNodes(outer);
    if (this.#source.scenario || this.#source.hasModules) await this.#loadModuleSystem();
    for (const [name, store] of stores)
      if (!this.servers.has(name)) this.storeScopes.set(name, new StoreScope(this.runtime, name, store));
  }

  /** Call it before each attempt: an imported module may contain further imports. */
  async prepareAttempt(): Promise<void> {
    if (this.#scenario) this.#scenario.isEvaluating = false;
    if (this.modules) this.modules.external.hasLoadedInStep = false;
    const { runtime } = this;
    const resolve = async (specifier: string, from: string) =>
      (await this.#loadTools()).resolve(specifier, path.resolve(from));
    while (this.#scannedScopes < runtime.outerScopes.length) {
      const scope = runtime.outerScopes[this.#scannedScopes++]!;
      hookCompiledImports(runtime, scope, this.#onImport);
      preloadRequiredFiles(runtime, scope, this.#onImport);
      await preloadNativeImports(runtime, scope, resolve, this.#onImport);
    }
    for (const { reachable } of runtime.outerScopes) reachable.ignoreNewGlobals();
  }

  optionsOf(name: string): Omit<NodeOptions, "name" | "targets"> {
    const { nodes, shows, env } = this.#settings;
    const scenario = this.#scenario;
    const createModules = () => {
      if (!this.modules) throw restart(() => this.#loadModuleSystem());
      return this.modules.createRegistry();
    };
    const loadCode: NodeOptions["loadCode"] = scenario && ((process) => scenario.codeOf(name, process));
    const routes = new Map(Array.from(this.servers.values(), ({ server, route }) => [server.port, route]));
    return {
      main: nodes.get(name)!,
      show: shows.get(name),
      env,
      createModules,
      baseFile: this.#source.file,
      loadCode,
      starts: this.starts,
      routes: routes.size > 0 ? routes : undefined,
    };
  }

  /** Throws `Restart` if another attempt can avoid a refusal. */
  recoverFrom(problem: Error): void {
    const isNondeterministic = problem instanceof NodeError && problem.reason === "nondeterminism";
    // A file of a shared package, such as a plug-in, may have changed what the steps before its import do.
    if (isNondeterministic && this.modules?.external.hasLoadedInStep) throw new Restart();
    // If the top level of the scenario is refused, the nodes use its first evaluation.
    if (!this.#scenario?.isEvaluating) return;
    throw new Restart(() =>
      this.useFirstEvaluation(`that file cannot run inside a node (${problem.message.split(/\. |\n/)[0]})`),
    );
  }

  /** Lets all nodes use the scenario's first evaluation, with a note. Must be called between two attempts. */
  useFirstEvaluation(reason: string): void {
    this.#scenario = undefined;
    this.notes.push(
      `the nodes share the modules that ${path.basename(this.#source.file)} imports, because ${reason}; get the code with \`load\` to give each node its own`,
    );
    this.#useGivenNodes({});
  }

  /** Throws `UnexplorableError` if a store depends on something outside it that has changed. */
  verify(): void {
    for (const scope of this.storeScopes.values()) scope.check();
    for (const server of this.servers.values()) server.verify();
  }

  async close(): Promise<void> {
    this.#patches.restore();
    this.classes?.close();
    this.modules?.packages.close();
    for (const server of this.servers.values()) await server.end();
  }

  /** `outer` is prepared in the same traversal, which is faster. */
  #useGivenNodes(outer: object): void {
    const { nodes, shows } = this.#settings;
    const shown = Array.from(shows, ([name, show]) => [`shows.${name}`, show] as const);
    this.#share(Object.fromEntries([...nodes, ...shown]), outer);
    hookRequire(this.#patches, this.#onImport);
    // The first scope has the conditions.
    for (const scope of this.runtime.outerScopes.slice(0, 1)) this.sharedState.watch(scope, []);
  }

  readonly #onImport = (specifier: string, exports: unknown): void =>
    this.#share(Object.fromEntries(rootsOf([specifier, exports])));

  /** The files of a package reach mostly the same functions, which are inspected only once. */
  readonly #onShared: ModuleSettings["onShared"] = (modules) => {
    const { outerScopes } = this.runtime;
    const [count, earlier] = [outerScopes.length, this.#packageScopes];
    const isExcluded = (value: object) => earlier.some(({ reachable }) => reachable.variables.has(value as never));
    this.#share(namesOf(modules.flatMap(rootsOf)), undefined, isExcluded);
    const added = outerScopes.slice(count);
    this.#packageScopes = [...earlier, ...added];
    for (const { reachable } of outerScopes) reachable.ignoreNewGlobals();
    return added.every(({ importers }) => importers.length === 0);
  };

  /** `outer` is given with the nodes themselves, whose scope also watches the global object. */
  #share(roots: object, outer?: object, isExcluded?: ScopeOptions["isExcluded"]): void {
    this.runtime.prepare({ ...outer, ...roots }, { hasAllGlobals: outer !== undefined, isExcluded });
    const scope = this.runtime.outerScopes.at(-1);
    if (scope) this.sharedState.watch(scope, Object.values(roots));
  }

  #loadTools(): Promise<ModuleTools> {
    this.#tools ??= this.#source.loadTools();
    return this.#tools;
  }

  async #loadModuleSystem(): Promise<void> {
    const { ModuleSystem, ScenarioCopies } = await import("../modules/index.ts");
    const { file: baseFile, scenario } = this.#source;
    this.#source.hasModules = true;
    const { share = [], env, standIns } = this.#settings;
    const settings = { tools: await this.#loadTools(), baseFile, hiddenGlobals: scenario?.globals ?? [], share, env };
    this.modules = new ModuleSystem(this.runtime, {
      ...settings,
      standIns,
      nodeGlobals: this.sharedState.nodeGlobals,
      onShared: this.#onShared,
    });
    const inline = [...standIns].filter(([, standIn]) => typeof standIn !== "string");
    if (inline.length > 0) this.#share(Object.fromEntries(inline));
    this.classes = new OuterClasses(this.runtime.outerScopes);
    await this.modules.external.preload();
    this.#scenario = scenario && new ScenarioCopies(this.runtime, this.modules, scenario, this.#settings);
  }
}
