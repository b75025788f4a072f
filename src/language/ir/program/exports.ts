/**
 * Determines, from the syntax alone, which declarations of a theory other units can use.
 *
 * Only theories export, because a model's declarations depend on its configuration. Exports keep their own scope, so an
 * importer cannot capture a name in an imported definition.
 */
import type { Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import {
  type Declaration,
  type Expression,
  type FairAtom,
  nodesIn,
  type TypeNode,
  type Unit,
} from "../../syntax/tree.ts";

const declaredNames = new WeakMap<Declaration, readonly string[]>();

/** The values and types that a declaration names. Numbered members are listed as their prefix and `#`. */
export const declaredBy = (node: Declaration): readonly string[] =>
  cached(declaredNames, node, () => {
    const own = /^(?:param|type|define|field|process)$/.test(node.kind) && "name" in node ? [node.name.text] : [];
    if (node.kind === "process") own.push(`${node.alias.text}${node.range ? "#" : ""}`);
    const values = (nodesIn(node) as readonly TypeNode[]).flatMap((type) => {
      if (type.kind === "variantType") return type.cases.map(({ name }) => name.text);
      if (type.kind === "symmetricType") return type.members.map(({ text }) => text);
      return type.kind === "memberType" ? `${type.prefix.text}#` : [];
    });
    return [...own, ...values];
  });

const declaredConstructors = new WeakMap<Declaration, readonly string[]>();

/** The cases with fields that a declaration names. */
export const constructorsOf = (node: Declaration): readonly string[] =>
  cached(declaredConstructors, node, () =>
    (nodesIn(node) as readonly TypeNode[]).flatMap((type) =>
      type.kind === "variantType" ? type.cases.flatMap(({ name, fields }) => (fields.length > 0 ? name.text : [])) : [],
    ),
  );

/** Whether `node` hides the built-in function `name`, as `define max(a: Int) = …` or `type T = max(a: Bool)` does. */
export const hidesBuiltin = (node: Declaration, name: string): boolean =>
  (node.kind === "define" && node.name.text === name && node.parameters !== undefined) ||
  constructorsOf(node).includes(name);

/** Whether one of `nodes` declares a value or a type of this name. */
export function declares(nodes: readonly Declaration[], name: string): boolean {
  // A prefix may itself end in a digit, so `dc12` can be a member of `dc[…]` or of `dc1[…]`.
  const isNumbered = (prefix: string): boolean => name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length));
  const matches = (one: string): boolean => (one.endsWith("#") ? isNumbered(one.slice(0, -1)) : one === name);
  return nodes.some((node) => declaredBy(node).some(matches));
}

/** The values and types that a part of the syntax tree refers to. */
export const mentionedIn = (node: unknown): readonly string[] =>
  (nodesIn(node) as readonly (Expression | TypeNode | FairAtom)[]).flatMap((part) => {
    if (part.kind === "namedType") return part.name.text;
    // A target of `fair` has the same kind, but names an action.
    return part.kind === "name" && typeof part.name === "string" ? part.name : [];
  });

const known = new WeakMap<Unit, Unit>();

/** The part of a theory that can be imported: the definitions, types and parameters that need no `satisfies` mapping. */
export const exportsOf = (theory: Unit): Unit =>
  cached(known, theory, () => {
    const isCandidate = (node: Declaration) =>
      node.kind === "define" || node.kind === "param" || (node.kind === "type" && node.definition !== undefined);
    const kept = new Map(theory.declarations.filter(isCandidate).map((node) => [node, mentionedIn(node)]));
    const withheld = theory.declarations.filter((node) => !isCandidate(node));
    for (const other of withheld)
      for (const [node, names] of kept)
        if (names.some((name) => declares([other], name))) {
          kept.delete(node);
          withheld.push(node);
        }
    return { ...theory, declarations: [...kept.keys()] };
  });

export const visibleTheories = (unit: Unit): readonly Unit[] =>
  unit.visibleUnits?.().filter(({ kind }) => kind === "theory") ?? [];

/** The model with this name, which `unit` includes. */
export const componentUnit = (unit: Unit, model: string): Unit | undefined =>
  unit.programUnits?.().find(({ kind, name }) => kind === "model" && name.text === model);

/** The unit whose imports a plain name at `span` can mean: `unit`, or the component in whose text it is. */
export const importerAt = (unit: Unit, name: string, { component }: Span): Unit =>
  (component && !name.includes(".") && unit.kind === "model" && componentUnit(unit, component.model)) || unit;

/** The theories from which `unit` can import `name`. Its own declarations hide theirs. */
export function exportersOf(unit: Unit, name: string): readonly Unit[] {
  const theories = visibleTheories(unit).filter(
    (one) => declares(one.declarations, name) && declares(exportsOf(one).declarations, name),
  );
  return theories.length > 0 && declares(unit.declarations, name) ? [] : theories;
}

/** Says why `name` cannot be imported from the one of `units` that defines it. Undefined if none does. */
export function whyNotImported(importer: Unit, units: readonly Unit[], name: string): string | undefined {
  const components = importer.declarations.flatMap((node) => (node.kind === "include" ? node.name.text : []));
  const component = components.find((one) => declares(importer.declarations, `${one}.${name}`));
  if (component) return `did you mean \`${component}.${name}\`?`;
  const isStateful = ({ kind }: Declaration): boolean => kind === "process" || kind === "field";
  const base = units.find(
    ({ kind, declarations }) => kind === "model" && declares(declarations.filter(isStateful), name),
  );
  if (base && importer.kind === "model" && !declares(importer.declarations, name))
    return `\`${name}\` belongs to the model ${base.name.text}, and \`use\` imports no processes or state; write \`include ${base.name.text} as X\` and \`X.${name}\`, or inherit them: \`model ${importer.name.text} from ${base.name.text}\``;
  const owner = units.find(({ declarations }) =>
    declarations.some((node) => (node.kind === "define" || node.kind === "type") && node.name.text === name),
  );
  if (!owner || (owner.kind === "theory" && declares(exportsOf(owner).declarations, name))) return undefined;
  return owner.kind === "model"
    ? `\`${name}\` belongs to the model ${owner.name.text}; move it to a \`theory\` to share it`
    : `\`${name}\` of ${owner.name.text} cannot be imported, because it depends on that theory's state or abstract types`;
}
