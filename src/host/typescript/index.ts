/**
 * Compiles users' TypeScript, with the meaning that its `tsconfig.json` gives it. Most files only lose their types. The
 * others go through the project's own compiler.
 */
import { channel } from "node:diagnostics_channel";
import type { Jiti, TransformOptions } from "jiti";
import { cached } from "../../base/support/index.ts";
import { remember, type TextCache } from "../../files/text-cache.ts";
import { parseFile } from "../../instrumentation/javascript/index.ts";
import type { BabelPlugin } from "./babel.ts";
import { needsCompiler } from "./compiled-syntax.ts";
import { originalLines } from "./original-lines.ts";
import { compiledFiles, outputOf, refreshOutput, rootsFor, runCompiler } from "./project-compiler.ts";
import { type ProjectConfig, ProjectConfigs } from "./project-config.ts";

export { keepModuleSyntax } from "./keep-module-syntax.ts";

/** Publishes the path of each file, apart from a module's own, on which the module's compiled code depends. */
export const compilerInputs = channel("lockstep:compiler-input");

/** How jiti's output begins if Babel has failed. */
export const errorPrefix = "exports.__JITI_ERROR__ = ";

/** With `verbatimModuleSyntax`, a module is evaluated even if none of its names is used. */
const keepImports: BabelPlugin = ({ types }) => ({
  pre({ path }) {
    path.node.body = path.node.body.flatMap((node) =>
      node.type === "ImportDeclaration" && node.importKind !== "type"
        ? [types.importDeclaration([], types.stringLiteral(node.source.value)), node]
        : node,
    );
  },
});

export class TypeScriptCompiler {
  readonly configs = new ProjectConfigs();
  readonly #babel: Jiti;
  readonly #cache: TextCache | undefined;
  /** The files of each project that have been asked for. */
  readonly #loaded = new Map<ProjectConfig | undefined, string[]>();
  readonly #keys = new Map<ProjectConfig, string>();

  /** `babel` must have jiti's own transform. */
  constructor(babel: Jiti, cache?: TextCache) {
    this.#babel = babel;
    this.#cache = cache;
  }

  /** Differs between searches in which the same text may compile differently. The first call discards outdated output. */
  keyOf(config: ProjectConfig | undefined): string {
    return config ? cached(this.#keys, config, () => JSON.stringify([config, refreshOutput(config)])) : "";
  }

  /** Like jiti's `transform`. `runSlowly` gets the call of `tsc`, and may throw in order to make it later. */
  transform(options: TransformOptions, runSlowly: (work: () => void) => void = (work) => work()): string {
    const { source, filename = "" } = options;
    if (!options.ts) return this.#runBabel(options);
    const config = this.configs.of(filename);
    const loaded = cached(this.#loaded, config, () => []);
    loaded.push(filename);
    for (const file of config?.files ?? []) compilerInputs.publish(file);
    // Babel reports a syntax error, whereas `tsc` would guess at the meaning.
    const isCompiled = remember(this.#cache, ["needs the compiler", filename, source, config], () =>
      needsCompiler(filename, parseFile(source, filename)?.paths.map(({ node }) => node) ?? [], config),
    );
    if (!config?.compiler || !isCompiled)
      return this.#runBabel(options, config?.options.verbatimModuleSyntax ? keepImports : undefined, "keeps imports");
    this.keyOf(config);
    if (!outputOf(config, filename, source)) runSlowly(() => runCompiler(config, rootsFor(config, filename, loaded)));
    for (const file of [config.compiler.manifest, ...compiledFiles(config)]) compilerInputs.publish(file);
    const { code, map } = outputOf(config, filename, source)!;
    const compiled = { ...options, source: code, ts: false, babel: { ...options.babel, inputSourceMap: false } };
    return this.#runBabel(compiled, originalLines(source, map), [source, map.mappings]);
  }

  /** `pluginKey` must determine what `plugin` does. No key describes a plugin of the caller, so its output is not kept. */
  #runBabel(options: TransformOptions, plugin?: BabelPlugin, pluginKey?: unknown): string {
    const given = options.babel?.plugins ?? [];
    const babel = { ...options.babel, plugins: plugin ? [plugin, ...given] : given };
    return remember(
      given.length === 0 ? this.#cache : undefined,
      ["Babel", options, plugin && pluginKey],
      () => this.#babel.transform({ ...options, babel }),
      // An error may depend on the run, as a stack overflow does.
      (code) => !code.startsWith(errorPrefix),
    );
  }
}
