/** The object that CommonJS code knows as `module`, and finds in `require.cache`. */
import path from "node:path";
import { cached } from "../../../base/source/index.ts";
import { heldValues, userRealm } from "../runtime/index.ts";

export interface CommonJsModule {
  exports: unknown;
  loaded?: boolean;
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

/** `parent` is a placeholder, which tells the code that it is not the main module. */
export function createModule(file: string, require: object | undefined): CommonJsModule {
  const folder = path.dirname(file);
  const location = {
    id: file,
    filename: file,
    path: folder,
    paths: [...searchPathsOf(folder)],
    parent: { children: [] },
  };
  const module = { ...location, exports: new (userRealm().Object)(), require, loaded: false, children: [] };
  // A traversal of the node's state reaches the children through `require`.
  heldValues.set(module.children, () => []);
  return module;
}
