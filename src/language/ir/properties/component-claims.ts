/**
 * Lowers the temporal properties and the axioms that a model gets from its components. Those about safety become its own,
 * under qualified names. The others rest on the component's fairness, which is not included, so they are only listed.
 */
import type { Diagnostic, Span } from "../../../base/source/index.ts";
import type { IncludeDeclaration, MappingDeclaration, Name, Unit } from "../../syntax/tree.ts";
import { elaborateDefine } from "../expressions/defines.ts";
import type { Formula } from "../model/behaviours.ts";
import type { Exception, OmittedClaim, Removed } from "../model/model.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { isIncluded } from "../program/includes.ts";
import type { Program } from "../program/program.ts";
import { removals } from "../program/variant-parts.ts";
import { type Claims, isExceptedBy, lowerAxiom, lowerProperty, type MappedAxiom, mappedAxioms } from "./properties.ts";
import { TemporalTranslator } from "./temporal.ts";

/** Whether every violation shows in a finite run: that of `always (A => always B)` does, that of `eventually A` does not. */
function isSafety(formula: Formula, isPositive = true): boolean {
  switch (formula.kind) {
    case "not":
      return isSafety(formula.operand, !isPositive);
    case "and":
    case "or":
      return formula.operands.every((one) => isSafety(one, isPositive));
    case "always":
    case "eventually":
      return isPositive === (formula.kind === "always") && isSafety(formula.operand, isPositive);
    case "until":
      return !isPositive && isSafety(formula.left, false) && isSafety(formula.right, false);
    default:
      return true;
  }
}

const hasOnlySafety = ({ properties, temporal }: Claims): boolean =>
  properties.every(({ kind }) => kind !== "reachable") &&
  temporal.properties.every(({ kind, formula }) => kind !== "possible" && isSafety(formula));

const includesOf = ({ declarations }: Unit): readonly IncludeDeclaration[] =>
  declarations.filter((node) => node.kind === "include");

/** What the components that are variants have removed from their bases. */
export const removalsOfComponents = ({ variants }: Program, unit: Unit): readonly Removed[] =>
  includesOf(unit).flatMap(({ name, model }) => removals(variants.get(model.text)?.slots ?? [], `${name.text}.`));

/** The `reachable`, `possible` and `refines` declarations of the components, which an `include` does not copy. */
const uncopiedClaims = ({ models }: Program, unit: Unit): readonly OmittedClaim[] =>
  includesOf(unit).flatMap(({ name, model }) =>
    (models.get(model.text)?.declarations ?? []).flatMap((node) => {
      const own = node.kind === "property" ? node.name : node.kind === "refines" && node.target;
      return own && !isIncluded(node) ? { name: `${name.text}.${own.text}`, cause: "component" } : [];
    }),
  );

/** Adds the safety claims to `claims`, and returns the others. */
export function lowerComponentClaims(
  context: Context,
  program: Program,
  unit: Unit,
  names: Names,
  claims: Claims,
  exceptions: Exception[],
): readonly OmittedClaim[] {
  const omitted = [...uncopiedClaims(program, unit)];
  const omitInvalid = (name: string, { component }: Span, { message }: Diagnostic): void => {
    omitted.push({ name, cause: "binding" });
    context.warn({
      rule: "omitted-claim",
      span: { ...component!.span, component: undefined },
      message: `\`${name}\` is not checked, because it is invalid in this model: ${message}`,
      gist: `${name} is not checked`,
      hint: "state the claim again in terms of this model",
    });
  };
  const add = (name: string, span: Span, lowerInto: (target: Claims) => void): void => {
    const tried: Claims = { properties: [], temporal: new TemporalTranslator(context), fairness: [] };
    const [error] = context.tryOut(() => lowerInto(tried));
    if (error) omitInvalid(name, span, error);
    else if (hasOnlySafety(tried)) lowerInto(claims);
    else omitted.push({ name, cause: "component" });
  };
  const nodes = unit.declarations.filter((node): node is ComponentClaim => isComponentClaim(node));
  if (!context.includesComponentClaims)
    return [...omitted, ...nodes.map((node): OmittedClaim => ({ name: nameOf(node), cause: "stored search" }))];
  // A definition is lowered once, so its errors must not be taken back with those of a claim.
  for (const table of nodes.length > 0 ? [names.defines, ...names.processDefines.values()] : [])
    for (const entry of table.values()) elaborateDefine(context, names, entry);
  const axioms: (readonly [MappedAxiom, MappingDeclaration])[] = [];
  for (const node of nodes) {
    if (node.kind === "property") {
      add(nameOf(node), node.span, (target) => lowerProperty(context, names, node, target, unit.cites));
      continue;
    }
    const [mapped, excepted]: [MappedAxiom[], Exception[]] = [[], []];
    const [error] = context.tryOut(() => mapped.push(...mappedAxioms(context, program, names, node, excepted)));
    if (error) omitInvalid(nameOf(node), node.span, error);
    else axioms.push(...mapped.map((one) => [one, node] as const));
    exceptions.push(...excepted.map((one) => ({ ...one, axiom: prefixOf(node) + one.axiom })));
  }
  // An axiom that the component maps itself comes before the same one from a theory's `satisfies`.
  const isDirect = ([{ mapping }, node]: (typeof axioms)[number]): boolean => mapping === node;
  const seen = new Set<string>();
  for (const [mapped, node] of [...axioms.filter(isDirect), ...axioms.filter((one) => !isDirect(one))]) {
    const qualified = ({ text, span }: Name): Name => ({ text: prefixOf(node) + text, span });
    const { name, uses, span } = mapped.axiom;
    const { component } = node.span;
    const axiom = { ...mapped.axiom, name: qualified(name), uses: uses?.map(qualified), span: { ...span, component } };
    if (seen.has(axiom.name.text) || (mapped.mapping !== node && isExceptedBy(unit, mapped, component?.name))) continue;
    seen.add(axiom.name.text);
    add(axiom.name.text, node.span, (target) => lowerAxiom(context, { ...mapped, axiom }, target));
  }
  return omitted;
}

type Declaration = Unit["declarations"][number];
type ComponentClaim = MappingDeclaration | Extract<Declaration, { kind: "property" }>;

/** The invariants and lemmas of a component need no selection, and are lowered with the model's own. */
export const isComponentClaim = (node: Declaration): boolean =>
  node.span.component !== undefined &&
  (node.kind === "satisfies" || (node.kind === "property" && node.form === "property"));

const prefixOf = ({ span }: ComponentClaim): string => `${span.component!.name}.`;

const nameOf = (node: ComponentClaim): string =>
  node.kind === "property" ? node.name.text : prefixOf(node) + node.target.text;
