/** Symbols (the things that a name can refer to), and the symbols that a unit declares. */

import type { Span } from "../../../base/source/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import {
  type Declaration,
  type Name,
  nodesIn,
  type ObjectDeclaration,
  type TaskStep,
  type TypeNode,
  type Unit,
} from "../../../language/syntax/index.ts";
import { fieldsOfType } from "./facts.ts";
import { lastWordSpanOf } from "./qualified-names.ts";
import type { SymbolKind } from "./types.ts";

/** Maps the language's symbol roles to the kinds shown in editors. `members` is the `s` of `s[1..3]`. */
export const kindOfRole = {
  model: "unit",
  theory: "unit",
  include: "unit",
  param: "parameter",
  type: "type",
  object: "type",
  case: "enumMember",
  member: "enumMember",
  members: "enumMember",
  field: "field",
  process: "process",
  message: "message",
  variable: "variable",
  timer: "variable",
  history: "variable",
  local: "local",
  define: "function",
  procedure: "function",
  op: "function",
  action: "action",
  task: "action",
  step: "action",
  property: "property",
  group: "property",
  "loop invariant": "property",
  check: "check",
  proof: "check",
  run: "scenario",
} as const satisfies Record<string, SymbolKind>;

export type SymbolRole = keyof typeof kindOfRole;

export interface SpecSymbol {
  readonly name: string;
  readonly role: SymbolRole;
  /** The span of the declaring name; absent for built-ins. */
  readonly span?: Span;
  readonly node?: Declaration | Unit | TaskStep | ObjectDeclaration["operations"][number];
  /** Its type, or in `typeAt` the span whose type it has. */
  readonly type?: Type;
  readonly typeAt?: Span;
  /** Set for the declaration of a case. */
  readonly hasFields?: boolean;
  /** The members of a process, task, object or message. */
  readonly parts?: SpecSymbols;
  /** The syntax and description of a built-in. */
  readonly usage?: string;
  readonly doc?: string;
}

export type SpecSymbols = readonly SpecSymbol[];

export const symbolAt = ({ text, span }: Name, role: SymbolRole, more?: Partial<SpecSymbol>): SpecSymbol => ({
  name: text,
  role,
  span: text.includes(".") ? lastWordSpanOf(span) : span,
  ...more,
});

export const withRole = (symbols: SpecSymbols | undefined, ...roles: SymbolRole[]): SpecSymbols =>
  symbols?.filter(({ role }) => roles.includes(role)) ?? [];

export const symbolNamed = (symbols: SpecSymbols | undefined, text: string | undefined, role: SymbolRole) =>
  symbols?.find((one) => one.name === text && one.role === role);

/** Returns the actions among `symbols`, including the steps of tasks. */
export const actionsAmong = (symbols: SpecSymbols | undefined): SpecSymbols =>
  withRole(symbols, "action", "task").flatMap((one) => one.parts ?? one);

export const unitSymbol = (node: Unit): SpecSymbol => symbolAt(node.name, node.kind, { node });

/** Returns a unit's top-level symbols, including the cases and members of all its types. */
export const symbolsOfUnit = (unit: Unit | undefined): SpecSymbols =>
  unit?.declarations.flatMap((node) => [...declaredSymbol(node), ...valuesDeclaredIn(node)]) ?? [];

/** Returns the symbol of a declaration, or an empty list if it has no name. */
export function declaredSymbol(node: Declaration): SpecSymbols {
  if (!("name" in node)) return [];
  const own = (role: SymbolRole, more?: Partial<SpecSymbol>) => [symbolAt(node.name, role, { node, ...more })];
  switch (node.kind) {
    case "field":
      return own(node.timer ? "timer" : "variable", { typeAt: node.type.span });
    case "type":
      return own("type", { typeAt: node.definition?.span });
    case "param":
    case "define":
      return own(node.kind, { typeAt: node.value.span });
    case "message":
      return own("message", {
        parts: node.fields.map(({ name, type }) => symbolAt(name, "field", { typeAt: type.span })),
      });
    case "process":
      return own("process", { parts: node.body.flatMap(declaredSymbol), typeAt: node.alias.span });
    case "task":
      return own("task", { parts: node.steps.map((step) => symbolAt(step.name, "step", { node: step })) });
    case "object": {
      const operations = node.operations.map((op) => symbolAt(op.name, "op", { node: op }));
      return own("object", { parts: [...node.fields.flatMap(declaredSymbol), ...operations] });
    }
    default:
      return own(node.kind);
  }
}

export const aliasSymbol = ({ alias, range }: Extract<Declaration, { kind: "process" }>): SpecSymbol =>
  symbolAt(alias, range ? "members" : "member", { typeAt: alias.span });

function valuesDeclaredIn(node: Declaration): SpecSymbols {
  if (node.kind === "process") return [aliasSymbol(node), ...node.body.flatMap(valuesDeclaredIn)];
  if (node.kind === "object") return node.fields.flatMap(valuesDeclaredIn);
  const type = node.kind === "type" ? node.definition : node.kind === "field" ? node.type : undefined;
  return (nodesIn(type) as readonly TypeNode[]).flatMap(valuesOfTypeNode);
}

export function valuesOfTypeNode(node: TypeNode): SpecSymbols {
  const more = { typeAt: node.span };
  if (node.kind === "variantType")
    return node.cases.map(({ name, fields }) => symbolAt(name, "case", { ...more, hasFields: fields.length > 0 }));
  if (node.kind === "symmetricType") return node.members.map((name) => symbolAt(name, "member", more));
  return node.kind === "memberType" ? [symbolAt(node.prefix, "members", more)] : [];
}

export const fieldSymbols = (type: Type | undefined): SpecSymbols =>
  fieldsOfType(type).map((field) => ({ ...field, role: "field" }));

export const caseSymbols = (type: Type | undefined): SpecSymbols =>
  type?.kind === "variant" ? type.cases.map(({ name, span }) => ({ name, span, role: "case", type })) : [];

export function memberNames(type: Type | undefined): readonly string[] {
  if (type?.kind === "symmetric") return type.members;
  return type?.kind === "process" ? type.kinds.flatMap(({ members }) => members) : [];
}
