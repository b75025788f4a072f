/** Decides whether a violation beyond the bounds of one configuration is what the file expects of a larger one. */
import { configurations, expectedViolations, type Model } from "../../../language/ir/index.ts";
import { type Size, sizesOf } from "../selection/neighbours.ts";
import { isJob, type Job, selectModel } from "../selection/selection.ts";
import { capacityOf, type RaisedJobs, settingOf } from "./cut-sizes.ts";

/** Of a family, only so many members are compared, from the last. */
const maxMembers = 16;

/**
 * Returns one of the `needed` sizes, if a configuration in which it is larger expects the violation. That configuration
 * may differ only by larger `raisable` sizes: with a smaller one or another fault, its violation may have another cause.
 */
export function sizeExpectedToViolate(
  property: string,
  needed: readonly Size[],
  raisable: readonly Size[],
  job: Job,
  jobs: RaisedJobs,
): Size | undefined {
  const program = job.program();
  const unit = program.models.get(job.model.name)!;
  const others = configurations(unit).flatMap((other) => {
    if (!(expectedViolations(other) ?? []).includes(property)) return [];
    const choice = { all: false, only: [], settings: [], families: true };
    const [check] = selectModel(job.path, program, unit, other.name, choice).value ?? [];
    if (!check) return [];
    return isJob(check) ? check : check.members.slice(-maxMembers).flatMap((one) => check.jobOf(one).value ?? []);
  });
  for (const { model } of others) {
    const larger = needed.find(({ name, value }) => valueIn(model, name)! >= value);
    const sizes = raisable.map(({ name }) => ({ name, value: valueIn(model, name)! }));
    if (sizes.some(({ name, value }) => value < valueIn(job.model, name)!)) continue;
    const resized = larger && jobs.at(sizes)?.model;
    if (resized && versionOf(resized) === versionOf(model)) return larger;
  }
  return undefined;
}

const valueIn = (model: Model, name: string): number | undefined =>
  [...sizesOf(model), ...model.networks.map(capacityOf)].find((one) => one.name === name)?.value;

const versionOf = (model: Model): string =>
  JSON.stringify([settingOf(model), model.parameters.map(({ shown }) => shown), model.networks.map(capacityOf)]);
