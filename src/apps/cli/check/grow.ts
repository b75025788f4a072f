/** `check --grow`: the requests that repeat one of its trials. */
import {
  type GrowthTrial,
  type JobResult,
  settingsByFlag,
  sizeSetting,
  violatedTrial,
  withSettings,
} from "../../../checker/driver/index.ts";
import type { CheckRequest } from "./requests.ts";

/** The request that runs one trial alone. */
export function requestOfTrial(
  { raised, walkOptions }: Pick<GrowthTrial, "raised" | "walkOptions">,
  request: CheckRequest,
): CheckRequest {
  const { set, fault } = settingsByFlag(raised.map(sizeSetting));
  return {
    ...request,
    ...(walkOptions && { ...walkOptions, continue: false, reduce: undefined, audit: undefined }),
    grow: undefined,
    set: withSettings(request.set, set),
    fault: withSettings(request.fault, fault),
  };
}

/** The request that gives this result's violation without `--grow`. Its settings belong to the trace. */
export function requestOfResult({ growth }: JobResult, request: CheckRequest): CheckRequest {
  const trial = violatedTrial(growth);
  if (trial) return requestOfTrial(trial, request);
  return growth || !request.grow?.length ? request : { ...request, grow: undefined };
}
