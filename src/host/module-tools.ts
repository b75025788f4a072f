/** Lends jiti's resolver and TypeScript compiler to the loader that gives each node of `explore` its own modules. */
import { pathToFileURL } from "node:url";
import type { MemberExpression, Program } from "@babel/types";
import { createJiti } from "jiti";
import { cached } from "../base/source/index.ts";
import type { ModuleTools } from "../conformance/explore/index.ts";
import { ownLibrary } from "./own-modules.ts";
import { type BabelPath, type BabelPlugin, TypeScriptCompiler } from "./typescript/index.ts";

/** Whether a file exports its values only with `export =` or through `module.exports`, as configuration files often do. */
function exportsAsCommonJs(program: BabelPath<Program>): boolean {
  let assigns = program.node.body.some(({ type }) => type === "TSExportAssignment");
  program.traverse({
    MemberExpression({ node: { object, property } }: BabelPath<MemberExpression>) {
      const name = object.type === "Identifier" ? object.name : "";
      const isExports = name === "exports" || (name === "module" && Object(property).name === "exports");
      assigns ||= isExports && program.scope.hasGlobal(name);
    },
  });
  return (
    assigns && !program.node.body.some((one) => one.type.startsWith("Export") && Object(one).exportKind !== "type")
  );
}

/**
 * jiti always compiles to CommonJS. This plugin hides the module syntax from it: names are printed as they are. A file
 * with CommonJS exports does become CommonJS.
 */
const keepModuleSyntax: BabelPlugin = () => ({
  pre({ path }) {
    path.node.extra = { ...path.node.extra, isCommonJs: exportsAsCommonJs(path) };
    path.traverse({
      Import: (found: BabelPath) => void found.replaceWith({ type: "Identifier", name: "import" }),
      MetaProperty(found: BabelPath<{ readonly meta: { readonly name: string } }>) {
        if (found.node.meta.name === "import") found.replaceWith({ type: "Identifier", name: "import.meta" });
      },
    });
  },
  visitor: {
    Program({ node }: BabelPath<Program>) {
      if (!node.extra?.isCommonJs) node.sourceType = "script";
    },
  },
});

/** The `paths` of the importing file's `tsconfig.json` apply, and then those of the one above `baseFile`. */
export async function moduleTools(baseFile: string): Promise<ModuleTools> {
  const loader = createJiti(baseFile, { fsCache: false, sourceMaps: true });
  const compiler = new TypeScriptCompiler(loader);
  const withPaths = new Map<string | true, typeof loader>();
  return {
    library: await ownLibrary(),
    resolve(specifier, from) {
      const options = { parentURL: pathToFileURL(from), try: true } as const;
      const resolveWith = (config: string | true) =>
        cached(withPaths, config, () =>
          createJiti(baseFile, { fsCache: false, tsconfigPaths: config, jsx: true }),
        ).esmResolve(specifier, options);
      return (
        loader.esmResolve(specifier, options) ??
        resolveWith(compiler.configs.of(from)?.file ?? true) ??
        resolveWith(true)
      );
    },
    settingsOf(file) {
      const config = compiler.configs.of(file);
      return {
        key: JSON.stringify(config ?? null),
        requiresImports: Boolean(config?.isCommonJs && (config.options.emitDecoratorMetadata || config.lacksInterop)),
        lacksInterop: config?.lacksInterop ?? false,
      };
    },
    compile(source, filename, runSlowly) {
      const babel = {
        plugins: [keepModuleSyntax],
        sourceMaps: "inline",
        sourceFileName: filename,
        highlightCode: false,
      };
      const code = compiler.transform({ source, filename, ts: true, babel }, runSlowly);
      const error = /^exports\.__JITI_ERROR__ = (.*)/.exec(code)?.[1];
      if (error === undefined) return code;
      const { message, line } = JSON.parse(error);
      throw new SyntaxError(`${String(message).split("\n")[0]!.trim()}${line ? ` (line ${line})` : ""}`);
    },
  };
}
