/** Lends jiti's resolver and TypeScript compiler to the loader that gives each node of `explore` its own modules. */
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { createJiti } from "jiti";
import { cached } from "../base/support/index.ts";
import type { ModuleTools } from "../explore/index.ts";
import { ownLibrary } from "./own-modules.ts";
import { errorPrefix, keepModuleSyntax, TypeScriptCompiler } from "./typescript/index.ts";

/** Resolves an import under Yarn Plug'n'Play, where jiti would find only what a package exports to `require`. */
function resolveWithYarn(specifier: string, from: string): string | undefined {
  if (!process.versions.pnp) return undefined;
  try {
    return createRequire(from)("pnpapi").resolveRequest(specifier, from, { conditions: new Set(["node", "import"]) });
  } catch {
    return undefined;
  }
}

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
        resolveWithYarn(specifier, from) ??
        loader.esmResolve(specifier, options) ??
        resolveWith(compiler.configs.of(from)?.file ?? true) ??
        resolveWith(true)
      );
    },
    settingsOf(file) {
      const config = compiler.configs.of(file);
      return {
        key: compiler.keyOf(config),
        isCommonJs: file.endsWith(".cts") || (Boolean(config?.isCommonJs) && !file.endsWith(".mts")),
        requiresImports: Boolean(config?.isCommonJs && (config.options.emitDecoratorMetadata || config.lacksInterop)),
        lacksInterop: Boolean(config?.lacksInterop) && !file.endsWith(".mts"),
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
      if (!code.startsWith(errorPrefix)) return code;
      const { message, line } = JSON.parse(code.slice(errorPrefix.length));
      throw new SyntaxError(`${String(message).split("\n")[0]!.trim()}${line ? ` (line ${line})` : ""}`);
    },
  };
}
