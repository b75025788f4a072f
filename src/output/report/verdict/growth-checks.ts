/** Builds the checks of `--grow`: one for each search and each size of the walks, apart from the result's own. */
import { type GrowthTrial, type JobResult, sizeSetting, violatedTrial } from "../../../checker/driver/index.ts";
import type { Checked, CheckOutcome } from "../checks/checked.ts";
import { lineName } from "./remarks.ts";
import { limitTexts } from "./verdict-line.ts";

/** `Servers=4, crash.total=2`. */
export const raisedText = ({ raised }: Pick<GrowthTrial, "raised">): string =>
  raised.map(sizeSetting).join(", ") || "the configuration's own sizes";

/** The trials that the verdict of the result is not about. */
export function otherTrials({ growth }: JobResult): readonly GrowthTrial[] {
  const shown = violatedTrial(growth) ?? growth?.trials[0];
  return growth?.trials.filter((trial) => trial !== shown) ?? [];
}

export const checksOfGrowth = (result: JobResult): readonly Checked[] =>
  otherTrials(result).map((trial) => checkOfTrial(trial, result));

export function checkOfTrial(trial: GrowthTrial, { job }: JobResult): Checked {
  const isOwn = trial.raised.length === 0;
  return {
    suite: job.name,
    file: job.path,
    place: job.configuration.span,
    name: `${trial.method === "walks" ? "guided walks" : "all properties"} ${isOwn ? "at" : "for"} ${raisedText(trial)}`,
    ...outcomeOf(trial, job.model.path),
  };
}

function outcomeOf(trial: GrowthTrial, path: string): CheckOutcome {
  const reason = reasonOf(trial, path);
  if (reason === undefined) return { verdict: "holds" };
  if (trial.outcome === "skipped") return { verdict: "not checked", reason };
  const isStoppedByViolation = trial.outcome === "unfinished" && !trial.limit;
  const cause = trial.limit === "interrupted" ? "interrupt" : isStoppedByViolation ? "violation" : undefined;
  return { verdict: "undecided", reason, cause };
}

/** Says why a trial has neither passed nor found a violation. `path` is the model's file. */
export function reasonOf({ outcome, problem, limit, found }: GrowthTrial, path: string): string | undefined {
  if (problem) {
    const text = problem.span ? `${problem.message} (${lineName(problem.span, path)})` : problem.message;
    return outcome === "error" ? `the model has an error there: ${text}` : text;
  }
  if (outcome !== "unfinished") return undefined;
  if (!limit) return "the check stopped at the first violation";
  return found?.length
    ? `${limitTexts[limit]}; a violation was found (${found.join(", ")}), but there was no time left to build its trace`
    : limitTexts[limit];
}
