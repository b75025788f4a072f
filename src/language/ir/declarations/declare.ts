/**
 * The first pass over a unit: evaluates parameters, resolves types, and enters every declared name in `Names`.
 * Expressions are lowered in the second pass, because they may refer to any of these names.
 */

import { foreignWordHint, replace, type Span } from "../../../base/source/index.ts";
import type {
  CodeDeclaration,
  DefineDeclaration,
  FieldDeclaration,
  Name,
  ParamDeclaration,
  ProcessDeclaration,
  TypeDeclaration,
  Unit,
} from "../../syntax/tree.ts";
import { namesIn } from "../../syntax/tree.ts";
import { literalOf } from "../model/builders.ts";
import { recordSize } from "../model/declared-sizes.ts";
import { extentOfType } from "../model/extent.ts";
import type { Variable } from "../model/model.ts";
import { showType } from "../model/relations.ts";
import { never, type ProcessKind, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { Names } from "../names/names.ts";
import { constantRange, resolveType } from "../names/type-nodes.ts";
import { reportDuplicate } from "../program/reporter.ts";
import type { Settings } from "../program/settings.ts";
import { operation } from "../program/size-expressions.ts";
import { countIn } from "../program/size-recorder.ts";
import { declareMessages } from "./declare-messages.ts";
import { importsOf } from "./imports.ts";
import { checkParameterTypes, declareParameters, lowerStructured, type MappedValue } from "./parameters.ts";
import { reportShadowedNames } from "./shadowed-names.ts";
import { checkSubstitutions } from "./substitutions.ts";

export const maxProcessMembers = 1_000;

export type MutableVariable = { -readonly [K in keyof Variable]: Variable[K] };

/** The result of the first pass. */
export interface Declared {
  readonly names: Names;
  /** The variables in declaration order, each with its declaration, whose initializer is lowered later. */
  readonly variables: { readonly variable: MutableVariable; readonly node: FieldDeclaration }[];
  readonly processes: readonly { readonly node: ProcessDeclaration; readonly kind: ProcessKind }[];
  readonly code: readonly { readonly node: CodeDeclaration; readonly kind?: ProcessKind }[];
  /** The parameters whose values are not integer or boolean constants. */
  readonly structured: readonly ParamDeclaration[];
}

/** Types and process types from another model that replace the declarations with these names. */
export interface TypeSubstitution {
  readonly types: ReadonlyMap<string, Type>;
  /** The types that `refines` has matched by name, and such parameters if their defaults differ. Each has its location. */
  readonly namesakes?: ReadonlyMap<string, Span>;
  /** Each with the location of the mapping that binds it. */
  readonly kinds: ReadonlyMap<string, { readonly kind: ProcessKind; readonly span: Span }>;
  /** The structured values that `refines` passes, by the name of the parameter. */
  readonly values?: ReadonlyMap<string, MappedValue>;
}

/** Builds the symbol tables of `unit`. `given` holds the types that a `satisfies` or `refines` mapping substitutes. */
export function declare(
  context: Context,
  unit: Unit,
  settings: Settings,
  given: TypeSubstitution = { types: new Map(), kinds: new Map() },
): Declared {
  const imports = importsOf(context, unit, (theory, types) => {
    const exported = declare(context, theory, context.settingsOf(theory), { types, kinds: new Map() });
    lowerStructured(context, exported.names, exported.structured);
    return exported.names;
  });
  const names = new Names(unit, imports, context.sizes);
  context.root ??= names;
  context.sizes?.units.add(unit);
  for (const fault of settings.faults.keys()) names.faults.add(fault);
  const structured = declareParameters(context, unit, settings, names);
  // Declare definitions first, because one without parameters may be used as a size.
  for (const node of unit.declarations) if (node.kind === "define") declareDefine(context, names, node, undefined);
  const processes = declareProcesses(context, unit, names, given);
  declareTypes(context, unit, names, given.types);
  const { namesakes } = given;
  if (namesakes) context.postpone(() => checkSubstitutions(context, unit, names, namesakes));
  checkParameterTypes(context, unit, names);
  const variables: Declared["variables"] = [];
  const code: { node: CodeDeclaration; kind?: ProcessKind }[] = [];
  const field = (node: FieldDeclaration, kind: ProcessKind | undefined) => {
    const variable = declareField(context, names, node, kind, variables.length);
    variables.push({ variable, node });
  };
  for (const node of unit.declarations) {
    if (node.kind === "field") field(node, undefined);
    if (isCode(node)) code.push({ node });
  }
  for (const { node, kind } of processes) {
    for (const inner of node.body) {
      if (inner.kind === "field") field(inner, kind);
      else code.push({ node: inner, kind });
    }
  }
  for (const { node, kind } of code) declareCode(context, names, node, kind);
  reportDuplicateSteps(context, unit, code);
  declareMessages(context, unit, names, settings);
  reportShadowedNames(context, unit, names);
  return { names, variables, processes, code, structured };
}

const isCode = (node: { readonly kind: string }): node is CodeDeclaration =>
  ["handler", "action", "task", "procedure", "define", "after", "loop invariant"].includes(node.kind);

/** Reports duplicate action, task, step and scenario names. Each must be unique in its process or at the top level. */
function reportDuplicateSteps(
  context: Context,
  unit: Unit,
  code: readonly { readonly node: CodeDeclaration; readonly kind?: ProcessKind }[],
): void {
  const seen = new Map<string, Span>();
  const claim = (owner: string, name: Name) => {
    const key = `${owner} ${name.text}`;
    const first = seen.get(key);
    if (first) reportDuplicate(context, name, first);
    else seen.set(key, name.span);
  };
  for (const { node, kind } of code) {
    const owner = kind?.name ?? "";
    if (node.kind === "action") claim(`action ${owner}`, node.name);
    if (node.kind !== "task") continue;
    claim(`task ${owner}`, node.name);
    // A duplicate step within one task is reported when the task is lowered.
    const own = new Map(node.steps.map((step) => [step.name.text, step.name]));
    for (const name of own.values()) claim(`action ${owner}`, name);
  }
  for (const node of unit.declarations) if (node.kind === "run") claim("run", node.name);
}

// Processes and types

function declareProcesses(
  context: Context,
  unit: Unit,
  names: Names,
  given: TypeSubstitution,
): { node: ProcessDeclaration; kind: ProcessKind }[] {
  const result: { node: ProcessDeclaration; kind: ProcessKind }[] = [];
  for (const node of unit.declarations) {
    if (node.kind !== "process") continue;
    const range = node.range && constantRange(context, names, node.range, `the members of ${node.name.text}`);
    if (node.range && !range) continue;
    const length = range ? range.high - range.low + 1 : 1;
    if (length > maxProcessMembers) {
      const limit = maxProcessMembers.toLocaleString("en");
      context.report(
        "too-many-members",
        node.span,
        `${node.name.text} has ${length} members, but the limit is ${limit}`,
      );
      continue;
    }
    const members = range ? Array.from({ length }, (_, i) => `${node.alias.text}${range.low + i}`) : [node.alias.text];
    const chosen = given.kinds.get(node.name.text);
    if (chosen && chosen.kind.members.length !== members.length)
      context.report(
        "refinement",
        chosen.span,
        `${node.name.text} in ${unit.name.text} has ${members.length} ${members.length === 1 ? "member" : "members"}, but it is mapped to ${chosen.kind.name}, which has ${chosen.kind.members.length}`,
        {
          hint:
            namesIn(node.range).length > 0
              ? `set the parameters of ${unit.name.text} in the \`with\` clause`
              : `the numbers must be equal: declare \`process ${node.name.text} as ${node.alias.text}[1..N]\` in ${unit.name.text}, with a \`param N\` in both models, or give the additional processes a type that ${unit.name.text} does not have`,
          related: [{ span: node.name.span, message: "declared here" }],
        },
      );
    const kind: ProcessKind = chosen?.kind ?? {
      name: node.name.text,
      members,
      ordered: node.ordered,
      single: !node.range,
      firstIndex: range?.low ?? 0,
    };
    if (chosen)
      context.sizes?.assume(
        operation("=", context.sizes.countOf(kind), range ? countIn(range.bounds) : 1),
        chosen.span,
      );
    else if (range) context.sizes?.members(kind, range.bounds);
    if (!chosen && node.range) recordSize(kind, { declaration: node.span, size: node.range.span });
    if (names.kinds.has(node.name.text)) reportDuplicate(context, node.name);
    names.kinds.set(node.name.text, kind);
    context.listener?.typed(node.alias.span, { kind: "process", kinds: [kind] });
    names.fields.set(kind, new Map());
    names.processDefines.set(kind, new Map());
    names.procedures.set(kind, new Map());
    const taken = kind.members.filter((member) => names.members.has(member));
    const [clash] = taken;
    if (clash !== undefined)
      context.report(
        "duplicate-name",
        node.alias.span,
        taken.length === 1
          ? `the member \`${clash}\` is declared twice`
          : `${taken.length} members, starting with \`${clash}\`, are declared twice`,
        { hint: "use a different name after `as` for each process" },
      );
    for (const member of kind.members) {
      names.members.set(member, { kind: "process", kinds: [kind] });
    }
    result.push({ node, kind });
  }
  return result;
}

function declareTypes(context: Context, unit: Unit, names: Names, given: ReadonlyMap<string, Type>): void {
  const nodes = new Map<string, TypeDeclaration>();
  for (const node of unit.declarations) {
    if (node.kind !== "type") continue;
    const { text } = node.name;
    if (nodes.has(text) || names.kinds.has(text)) reportDuplicate(context, node.name, nodes.get(text)?.name.span);
    if (["Set", "Map", "Seq", "Bag", "Option", "Bool", "Int"].includes(text))
      context.report("duplicate-name", node.name.span, `\`${text}\` is a built-in type`);
    nodes.set(text, node);
  }
  names.typeNames = () => [...nodes.keys(), ...names.kinds.keys(), ...given.keys()];
  names.resolveOwn = (name) => {
    const kind = names.kinds.get(name.text);
    if (kind) return { kind: "process", kinds: [kind] };
    const known = names.types.get(name.text);
    if (known === "busy") {
      context.report("recursion", name.span, `the type \`${name.text}\` contains itself`, {
        hint: "types must be finite; use a bounded sequence",
      });
      return never;
    }
    if (known) return known;
    const chosen = given.get(name.text);
    const node = nodes.get(name.text);
    if (!chosen && !node) return undefined;
    names.types.set(name.text, "busy");
    if (chosen) declareSubstitutedType(names, chosen);
    context.expansion.enter(node?.name ?? name);
    const type =
      chosen ??
      (node?.definition ? resolveType(context, names, node.definition, name.text) : abstractType(names, name.text));
    context.expansion.leave(extentOfType(type));
    names.types.set(name.text, type);
    return type;
  };
  for (const node of nodes.values()) {
    if (!node.definition && unit.kind === "model") {
      context.report("abstract-type", node.span, `the type \`${node.name.text}\` has no definition`, {
        hint: "only a theory can declare a type without defining it",
      });
    }
    names.resolve(node.name);
  }
}

/** Declares the members and cases of a substituted type under their original names. */
function declareSubstitutedType(names: Names, type: Type): void {
  names.borrowed.add(type);
  if (type.kind === "symmetric") for (const member of type.members) names.members.set(member, type);
  if (type.kind !== "variant") return;
  for (const { name } of type.cases) {
    const others = names.cases.get(name);
    if (others && !others.includes(type)) others.push(type);
    else if (!others) names.cases.set(name, [type]);
  }
}

/** A placeholder with two members for a theory's abstract type, used to type-check the theory on its own. */
function abstractType(names: Names, name: string): Type {
  const members = [`${name}₁`, `${name}₂`];
  const type: Type = { kind: "symmetric", name, members, ordered: false, firstIndex: 1 };
  for (const member of members) names.members.set(member, type);
  return type;
}

// Fields and definitions

/** Declares a field; its initializer is lowered later. `id` is its index among the model's variables. */
export function declareField(
  context: Context,
  names: Names,
  node: FieldDeclaration,
  kind: ProcessKind | undefined,
  id: number,
): MutableVariable {
  const { text } = node.name;
  if (names.fieldOf(kind, text) || names.seenBy(text, node.name.span).isTaken(text, undefined))
    reportDuplicate(context, node.name);
  if (!kind && node.storage !== "state" && node.storage !== "ghost") {
    context.report("field-storage", node.span, `a \`${node.storage}\` field must be declared in a process`, {
      expected: "`state` or `ghost` at the top level",
    });
  }
  if (kind && node.storage === "state") {
    context.report("field-storage", node.span, "a `state` variable cannot be declared in a process", {
      expected: "`durable`, `volatile`, `shared` or `ghost`",
      // `volatile` is the weakest assumption, so it cannot hide a bug.
      fix: replace({ ...node.span, end: node.span.start + "state".length }, "volatile"),
    });
  }
  if (node.optional && (node.timer || (node.storage !== "durable" && node.storage !== "volatile"))) {
    context.report("field-storage", node.span, `\`${text}\` cannot be \`optional\``, {
      hint: "remove `optional`, which applies only to the `durable` and `volatile` fields that code exposes",
    });
  }
  const declared = resolveType(context, names, node.type, text);
  if (node.timer && declared.kind !== "int" && declared.kind !== "never") {
    context.report("type-mismatch", node.type.span, "the type of a timer must be a range of ticks", {
      expected: "a range 0..K",
      found: showType(declared),
      ...(declared.kind === "map" && { hint: foreignWordHint("timer", "type") }),
    });
  }
  if (node.timer && declared.kind === "int" && declared.low !== 0)
    context.report("type-mismatch", node.type.span, "the range of a timer must start at 0", {
      expected: `0..${declared.high}`,
    });
  if (node.timer) context.sizes?.pin(context.sizes.bounds.get(declared)?.low ?? 0, "a timer's range starts at 0");
  const type: Type = node.timer ? { kind: "option", item: declared } : declared;
  const variable: MutableVariable = {
    id,
    name: text,
    process: kind,
    type,
    storage: node.storage,
    role: node.timer ? "timer" : "field",
    ...(node.optional && { isOptional: true }),
    initial: { mode: "value", value: literalOf(false, node.span) },
    doc: node.doc,
    span: node.span,
  };
  if (kind) names.fields.get(kind)?.set(text, variable);
  else names.variables.set(text, variable);
  return variable;
}

function declareCode(context: Context, names: Names, node: CodeDeclaration, kind: ProcessKind | undefined): void {
  if (node.kind === "define" && kind) declareDefine(context, names, node, kind);
  if (node.kind === "procedure") {
    const table = names.procedures.get(kind) ?? new Map();
    names.procedures.set(kind, table);
    if (table.has(node.name.text)) reportDuplicate(context, node.name);
    table.set(node.name.text, { node, process: kind, state: "new" });
  }
}

function declareDefine(context: Context, names: Names, node: DefineDeclaration, kind: ProcessKind | undefined): void {
  const { text } = node.name;
  const table = (kind && names.processDefines.get(kind)) ?? names.defines;
  if (table.has(text) || names.fieldOf(kind, text) || names.seenBy(text, node.name.span).isTaken(text, undefined))
    reportDuplicate(context, node.name, table.get(text)?.node.name.span);

  table.set(text, { node, process: kind });
}
