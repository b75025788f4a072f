/**
 * Records the modules, files and environment variables that user code reads. Hooks see every read in the process, and
 * the stack tells those of user code from Lockstep's and Node's own.
 */

import Module, { isBuiltin } from "node:module";
import os from "node:os";
import { basename, isAbsolute } from "node:path";
import { recordVariables } from "../../base/support/index.ts";
import {
  bindingOf,
  fileOf,
  framesAbove,
  ioFunctions,
  methodsOf,
  PropertyPatches,
  packageOf,
  syncImports,
  usesFiles,
} from "../../instrumentation/interception/index.ts";
import { isOwn } from "../own-modules.ts";
import { secretMask } from "../secrets.ts";
import { compilerInputs } from "../typescript/index.ts";
import { createLoader } from "../user-module.ts";
import { digestOf, type FileInput, keyOfInput, type RecordedFile, streamDigest } from "./file-inputs.ts";
import { loadedModules } from "./loaded-modules.ts";
import { type Hook, pathOf, watchCalls, watchReads } from "./read-hooks.ts";

const localTimeMethods =
  /^[gs]et(?:FullYear|Month|Date|Day|Hours|Minutes|TimezoneOffset)$|^to(?:Locale)?(?:Date|Time)?String$/;

const preloadOption = /(?:^|\s)(?:-r|--require|--import|--(?:experimental-)?loader)\b/;

const isNode = (file: string): boolean => file.startsWith("node:");
const isJiti = (file: string): boolean => /[\\/]dist[\\/](?:jiti|babel)\.cjs$/.test(file);
const isUser = (file: string | undefined): file is string =>
  file !== undefined && !isNode(file) && !isOwn(file) && !isJiti(file);

/** The files on the stack, innermost first. */
const callersOf = (hook: Hook): readonly string[] => framesAbove(hook).map(fileOf).filter(Boolean).map(pathOf);

/** On whose behalf Node does I/O. A callback of Node's has no caller, and counts as the code's. */
function originOf(callers: readonly string[]): "code" | "lockstep" | "jiti" | "loader" {
  // The hooks of the purity check come first.
  for (const file of callers.slice(callers.findIndex((one) => !isOwn(one)))) {
    if (file.startsWith("node:internal/modules/")) return "loader";
    if (/^node:internal\/(?:source_map|console)\//.test(file)) return "lockstep";
    if (!isNode(file)) return isJiti(file) ? "jiti" : isOwn(file) ? "lockstep" : "code";
  }
  return "code";
}

/** By entry file. Node reads a module only once, even if a process loads a protocol again. */
const earlierLoads = new Map<string, readonly RecordedFile[]>();

export class InputRecorder {
  /** The environment before the code could change it. */
  readonly environment: ReadonlyMap<string, string | undefined> = new Map(Object.entries(process.env));
  readonly variables = new Set<string>();
  /** By `keyOfInput`. */
  readonly files = new Map<string, RecordedFile>();
  /** What the code has read that differs between most machines, and is assumed not to matter. */
  readonly assumed = new Set<string>();
  /** The first thing that the code did whose inputs cannot be recorded, as the predicate of a sentence. */
  unrecordable: string | undefined;
  listsVariables = false;
  usesWorkingFolder = false;
  readonly #env = this.#watchedEnvironment();
  #hasLoaded = false;
  #isHashing = false;

  /** Like `during`, for loading the protocol. */
  async loading<T>(load: () => Promise<T>): Promise<T> {
    if (!bindingOf("fs")) {
      this.unrecordable = "runs under Node's permission model";
      return load();
    }
    if (preloadOption.test(process.env.NODE_OPTIONS ?? "")) this.assumed.add("the modules that NODE_OPTIONS preloads");
    // Lockstep's own packages load first, so that they do not count as the code's.
    await createLoader(process.cwd());
    const before = loadedModules();
    const loaded = await this.during(load);
    for (const path of loadedModules()) if (!before.has(path)) this.#addFile({ kind: "module", path });
    return loaded;
  }

  /** Runs `work` with the hooks in place. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    const patches = new PropertyPatches();
    // A time limit may have terminated the previous job in a hook.
    this.#isHashing = false;
    this.#hookFiles(patches);
    this.#hookProcess(patches);
    syncImports();
    const addCompilerInput = (path: unknown): void => this.#addFile({ kind: "module", path: String(path) });
    compilerInputs.subscribe(addCompilerInput);
    try {
      return await work();
    } finally {
      compilerInputs.unsubscribe(addCompilerInput);
      patches.restore();
      syncImports();
    }
  }

  /** Returns the modules that loading has read, starting with `entry`, which is a real path. Later reads are lazy. */
  finishLoading(entry: string): readonly RecordedFile[] {
    for (const module of earlierLoads.get(entry) ?? []) this.files.set(keyOfInput(module), module);
    this.#addFile({ kind: "module", path: entry });
    this.#hasLoaded = true;
    const modules = [...this.files.values()].filter(({ kind }) => kind === "module");
    earlierLoads.set(entry, modules);
    return modules.sort((a, b) => Number(b.path === entry) - Number(a.path === entry));
  }

  /** Replaces the values of variables that an error from the code quotes with their names. */
  withoutValues(message: string): string {
    const names = new Map([...this.variables].map((name) => [this.environment.get(name) ?? "", name]));
    const values = [...names.keys()].filter(Boolean).sort((a, b) => b.length - a.length);
    const masked = secretMask({}).text(message);
    if (values.length === 0) return masked;
    const escaped = values.map((value) => value.replace(/\W/g, "\\$&")).join("|");
    return masked.replace(
      new RegExp(`(?<![a-zA-Z\\d])(?:${escaped})(?![a-zA-Z\\d])`, "g"),
      (value) => `$${names.get(value)}`,
    );
  }

  #addFile(input: FileInput): void {
    const key = keyOfInput(input);
    if (this.files.has(key) || isOwn(input.path) || isJiti(input.path)) return;
    this.#isHashing = true;
    const digest = digestOf(input);
    this.#isHashing = false;
    if (digest === streamDigest) this.unrecordable ??= `reads the device or pipe \`${input.path}\``;
    this.files.set(key, { ...input, digest, isLazy: this.#hasLoaded });
  }

  /** Calls `notice` before each call of a function or constructor. */
  #watch(
    patches: PropertyPatches,
    owner: object,
    key: string,
    notice: (callers: readonly string[], given: readonly unknown[]) => void,
  ): void {
    watchCalls(patches, owner, key, (given, hook) => {
      if (!this.#isHashing) notice(callersOf(hook), given);
    });
  }

  #hookFiles(patches: PropertyPatches): void {
    watchReads(patches, (input, key, hook) => {
      if (!this.#isHashing) this.#onRead(input, key, callersOf(hook));
    });
    for (const { owner, key, what } of [...ioFunctions(), { owner: globalThis, key: "fetch", what: "calls `fetch`" }])
      if (what !== usesFiles && !/^(?:_?send|_writev?|postMessage)$/.test(key))
        this.#watch(patches, owner, key, (callers) => {
          if (originOf(callers) === "code" && callers.some(isUser)) this.unrecordable ??= what;
        });
    this.#watch(patches, process, "dlopen", (_, [, path]) => this.#addFile({ kind: "module", path: pathOf(path) }));
    this.#watch(patches, process, "loadEnvFile", (_, [path = ".env"]) =>
      this.#addFile({ kind: "file", path: pathOf(path) }),
    );
    // Both sides load the protocol, so they can compare the modules that they found. Only the worker sees a lazy `require`.
    if (this.#hasLoaded)
      this.#watch(patches, Module, "_resolveFilename", (_, [name, parent]) => {
        const [request, path] = [String(name), Object(parent).filename];
        if (isBuiltin(request) || typeof path !== "string" || !isUser(path)) return;
        this.#addFile(isAbsolute(request) ? { kind: "status", path: request } : { kind: "require", path, request });
      });
  }

  #onRead({ kind, path }: FileInput, key: string, callers: readonly string[]): void {
    const origin = originOf(callers);
    if (origin === "lockstep") return;
    if (origin === "code") this.#addFile({ kind, path });
    else if (kind === "file" && (origin === "loader" || basename(path) !== "package.json"))
      this.#addFile({ kind: "module", path });
    // These are the places where jiti looks for the target of a lazy `require`.
    else if (origin === "jiti" && this.#hasLoaded && (kind === "file" || key === "stat") && callers.some(isUser))
      this.#addFile({ kind, path });
  }

  #hookProcess(patches: PropertyPatches): void {
    const onUse = (owner: object, key: string, record: () => void) =>
      this.#watch(patches, owner, key, (callers) => {
        if (isUser(callers.find((file) => file !== "node:path" && file !== "node:url"))) record();
      });
    patches.replace(process, "env", this.#env);
    onUse(process, "cwd", () => {
      this.usesWorkingFolder = true;
    });
    onUse(os, "homedir", () => this.variables.add("HOME").add("USERPROFILE"));
    onUse(os, "tmpdir", () => this.variables.add("TMPDIR").add("TMP").add("TEMP"));
    for (const key of methodsOf(Date.prototype, localTimeMethods))
      onUse(Date.prototype, key, () => this.variables.add("TZ"));
    for (const key of methodsOf(os, /^(?!homedir|tmpdir|uptime)[a-z]/))
      onUse(os, key, () => this.assumed.add(`\`os.${key}()\``));
    for (const key of ["arch", "argv", "execArgv", "pid", "platform", "version", "versions"]) {
      const read = (readReal: () => unknown): unknown => {
        // The first caller is the getter.
        if (isUser(callersOf(read)[1])) this.assumed.add(`\`process.${key}\``);
        return readReal();
      };
      patches.intercept(process, key, read, (_, writeReal) => writeReal());
    }
  }

  #watchedEnvironment(): object {
    const written = new Set<string | symbol>();
    /** Listing the variables asks for the descriptor of each, which is not a use of its value. */
    let listed = new Set<string | symbol>();
    const note = (name: string | symbol, hook: Hook) => {
      if (typeof name !== "string" || this.variables.has(name) || written.has(name)) return;
      if (isUser(callersOf(hook)[0])) this.variables.add(name);
    };
    const traps: ProxyHandler<NodeJS.ProcessEnv> = {
      get(real, name) {
        note(name, traps.get!);
        return Reflect.get(real, name);
      },
      has(real, name) {
        note(name, traps.has!);
        return name in real;
      },
      set(real, name, value) {
        written.add(name);
        recordVariables({ [name]: String(value) });
        return Reflect.set(real, name, value);
      },
      getOwnPropertyDescriptor(real, name) {
        const get = (): unknown => {
          note(name, get);
          return Reflect.get(real, name);
        };
        if (listed.delete(name)) return { get, enumerable: true, configurable: true };
        note(name, traps.getOwnPropertyDescriptor!);
        return Reflect.getOwnPropertyDescriptor(real, name);
      },
      ownKeys: (real) => {
        const [caller] = callersOf(traps.ownKeys!);
        if (isUser(caller)) {
          // Packages such as `debug` search for their settings as they load. Both sides record those that they find.
          const name = this.#hasLoaded ? undefined : packageOf(caller);
          if (name) this.assumed.add(`the names of environment variables that \`${name}\` lists but does not read`);
          else this.listsVariables = true;
        }
        listed = new Set(isUser(caller) ? Reflect.ownKeys(real) : []);
        return Reflect.ownKeys(real);
      },
    };
    return new Proxy(process.env, traps);
  }
}
