/**
 * Computes the slice of a model that an expression over parameters depends on. A family's sets are evaluated in that
 * slice only, because the rest of the model may be invalid for an incomplete combination, or for one that `where`
 * rejects.
 */
import { collectImports, declares, importedParameters, mentionedIn, settingName } from "../../../language/ir/index.ts";
import type { Declaration, Expression, Setting, Unit } from "../../../language/syntax/index.ts";

interface Slice {
  /** Parameters, types, definitions, and processes without their bodies. */
  readonly declarations: readonly Declaration[];
  /** The names that the expression mentions, directly or through these declarations, and the imported parameters that it needs. */
  readonly mentioned: ReadonlySet<string>;
}

export function sliceFor(expression: Expression, unit: Unit, settings: readonly Setting[]): Slice {
  const all = unit.declarations.flatMap(withoutState);
  const needed = new Set<Declaration>();
  const mentioned = new Set(mentionedIn(expression));
  // The set grows during iteration, which computes the transitive closure.
  for (const name of mentioned) {
    for (const node of all) {
      if (needed.has(node) || !declares([node], name)) continue;
      needed.add(node);
      const values = settings.filter((setting) => settingName(setting) === node.name.text);
      for (const other of mentionedIn([node, values])) mentioned.add(other);
    }
  }
  const declarations = all.filter((node) => needed.has(node));
  const question: Declaration = { kind: "terminal", condition: expression, span: expression.span };
  const imported = collectImports({ ...unit, declarations: [...declarations, question] }, { withAssumptions: false });
  for (const { name, node } of importedParameters(unit)) if (imported.has(node)) mentioned.add(name);
  return { declarations, mentioned };
}

type Stateless = Extract<Declaration, { kind: "param" | "type" | "define" | "process" }>;

function withoutState(node: Declaration): readonly Stateless[] {
  if (node.kind === "process") return [{ ...node, body: [] }];
  return node.kind === "param" || node.kind === "type" || node.kind === "define" ? [node] : [];
}
