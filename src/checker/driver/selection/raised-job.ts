/** Makes the job of a configuration at larger sizes. It is the job that `--set` and `--fault` would select. */
import type { Phase } from "../../../base/source/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { type Size, sizeSetting } from "./neighbours.ts";
import { checksProperty, givenSettings, isJob, type Job, selectModel } from "./selection.ts";
import { parseSettings, settingsByFlag } from "./settings.ts";

/** How a job differs from the selected one. It is plain data, so that a worker of the queue can make the same job. */
export interface Raise {
  readonly sizes: readonly Size[];
  /** Whether to leave out the `reachable` and `possible` claims. */
  readonly omitsClaims?: boolean;
}

export const isClaim = ({ kind }: { readonly kind: string }): boolean => kind === "reachable" || kind === "possible";

export const propertiesOf = ({ properties, behaviours }: Model) => [...properties, ...behaviours.properties];

export function raisedJob(job: Job, { sizes, omitsClaims }: Raise): Phase<Job> {
  const program = job.program();
  const { set, fault } = settingsByFlag(sizes.map(sizeSetting));
  const settings = [...givenSettings(job), ...parseSettings(set, fault).value!];
  const select = (only: readonly string[]): Phase<Job> => {
    const [unit, choice] = [program.models.get(job.model.name)!, { all: false, only, settings }];
    const { value, diagnostics } = selectModel(job.path, program, unit, job.configuration.name, choice);
    return { value: value?.find(isJob), diagnostics };
  };
  const whole = select(job.isNarrowedByUser ? job.wanted! : []);
  if (!omitsClaims || !whole.value) return whole;
  const names = propertiesOf(whole.value.model).flatMap((property) => (isClaim(property) ? [] : property.name));
  const deadlock = checksProperty("deadlock", whole.value) ? ["deadlock"] : [];
  return select([...new Set(names), ...deadlock]);
}
