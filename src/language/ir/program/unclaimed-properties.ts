/** Finds the properties that every `check` and `proof` of a model leaves out. */
import { type Diagnostic, encloses } from "../../../base/source/index.ts";
import type { Declaration, Unit } from "../../syntax/tree.ts";
import type { TemporalProperty } from "../model/behaviours.ts";
import type { Model, Property } from "../model/model.ts";
import { configurations, expectedViolations, proofsOf } from "./configurations.ts";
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
    const isClaimedBy = (one: Unit): boolean =>
      sources.every(({ span }) => one.declarations.some((node) => node.span === span)) &&
      (checksProperty(one, name, one !== unit) || provesProperty(one, name, provable.has(name)));
    if (withBases(unit, program).some(isClaimedBy)) return [];
    const lists = provable.has(name) ? "a `checks` or `proves` list" : "a `checks` list";
    return [
      {
        rule: "unclaimed-property",
        span: sources[0]?.span ?? property.span,
        message: `no \`check\` or \`proof\` of ${model.name} claims \`${name}\``,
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
const checksProperty = (unit: Unit, name: string, countsImplicit: boolean): boolean =>
  configurations(unit)
    .filter(({ outcomes }) => countsImplicit || outcomes.length > 0)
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
