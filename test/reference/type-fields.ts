/** Describes the fields of declared types in Markdown, with their doc comments. */
import ts from "typescript";

export const linkToType = (name) => `[\`${name}\`](#${name.toLowerCase()})`;

/** Returns the outermost nodes that match, apart from those in a function's signature or in a `Type["field"]`. */
function partsOf(node, matches) {
  if (matches(node)) return [node];
  if (ts.isFunctionTypeNode(node) || ts.isIndexedAccessTypeNode(node)) return [];
  return node.getChildren().flatMap((child) => partsOf(child, matches));
}

const isField = (node) => ts.isPropertySignature(node) || ts.isMethodSignature(node);
const isRecord = (node) => ts.isTypeLiteralNode(node) && node.members.some(isField);
const oneLine = (text) => text.replace(/\s+/g, " ").trim();

function commentOf(node) {
  const { comment } = node.jsDoc?.at(-1) ?? {};
  const textOf = (part) => (ts.getTextOfJSDocComment(part) ?? "").replace(/\{@link ([^\s}]+) ?\}/g, "`$1`");
  return textOf(comment).trim();
}

/** Returns the source text of a node on one line, without the fields of its `records`. */
function signatureOf(node, records) {
  const text = records.reduce((rest, record) => rest.replace(record.getText(), "{ … }"), node.getText());
  return `\`\` ${oneLine(text.replace(/\/\*.*?\*\/|\breadonly |;$|;(?=\s*\})/gs, ""))} \`\``;
}

/** Returns a section for each of the types `names` in `file`, and for each type that their fields refer to. */
export function describeTypes(file, names) {
  const program = ts.createProgram([file], { lib: ["lib.es5.d.ts"], types: [], strict: true });
  const checker = program.getTypeChecker();
  const declared = new Map(
    program
      .getSourceFile(file)
      .statements.filter((node) => ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node))
      .map((node) => [node.name.text, node]),
  );
  const wanted = new Set(names);
  const isPlainReference = (node) =>
    ts.isTypeReferenceNode(node) && !node.typeArguments && declared.has(node.typeName.getText());

  function describeField(field) {
    const parts = partsOf(field.type, (node) => isRecord(node) || isPlainReference(node));
    const records = parts.filter(isRecord);
    const references = [...new Set(parts.filter(isPlainReference).map((node) => node.getText()))];
    for (const name of references) wanted.add(name);
    const links = references.length > 0 ? ` See ${references.map(linkToType).join(", ")}.` : "";
    const meaning = (commentOf(field) + links).trim();
    const nested = records.flatMap(({ members }) => members.filter(isField).map(describeField));
    const lines = [signatureOf(field, records) + (meaning && `<br>${meaning}`), ...nested];
    return `* ${lines.join("\n").replaceAll("\n", "\n  ")}`;
  }

  /** Includes the inherited fields. */
  const fieldsOf = (type) => type.getProperties().flatMap(({ declarations }) => declarations?.find(isField) ?? []);
  const listOf = (fields) => fields.map(describeField).join("\n");

  function describeType(node) {
    const type = checker.getTypeAtLocation(node);
    const cases = type.isUnion() ? type.types : [type];
    const isObject = (one) => one.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection);
    if (!cases.every((one) => isObject(one) && fieldsOf(one).length > 0)) return [signatureOf(node.type ?? node, [])];
    const fields = cases.map(fieldsOf);
    const common = fields[0].filter((field) => fields.every((others) => others.includes(field)));
    const rest = cases.length > 1 ? fields.map((all) => all.filter((field) => !common.includes(field))) : [];
    return [listOf(common), ...rest.flatMap((own, at) => [`Case ${at + 1}:`, listOf(own)])];
  }

  const paragraphs = [];
  // `describeField` adds to `wanted` during the loop.
  for (const name of wanted) {
    const node = declared.get(name);
    if (!node) throw new Error(`${file} has no type ${name}`);
    paragraphs.push(`## \`${name}\``, commentOf(node), ...describeType(node));
  }
  return paragraphs.filter(Boolean).join("\n\n");
}
