/** Decides whether a violation beyond the bounds of one configuration is what the file expects of a larger one. */
import { configurations, expectedViolations, type Model, sizeParametersOf } from "../../language/ir/index.ts";
import { capacityOf } from "./cut-sizes.ts";
import { type Size, sizesOf } from "./neighbours.ts";
import { isJob, isListed, type Job, selectModel } from "./selection.ts";

/** Of a family, only so many members are compared, from the last. */
const maxMembers = 16;

/**
 * `needed` has the sizes of the violation. The other configuration must exceed this one in one of those, and
 * differ only in sizes: `check bug { SkipsVote = True } expect violates Safety` excuses nothing.
 */
export function isExpectedElsewhere(job: Job, property: string, needed: readonly Size[]): boolean {
  const program = job.program();
  const unit = program.models.get(job.model.name)!;
  return configurations(unit).some((other) => {
    if (!isListed(property, expectedViolations(other) ?? [])) return false;
    const choice = { all: false, only: [], settings: [], families: true };
    const [check] = selectModel(job.path, program, unit, other.name, choice).value ?? [];
    if (!check) return false;
    const isLarger = (one: Job | undefined): boolean =>
      one !== undefined && isLargerVersion(one.model, job.model, needed);
    return isJob(check)
      ? isLarger(check)
      : check.members.slice(-maxMembers).some((one) => isLarger(check.jobOf(one).value));
  });
}

function isLargerVersion(other: Model, own: Model, needed: readonly Size[]): boolean {
  const sizes = sizeParametersOf(own);
  const hasSameRules = own.parameters.every(
    ({ name, shown }, at) => (sizes.has(name) && /^-?\d+$/.test(shown)) || other.parameters[at]?.shown === shown,
  );
  const hasNoOtherFault = other.faults.every(({ kind }) => own.faults.some((fault) => fault.kind === kind));
  const valueIn = (model: Model, name: string): number | undefined =>
    [...sizesOf(model), ...model.networks.map(capacityOf)].find((one) => one.name === name)?.value;
  return hasSameRules && hasNoOtherFault && needed.some(({ name }) => valueIn(other, name)! > valueIn(own, name)!);
}
