/** Maps the language's symbol kinds to LSP's symbol kinds, completion item kinds and semantic token types. */
import { CompletionItemKind as Item, SymbolKind as Outline } from "vscode-languageserver";
import type { ClassifiedToken, SymbolKind } from "./language/index.ts";

export const protocolKinds: Readonly<Record<SymbolKind, { outline: Outline; item: Item; token: string }>> = {
  unit: { outline: Outline.Module, item: Item.Module, token: "namespace" },
  parameter: { outline: Outline.Constant, item: Item.Constant, token: "enumMember" },
  type: { outline: Outline.Struct, item: Item.Struct, token: "type" },
  enumMember: { outline: Outline.EnumMember, item: Item.EnumMember, token: "enumMember" },
  field: { outline: Outline.Field, item: Item.Field, token: "property" },
  process: { outline: Outline.Class, item: Item.Class, token: "class" },
  network: { outline: Outline.Interface, item: Item.Interface, token: "interface" },
  message: { outline: Outline.Event, item: Item.Event, token: "struct" },
  variable: { outline: Outline.Variable, item: Item.Variable, token: "variable" },
  local: { outline: Outline.Variable, item: Item.Variable, token: "parameter" },
  function: { outline: Outline.Function, item: Item.Function, token: "function" },
  action: { outline: Outline.Method, item: Item.Method, token: "method" },
  property: { outline: Outline.Property, item: Item.Property, token: "function" },
  check: { outline: Outline.Object, item: Item.Value, token: "function" },
  scenario: { outline: Outline.Array, item: Item.Value, token: "function" },
};

/** Includes keywords and comments, because most editors have no grammar for the language. */
const tokenTypeOf: Readonly<Partial<Record<ClassifiedToken["kind"], string>>> = {
  ...Object.fromEntries(Object.entries(protocolKinds).map(([kind, { token }]) => [kind, token])),
  keyword: "keyword",
  builtin: "macro",
  operator: "operator",
  number: "number",
  string: "string",
  comment: "comment",
  doc: "comment",
};

export const tokenLegend = { tokenTypes: [...new Set(Object.values(tokenTypeOf))], tokenModifiers: [] };

/** Returns a token's index in the legend, or -1 if it is not highlighted. */
export const tokenNumber = ({ kind }: ClassifiedToken): number =>
  tokenLegend.tokenTypes.indexOf(tokenTypeOf[kind] ?? "");
