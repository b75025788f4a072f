/**
 * Compiles the TypeScript that `explore` loads, with the meaning that its `tsconfig.json` gives it (decision 0076). Most
 * files only lose their types. The others go through the project's own compiler, or else through `class-lowering.ts`.
 */
import type { Jiti, TransformOptions } from "jiti";
import { cached } from "../../base/support/index.ts";
import { type Node, parseFile } from "../../instrumentation/javascript/index.ts";
import type { BabelPlugin } from "./babel.ts";
import { lowerClasses, standardAdvice } from "./class-lowering.ts";
import { originalLines } from "./original-lines.ts";
import { outputOf, refreshOutput, rootsFor, runCompiler } from "./project-compiler.ts";
import { type ProjectConfig, ProjectConfigs } from "./project-config.ts";

export { keepModuleSyntax } from "./keep-module-syntax.ts";

/** Syntax that has no meaning without a compiler, apart from decorators. */
const isCompiledSyntax = (node: Node): boolean =>
  node.type === "JSXElement" ||
  node.type === "JSXFragment" ||
  node.type === "ClassAccessorProperty" ||
  (node.type === "VariableDeclaration" && node.kind.endsWith("using"));

/** Babel does not merge namespaces or inline declared constants, and takes a member of an imported enum for a number. */
const needsTypes = (node: Node): boolean =>
  (node.type === "TSModuleBlock" &&
    node.body.some((one) => /^(?:Variable|Function|Class|TSEnum)Declaration$/.test(Object(one).declaration?.type))) ||
  (node.type === "TSEnumDeclaration" && Boolean(node.declare)) ||
  (node.type === "TSEnumMember" && /^(?:MemberExpression|Identifier)$/.test(node.initializer?.type ?? ""));

const isDecorated = (node: Node): boolean => "decorators" in node && Boolean(node.decorators?.length);
const isDecoratedParameter = (node: Node): boolean => !node.type.startsWith("Class") && isDecorated(node);
/** Experimental decorators are not allowed in class expressions. */
const hasStandardDecorator = (node: Node): boolean =>
  node.type === "ClassExpression" && [node, ...node.body.body].some(isDecorated);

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
  /** The files of each project that have been asked for. */
  readonly #loaded = new Map<ProjectConfig | undefined, string[]>();
  readonly #keys = new Map<ProjectConfig, string>();

  /** `babel` must have jiti's own transform. */
  constructor(babel: Jiti) {
    this.#babel = babel;
  }

  /** Differs between searches in which the same text may compile differently. The first call discards outdated output. */
  keyOf(config: ProjectConfig | undefined): string {
    return config ? cached(this.#keys, config, () => JSON.stringify([config, refreshOutput(config)])) : "";
  }

  /** Like jiti's `transform`. `runSlowly` gets the call of `tsc`, and may throw in order to make it later. */
  transform(options: TransformOptions, runSlowly: (work: () => void) => void = (work) => work()): string {
    const { source, filename = "" } = options;
    const run = (plugins: readonly BabelPlugin[], changes?: Partial<TransformOptions>) => {
      const babel = { ...options.babel, ...changes?.babel, plugins: [...plugins, ...(options.babel?.plugins ?? [])] };
      return this.#babel.transform({ ...options, ...changes, babel });
    };
    // Babel reports a syntax error, whereas `tsc` would guess at the meaning.
    const nodes = options.ts ? parseFile(source, filename)?.paths.map(({ node }) => node) : undefined;
    if (!nodes) return run([]);
    const config = this.configs.of(filename);
    const loaded = cached(this.#loaded, config, () => []);
    loaded.push(filename);
    const definesFields = config?.definesFields ?? true;
    const hasDecorators = nodes.some(({ type }) => type === "Decorator");
    const changesClasses = hasDecorators || (!definesFields && nodes.some(({ type }) => type === "ClassProperty"));
    // Standard decorators do not exist for parameters, so `tsc` would drop these.
    const lacksOption = !config?.options.experimentalDecorators && nodes.some(isDecoratedParameter);

    if (
      config?.compiler &&
      !lacksOption &&
      (changesClasses || nodes.some(isCompiledSyntax) || nodes.some(needsTypes))
    ) {
      this.keyOf(config);
      if (!outputOf(config, filename, source)) runSlowly(() => runCompiler(config, rootsFor(config, filename, loaded)));
      const { code, map } = outputOf(config, filename, source)!;
      return run([originalLines(source, map)], { source: code, ts: false, babel: { inputSourceMap: false } });
    }
    const given = config?.options ?? { experimentalDecorators: true, emitDecoratorMetadata: true };
    if (!given.experimentalDecorators && nodes.some(hasStandardDecorator)) throw new Error(standardAdvice);
    // Lockstep compiles only experimental decorators. If the option is missing, they get metadata as without a configuration.
    const emitsMetadata = Boolean(given.emitDecoratorMetadata ?? !given.experimentalDecorators);
    const hasStrictNulls = Boolean(given.strictNullChecks ?? given.strict);
    return run([
      ...(given.verbatimModuleSyntax ? [keepImports] : []),
      ...(changesClasses
        ? [lowerClasses({ definesFields, emitsMetadata, hasStrictNulls, mayBeStandard: !given.experimentalDecorators })]
        : []),
    ]);
  }
}
