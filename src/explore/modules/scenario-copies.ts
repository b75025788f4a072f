/** Evaluates the file of `check explore` again in each instance, and takes the node's functions from that copy. */

import { isPromise } from "../../base/support/index.ts";
import type { Reachable } from "../../instrumentation/interception/index.ts";
import { isInFunction, mayChange, parseFile, sourceOf } from "../../instrumentation/javascript/index.ts";
import {
  currentActivity,
  heldValues,
  holdDifferentData,
  type NodeCode,
  NodeError,
  type NodeProcess,
  OuterScope,
  outsideActivity,
  type Runtime,
  restart,
} from "../runtime/index.ts";
import { ChangedVariables } from "../sharing/changed-variables.ts";
import { sharedWithCheck } from "../sharing/shared-state.ts";
import { timesIn, timesNamedBy } from "../stores/index.ts";
import type { ModuleRegistry } from "./module-registry.ts";
import type { ModuleSystem } from "./module-system.ts";

/** Where a module has the options of one search. */
export interface ScenarioSource {
  /** An absolute path. */
  readonly file: string;
  /** The name of an export. For a script that calls `explore`, the results of its earlier calls instead. */
  readonly position: string | readonly unknown[];
  /** The global variables that the first evaluation has created. */
  readonly globals: readonly (string | symbol)[];
  /** The results of its calls of `postgres` and `redis`, in order. */
  readonly servers: readonly (object | undefined)[];
  /** Derives further nodes from a copy of the options. */
  readonly addedNodes?: (options: object) => Options["nodes"];
}

interface Options {
  readonly nodes: Readonly<Record<string, NodeCode["main"]>>;
  readonly shows?: Readonly<Record<string, NodeCode["show"]>>;
  readonly [name: string]: unknown;
}

/** The options from the first evaluation. */
interface OriginalOptions {
  readonly stores: ReadonlyMap<string, object>;
  readonly nodes: ReadonlyMap<string, unknown>;
  readonly always?: unknown;
  readonly atEnd?: unknown;
  readonly atUntil?: unknown;
}

/** The parts of the options that run outside the nodes, and so come from the first evaluation. */
const outerPartsOf = ({ always, atEnd, atUntil, as, stores }: Options): object => ({
  ...Object(stores),
  always,
  atEnd,
  atUntil,
  as,
});

/** What watching copies may cost, in inspected functions: at first, and for each further copy. */
const watchBudget = { initial: 1000, perCopy: 0.1 };

export class ScenarioCopies {
  /** Whether the latest copy is still being evaluated. A refusal then means that the file cannot run in a node. */
  isEvaluating = false;
  /** The stores for which the top level has waited in the node of an operation, which therefore repeats its requests. */
  readonly repeatedStores = new Set<string>();
  readonly #runtime: Runtime;
  readonly #system: ModuleSystem;
  readonly #source: ScenarioSource;
  readonly #original: OriginalOptions;
  readonly #checkedNodes = new Set<string>();
  #hasComparedCopies = false;
  #budget = watchBudget.initial;
  readonly #harmless = new Set<string>();
  /** What the stores and conditions of the latest watched copy use. */
  #outerVariables: Reachable["variables"] | undefined;
  #hasSkippedCopy = false;

  constructor(runtime: Runtime, system: ModuleSystem, source: ScenarioSource, original: OriginalOptions) {
    this.#original = original;
    this.#runtime = runtime;
    this.#system = system;
    this.#source = source;
  }

  /** The variables of stores and conditions that other functions may have changed in a copy that was not watched. */
  get unwatched(): readonly string[] {
    if (!this.#hasSkippedCopy) return [];
    const texts = this.#system.graph.ownTexts;
    const readers = [...(this.#outerVariables ?? [])]
      .map(([fn, variables]) => ({ source: sourceOf(fn), variables }))
      .filter(({ source }) => texts.some((text) => text.includes(source)));
    const candidates = readers.flatMap(({ source, variables }) =>
      variables.flatMap(({ name, value }) => (this.#harmless.has(name) ? [] : { name, value, source })),
    );
    return texts.flatMap((text) => {
      const named = candidates.filter(({ name }) => text.includes(name));
      const syntax = named.length > 0 && parseFile(text, "module.js");
      if (!syntax) return [];
      const isInReader = (offset: number) =>
        readers.some(({ source }) => {
          const start = text.lastIndexOf(source, offset);
          return start >= 0 && offset < start + source.length;
        });
      return named.flatMap(({ name, value, source }) =>
        syntax.references.some(
          (use) =>
            use.name === name &&
            (!use.scope ||
              text.slice(use.scope.start!, use.scope.end!).includes(source) ||
              use.scope === syntax.program) &&
            isInFunction(use) &&
            !isInReader(use.node.start!) &&
            mayChange(use, syntax, value),
        )
          ? name
          : [],
      );
    });
  }

  codeOf(name: string, process: NodeProcess): NodeCode | Promise<NodeCode> {
    const registry = process.requireModules() as ModuleRegistry;
    const start = currentActivity()!;
    const { stream } = start;
    // The first evaluation has already printed the file's output.
    process.isSilent = true;
    this.isEvaluating = true;
    const fail = (error: unknown): never => {
      const activity = currentActivity()!;
      activity.refusal ??= new NodeError("usage", String(Object(error).message ?? error));
      throw activity.refusal;
    };
    const finish = (options: Options): NodeCode | Promise<NodeCode> => {
      const main = options?.nodes?.[name] ?? this.#source.addedNodes?.(options)[name];
      if (typeof main !== "function") throw new Error(`a second evaluation does not define the node ${name}`);
      if (currentActivity()!.refusal) throw currentActivity()!.refusal;
      if (!this.#hasComparedCopies && (stream.position > 0 || currentActivity()!.draws > 0))
        return this.#compareWithAnother(options, process).catch(fail);
      if (!this.#checkedNodes.has(name)) outsideActivity(() => this.#compareTimes(name, main));
      if (currentActivity() !== start && !options.nodes?.[name])
        for (const store of start.node!.connections?.usedStores ?? []) this.repeatedStores.add(store);
      process.isSilent = false;
      this.isEvaluating = false;
      return { main, show: options.shows?.[name], afterStep: outsideActivity(() => this.#watch(options, registry)) };
    };
    try {
      const options = this.#optionsIn(registry);
      return isPromise(options) ? options.then(finish).catch(fail) : finish(options);
    } catch (error) {
      return fail(error);
    }
  }

  #optionsIn(registry: ModuleRegistry): Options | Promise<Options> {
    const { graph } = this.#system;
    const { file, position } = this.#source;
    const record = graph.recordOf(file);
    const servers = [...this.#source.servers];
    const nextServer = async () =>
      servers.shift() ?? Promise.reject(new Error("a second evaluation starts another server"));
    const useLibrary = (own: Record<string, object>) => {
      registry.library = { ...graph.tools.library, postgres: nextServer, redis: nextServer, ...own };
      for (const part of [registry.library, nextServer, ...Object.values(own)]) heldValues.set(part, () => []);
    };
    if (typeof position === "string") {
      if (servers.length > 0) useLibrary({});
      const select = (exports: unknown): Options => {
        const all = Object(exports);
        return all[position] ?? all.default?.[position] ?? all;
      };
      const exports = registry.exportsOf(record);
      return isPromise(exports) ? exports.then(select) : select(exports);
    }
    return new Promise((resolve, reject) => {
      let calls = 0;
      const explore = (options: Options) => {
        const at = calls++;
        if (at === position.length) resolve(options);
        return at < position.length ? Promise.resolve(position[at]) : new Promise(() => {});
      };
      useLibrary({ explore });
      Promise.resolve(registry.exportsOf(record)).catch(reject);
    }).finally(() => registry.endLoading()) as Promise<Options>;
  }

  /** A random value that the stores or conditions use is test data, and a node's copy of it would not match theirs. */
  async #compareWithAnother(options: Options, process: NodeProcess): Promise<never> {
    process.leave();
    process.modules = undefined;
    const other = await this.#optionsIn(process.requireModules() as ModuleRegistry);
    if (outsideActivity(() => holdDifferentData(this.#runtime, outerPartsOf(options), outerPartsOf(other))))
      throw new Error("its stores or conditions use a random value that is drawn when it loads");
    this.#hasComparedCopies = true;
    throw restart();
  }

  /** The same holds for a reading of the clock that both the node and the stores or conditions use. */
  #compareTimes(name: string, main: unknown): void {
    const runtime = this.#runtime;
    const { stores, nodes, always, atEnd, atUntil } = this.#original;
    const named = (fn: unknown) => timesNamedBy(runtime, fn).flatMap(([, times]) => times);
    const own = named(main);
    const moved = named(nodes.get(name)).filter((time) => !own.includes(time));
    const outer = moved.length === 0 ? [] : [always, atEnd, atUntil, ...stores.values()];
    if (
      outer.flatMap((part) => [...named(part), ...timesIn(runtime, part, false)]).some((time) => moved.includes(time))
    )
      throw new Error("a node and its stores or conditions use a time that is read when it loads");
    this.#checkedNodes.add(name);
  }

  /** Returns a function that throws if the node has changed its copy of a variable that a store or a condition reads. */
  #watch(options: Options, registry: ModuleRegistry): (() => void) | undefined {
    const { inspector } = this.#runtime;
    this.#budget += watchBudget.perCopy;
    this.#hasSkippedCopy ||= this.#budget < 0;
    if (!inspector || this.#budget < 0) return undefined;
    const parts = outerPartsOf(options);
    const { sharedScopes } = this.#runtime;
    const isExcluded = (value: object) => sharedScopes.some((scope) => scope.reaches(value));
    const { reachable, changes } = new OuterScope(inspector, parts, { isExcluded });
    this.#outerVariables = reachable.variables;
    this.#budget = changes.canOccur ? this.#budget - reachable.variables.size : Number.NEGATIVE_INFINITY;
    return () => {
      // The step has ended, so the node's global variables must be put in place again.
      registry.enter();
      const found = changes.find().filter(({ name }) => !this.#harmless.has(name));
      registry.leave();
      if (found.length === 0) return;
      for (const [part, root] of Object.entries(parts)) {
        const [variable] = new ChangedVariables(inspector, reachable, [root], found).read;
        if (variable !== undefined) throw new NodeError("usage", sharedWithCheck(part, variable));
      }
      for (const { name } of found) this.#harmless.add(name);
    };
  }
}
