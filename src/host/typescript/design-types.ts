/** The values of `emitDecoratorMetadata`, as far as one file determines them. */
import type { Node, Program } from "@babel/types";

const constructorNames: Readonly<Partial<Record<Node["type"], string>>> = {
  TSStringKeyword: "String",
  StringLiteral: "String",
  TemplateLiteral: "String",
  TSNumberKeyword: "Number",
  NumericLiteral: "Number",
  UnaryExpression: "Number",
  TSBooleanKeyword: "Boolean",
  BooleanLiteral: "Boolean",
  TSTypePredicate: "Boolean",
  TSBigIntKeyword: "BigInt",
  TSSymbolKeyword: "Symbol",
  TSArrayType: "Array",
  TSTupleType: "Array",
  TSFunctionType: "Function",
  TSConstructorType: "Function",
  TSVoidKeyword: "undefined",
  TSUndefinedKeyword: "undefined",
  TSNullKeyword: "undefined",
  TSNeverKeyword: "undefined",
};

/** Only the value of an imported name shows whether it is a class, an enum or a type. */
export const designTypeHelper = `
  function __designType(read) {
    let value;
    try { value = read(); } catch {}
    if (typeof value === "function") return value;
    const kinds = Object.values(value ?? {}).map((member) => typeof member);
    if (kinds.length === 0 || kinds.some((kind) => kind !== "string" && kind !== "number")) return Object;
    return kinds.includes("number") ? Number : String;
  }`;

const qualifiedName = (node: Node): string =>
  node.type === "TSQualifiedName" ? `${qualifiedName(node.left)}.${node.right.name}` : Object(node).name;

/** Returns a function from a type annotation to the text of an expression. `keepsNull` is `strictNullChecks`. */
export function designTypesOf(program: Program, keepsNull: boolean): (type: Node | null | undefined) => string {
  const aliases = new Map<string, Node>();
  for (const statement of program.body) {
    const declared = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
    if (declared?.type === "TSTypeAliasDeclaration") aliases.set(declared.id.name, declared.typeAnnotation);
  }
  return function textOf(node): string {
    switch (node?.type) {
      case undefined:
        return "Object";
      case "TSTypeAnnotation":
      case "TSParenthesizedType":
        return textOf(node.typeAnnotation);
      case "TSTypeOperator":
        return node.operator === "readonly" ? textOf(node.typeAnnotation) : "Object";
      case "TSLiteralType":
        return textOf(node.literal);
      case "TSUnionType": {
        const [first, ...others] = new Set(node.types.map(textOf).filter((one) => keepsNull || one !== "undefined"));
        return others.length === 0 ? String(first) : "Object";
      }
      case "TSTypeReference": {
        const name = qualifiedName(node.typeName);
        const alias = aliases.get(name);
        if (!alias) return `__designType(() => ${name})`;
        return alias.type === "TSTypeReference" ? "Object" : textOf(alias);
      }
      default:
        return constructorNames[node!.type] ?? "Object";
    }
  };
}
