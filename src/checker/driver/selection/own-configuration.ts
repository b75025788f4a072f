/** Compares the values of a job with those that its file has without the user's settings. */
import { settingName } from "../../../language/ir/index.ts";
import { sizesOf } from "./neighbours.ts";
import { givenSettings, isJob, type Job, selectModel } from "./selection.ts";

/** The parameters and fault budgets, as text. */
export const valuesOf = ({ model }: Job): ReadonlyMap<string, string> =>
  new Map([
    ...model.parameters.map(({ name, shown }) => [name, shown] as const),
    ...sizesOf(model).map(({ name, value }) => [name, String(value)] as const),
  ]);

/** Whether a value may make a model larger than `other` does. `False` and a lower number are taken not to. */
export const mayBeLarger = (value: string, other: string | undefined): boolean =>
  value !== other && value !== "False" && !(Number(value) < Number(other));

/** Returns the file's values that the user has overridden with larger ones, such as `Servers=3`. */
export function overriddenValues(job: Job): readonly string[] {
  const { path, model, program, configuration, member } = job;
  const given = new Set(member.length === 0 ? givenSettings(job).map(settingName) : []);
  if (given.size === 0 || configuration.family) return [];
  const choice = { all: false, only: [], settings: [] };
  const unit = program().models.get(model.name)!;
  const own = selectModel(path, program(), unit, configuration.name, choice).value?.find(isJob);
  if (!own) return [];
  const inFile = valuesOf(own);
  const isOff = (name: string): boolean => own.model.faults.every(({ kind }) => !name.startsWith(`${kind}.`));
  return [...valuesOf(job)].flatMap(([name, value]) => {
    const other = inFile.get(name) ?? (isOff(name) ? "0" : undefined);
    return given.has(name) && other !== undefined && mayBeLarger(value, other) ? `${name}=${other}` : [];
  });
}
