/**
 * A source file as a function that evaluates it. The function is compiled once, and called for each copy of the module.
 *
 * An ES module becomes a generator. Its first step declares the variables, and hands out two functions that access them
 * by number. Its second step runs the code. All that precedes the code is on the first line:
 *
 *     (function ($mport) { with ($mport.live) return function* () { let IMPORTS; $mport.bind(GET, SET); yield; CODE } })
 *
 * An import is a copy of its value. Only those that can change later are read through `with`, which is slow.
 */
import { pathToFileURL } from "node:url";
import { runInThisContext } from "node:vm";
import { cached } from "../../../base/source/index.ts";
import { packageOf } from "../../interception/index.ts";
import { attempt, userRealm } from "../runtime/index.ts";
import { importVariable, ModuleSyntax } from "./module-syntax.ts";

export type Factory = (this: unknown, ...given: unknown[]) => unknown;

const commonParameters = `${importVariable}, require, __filename, __dirname`;
/** Precedes the module's own text. Coverage looks for it. */
const codeMarker = "/* module */";
const classDeclaration = /\b(?:class|function)\s+([A-Z][\w$]*)|\b([A-Z][\w$]*)\s*=\s*class\b/g;

export class CompiledFile {
  readonly text: string;
  /** Undefined for CommonJS. */
  readonly syntax: ModuleSyntax | undefined;
  /**
   * Whether it is an ES module by Node's rules. Other ES modules, such as TypeScript, behave as if they were compiled to
   * CommonJS: they have `require`, honour `__esModule`, and may import names that are only types.
   */
  readonly isNativeModule: boolean;
  /** The numbers of the variables that can be read from outside: exports, and names that look like classes. */
  readonly variables = new Map<string, number>();
  /** If the code mentions the global object: the names of the properties that it assigns, on any object. */
  readonly globalNames: readonly string[] | undefined;
  /** Whether the code may contain `import()` or `import.meta`. */
  readonly usesImporter: boolean;
  readonly #file: string;
  /** By realm, and by the text before the code. */
  readonly #factories = new WeakMap<object, Map<string, Factory>>();

  /** `text` is JavaScript. Throws a `SyntaxError`. */
  constructor(file: string, text: string, isNativeModule: boolean) {
    this.#file = file;
    this.text = text.replace(/^(\uFEFF?)#!/, "$1//");
    this.isNativeModule = isNativeModule;
    if (/\bglobalThis\b|\bglobal\s*[.[;,)]/.test(text))
      this.globalNames = [...new Set(text.match(/(?<=(?<!\bthis)\.)[\w$]+(?=\s*(?:\?\?|\|\|)?=[^=])/g))];
    this.usesImporter = /\bimport\s*[(.]/.test(text);
    const add = (name: string) => cached(this.variables, name, () => this.variables.size);
    for (const [, declared, assigned] of text.matchAll(classDeclaration)) add(declared ?? assigned!);
    const isCommonJs = !isNativeModule && attempt(() => this.commonJsFactory()).ok;
    this.syntax = isCommonJs ? undefined : new ModuleSyntax(this.text, "module");
    for (const local of this.syntax?.exports.values() ?? []) if (typeof local === "string") add(local);
    // Node loads its implementation of `fetch` on first use, which must not happen in a step.
    if (/\b(?:Response|Request|Headers|FormData|WebSocket|MessageEvent)\b/.test(text)) void Response;
  }

  /** Its parameters are the `commonParameters`, `module` and `exports`. */
  commonJsFactory(): Factory {
    return this.#compile(`(function (${commonParameters}, module, exports) {`, () => {
      const body = this.usesImporter ? new ModuleSyntax(this.text, "commonjs").body : this.text;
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
    return accessor([...this.variables.keys()]);
  }

  #compile(head: string, rest: () => string): Factory {
    const realm = userRealm();
    return cached(
      cached(this.#factories, realm, () => new Map<string, Factory>()),
      head,
      () => {
        const code = `${head}${codeMarker}${rest()}`;
        // The query keeps a test runner from applying the source map of its own copy of the file.
        const url = `${pathToFileURL(this.#file).href}?node`;
        if (realm !== globalThis) return realm.eval(`${code}\n//# sourceURL=${url}`);
        return runInThisContext(code, { filename: packageOf(this.#file) === undefined ? url : this.#file });
      },
    );
  }
}

/** The text of a function that evaluates one of these expressions, by its number. */
const accessor = (expressions: readonly string[]): string =>
  `(index$$, value$$) => { switch (index$$) { ${expressions.map((one, at) => `case ${at}: return ${one};`).join("")} } }`;
