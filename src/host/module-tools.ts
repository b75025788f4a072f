/** Lends jiti's resolver and TypeScript compiler to the loader that gives each node of `explore` its own modules. */
import { pathToFileURL } from "node:url";
import { createJiti } from "jiti";
import type { ModuleTools } from "../conformance/explore/index.ts";
import { ownLibrary } from "./own-modules.ts";

interface BabelPath {
  readonly node: { sourceType?: string; readonly meta?: { readonly name: string } };
  traverse(visitor: Readonly<Record<string, (path: BabelPath) => void>>): void;
  replaceWith(node: object): void;
}

/** jiti always compiles to CommonJS. This plugin hides the module syntax from it: names are printed as they are. */
const keepModuleSyntax = {
  pre({ path }: { readonly path: BabelPath }) {
    path.traverse({
      Import: (found) => void found.replaceWith({ type: "Identifier", name: "import" }),
      MetaProperty(found) {
        if (found.node.meta?.name === "import") found.replaceWith({ type: "Identifier", name: "import.meta" });
      },
    });
  },
  visitor: {
    Program({ node }: BabelPath) {
      node.sourceType = "script";
    },
  },
};

/** The `paths` of the `tsconfig.json` above `baseFile` apply. */
export async function moduleTools(baseFile: string): Promise<ModuleTools> {
  const loader = createJiti(baseFile, { fsCache: false, sourceMaps: true });
  let withPaths: typeof loader | undefined;
  return {
    library: await ownLibrary(),
    resolve(specifier, from) {
      const options = { parentURL: pathToFileURL(from), try: true } as const;
      const found = loader.esmResolve(specifier, options);
      if (found !== undefined) return found;
      withPaths ??= createJiti(baseFile, { fsCache: false, tsconfigPaths: true });
      return withPaths.esmResolve(specifier, options);
    },
    stripTypes(source, filename) {
      const babel = {
        plugins: [keepModuleSyntax],
        sourceMaps: "inline",
        sourceFileName: filename,
        highlightCode: false,
      };
      const code = loader.transform({ source, filename, ts: true, babel });
      const error = /^exports\.__JITI_ERROR__ = (.*)/.exec(code)?.[1];
      if (error === undefined) return code;
      const { message, line } = JSON.parse(error);
      throw new SyntaxError(`${String(message).split("\n")[0]!.trim()} (line ${line})`);
    },
  };
}
