/**
 * Separates the imports and exports of an ES module from its code, so that the code can run as the body of a function.
 * Every edit keeps the length of the text, so positions in stacks and in coverage need no source map.
 */
import {
  type AnyNode,
  type ExportDefaultDeclaration,
  type ExportNamedDeclaration,
  type Identifier,
  type Literal,
  type Node,
  parse,
} from "acorn";
import { ancestor } from "acorn-walk";
import { namesIn } from "../sharing/declarations.ts";

/** The variable that stands in for `import` in `import()` and `import.meta`. It has the same length. */
export const importVariable = "$mport";
const defaultVariable = "$default";

/** An export of another module. The name `*` stands for its namespace. */
export interface Import {
  readonly specifier: string;
  readonly name: string;
}

export class ModuleSyntax {
  /** The modules that it names, in order. */
  readonly specifiers = new Set<string>();
  /** By local name. */
  readonly imports = new Map<string, Import>();
  /** Each export is a variable or a re-export. */
  readonly exports = new Map<string, string | Import>();
  /** The modules of `export * from`. */
  readonly stars: string[] = [];
  /** The names to which a function assigns. Their importers must see later values. */
  readonly reassigned = new Set<string>();
  hasAwait = false;
  /** Whether the module has nothing but imports and re-exports. */
  isBarrel = true;
  readonly #text: string;
  readonly #edits: { start: number; end: number; text: string }[] = [];

  /** Throws a `SyntaxError`. In a CommonJS module, only `import()` is rewritten. */
  constructor(text: string, sourceType: "module" | "commonjs") {
    this.#text = text;
    const program = parse(text, { ecmaVersion: "latest", sourceType });
    for (const statement of program.body) this.#readStatement(statement);
    for (const [name, local] of this.exports)
      if (typeof local === "string") this.exports.set(name, this.imports.get(local) ?? local);
    const isInFunction = (parents: readonly Node[]) =>
      parents.some(({ type }) => /Function|^PropertyDefinition/.test(type));
    const noteAssignment = (target: AnyNode, parents: readonly Node[]) => {
      if (target.type !== "MemberExpression" && isInFunction(parents))
        for (const name of namesIn(target)) this.reassigned.add(name);
    };
    const renameImport = ({ start }: Node) => this.#replace(start, start + importVariable.length, importVariable);
    ancestor(program, {
      ImportExpression: renameImport,
      MetaProperty: (node) => node.meta.name === "import" && renameImport(node),
      AssignmentExpression: ({ left }, _, parents) => noteAssignment(left, parents),
      UpdateExpression: ({ argument }, _, parents) => noteAssignment(argument, parents),
      ForInStatement: ({ left }, _, parents) => noteAssignment(left, parents),
      ForOfStatement: (node, _, parents) => {
        noteAssignment(node.left, parents);
        this.hasAwait ||= node.await && !isInFunction(parents);
      },
      AwaitExpression: (_node, _, parents) => {
        this.hasAwait ||= !isInFunction(parents);
      },
    });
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

  #readStatement(node: AnyNode): void {
    const specifier = "source" in node && node.source ? nameOf(node.source as Literal) : undefined;
    if (specifier !== undefined) this.specifiers.add(specifier);
    if (node.type === "ExportNamedDeclaration") this.#readExports(node, specifier);
    else if (node.type === "ExportDefaultDeclaration") this.#readDefault(node);
    else if (node.type === "ExportAllDeclaration") {
      if (node.exported) this.exports.set(nameOf(node.exported), { specifier: specifier!, name: "*" });
      else this.stars.push(specifier!);
      this.#replace(node.start, node.end, ";");
    } else if (node.type === "ImportDeclaration") {
      for (const one of node.specifiers) {
        const name =
          one.type === "ImportSpecifier"
            ? nameOf(one.imported)
            : one.type === "ImportDefaultSpecifier"
              ? "default"
              : "*";
        this.imports.set(one.local.name, { specifier: specifier!, name });
      }
      this.isBarrel &&= node.specifiers.length > 0;
      this.#replace(node.start, node.end, ";");
    } else this.isBarrel = false;
  }

  #readExports({ start, end, declaration, specifiers }: ExportNamedDeclaration, specifier: string | undefined): void {
    for (const { local, exported } of specifiers)
      this.exports.set(nameOf(exported), specifier === undefined ? nameOf(local) : { specifier, name: nameOf(local) });
    this.#replace(start, declaration?.start ?? end, ";");
    if (!declaration) return;
    this.isBarrel = false;
    const declared = declaration.type === "VariableDeclaration" ? declaration.declarations : [declaration];
    for (const name of declared.flatMap(({ id }) => namesIn(id))) this.exports.set(name, name);
  }

  #readDefault({ start, end, declaration }: ExportDefaultDeclaration): void {
    this.isBarrel = false;
    const isDeclaration = declaration.type === "FunctionDeclaration" || declaration.type === "ClassDeclaration";
    const id = isDeclaration ? declaration.id : undefined;
    this.exports.set("default", id?.name ?? defaultVariable);
    if (id) this.#replace(start, declaration.start, ";");
    else if (isDeclaration) {
      const [keywords] = /^class|^[^(]*/.exec(this.#text.slice(declaration.start, end))!;
      this.#replace(start, declaration.start + keywords.length, `;${keywords} ${defaultVariable} `);
    } else this.#replace(start, this.#text.indexOf("default", start) + "default".length, `;let ${defaultVariable}=`);
  }
}

const nameOf = (node: Identifier | Literal): string => (node.type === "Identifier" ? node.name : String(node.value));
