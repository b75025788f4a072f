/**
 * A variant is warned of an unused part that it inherits only if its base uses that part under the same settings. If the
 * base needs two writers to resolve a conflict, a variant with one writer has broken nothing.
 */
import { encloses, isAboutUnusedPart, type Span, spanKey } from "../../../base/source/index.ts";
import { editsIn, lower, parameterNamesOf, settingName } from "../../../language/ir/index.ts";
import { readSettings } from "../../../language/syntax/index.ts";
import type { JobResult } from "../job/job-result.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { type Job, override } from "../selection/selection.ts";
import { fixedBudget, partsOf, type SearchLimits, searchForUses } from "./unused-parts.ts";

/** A variant that adds only these has the behaviours of its base. */
const claimKinds: readonly string[] = ["property", "satisfies", "refines", "define", "fair", "check", "proof", "run"];
/** The search of the base starts again in each round, and may have more states than that of the variant. */
const baseStatesPerState = 4;

/** The job of the base, with the settings of `job` and the values that the variant gives to its parameters. */
function baseJobOf(job: Job): Job | undefined {
  const program = job.program();
  const [unit, derivation] = [program.models.get(job.model.name)!, program.variants.get(job.model.name)];
  const base = derivation && program.models.get(derivation.base);
  if (!base) return undefined;
  const known = parameterNamesOf(base);
  const replaced = job.model.parameters
    .filter(
      ({ name, shown, span }) => known.has(name) && encloses(unit.span, span) && /^(-?\d+|True|False)$/.test(shown),
    )
    .map(({ name, shown }) => `${name} = ${shown}`);
  const shared = job.settings.filter(
    (one) => known.has(settingName(one)) || !parameterNamesOf(unit).has(settingName(one)),
  );
  const settings = override(shared, readSettings("the parameters of a variant", replaced));
  const { value: model } = lower(program, base, settings);
  return model && { ...job, model, settings, warnings: model.warnings, name: model.name, isAsWritten: false };
}

/** Returns the keys of those `parts` that the base has too, and is known not to use. */
export async function partsUnusedByBase(
  { job, verdict }: Pick<JobResult, "job" | "verdict">,
  parts: readonly Span[],
  limits: SearchLimits,
  watch: CheckerSupervisor,
): Promise<readonly string[]> {
  const { models, variants } = job.program();
  const unit = models.get(job.model.name)!;
  const others = parts.filter((part) => !encloses(unit.span, part));
  const base = others.length > 0 ? baseJobOf(job) : undefined;
  if (!base) return [];
  const ineffective = base.warnings.filter(isAboutUnusedPart).flatMap(({ span }) => (span ? spanKey(span) : []));
  const usable = partsOf(base);
  const inherited = others.filter((part) => usable.includes(spanKey(part)));
  const isSame =
    editsIn(variants.get(job.model.name)!.slots).length === 0 &&
    unit.declarations.every(({ kind, span }) => claimKinds.includes(kind) || !encloses(unit.span, span)) &&
    base.model.actions.length === job.model.actions.length &&
    base.model.variables.length === job.model.variables.length;
  const used = new Set<string>();
  const budget = fixedBudget + baseStatesPerState * verdict.statistics.states;
  const ending =
    isSame || inherited.length === 0 ? {} : await searchForUses([base], inherited, used, { ...limits, budget }, watch);
  const isKnown = !ending.limit && !ending.isOverBudget && !ending.hasError;
  return [
    ...others.map(spanKey).filter((key) => ineffective.includes(key)),
    ...(isKnown ? inherited.map(spanKey).filter((key) => !used.has(key)) : []),
  ];
}
