/** The parts of Babel's plugin interface that are used here. Babel itself comes with jiti, which has no types for it. */
import type * as types from "@babel/types";

export interface BabelPath<Node = types.Node> {
  readonly node: Node;
  readonly scope: { hasGlobal(name: string): boolean };
  traverse(visitor: Readonly<Record<string, (path: never) => void>>): void;
  replaceWith(node: object): void;
}

export interface BabelApi {
  readonly types: typeof types;
}

/** `pre` runs before the visitors of jiti's own plugins. */
export type BabelPlugin = (api: BabelApi) => {
  pre(file: { readonly path: BabelPath<types.Program>; code: string }): void;
  readonly visitor?: object;
};
