/** The result of `--grow` as plain data, for JSON, MCP and the library. */

import { verdictKind } from "../../../checker/counterexample/index.ts";
import type { GrowthTrial, JobResult, Size } from "../../../checker/driver/index.ts";
import { rounded } from "../text/numbers.ts";
import { reasonOf } from "../verdict/growth-checks.ts";
import { blocksOf } from "./blocks.ts";

/** What `grow` has checked. */
export interface GrowthResult {
  /** The named sizes, with the configuration's own values. */
  readonly sizes: Readonly<Record<string, number>>;
  /** The search of the configuration itself, those with one size raised by one, and then the walks. */
  readonly trials: readonly {
    readonly method: "search" | "walks";
    /** The raised sizes, to add to the option `set`. Empty for the configuration itself. */
    readonly set: Readonly<Record<string, number>>;
    /** `skipped`: an `assume` is false. `error`: another error in the model, which leaves the result inconclusive. */
    readonly outcome: "passed" | "violated" | "unfinished" | "skipped" | "error";
    /** Why it has neither passed nor found a violation. */
    readonly reason?: string;
    /** The limit that left it unfinished, such as `time`. */
    readonly limit?: string;
    /** For a search, the states that it has visited. */
    readonly states?: number;
    /** For walks, their number in all rounds. */
    readonly walks?: number;
    /** A `check` declaration with these sizes. Present for a violation, and for a complete search of new sizes. */
    readonly check?: string;
  }[];
  readonly seconds: number;
}

export const sizeValues = (sizes: readonly Size[]): Readonly<Record<string, number>> =>
  Object.fromEntries(sizes.map(({ name, value }) => [name, value]));

/** The fields about larger sizes. A pass has the `limit` that has left a larger size undecided. */
export function growthFields({ job, verdict, growth, beyondBounds }: JobResult): {
  readonly growth?: GrowthResult;
  readonly beyondBounds?: {
    readonly set: Readonly<Record<string, number>>;
    readonly walks: number;
    readonly except?: readonly string[];
  };
  readonly limit?: string;
} {
  if (beyondBounds) {
    const { raised, walks, except } = beyondBounds;
    return { beyondBounds: { set: sizeValues(raised), walks, ...(except.length > 0 && { except }) } };
  }
  if (!growth) return {};
  const blocks = blocksOf(growth);
  const dataOf = (trial: GrowthTrial): GrowthResult["trials"][number] => {
    const { method, raised, outcome, limit, states, walks } = trial;
    const [reason, check] = [reasonOf(trial, job.model.path), blocks.get(trial)];
    return {
      method,
      set: sizeValues(raised),
      outcome,
      ...(reason && { reason }),
      ...(limit && { limit }),
      ...(method === "search" ? { states } : { walks }),
      ...(check && { check }),
    };
  };
  const undecided = growth.trials.filter(({ outcome }) => outcome === "unfinished" || outcome === "error");
  const limit = undecided.findLast((trial) => trial.limit)?.limit;
  return {
    ...(verdictKind(verdict) === "holds" && limit && { limit }),
    growth: {
      sizes: sizeValues(growth.sizes),
      trials: growth.trials.map(dataOf),
      seconds: rounded(growth.seconds),
    },
  };
}
