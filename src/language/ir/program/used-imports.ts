/** Determines, from the syntax alone, which declarations of theories a unit depends on, directly or not. */
import { cached } from "../../../base/support/index.ts";
import { type Declaration, type Expression, type MessageValue, nodesIn, type Unit } from "../../syntax/tree.ts";
import { declares, exportersOf, importerAt, mentionedIn, visibleTheories } from "./exports.ts";
import { settingName } from "./settings.ts";

const known = new WeakMap<Unit, ReadonlyMap<Declaration, Unit>>();

/**
 * Each declaration that `root` uses through a name, `satisfies`, `history` or `refines`, with its theory. A used theory
 * brings its assumptions. A local that hides an imported name counts as a use, so the result may be too large.
 */
export const usedImports = (root: Unit): ReadonlyMap<Declaration, Unit> =>
  cached(known, root, () => collectImports(root, { withAssumptions: true }));

/** Computes `usedImports`, optionally without what only assumptions use. */
export function collectImports(
  root: Unit,
  { withAssumptions }: { readonly withAssumptions: boolean },
): ReadonlyMap<Declaration, Unit> {
  const used = new Map<Declaration, Unit>();
  const units = root.programUnits?.() ?? [];
  const visited = new Map<string, Set<Declaration>>();

  /** `replaced` lists the names of `unit` to which a `with` clause gives another meaning. */
  const use = (unit: Unit, isUsed: (node: Declaration) => boolean, replaced: readonly string[] = []): void => {
    const seen = cached(visited, replaced.join(), () => new Set<Declaration>());
    for (const node of unit.declarations) {
      if (seen.has(node) || !((withAssumptions && node.kind === "assume") || isUsed(node))) continue;
      if ((node.kind === "param" || node.kind === "type") && replaced.includes(node.name.text)) continue;
      seen.add(node);
      if (unit !== root && unit.kind === "theory") used.set(node, unit);
      followNames(unit, node, replaced);
      followClause(node);
    }
  };
  const declaring = (name: string) => (node: Declaration) => declares([node], name);

  const followNames = (unit: Unit, node: Declaration, replaced: readonly string[]): void => {
    for (const name of namesUsedBy(node)) {
      if (unit.kind === "theory") use(unit, declaring(name), replaced);
      // A declaration of a component can also contain text of the includer.
      for (const importer of new Set([unit, importerAt(unit, name, node.span)]))
        for (const theory of exportersOf(importer, name)) use(theory, declaring(name));
    }
    for (const part of nodesIn(node) as readonly (Expression | Declaration)[]) {
      if (part.kind !== "field" || !("object" in part) || part.object.kind !== "name") continue;
      const { name } = part.object;
      const theory = visibleTheories(unit).find((one) => one.name.text === name);
      if (theory) use(theory, declaring(part.field.text));
    }
  };

  const followClause = (node: Declaration): void => {
    for (const unit of units) {
      if (node.kind === "refines" && unit.kind === "model" && unit.name.text === node.target.text)
        use(unit, ({ kind }) => !["property", "satisfies", "refines", "check", "proof", "run"].includes(kind));
      if (unit.kind !== "theory") continue;
      if (node.kind === "satisfies" && unit.name.text === node.target.text) {
        const mapped = node.mapping.map(({ name }) => name.text);
        use(unit, ({ kind }) => kind === "property" || kind === "field" || kind === "satisfies", mapped);
      } else if (node.kind === "history") {
        const isObject = (one: Declaration) => one.kind === "object" && one.name.text === node.object.text;
        if (unit.declarations.some(isObject)) use(unit, isObject, node.settings?.map(settingName));
      }
    }
  };

  use(root, () => true);
  return used;
}

/** Adds the names that are neither expressions nor types: a history's clients, and shorthand as in `send Vote { term }`. */
export const namesUsedBy = (node: Declaration): ReadonlySet<string> =>
  cached(usedNames, node, () => collectNames(node));

const usedNames = new WeakMap<Declaration, ReadonlySet<string>>();

function collectNames(node: Declaration): ReadonlySet<string> {
  const fields = nodesIn(node)
    .flatMap(({ message, before }) => [message, before])
    .flatMap((message) => (message as Partial<MessageValue> | undefined)?.fields ?? []);
  const shorthand = fields.flatMap(({ name, value }) => (value ? [] : name.text));
  return new Set([...mentionedIn(node), ...shorthand, ...(node.kind === "history" ? [node.by.text] : [])]);
}
