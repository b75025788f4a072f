/**
 * Decides whether untrusted declarations only add to a model. They must not remove a run, narrow the sizes, or change what
 * a name of the model means. Lowering checks that an `after` only updates new ghosts, and the induction that it cannot fail.
 */
import type { Diagnostic, Span } from "../../base/source/index.ts";
import { type Model, noModelError, showSize } from "../../language/ir/index.ts";
import { type Declaration, type File, type Name, nodesIn, type Unit } from "../../language/syntax/tree.ts";

export const refusal = (message: string, span?: Span): Diagnostic => ({ rule: "usage", message, span });

/** The names that a new lemma, ghost or definition cannot have: all that the model declares, binds or mentions. */
export function takenNamesOf({ declarations }: Unit): ReadonlySet<string> {
  const names = new Set([noModelError, "deadlock", "timelock", "any"]);
  const visit = (part: unknown): void => {
    if (typeof part !== "object" || part === null) return;
    for (const [key, inner] of Object.entries(part)) {
      if (typeof inner === "string" && (key === "text" || key === "name")) names.add(inner);
      else if (key !== "span") visit(inner);
    }
  };
  visit(declarations);
  return names;
}

/** The first reason to refuse a file with one variant of `base`. Its last `trusted` declarations are not examined. */
export function refusalOfAdditions({ units }: File, base: Unit, trusted = 0): Diagnostic | undefined {
  const [unit, second] = units;
  if (!unit?.variant || second) return refusal("they declare another model or theory", second?.span);
  const own = unit.declarations.slice(0, unit.declarations.length - trusted);
  const { edits } = unit.variant;
  const members = edits.flatMap((edit) => (edit.kind === "open process" ? edit.body : []));
  const other = [
    ...unit.cites,
    ...own.filter((node) => node.kind !== "property" || node.form !== "lemma"),
    ...edits.flatMap((edit): readonly { span: Span }[] => (edit.kind === "open process" ? edit.edits : [edit])),
    ...members.filter((node) => !onlyRecords(node)),
  ][0];
  if (other) return refusal("they have more than lemmas, and ghosts with `=`, `after`s and definitions", other.span);
  const added = [...own, ...members];
  // The cases and members of such a type are new names for the whole model.
  const type = nodesIn(added).find(({ kind }) => /^(?:variant|symmetric|member)Type$/.test(kind));
  if (type) return refusal("they declare a type", type.span as Span);
  const taken = takenNamesOf(base);
  const name = added.flatMap((node): Name[] => ("name" in node ? [node.name] : [])).find(({ text }) => taken.has(text));
  return name && refusal(`the model already uses the name \`${name.text}\``, name.span);
}

const onlyRecords = (node: Declaration): boolean =>
  node.kind === "field"
    ? node.storage === "ghost" && !node.timer && node.initial?.mode === "="
    : node.kind === "after" || node.kind === "define";

/** The first part of the scope that only one of two models has. Both are lowered for a proof. */
export function scopeDifference(one: Model, other: Model): string | undefined {
  const [left, right] = [scopeOf(one), scopeOf(other)];
  return right.find((part) => !left.includes(part)) ?? left.find((part) => !right.includes(part));
}

function scopeOf({ sizes, faults, processes }: Model): readonly string[] {
  return [
    ...sizes!.parameters.map((one) => {
      if (one.kind === "arbitrary") return `any ${one.name}`;
      return `${one.name} = ${one.kind === "fixed" ? one.shown : showSize(one.formula)}`;
    }),
    ...sizes!.assumptions.map(({ condition }) => showSize(condition)),
    ...processes.map((kind) => `${showSize(sizes!.boundsOf(kind)?.high ?? kind.members.length)} of ${kind.name}`),
    ...faults.map(({ kind, of }) => {
      const { total, atOnce } = sizes!.ofFault(kind);
      const limits = [total, atOnce].map((limit) => (limit === undefined ? "any" : showSize(limit)));
      return `fault ${kind} of ${of.join(", ")} with the limits ${limits.join(" and ")}`;
    }),
  ];
}
