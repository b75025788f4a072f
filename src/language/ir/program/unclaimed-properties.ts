/** Finds the properties of a model that neither `--all` nor a proof claims. */
import { type Diagnostic, encloses } from "../../../base/source/index.ts";
import type { Declaration, Unit } from "../../syntax/tree.ts";
import type { TemporalProperty } from "../model/behaviours.ts";
import type { Model, Property } from "../model/model.ts";
import { configurations, expectedViolations, isDeep, proofsOf } from "./configurations.ts";
import type { Configuration, Program } from "./program.ts";

/**
 * The warnings for a check or a proof, about the properties for which `isOmitted` is true. A variant inherits the claims
 * of its bases, but its own say nothing about them. Lemmas exist only for proofs, and need no claim.
 */
export function unclaimedProperties(
  program: Program,
  unit: Unit,
  model: Model,
  isOmitted: (name: string) => boolean,
): readonly Diagnostic[] {
  const properties = model.properties.filter(({ isLemma }) => !isLemma);
  const provable = new Set(properties.filter(({ kind }) => kind !== "reachable").map(({ name }) => name));
  return [...properties, ...model.behaviours.properties].flatMap((property): readonly Diagnostic[] => {
    const { name, theory } = property;
    if (!isOmitted(name)) return [];
    const sources = declarationsOf(property, unit);
    const isClaimedBy = (one: Unit, countsDeep: boolean): boolean =>
      sources.every(({ span }) => one.declarations.some((node) => node.span === span)) &&
      (checksProperty(one, name, one !== unit, countsDeep) || provesProperty(one, name, provable.has(name)));
    const units = withBases(unit, program);
    if (units.some((one) => isClaimedBy(one, false))) return [];
    const message = units.some((one) => isClaimedBy(one, true))
      ? `only \`deep\` claims \`${name}\`, and \`--all\` does not run it`
      : `no \`check\` or \`proof\` of ${model.name} claims \`${name}\``;
    const lists = provable.has(name) ? "a `checks` or `proves` list" : "a `checks` list";
    return [
      {
        rule: "unclaimed-property",
        span: sources[0]?.span ?? property.span,
        message,
        gist: `${name} is never checked`,
        hint: `add it to ${lists}; if it is meant to fail, add ${theory ? `\`except ${name} because "…"\`` : `a check with \`expect violates ${name}\``}`,
      },
    ];
  });
}

function withBases(unit: Unit, program: Program): readonly Unit[] {
  const derivation = program.variants.get(unit.name.text);
  const base = derivation && program.models.get(derivation.base);
  return base ? [unit, ...withBases(base, program)] : [unit];
}

/** The declaration of a property. An axiom of a theory that the model satisfies indirectly may come from any `satisfies`. */
function declarationsOf({ span, theory }: Property | TemporalProperty, { declarations }: Unit): readonly Declaration[] {
  if (theory === undefined) return declarations.filter((node) => encloses(node.span, span));
  const mappings = declarations.flatMap((node) => (node.kind === "satisfies" ? node : []));
  const direct = mappings.filter(({ target }) => target.text === theory);
  return direct.length > 0 ? direct : mappings;
}

/**
 * A check that expects a violation looks for nothing else, and one that expects a deadlock stops there. The implicit
 * `default` has no expectation.
 */
const checksProperty = (unit: Unit, name: string, countsImplicit: boolean, countsDeep: boolean): boolean =>
  configurations(unit)
    .filter((one) => (countsImplicit || one.outcomes.length > 0) && (countsDeep || !isDeep(one)))
    .some((one) => (expectedViolations(one) ?? (expectsDeadlock(one) ? [] : one.checks))?.includes(name) ?? true);

const expectsDeadlock = ({ outcomes }: Configuration): boolean => outcomes.some(({ kind }) => kind === "deadlocks");

/** A proof also proves whatever its claims and the lemmas name after `using`. One without a list claims only safety. */
function provesProperty(unit: Unit, name: string, isSafety: boolean): boolean {
  const inProcesses = unit.declarations.flatMap((node) => (node.kind === "process" ? node.body : []));
  const isUsed = [...unit.declarations, ...inProcesses].some(
    (node) =>
      (node.kind === "property" || node.kind === "loop invariant") && node.uses?.some(({ text }) => text === name),
  );
  return proofsOf(unit).some(
    ({ claims }) => isUsed || (claims?.some((claim) => claim.name === name || claim.uses?.includes(name)) ?? isSafety),
  );
}
