/** `check --grow`: the errors in its names, and the requests that repeat one of its trials. */
import type { Diagnostic } from "../../../base/source/index.ts";
import {
  type Family,
  type GrowthTrial,
  isJob,
  type Job,
  type JobResult,
  namedSizes,
  settingsByFlag,
  sizeSetting,
  violatedTrial,
} from "../../../checker/driver/index.ts";
import type { CheckRequest } from "./requests.ts";

/** Returns the reasons why `check`, which is one of `selected`, cannot grow the sizes in `names`. */
export function growthErrors(
  check: Job | Family,
  names: readonly string[],
  selected: readonly (Job | Family)[],
): readonly Diagnostic[] {
  if (!isJob(check)) {
    const member = check.members[0]!.map((setting) => `--set ${setting}`).join(" ");
    const hint = `select a member, as with \`${member}\``;
    return [{ rule: "usage", message: `cannot grow ${check.name}, because it is a family`, hint }];
  }
  const hasOtherModels = selected.some((other) => isJob(other) && other.model.name !== check.model.name);
  const hint = hasOtherModels
    ? "each selected model must have the size; select one with its path and `--model`"
    : undefined;
  return namedSizes(check, names).diagnostics.map((error) => ({ ...error, hint: error.hint ?? hint }));
}

/** The request that runs one trial alone. */
export function requestOfTrial({ raised, walkOptions }: GrowthTrial, request: CheckRequest): CheckRequest {
  const { set, fault } = settingsByFlag(raised.map(sizeSetting));
  const isKept = (text: string) => !raised.some(({ name }) => text.startsWith(`${name}=`) && !text.includes(","));
  return {
    ...request,
    ...(walkOptions && { ...walkOptions, continue: false, reduce: undefined, audit: undefined }),
    grow: undefined,
    set: [...request.set.filter(isKept), ...set],
    fault: [...request.fault.filter(isKept), ...fault],
  };
}

/** The request that gives this result's violation without `--grow`. Its settings belong to the trace. */
export function requestOfResult({ growth }: JobResult, request: CheckRequest): CheckRequest {
  const trial = violatedTrial(growth);
  if (trial) return requestOfTrial(trial, request);
  return growth ? request : { ...request, grow: undefined };
}
