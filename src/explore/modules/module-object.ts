/** The object that CommonJS code knows as `module`, and the handlers of `require.extensions`, which fill it. */
import path from "node:path";
import { cached } from "../../base/support/index.ts";
import { heldValues, userRealm } from "../runtime/index.ts";
import type { ModuleRecord } from "./module-record.ts";

export interface CommonJsModule {
  exports: unknown;
  loaded?: boolean;
  readonly require?: object | undefined;
  /** The modules that it has required. Tools that reload a module follow them. */
  readonly children?: CommonJsModule[];
}

const searchPaths = new Map<string, readonly string[]>();

/** The `node_modules` folders in which Node looks for the packages of the files in `folder`. */
const searchPathsOf = (folder: string): readonly string[] =>
  cached(searchPaths, folder, () => [
    ...(path.basename(folder) === "node_modules" ? [] : [path.join(folder, "node_modules")]),
    ...(path.dirname(folder) === folder ? [] : searchPathsOf(path.dirname(folder))),
  ]);

const nothing = (): readonly unknown[] => [];

/** `parent` is the module that has required this one first, or `null` for the main module. */
export function createModule(
  { file, folder }: ModuleRecord,
  require: object | undefined,
  parent: CommonJsModule | null,
): CommonJsModule {
  const module = {
    id: parent ? file : ".",
    filename: file,
    path: folder,
    paths: searchPathsOf(folder).slice(),
    parent,
    exports: new (userRealm().Object)(),
    require,
    loaded: false,
    children: [],
  };
  // A traversal of the node's state reaches the children through `require`.
  heldValues.set(module.children, nothing);
  return module;
}

export type ExtensionHandlers = Record<string, (module: CommonJsModule, file: string) => void>;

/** Lockstep loads these files itself, so the hooks of compilers such as `@babel/register` have no effect. */
const ownExtensions = /\.(?:[cm]?[jt]sx?|json|node)$/;

function defaultHandler(): never {
  throw new Error("Node's own handlers in `require.extensions` cannot be called in `explore`");
}

/** Returns `require.extensions`. Packages that load a whole folder select its files by these keys. */
export const createExtensions = (): ExtensionHandlers => ({
  ".js": defaultHandler,
  ".json": defaultHandler,
  ".node": defaultHandler,
});

/** The handler that the code has registered for a file, such as one that exports the text of `.sql` files. */
export function handlerFor(file: string, handlers: ExtensionHandlers): ExtensionHandlers[string] | undefined {
  const handler = ownExtensions.test(file) ? undefined : handlers[path.extname(file)];
  return handler === defaultHandler ? undefined : handler;
}

/** Loads a module with a handler, which either assigns `module.exports` or passes JavaScript to `module._compile`. */
export function runHandler(
  handler: ExtensionHandlers[string],
  module: CommonJsModule,
  record: ModuleRecord,
): undefined {
  const compile = (code: string): unknown =>
    userRealm()
      .Function("exports", "require", "module", "__filename", "__dirname", code)
      .call(module.exports, module.exports, module.require, module, record.file, record.folder);
  heldValues.set(compile, nothing);
  handler(Object.assign(module, { _compile: compile }), record.file);
  module.loaded = true;
}

/** The key under which a `require` has the properties that are the same for all modules of its registry. */
export const commonKey = Symbol("common");

/** Each `require` gets the same getters, because V8 is slow to create functions whose getters differ. */
export const commonProperties = ["cache", "extensions"].map((key) => {
  function get(this: { readonly [commonKey]: Record<string, () => object> }): object {
    return this[commonKey][key]!();
  }
  return [key, { get, set() {}, enumerable: true }] as const;
});
