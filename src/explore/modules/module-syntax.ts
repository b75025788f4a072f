/**
 * Separates the imports and exports of an ES module from its code, so that the code can run as the body of a function.
 * Every edit keeps the length of the text, so positions in stacks and in coverage need no source map.
 */
import {
  type ExportDefaultDeclaration,
  type ExportNamedDeclaration,
  isInFunction,
  type Node,
  nameOf,
  parseFile,
  type Range,
  type Syntax,
  stringOf,
  targetsIn,
} from "../../instrumentation/javascript/index.ts";

/** The variable that stands in for `import` in `import()` and `import.meta`. It has the same length. */
export const importVariable = "$mport";
/** Holds a default export that has no name. */
export const defaultVariable = "$default";

/** An export of another module. The name `*` stands for its namespace. */
export interface Import {
  readonly specifier: string;
  readonly name: string;
}

/** Whether this is like `Function("path", "return import(path)")`, with which packages hide `import()` from compilers. */
const isImportingConstructor = (node: Node): node is Node & { type: "CallExpression" | "NewExpression" } =>
  (node.type === "CallExpression" || node.type === "NewExpression") &&
  node.callee.type === "Identifier" &&
  node.callee.name === "Function" &&
  stringOf(node.arguments.at(-1))?.includes("import") === true;

/** Returns `$mport.F`, which stands in for `Function` in such a call, and has the same length. */
export const importingConstructor = (create: FunctionConstructor, importer: object): object =>
  function construct(...parts: string[]): unknown {
    const text = `return ${create(...parts)}`;
    return create(importVariable, new ModuleSyntax(text, parseFile(text, "function.js")!).body)(importer);
  };

export class ModuleSyntax {
  /** The modules that it names, in order. If imports run in place, one that follows code begins a new stage with a `yield`. */
  readonly stages: string[][] = [[]];
  /** By local name. */
  readonly imports = new Map<string, Import>();
  /** Each export is a variable or a re-export. */
  readonly exports = new Map<string, string | Import>();
  /** The modules of `export * from`. */
  readonly stars: string[] = [];
  /** The modules that it imports for their effects, as in `import "polyfill"`. */
  readonly bareImports: string[] = [];
  /** The names to which a function assigns. Their importers must see later values. */
  readonly reassigned = new Set<string>();
  hasAwait = false;
  /** Whether the code contains `import()` or `import.meta`. */
  usesImporter = false;
  /** Whether the module has nothing but imports and re-exports. */
  isBarrel = true;
  readonly #text: string;
  readonly #edits: { start: number; end: number; text: string }[] = [];

  /** In a CommonJS module, only `import()` is rewritten. `importsInPlace` is for TypeScript that compiles to CommonJS. */
  constructor(text: string, { program, paths, references, assigned }: Syntax, importsInPlace = false) {
    this.#text = text;
    for (const statement of program.body) this.#readStatement(statement as Node & Range);
    for (const [name, local] of this.exports)
      if (typeof local === "string") this.exports.set(name, this.imports.get(local) ?? local);
    for (const one of references)
      if (assigned.has(one.node) && one.scope === program && isInFunction(one)) this.reassigned.add(one.name);
    for (const path of paths) {
      const { node } = path;
      if (node.type === "ImportExpression" || (node.type === "MetaProperty" && node.meta.name === "import")) {
        this.usesImporter = true;
        this.#replace(node.start!, node.start! + importVariable.length, importVariable);
      } else if (isImportingConstructor(node)) {
        this.usesImporter = true;
        this.#replace(node.callee.start!, node.callee.end!, `${importVariable}.F`);
      } else if (node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node.await))
        this.hasAwait ||= !isInFunction(path);
    }
    // Code that uses a name above its import is written for a runner that hoists imports, such as tsx.
    const isUsedEarly = (node: Node): boolean =>
      node.type === "ImportDeclaration" &&
      references.some(
        (one) =>
          one.node.start! < node.start! &&
          (one.scope ?? program) === program &&
          !isInFunction(one) &&
          node.specifiers.some(({ local }) => local.name === one.name),
      );
    this.#readStages(program.body, importsInPlace && !this.hasAwait && !program.body.some(isUsedEarly));
  }

  get body(): string {
    let [body, position] = ["", 0];
    for (const { start, end, text } of this.#edits.toSorted((one, other) => one.start - other.start)) {
      const blank = this.#text.slice(start, end).replace(/./g, " ");
      body += this.#text.slice(position, start) + text + blank.replace(new RegExp(`^ {0,${text.length}}`), "");
      position = end;
    }
    return body + this.#text.slice(position);
  }

  #replace(start: number, end: number, text: string): void {
    this.#edits.push({ start, end, text });
  }

  #readStages(statements: readonly Node[], importsInPlace: boolean): void {
    for (const [at, node] of statements.entries()) {
      const specifier = specifierOf(node);
      if (specifier === undefined) continue;
      if (importsInPlace && at > 0 && specifierOf(statements[at - 1]!) === undefined) {
        this.#edits.find(({ start }) => start === node.start)!.text = ";yield;";
        this.stages.push([]);
      }
      this.stages.at(-1)!.push(specifier);
    }
  }

  #readStatement(node: Node & Range): void {
    const specifier = specifierOf(node);
    if (node.type === "ExportNamedDeclaration") this.#readExports(node, specifier);
    else if (node.type === "ExportDefaultDeclaration") this.#readDefault(node);
    else if (node.type === "ExportAllDeclaration") {
      this.stars.push(specifier!);
      this.#replace(node.start, node.end, ";");
    } else if (node.type === "ImportDeclaration") {
      for (const one of node.specifiers) {
        const name =
          one.type === "ImportSpecifier"
            ? exportNameOf(one.imported)
            : one.type === "ImportDefaultSpecifier"
              ? "default"
              : "*";
        this.imports.set(one.local.name, { specifier: specifier!, name });
      }
      if (node.specifiers.length === 0) this.bareImports.push(specifier!);
      this.isBarrel &&= node.specifiers.length > 0;
      this.#replace(node.start, node.end, ";");
    } else this.isBarrel = false;
  }

  #readExports(
    { start, end, declaration, specifiers }: ExportNamedDeclaration & Range,
    specifier: string | undefined,
  ): void {
    for (const one of specifiers) {
      const name = one.type === "ExportSpecifier" ? exportNameOf(one.local) : "*";
      this.exports.set(exportNameOf(one.exported), specifier === undefined ? name : { specifier, name });
    }
    this.#replace(start, declaration?.start ?? end, ";");
    if (!declaration) return;
    this.isBarrel = false;
    const declared = declaration.type === "VariableDeclaration" ? declaration.declarations : [declaration];
    const targets = declared.flatMap((one) => ("id" in one ? targetsIn(one.id) : []));
    for (const name of targets.map(exportNameOf)) this.exports.set(name, name);
  }

  #readDefault({ start, declaration }: ExportDefaultDeclaration & Range): void {
    this.isBarrel = false;
    const isDeclaration = declaration.type === "FunctionDeclaration" || declaration.type === "ClassDeclaration";
    const id = isDeclaration ? declaration.id : undefined;
    this.exports.set("default", id?.name ?? defaultVariable);
    const from = declaration.start!;
    if (id) this.#replace(start, from, ";");
    else if (declaration.type === "ClassDeclaration")
      this.#replace(start, from + "class".length, `;class ${defaultVariable} `);
    else if (declaration.type === "FunctionDeclaration") {
      const keywords = `${declaration.async ? "async " : ""}function${declaration.generator ? "*" : ""}`;
      const parameters = declaration.params[0]?.start ?? declaration.body.start!;
      this.#replace(start, parameters, `;${keywords} ${defaultVariable}${declaration.params.length > 0 ? "(" : "()"}`);
    } else this.#replace(start, Number(declaration.extra?.parenStart ?? from), `;let ${defaultVariable}=`);
  }
}

const exportNameOf = (node: Node): string => stringOf(node) ?? nameOf(node)!;

const specifierOf = (node: Node): string | undefined =>
  "source" in node && node.source ? stringOf(node.source) : undefined;
