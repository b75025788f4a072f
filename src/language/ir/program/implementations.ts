/** Finds the loaded models for which an included model can stand in. */
import { cached, groupBy } from "../../../base/support/index.ts";
import type { Declaration, MappingDeclaration, Unit } from "../../syntax/tree.ts";
import { withBases } from "./bases.ts";
import type { Program } from "./program.ts";

/** The `refines` declarations of `unit`, with the models that they name. */
export const refinementsOf = (
  { models }: Program,
  { declarations }: Unit,
): readonly { readonly node: MappingDeclaration; readonly target: Unit }[] =>
  declarations.flatMap((node) => {
    if (node.kind !== "refines") return [];
    const target = models.get(node.target.text);
    return target ? [{ node, target }] : [];
  });

const stepsOf = ({ declarations }: Unit): readonly Declaration[] =>
  declarations
    .flatMap((one): readonly Declaration[] => (one.kind === "process" ? one.body : [one]))
    .filter(({ kind }) => kind === "action" || kind === "handler" || kind === "task");

const origins = new WeakMap<Unit, Unit>();

/**
 * A variant with the actions, handlers and tasks of its base is the same specification, unless it refines that base.
 * Returns the model that first declares the specification of `unit`.
 */
export const originOf = (program: Program, unit: Unit): Unit =>
  cached(origins, unit, () => {
    const bases = withBases(program, unit).slice(1);
    if (!bases[0]) return unit;
    const origin = originOf(program, bases[0]);
    const [own, inherited] = [stepsOf(unit), stepsOf(bases[0])];
    const isSame = own.length === inherited.length && own.every(({ span }, at) => span === inherited[at]!.span);
    const refinesBase = refinementsOf(program, unit).some(
      ({ target }) => bases.includes(target) && originOf(program, target) === origin,
    );
    return isSame && !refinesBase ? origin : unit;
  });

interface Refinement {
  readonly unit: Unit;
  readonly node: MappingDeclaration;
}

const links = new WeakMap<Program, ReadonlyMap<Unit, readonly Refinement[]>>();

/** The `refines` declarations that name the model with this name, or the same specification. */
export function directImplementationsOf(program: Program, name: string): readonly Refinement[] {
  const specification = program.models.get(name);
  const byOrigin = cached(links, program, () =>
    groupBy(
      [...program.models.values()].flatMap((unit) => refinementsOf(program, unit).map((one) => ({ ...one, unit }))),
      ({ target }) => originOf(program, target),
    ),
  );
  return (specification && byOrigin.get(originOf(program, specification))) ?? [];
}

/** The models that refine the model with this name, or the same specification, directly or through a chain. */
export function implementationsOf(program: Program, name: string): readonly Unit[] {
  const specification = program.models.get(name);
  if (!specification) return [];
  const found = new Set([specification]);
  for (const one of found) for (const { unit } of directImplementationsOf(program, one.name.text)) found.add(unit);
  return [...found].slice(1);
}

/** The implementations of the model with this name, and those of their own components at any depth. */
export function nestedImplementationsOf(program: Program, name: string): readonly Unit[] {
  const found = new Set(implementationsOf(program, name));
  for (const { declarations } of found)
    for (const node of declarations)
      if (node.kind === "include") for (const unit of implementationsOf(program, node.model.text)) found.add(unit);
  return [...found];
}
