/**
 * A source file as a function that evaluates it. The function is compiled once, and called for each copy of the module.
 *
 * An ES module becomes a generator. Its first step declares the variables, and hands out two functions that access them
 * by number. Each further step runs one stage of the code. All that precedes the code is on the first line:
 *
 *     (function ($mport) { with ($mport.live) return function* () { let IMPORTS; $mport.bind(GET, SET); yield; CODE } })
 *
 * An import is a copy of its value. Only those that can change later are read through `with`, which is slow.
 *
 * Node's ES module loader is asynchronous and never frees a module, and `vm.SourceTextModule` needs a flag. Restoring a
 * snapshot of the variables would miss values that a module draws when it loads. Nor can a module wait until its first
 * use, since top-level code registers metadata and patches prototypes.
 */
import { pathToFileURL } from "node:url";
import { runInThisContext } from "node:vm";
import { cached } from "../../base/support/index.ts";
import { packageOf } from "../../instrumentation/interception/index.ts";
import { assignedGlobals, Syntax } from "../../instrumentation/javascript/index.ts";
import { attempt, urlOfCopy, userRealm } from "../runtime/index.ts";
import { defaultVariable, importVariable, ModuleSyntax } from "./module-syntax.ts";

export type Factory = (this: unknown, ...given: unknown[]) => unknown;

const commonParameters = `${importVariable}, require, __filename, __dirname, module`;
/** Precedes the module's own text. Coverage looks for it. */
const codeMarker = "/* module */";
/** `import()` needs the keyword, which cannot be escaped, and then a parenthesis or the start of a comment. */
const mayImport = /\bimport\s*[(/<-]/;
/** Node loads its implementation of these on first use, which is too slow for a step. */
const fetchClasses = ["Response", "Request", "Headers", "FormData", "WebSocket", "MessageEvent"];

export class CompiledFile {
  readonly text: string;
  /** Undefined for CommonJS. */
  readonly syntax: ModuleSyntax | undefined;
  /**
   * Whether it is an ES module by Node's rules. Other ES modules, such as TypeScript, behave as if they were compiled to
   * CommonJS: they have `require`, honour `__esModule`, and may import names that are only types.
   */
  readonly isNativeModule: boolean;
  /** The numbers of the variables that can be read from outside: all of the top level, if the file is parsed. */
  readonly variables = new Map<string, number>();
  /** The global variables that the code visibly assigns, if the file is parsed. */
  readonly globalNames: readonly string[];
  /** Whether the code contains `import()` or `import.meta`. */
  readonly usesImporter: boolean;
  readonly #file: string;
  /** Undefined for a CommonJS file of a package without `import()`. Those are many, and run as they are. */
  readonly #parsed: ModuleSyntax | undefined;
  readonly #classVariables = new Map<string, readonly (number | string)[]>();
  /** By realm, and by the text before the code. */
  readonly #factories = new WeakMap<object, Map<string, Factory>>();

  /** `text` is JavaScript. Throws a `SyntaxError`. */
  constructor(file: string, text: string, isNativeModule: boolean, importsInPlace = false) {
    this.#file = file;
    this.text = text.replace(/^(\uFEFF?)#!/, "$1//");
    this.isNativeModule = isNativeModule;
    const runsAsItIs =
      !isNativeModule &&
      packageOf(file) !== undefined &&
      !mayImport.test(text) &&
      attempt(() => this.commonJsFactory()).ok;
    const tree = runsAsItIs ? undefined : parseModule(this.text, isNativeModule);
    this.#parsed = tree && new ModuleSyntax(this.text, tree, importsInPlace);
    this.syntax = tree?.program.sourceType === "module" ? this.#parsed : undefined;
    this.usesImporter = this.#parsed?.usesImporter ?? false;
    this.globalNames = tree ? assignedGlobals(tree) : [];
    for (const name of [...(tree?.topLevelNames ?? []), ...(this.syntax?.exports.values() ?? [])])
      if (typeof name === "string") cached(this.variables, name, () => this.variables.size);
    if (fetchClasses.some((name) => text.includes(name))) void Response;
  }

  /**
   * The arguments for GET that may give the class of this name. In the user's files, any variable may hold it, since a
   * minifier can rename the variable and keep the name of the class.
   */
  variablesForClass(name: string): readonly (number | string)[] {
    return cached(this.#classVariables, name, () => {
      if (packageOf(this.#file) === undefined) return [...this.variables.values()];
      if (!this.#parsed) return /^[\w$]+$/.test(name) && this.text.includes(name) ? [name] : [];
      const index = this.variables.get(name === "default" ? defaultVariable : name);
      return index === undefined ? [] : [index];
    });
  }

  /** Its parameters are the `commonParameters` and `exports`. */
  commonJsFactory(): Factory {
    return this.#compile(`(function (${commonParameters}, exports) {`, () => {
      const body = this.#parsed?.body ?? this.text;
      return `${body}\n;${importVariable}.bind(${this.#getter()}); })`;
    });
  }

  /** `copied` are the imports that SET assigns. A module with top-level `await` is an async function, and has one step. */
  moduleFactory(copied: readonly string[]): Factory {
    const syntax = this.syntax!;
    const head = [
      `(function (${this.isNativeModule ? importVariable : commonParameters}) {`,
      copied.length < syntax.imports.size ? `with (${importVariable}.live)` : "",
      `return ${syntax.hasAwait ? "async function" : "function*"} () { "use strict";`,
      copied.length > 0 ? `let ${copied.join()};` : "",
      `${importVariable}.bind(${this.#getter()}, ${accessor(copied.map((name) => `${name} = value$$`))});`,
      syntax.hasAwait ? "" : "yield;",
    ];
    return this.#compile(head.join(" "), () => `${syntax.body}\n} })`);
  }

  #getter(): string {
    return this.#parsed ? accessor([...this.variables.keys()]) : "(name$$) => eval(name$$)";
  }

  #compile(head: string, rest: () => string): Factory {
    const realm = userRealm();
    return cached(
      cached(this.#factories, realm, () => new Map<string, Factory>()),
      head,
      () => {
        const code = `${head}${codeMarker}${rest()}`;
        // The query keeps a test runner from applying the source map of its own copy of the file.
        const url = urlOfCopy(pathToFileURL(this.#file).href);
        if (realm !== globalThis) return realm.eval(`${code}\n//# sourceURL=${url}`);
        return runInThisContext(code, { filename: packageOf(this.#file) === undefined ? url : this.#file });
      },
    );
  }
}

/** A file that Node's rules do not make an ES module is one only if it cannot be CommonJS. */
function parseModule(text: string, isNativeModule: boolean): Syntax {
  const script = isNativeModule ? undefined : attempt(() => new Syntax(text, { sourceType: "commonjs" }));
  return script?.ok ? script.value : new Syntax(text, { sourceType: "module" });
}

/** The text of a function that evaluates one of these expressions, by its number. */
const accessor = (expressions: readonly string[]): string =>
  `(index$$, value$$) => { switch (index$$) { ${expressions.map((one, at) => `case ${at}: return ${one};`).join("")} } }`;
