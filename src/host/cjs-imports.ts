/**
 * Gives the files that jiti compiles all exports of a CommonJS module, as `tsc` does. jiti gives the first importer
 * Node's namespace, which has only the names that Node detects in the text. It gives later ones `module.exports`, which
 * has no `default`.
 */
import { types } from "node:util";
import type { Jiti, ModuleCache } from "jiti";
import { pathOfScript } from "../instrumentation/interception/index.ts";

type ImportsDefault = (file: string, specifier: string) => boolean;

/** Returns the `cache` for `evalModule`. jiti adds each compiled module to it before it reads the module's `import`. */
export function cacheWithCommonJsImports(importsDefault: ImportsDefault): ModuleCache {
  const cache: ModuleCache = {};
  return new Proxy(cache, {
    set(target, file: string, module: ModuleCache[string]) {
      completeImports(module.require as unknown as Jiti, (specifier) => importsDefault(file, specifier));
      return Reflect.set(target, file, module);
    },
  });
}

function completeImports(loader: Jiti, importsDefault: (specifier: string) => boolean): void {
  const original = loader.import;
  const load = async (specifier: string, options?: Parameters<Jiti["import"]>[1]): Promise<unknown> => {
    const loaded: unknown = await original(specifier, options);
    if (!types.isModuleNamespaceObject(loaded)) {
      const isComplete = "default" in Object(loaded) || "__esModule" in Object(loaded) || !importsDefault(specifier);
      return isComplete ? loaded : namespaceOf(loaded, { default: loaded });
    }
    const namespace: Readonly<Record<string, unknown>> = Object(loaded);
    const url = "default" in namespace ? loader.esmResolve(specifier, { try: true }) : undefined;
    const module = url?.startsWith("file:") ? loader.cache[pathOfScript(url)] : undefined;
    if (!module || module.exports !== namespace.default) return loaded;
    const isComplete = Object.keys(Object(module.exports)).every((name) => name in namespace);
    return isComplete ? loaded : namespaceOf(module.exports, namespace);
  };
  loader.import = load as Jiti["import"];
}

/** The properties of `exports`, whose getters are not called, and then those of `known`. */
function namespaceOf(exports: unknown, known: object): object {
  const descriptors = Object.getOwnPropertyDescriptors<object>(Object(exports));
  // Awaiting the import must not call a `then` of the module.
  return Object.create(Object(exports), { ...descriptors, ...Object.getOwnPropertyDescriptors(known), then: {} });
}
