/** Loads a bundle as a script with a code cache, which Node 20 does not offer for modules. */
import { CodeCache } from "../../files/code-cache.ts";

export interface CachedScript<Exports> {
  readonly exports: Exports;
  /** Adds the functions that have run to the cache. Runs with the same `description` are assumed to call the same ones. */
  updateCache(description: string): void;
}

/** Built-in modules that the bundle imports but a small check does not use. */
const rarelyUsed = ["node:child_process", "node:worker_threads"];

function requireBuiltin(name: string): object | undefined {
  if (!rarelyUsed.includes(name)) return process.getBuiltinModule(name);
  return new Proxy({}, { get: (_, key) => Reflect.get(process.getBuiltinModule(name) ?? {}, key) });
}

/**
 * Runs `file`, which must be ASCII and evaluate to a function of `module`, `require` and its own URL. It may require only built-in
 * modules.
 */
export function loadCachedScript<Exports>(file: string, cacheFolders: readonly string[]): CachedScript<Exports> {
  const { Script } = process.getBuiltinModule("node:vm");
  const source = process.getBuiltinModule("node:fs").readFileSync(file);
  const cache = new CodeCache(file, source, cacheFolders);
  const script = new Script(source.toString("latin1"), { filename: file, cachedData: cache.data });
  if (script.cachedDataRejected) cache.reject();
  const module = { exports: {} as Exports };
  script.runInThisContext()(module, requireBuiltin, process.getBuiltinModule("node:url").pathToFileURL(file).href);
  return {
    exports: module.exports,
    updateCache: (description) => cache.update(description, () => script.createCachedData()),
  };
}
