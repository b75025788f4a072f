/** `check --grow`: the requests that repeat one of its trials. */
import {
  type GrowthTrial,
  type JobResult,
  settingsByFlag,
  sizeSetting,
  violatedTrial,
} from "../../../checker/driver/index.ts";
import type { CheckRequest } from "./requests.ts";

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
