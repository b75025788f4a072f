/**
 * Makes `import()` work in code that Node or a test runner has loaded. Their loaders do real I/O, so the module is
 * imported between two attempts of the search, and the node then gets it without waiting. All nodes share it.
 */
import { createRequire, isBuiltin, Module } from "node:module";
import { cached } from "../../base/support/index.ts";
import { isRequire, type PropertyPatches, packageOf, shortPath } from "../../instrumentation/interception/index.ts";
import { factsOf } from "../../instrumentation/javascript/index.ts";
import {
  type AnyFunction,
  type Attempt,
  attempt,
  callerSite,
  hookOf,
  isCompiledImport,
  isUserFile,
  type OuterScope,
  outsideActivity,
  type Runtime,
  restart,
  userRealm,
} from "../runtime/index.ts";

type OnImport = (specifier: string, exports: unknown) => void;

/** Vitest and jiti compile `import()` to a call of a variable, which can be replaced. */
export function hookCompiledImports(
  { inspector }: Runtime,
  { importers, reachable }: OuterScope,
  onImport: OnImport,
): void {
  for (const fn of importers)
    for (const { name, value } of reachable.variables.get(fn)!.filter(isCompiledImport)) {
      const importer = cached(
        compiledImporters,
        value as AnyFunction,
        () => new CompiledImporter(value as AnyFunction),
      );
      compiledImporters.set(importer.hook, importer);
      importer.reset(onImport);
      if (value !== importer.hook) inspector!.onEntry(fn, (entry) => entry.replace(name, value, importer.hook));
    }
}

/** By the original function and by its hook, which stays in the variable after the search. */
const compiledImporters = new WeakMap<AnyFunction, CompiledImporter>();

class CompiledImporter {
  readonly hook: AnyFunction;
  readonly #results = new Map<string, Attempt<unknown>>();
  #onImport: OnImport | undefined;

  constructor(real: AnyFunction) {
    this.hook = hookOf(real, ({ activity, original }, given) => {
      const specifier = String(given);
      if (!isBuiltin(specifier)) activity.importSite ??= outsideActivity(callerSite);
      const result = this.#results.get(specifier);
      if (result)
        return result.ok ? userRealm().Promise.resolve(result.value) : userRealm().Promise.reject(result.error);
      throw restart(() =>
        Promise.resolve(original()).then(
          (value) => {
            this.#results.set(specifier, { ok: true, value });
            this.#onImport!(specifier, value);
          },
          (error) => this.#results.set(specifier, { ok: false, error }),
        ),
      );
    });
  }

  /** Each search must watch the modules that it imports. */
  reset(onImport: OnImport): void {
    if (onImport !== this.#onImport) this.#results.clear();
    this.#onImport = onImport;
  }
}

/** Node's own `import()` cannot be replaced, but needs no I/O for a module that is already loaded. */
export async function preloadNativeImports(
  { inspector }: Runtime,
  { importers }: OuterScope,
  resolve: (specifier: string, from: string) => Promise<string | undefined>,
  onImport: OnImport,
): Promise<void> {
  for (const fn of importers)
    for (const specifier of factsOf(fn).imports.filter((one) => one !== undefined)) {
      const file = inspector!.fileOf(fn);
      const url = isBuiltin(specifier) ? specifier : file && (await resolve(specifier, shortPath(file)));
      // If the import fails, the node gets the same error when it reaches that line.
      const exports = url && (await import(url).catch(() => undefined));
      if (exports && !isBuiltin(specifier)) onImport(specifier, exports);
    }
}

/** Restarts the search when a node first uses Node's `require` for a file of the user's, so that its state is watched. */
export function hookRequire(patches: PropertyPatches, onImport: OnImport): void {
  const known = new Set<string>();
  const hook = hookOf(Module.prototype.require, ({ activity, self, original }, specifier: string) => {
    const { filename } = self as Module;
    if (!activity.node || !filename || isBuiltin(specifier)) return original();
    const file = outsideActivity(() => attempt(() => createRequire(filename).resolve(specifier)));
    if (!file.ok || known.has(file.value) || !outsideActivity(() => isUserFile(file.value))) return original();
    known.add(file.value);
    throw restart(() => {
      const loaded = attempt(original);
      if (loaded.ok) onImport(specifier, loaded.value);
    });
  });
  patches.replace(Module.prototype, "require", hook);
}

/** Jest has its own `require`, which cannot be hooked, so the files that the code names are watched in advance. */
export function preloadRequiredFiles({ inspector }: Runtime, { reachable }: OuterScope, onImport: OnImport): void {
  for (const [fn, variables] of reachable.variables)
    for (const { name, value: require } of variables) {
      if (!isRequire(require)) continue;
      for (const specifier of factsOf(fn).variables?.get(name)?.calledWith ?? []) {
        if (!specifier.startsWith(".") || packageOf(inspector!.fileOf(fn) ?? "") !== undefined) continue;
        const loaded = attempt(() => require(specifier));
        if (loaded.ok) onImport(specifier, loaded.value);
      }
    }
}
