/**
 * Names the parameters of theories that a unit depends on. Parameters with the same name and the same default count as
 * one, so `--set MaxTerm=5` sets both a model's `param MaxTerm = 2` and that of its theory.
 */

import { spanText } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import type { ParamDeclaration, Unit } from "../../syntax/tree.ts";
import { declares } from "./exports.ts";
import { usedImports } from "./used-imports.ts";

export interface ImportedParameter {
  readonly theory: Unit;
  readonly node: ParamDeclaration;
  /** Its name in settings and verdicts: `MaxTerm`, or `qualifiedName` if `MaxTerm` also means something else. */
  readonly name: string;
  /** `Terms.MaxTerm`, which sets only this declaration. */
  readonly qualifiedName: string;
  /** Whether only included models use it. A parameter of the includer with the same name is then unrelated. */
  readonly isOnlyOfComponents: boolean;
}

export const ownParameters = (unit: Unit): readonly ParamDeclaration[] =>
  unit.declarations.filter((node) => node.kind === "param");

const known = new WeakMap<Unit, readonly ImportedParameter[]>();

export const importedParameters = (unit: Unit): readonly ImportedParameter[] =>
  cached(known, unit, () => {
    // Most programs have none, and need no traversal.
    if (!unit.programUnits?.().some((one) => one.kind === "theory" && ownParameters(one).length > 0)) return [];
    const used = usedImports(unit);
    const all = [...new Set(used.values())].flatMap((theory) =>
      ownParameters(theory).flatMap((node) => (used.has(node) ? { theory, node } : [])),
    );
    const declarations = unit.declarations.filter(({ span }) => !span.component);
    const usedByOwnText =
      declarations.length < unit.declarations.length ? usedImports({ ...unit, declarations }) : used;
    return all.map(({ theory, node }) => {
      const isOnlyOfComponents = !usedByOwnText.has(node);
      const { text } = node.name;
      const qualifiedName = `${theory.name.text}.${text}`;
      const own = ownParameters(unit).find(({ name }) => name.text === text);
      const isPlain = own
        ? defaultOf(own) === qualifiedName || (defaultOf(own) === defaultOf(node) && !isOnlyOfComponents)
        : !declares(unit.declarations, text) &&
          all.every((other) => other.node.name.text !== text || defaultOf(other.node) === defaultOf(node));
      return { theory, node, name: isPlain ? text : qualifiedName, qualifiedName, isOnlyOfComponents };
    });
  });

const defaultOf = ({ value }: ParamDeclaration): string => spanText(value.span).replace(/\s+/g, "");

/** Every name by which a setting can refer to a parameter of `unit`. */
export const parameterNamesOf = (unit: Unit): ReadonlySet<string> =>
  new Set([
    ...ownParameters(unit).map(({ name }) => name.text),
    ...importedParameters(unit).flatMap(({ name, qualifiedName }) => [name, qualifiedName]),
  ]);
