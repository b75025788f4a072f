/** What one instance of a node has as a process of its own: modules, environment variables and async contexts. */
import type { AsyncLocalStorage } from "node:async_hooks";
import { EventEmitter } from "node:events";
import { recordVariables, type Variables } from "../../../base/support/index.ts";
import { heldValues } from "../values/held-values.ts";
import { NodeFiles } from "./node-files.ts";
import { type OuterListener, OuterListeners } from "./outer-listeners.ts";

/** One instance's copies of the modules that it has loaded. */
export interface NodeModules {
  /** Whether the top-level code of a module is running, or awaiting. */
  readonly isLoading: boolean;
  /** The length of the evaluated source text, as a measure of memory. */
  readonly size: number;
  /** Returns the exports of a module, or a promise of them if it has top-level `await`. `from` is the calling file. */
  load(specifier: string, from: string, isMain: boolean): unknown;
  /** Whether one of the user's own files imports a package. */
  isImportedByUser(name: string): boolean;
  /** The prototype of this instance's copy of a class, by the class's key. */
  prototypeOf(key: string): object | undefined;
  /** The names and values of the global variables that the modules have created. */
  readonly globals: readonly unknown[];
  /** Everything that the instance can reach by loading a module again. */
  allExports(): readonly unknown[];
  /** Puts the instance's global variables in place for a step, and removes them. */
  enter(): void;
  leave(): void;
}

export interface ProcessOptions {
  /** Overrides variables of the real environment. `undefined` removes one. */
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
  /** Without it, the node has no `load`. */
  readonly createModules?: (() => NodeModules) | undefined;
  /** The file that gives the options, to which the paths in `standIns` are relative. */
  readonly baseFile?: string | undefined;
}

/** Before version 24, Node visits every enabled storage for each new promise. */
type Storage = AsyncLocalStorage<unknown> & { enabled?: boolean; _enable?(): void };

export class NodeProcess {
  /** Undefined until the node loads a module. */
  modules: NodeModules | undefined;
  /** Whether output is dropped. */
  isSilent = false;
  /** While it is set, `leave` is put off until `release`, or until the end of the next step. */
  staysEntered = false;
  #isHeld = false;
  /** How often the node has changed an environment variable, read one that it has changed, or used its listeners. */
  ownStateUses = 0;
  /** The arguments of the node's function, once it has started. */
  mainArguments: readonly unknown[] = [];
  /** Names the instance as a reader and writer of files. Undefined if it may not write, as in a cluster, which would lose data. */
  readonly fileUser: string | undefined;
  /** Holds the node's listeners on `process`. Undefined until it adds one. */
  events: EventEmitter | undefined;
  #files: NodeFiles | undefined;
  readonly #options: ProcessOptions;
  #env: object | undefined;
  /** The object that the node has assigned to `process.env`, if any. */
  #replacedEnv: Variables | undefined;
  /** The environment variables that the node has set or deleted. */
  #envChanges: Map<string | symbol, string | undefined> | undefined;
  #storages: Set<Storage> | undefined;
  readonly #listeners: OuterListeners;

  constructor(options: ProcessOptions, who: string, fileUser: string | undefined) {
    this.#listeners = new OuterListeners(who);
    this.#options = options;
    this.fileUser = fileUser;
  }

  get canLoad(): boolean {
    return this.#options.createModules !== undefined;
  }

  get baseFile(): string {
    return this.#options.baseFile ?? "explore.js";
  }

  requireEvents(): EventEmitter {
    this.ownStateUses++;
    this.events ??= new EventEmitter().setMaxListeners(0);
    return this.events;
  }

  addOuterListener(listener: OuterListener): void {
    this.ownStateUses++;
    this.#listeners.add(listener);
  }

  requireFiles(): NodeFiles {
    this.#files ??= new NodeFiles();
    return this.#files;
  }

  /** Must be called in a step. */
  requireModules(): NodeModules {
    if (!this.modules) {
      this.modules = this.#options.createModules!();
      this.modules.enter();
    }
    return this.modules;
  }

  /** The state that the node can reach other than through its variables. */
  roots(): readonly unknown[] {
    return [
      this.#envChanges,
      this.#replacedEnv,
      this.events,
      ...this.#listeners.state,
      ...(this.#files?.state ?? []),
      ...(this.modules?.globals ?? []),
    ];
  }

  /** Returns the node's `process.env`. Copying the real one for each instance would be slow. */
  envOver(real: object): object {
    if (this.#replacedEnv) {
      this.ownStateUses++;
      recordVariables(this.#replacedEnv);
      return this.#replacedEnv;
    }
    if (this.#env) return this.#env;
    const given = this.#options.env ?? {};
    const read = (key: string | symbol): unknown => {
      if (!this.#envChanges?.has(key)) return Reflect.get(Object.hasOwn(given, key) ? given : real, key);
      this.ownStateUses++;
      return this.#envChanges.get(key);
    };
    const isSet = (key: string | symbol) => typeof read(key) === "string";
    const change = (key: string | symbol, value: string | undefined) => {
      this.ownStateUses++;
      recordVariables({ [key]: value });
      this.#envChanges = (this.#envChanges ?? new Map()).set(key, value);
      return true;
    };
    this.#env = new Proxy(
      {},
      {
        get: (_, key) => read(key),
        has: (_, key) => read(key) !== undefined,
        set: (_, key, value) => change(key, String(value)),
        defineProperty: (_, key, { value }) => change(key, String(value)),
        deleteProperty: (_, key) => change(key, undefined),
        ownKeys: () =>
          [...new Set([...Object.keys(real), ...Object.keys(given), ...(this.#envChanges?.keys() ?? [])])].filter(
            isSet,
          ),
        getOwnPropertyDescriptor: (_, key) =>
          isSet(key) ? { value: read(key), writable: true, enumerable: true, configurable: true } : undefined,
      },
    );
    heldValues.set(this.#env, () => []);
    return this.#env;
  }

  /** Handles `process.env = …`. No proxy sees the changes of that object, so each use of it and each step records it. */
  replaceEnv(env: Variables): void {
    this.ownStateUses++;
    recordVariables(this.#replacedEnv ?? {});
    this.#replacedEnv = env === this.#env ? undefined : env;
  }

  /** Called before the node enables a storage. That storage is then enabled only during this instance's steps. */
  adoptStorage(storage: Storage): void {
    if (!storage.enabled) this.#storages = (this.#storages ?? new Set()).add(storage);
  }

  enter(): void {
    if (this.#isHeld) return;
    this.modules?.enter();
    this.#listeners.enter();
    if (this.#storages) for (const storage of this.#storages) storage._enable?.();
  }

  release(): void {
    if (this.#isHeld) this.leave();
  }

  leave(): void {
    if (this.#replacedEnv) recordVariables(this.#replacedEnv);
    this.#isHeld = this.staysEntered;
    if (this.#isHeld) return;
    this.modules?.leave();
    this.#listeners.leave();
    if (this.#storages) for (const storage of this.#storages) storage.disable();
  }
}
