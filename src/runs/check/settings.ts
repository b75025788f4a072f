/** The options of `check` that bear on its verdict, and the requests to the checker that follow from them. */
import type { TimeLimit } from "../../base/support/index.ts";
import { defaultRequest, type GrowthRequest, type JobRequest } from "../../checker/driver/index.ts";
import type { CheckListOptions, Strictness } from "../../output/report/index.ts";

export interface CheckSettings
  extends Omit<GrowthRequest, "compares" | "coverage">,
    TimeLimit,
    Strictness,
    Pick<CheckListOptions, "trace"> {
  readonly model?: readonly string[];
  readonly config?: readonly string[];
  /** Check every configuration and compare each verdict with its expectation. */
  readonly all: boolean;
  readonly only: readonly string[];
  /** Present if coverage is measured: the LCOV output path, or the empty string. */
  readonly coverage?: string;
  /** Whether every counterexample is printed, even an expected one in a family. */
  readonly asRun?: boolean;
  readonly mutate?: boolean;
  readonly resume?: boolean;
}

export const defaultCheckSettings: CheckSettings = { ...defaultRequest, coverage: undefined, all: false, only: [] };

export const checksAll = ({ all, config }: CheckSettings): boolean => all && config === undefined;

export const jobRequest = (settings: CheckSettings): JobRequest => ({
  ...settings,
  coverage: settings.coverage !== undefined,
  compares: settings.all,
});

/** The request for the members of a family. Their expected verdict does not apply when `--only` selects other properties. */
export const memberRequest = (settings: CheckSettings): JobRequest => ({
  ...jobRequest(settings),
  compares: settings.only.length === 0,
});
