/**
 * Bundles the declarations of `src/index.ts` into one text: its exports, and every declaration that they refer to. It
 * works on syntax alone, so exports need explicit types.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";

interface Declarations {
  /** An overloaded function has several statements. */
  readonly own: ReadonlyMap<string, readonly ts.Statement[]>;
  /** The names that are imported or re-exported from other files. */
  readonly others: ReadonlyMap<string, { readonly file: string; readonly name: string }>;
  /** The files that are re-exported with `export *`. */
  readonly whole: readonly string[];
  readonly source: ts.SourceFile;
}

function rollUp(entry: string): string {
  const files = new Map<string, Declarations>();
  const open = (file: string): Declarations => {
    const known = files.get(file) ?? read(file);
    files.set(file, known);
    return known;
  };
  const find = (file: string, name: string): { readonly file: string; readonly name: string } | undefined => {
    const { own, others, whole } = open(file);
    const other = others.get(name);
    if (own.has(name)) return { file, name };
    if (other) return find(other.file, other.name);
    return whole.map((one) => find(one, name)).find((found) => found !== undefined);
  };
  const homes = new Map<string, string>();
  const texts: string[] = [];
  const add = (file: string, called: string, isPublic: boolean): void => {
    const found = find(file, called);
    if (!found) return; // a built-in type
    const { name } = found;
    const home = homes.get(name);
    if (home !== undefined && home !== found.file) throw new Error(`${name} is in ${home} and in ${found.file}`);
    if (home !== undefined) return;
    homes.set(name, found.file);
    const { own, source } = open(found.file);
    for (const statement of own.get(name)!) {
      texts.push(textOf(statement, source, isPublic));
      for (const mentioned of mentionedIn(statement)) rest.push([found.file, mentioned]);
    }
  };
  const rest: [string, string][] = [];
  for (const name of open(entry).others.keys()) add(entry, name, true);
  for (let next = rest.shift(); next; next = rest.shift()) add(...next, false);
  // Without `export {}`, TypeScript treats every declaration in the file as exported.
  return `${texts.join("\n")}\nexport {};\n`;
}

function read(file: string): Declarations {
  const { outputText } = ts.transpileDeclaration(readFileSync(file, "utf8"), {
    fileName: file,
    compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext },
  });
  const source = ts.createSourceFile(file, outputText, ts.ScriptTarget.ES2022, true);
  const own = new Map<string, readonly ts.Statement[]>();
  const others = new Map<string, { readonly file: string; readonly name: string }>();
  const whole: string[] = [];
  for (const statement of source.statements) {
    const from =
      (ts.isImportDeclaration(statement) || ts.isExportDeclaration(statement)) &&
      statement.moduleSpecifier &&
      ts.isStringLiteral(statement.moduleSpecifier)
        ? statement.moduleSpecifier.text
        : undefined;
    if (from !== undefined) {
      if (!from.startsWith(".")) continue;
      const target = path.join(path.dirname(file), from);
      const names = ts.isImportDeclaration(statement)
        ? statement.importClause?.namedBindings
        : ts.isExportDeclaration(statement)
          ? statement.exportClause
          : undefined;
      if (!names) whole.push(target);
      else if (ts.isNamedImports(names) || ts.isNamedExports(names))
        for (const { name, propertyName } of names.elements)
          others.set(name.text, { file: target, name: (propertyName ?? name).text });
    } else if (ts.isVariableStatement(statement)) {
      for (const { name } of statement.declarationList.declarations) own.set(name.getText(source), [statement]);
    } else if ("name" in statement) {
      const { text } = statement.name as ts.Identifier;
      own.set(text, [...(own.get(text) ?? []), statement]);
    }
  }
  return { own, others, whole, source };
}

/** Returns the statement with its doc comment, indented by two spaces per level. */
function textOf(statement: ts.Statement, source: ts.SourceFile, isPublic: boolean): string {
  const comment = ts.getLeadingCommentRanges(source.text, statement.pos)?.at(-1);
  const said = comment ? `${source.text.slice(comment.pos, comment.end)}\n` : "";
  const declared = statement.getText(source).replace(/^export /, "");
  const text = `${said}${isPublic ? "export " : ""}${declared}`;
  return text.replace(/^(?: {4})+/gm, (indentation) => " ".repeat(indentation.length / 2));
}

/** Returns the names of the types and `typeof` operands that the statement refers to. */
function mentionedIn(statement: ts.Statement): readonly string[] {
  const names: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isTypeReferenceNode(node)) names.push(node.typeName.getText());
    if (ts.isExpressionWithTypeArguments(node)) names.push(node.expression.getText());
    if (ts.isTypeQueryNode(node)) names.push(node.exprName.getText());
    ts.forEachChild(node, visit);
  };
  visit(statement);
  return names;
}

const header =
  "// Generated from src/index.ts by test/integration/api/declarations.test.ts with UPDATE_DECLARATIONS=1. Do not edit.\n\n";

/** Returns the text of `types/index.d.ts`. */
export const declarations = (): string => header + rollUp("src/index.ts");
