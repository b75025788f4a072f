/**
 * Describes a symbol for hover and completion: its declaration, its value or type in the default configuration, and its
 * doc comment.
 */

import { lineText, positionAt, type Span, spanText } from "../../../base/source/index.ts";
import { showType, type Type } from "../../../language/ir/index.ts";
import type { TypeFacts } from "./facts.ts";
import { locationKey } from "./rename-sets.ts";
import { memberNames, type SpecSymbol } from "./symbols.ts";
import type { Hover } from "./types.ts";

const maxLines = 12;

const typeText = (type: Type): string => showType(type).replaceAll("an integer", "Int");

/** `name` is the name as written, and `known` is the type of the expression at that location. */
export function describeSymbol(
  symbol: SpecSymbol,
  facts: TypeFacts,
  name = symbol.name,
  known?: Type,
): Pick<Hover, "code" | "doc"> {
  const { node, span, typeAt, usage = name } = symbol;
  const type = symbol.type ?? (typeAt && facts.types.get(typeAt)) ?? known;
  const doc = symbol.doc ?? (node && "doc" in node ? node.doc : undefined) ?? commentAt(symbol);
  if (!node || !span) {
    const fields =
      symbol.role === "case" && type?.kind === "variant"
        ? type.cases.find((one) => one.name === name)?.fields
        : undefined;
    const parameters = fields?.length
      ? `(${fields.map((field) => `${field.name}: ${typeText(field.type)}`).join(", ")})`
      : "";
    return { code: type && symbol.role !== "type" ? `${usage}${parameters}: ${typeText(type)}` : usage, doc };
  }
  const [first = "", ...more] = linesOf(headOf(node, span));
  const note = noteOn(symbol, type, facts.constants.get(span));
  const isRedundant = !note || (symbol.role === "param" ? first.endsWith(`= ${note}`) : first.includes(` ${note}`));
  return { code: [isRedundant ? first : `${first}  // ${note}`, ...more].join("\n"), doc };
}

function noteOn({ role }: SpecSymbol, type: Type | undefined, value: number | boolean | undefined): string | undefined {
  if (value !== undefined) return typeof value === "number" ? `${value}` : value ? "True" : "False";
  const members = role === "type" || role === "process" ? memberNames(type) : [];
  if (members.length > 0) return members.length > 6 ? `${members[0]} … ${members.at(-1)}` : members.join(", ");
  // If the declaration spells out the type, only integer bounds add information.
  return type && (role === "define" || role === "param" || type.kind === "int") ? typeText(type) : undefined;
}

/** Returns the span of a declaration without its body. */
function headOf(node: NonNullable<SpecSymbol["node"]>, name: Span): Span {
  const upTo = (end: number) => ({ ...node.span, end });
  if ("alias" in node) return upTo(name.source.text.indexOf("{", (node.range ?? node.alias).span.end));
  if ("body" in node) return upTo(node.body.span.start);
  return "declarations" in node || "steps" in node ? upTo(name.end) : node.span;
}

function linesOf(span: Span): readonly string[] {
  const indentation = new RegExp(`^[ \\t]{0,${positionAt(span.source, span.start).column - 1}}`);
  const lines = spanText(span)
    .trimEnd()
    .split(/\r?\n/, maxLines + 1);
  return lines.map((line, at) => (at < maxLines ? line.replace(indentation, "") : "  …"));
}

/**
 * Returns the comment of a symbol that starts its line: the `///` lines above it (the syntax tree has these only for
 * declarations), or else the trailing comment.
 */
function commentAt({ node, span: name }: SpecSymbol): string {
  const span = node?.span ?? name;
  if (!span) return "";
  const { line, column } = positionAt(span.source, span.start);
  const text = lineText(span.source, line);
  if (!/^\s*(?:\||let|pick|replace)?\s*$/.test(text.slice(0, column - 1))) return "";
  const above: string[] = [];
  for (let at = line - 1; at > 0 && /^\s*\/\/\//.test(lineText(span.source, at)); at--)
    above.unshift(lineText(span.source, at).replace(/^\s*\/+ ?/, ""));
  return above.join("\n") || (/^[^"]*?\/\/+\s*(.*)/.exec(text)?.[1] ?? "");
}

/** Resolves a field of a record literal to the field of the declared type that the literal is used as. */
export function asDeclared(symbol: SpecSymbol, { declaredFields, ties }: TypeFacts): SpecSymbol {
  if (symbol.role !== "field" || !symbol.span || symbol.typeAt || declaredFields.has(symbol.span)) return symbol;
  const root = ties.root(locationKey(symbol.span, true));
  return { ...symbol, ...[...declaredFields].find(([span]) => ties.root(locationKey(span, true)) === root)?.[1] };
}
