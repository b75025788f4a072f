/**
 * Resolves the names that a unit imports from theories. A theory's exports are declared on first use, in symbol tables of
 * their own, so that they mean the same to every importer.
 */

import type { Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import { nodesIn, type TypeNode, type Unit } from "../../syntax/tree.ts";
import type { Type } from "../model/types.ts";
import type { Context, TheorySettings } from "../names/context.ts";
import type { Imports, Names } from "../names/names.ts";
import {
  componentUnit,
  declares,
  exportersOf,
  exportsOf,
  visibleTheories,
  whyNotImported,
} from "../program/exports.ts";

/** Builds the symbol tables of a unit, in which `types` replace the declarations with those names. */
type DeclareUnit = (unit: Unit, types: ReadonlyMap<string, Type>) => Names;

/**
 * The nominal types that each theory exports, for each combination of imported settings. Models that are lowered
 * separately, as for `refines`, share them.
 */
const sharedTypes = new WeakMap<Unit, Map<string, ReadonlyMap<string, Type>>>();

const keyOf = (settings: TheorySettings): string =>
  JSON.stringify(settings, (key, part) => (key === "span" ? undefined : part instanceof Map ? [...part] : part));

/** Empty if nothing was imported from the theory. */
export const importedTypesOf = ({ imported }: Context, theory: Unit): ReadonlyMap<string, Type> =>
  new Map(
    [...(imported.get(theory)?.types ?? [])].filter(
      (entry): entry is [string, Type] => entry[1] !== "busy" && /^(?:variant|symmetric)$/.test(entry[1].kind),
    ),
  );

export function importsOf(context: Context, unit: Unit, declare: DeclareUnit): Imports {
  const namesOf = (theory: Unit): Names => {
    if (!context.imported.has(theory)) {
      const shared = cached(context.sizes?.sharedTypes ?? sharedTypes, theory, () => new Map());
      const key = keyOf(context.theorySettings);
      context.imported.set(theory, declare(exportsOf(theory), shared.get(key) ?? new Map()));
      if (context.diagnostics.length === 0) shared.set(key, importedTypesOf(context, theory));
    }
    return context.imported.get(theory)!;
  };
  const exporters = new Map<string, readonly Unit[]>();
  const theoryNamed = (text: string) => visibleTheories(unit).find(({ name }) => name.text === text);
  const ofComponents = new Map<string, Imports | undefined>();
  return {
    ofComponent: (model) =>
      cached(ofComponents, model, () => {
        const component = unit.kind === "model" ? componentUnit(unit, model) : undefined;
        return component && importsOf(context, component, declare);
      }),
    homeOf: (name, span) => {
      const [first, second] = cached(exporters, name, () => exportersOf(unit, name));
      if (first && second) reportAmbiguous(context, name, span, first, second);
      return first && namesOf(first);
    },
    theory: (name) => {
      const theory = theoryNamed(name);
      return theory && !declares(unit.declarations, name) ? namesOf(theory) : undefined;
    },
    hasCase: (name) =>
      (nodesIn(visibleTheories(unit)) as readonly TypeNode[]).some(
        (node) => node.kind === "variantType" && node.cases.some((one) => one.name.text === name),
      ),
    hasValue: (name) =>
      cached(exporters, name, () => exportersOf(unit, name)).some(({ declarations }) =>
        declarations.some((node) => !(node.kind === "define" && node.parameters) && declares([node], name)),
      ),
    advice: (name, from) => {
      const hint = whyNotImported(
        unit,
        unit.visibleUnits?.().filter((one) => !from || one.name.text === from) ?? [],
        name,
      );
      return hint === undefined ? undefined : { hint };
    },
  };
}

function reportAmbiguous(context: Context, name: string, span: Span, first: Unit, second: Unit): void {
  context.report(
    "duplicate-name",
    span,
    `\`${name}\` is ambiguous, because both ${first.name.text} and ${second.name.text} declare it`,
    {
      hint: `write \`${first.name.text}.${name}\` in an expression, or rename one of them`,
    },
  );
}

/** Reports imported types of members that share a name with others. States and symmetry identify both by name. */
export function reportClashingMembers(context: Context, own: Names): void {
  const earlier = [own];
  for (const [theory, names] of context.imported) {
    for (const type of new Set(names.members.values())) {
      if (type.kind !== "symmetric") continue;
      const clashes = (other: Names) =>
        [...other.members].some(
          ([member, its]) =>
            its !== type &&
            (names.members.get(member) === type || (its.kind === "symmetric" ? its : its.kinds[0])?.name === type.name),
        );
      const other = earlier.find(clashes);
      if (other)
        context.report(
          "duplicate-name",
          theory.name.span,
          `the type \`${type.name}\` of ${names.unit}, or one of its members, is also declared in ${other.unit}`,
          { hint: "remove one of the declarations, or rename the type and its members" },
        );
    }
    earlier.push(names);
  }
}
