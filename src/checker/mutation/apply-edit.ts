/**
 * Applies an edit to a linked program. It changes syntax trees and not text, so locations stay valid, and the base of a
 * variant stays as it is for a `refines`.
 */
import { type Program, visibleTheories } from "../../language/ir/index.ts";
import type { Declaration, DefineDeclaration, Expression, Statement, Unit } from "../../language/syntax/index.ts";
import { codeIn, definesUsedBy, type Edit, isRule, membersOf, observersIn } from "./edits.ts";

/** Returns the nodes that take the place of a node, or undefined to look inside it. Only a list can lose or gain nodes. */
type Rewriter = (node: object) => readonly object[] | undefined;

/** Rewrites the nodes below `tree`, and shares the parts that do not change. */
function rewritten<T>(tree: T, rewrite: Rewriter): T {
  const isNode = (part: unknown): part is object => typeof part === "object" && part !== null && !("source" in part);
  if (!isNode(tree)) return tree;
  const entries = Object.entries(tree).map(([key, part]) => ({
    key,
    part,
    parts: (isNode(part) && rewrite(part)) || [rewritten(part, rewrite)],
  }));
  if (entries.every(({ part, parts }) => parts.length === 1 && parts[0] === part)) return tree;
  return (
    Array.isArray(tree)
      ? entries.flatMap(({ parts }) => parts)
      : Object.fromEntries(entries.map(({ key, parts }) => [key, parts[0]]))
  ) as T;
}

export function withEdit(program: Program, model: Unit, edit: Edit): Program {
  const edited = [model, ...visibleTheories(model)];
  const edits = [edit, ...(edit.copies ?? [])];
  const replacements = new Map(edits.map(({ node, replacement }) => [node, replacement ? [replacement] : []]));
  const inPlace: Rewriter = (node) => replacements.get(node);
  const defines = edits.flatMap(({ define }) => define ?? []);
  const rewrite = (defines.length > 0 && inCopyOf(defines, edited, inPlace)) || inPlace;
  const copies = new Map<Unit, Unit>();
  const copyOf = (unit: Unit): Unit => copies.get(unit) ?? unit;
  for (const unit of [...program.theories.values(), ...program.models.values()]) {
    const { declarations, visibleUnits, programUnits } = unit;
    copies.set(unit, {
      ...unit,
      declarations: edited.includes(unit) ? rewritten(declarations, rewrite) : declarations,
      visibleUnits: visibleUnits && (() => visibleUnits().map(copyOf)),
      programUnits: programUnits && (() => programUnits().map(copyOf)),
    });
  }
  const copied = (units: Program["models"]) => new Map([...units].map(([name, unit]) => [name, copyOf(unit)]));
  return {
    ...program,
    units: program.units.map(copyOf),
    models: copied(program.models),
    theories: copied(program.theories),
  };
}

/**
 * A property that shared an edited define would agree with the bug. So the rules get their own copy of it, and of the
 * defines that use it. Returns undefined if only rules use the define. The first of `units` is the model.
 */
function inCopyOf(edited: readonly DefineDeclaration[], units: readonly Unit[], edit: Rewriter): Rewriter | undefined {
  const members = units.flatMap(membersOf);
  const observers = observersIn(units[0]!);
  const uses = (part: unknown): boolean => [...definesUsedBy(codeIn(part), units)].some((one) => edited.includes(one));
  const isRefining = members.some(({ kind }) => kind === "refines");
  if (!isRefining && !uses([...observers, ...members.filter((one) => !isRule(one) && one.kind !== "define")]))
    return undefined;
  const defines = members.filter((one) => one.kind === "define");
  const affected = defines.filter((one) => edited.includes(one) || uses(one.value));
  const isCopied = (name: string): boolean => affected.some((one) => one.name.text === name);
  const copied = defines.filter(({ name }) => isCopied(name.text));
  const nameOfCopy = (name: string): string => `${name}__edited`;
  const isField = (name: string): boolean =>
    codeIn(members).some((node) => "fields" in node && node.fields.some((field) => field.name.text === name));
  const redirect: Rewriter = (given) => {
    if (observers.has(given)) return [given];
    const [replacement] = edit(given) ?? [];
    if (replacement) return [rewritten(replacement, redirect)];
    const node = given as Expression | Statement;
    if (node.kind === "name" && isCopied(node.name)) return [{ ...node, name: nameOfCopy(node.name) }];
    if (node.kind === "field" && isCopied(node.field.text) && !isField(node.field.text))
      return [{ ...rewritten(node, redirect), field: { ...node.field, text: nameOfCopy(node.field.text) } }];
    if (node.kind !== "send" && node.kind !== "reply" && node.kind !== "broadcast") return undefined;
    const fields = node.message.fields.map(({ name, value = { kind: "name", name: name.text, span: name.span } }) => ({
      name,
      value,
    }));
    return [rewritten({ ...node, message: { ...node.message, fields } }, redirect)];
  };
  return (node) => {
    const original = copied.find((one) => one === node);
    if (original)
      return [
        original,
        { ...rewritten(original, redirect), name: { ...original.name, text: nameOfCopy(original.name.text) } },
      ];
    if (!members.includes(node as Declaration)) return undefined;
    return [isRule(node as Declaration) ? rewritten(node, redirect) : node];
  };
}
