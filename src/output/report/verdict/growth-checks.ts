/** Builds the checks of `--grow`: one for each search and each size of the walks, apart from the result's own. */
import { type GrowthTrial, type JobResult, sizeSetting, violatedTrial } from "../../../checker/driver/index.ts";
import type { Checked, CheckOutcome } from "../checks/checked.ts";
import { firstItems } from "../text/lists.ts";
import { plural } from "../text/numbers.ts";
import { lineName } from "./remarks.ts";
import { limitTexts } from "./verdict-line.ts";

/** `Servers=4, crash.total=2`. */
export const raisedText = ({ raised }: Pick<GrowthTrial, "raised">): string =>
  raised.map(sizeSetting).join(", ") || "the configuration's own sizes";

export const walksTakenText = (trial: Pick<GrowthTrial, "raised" | "walks">): string =>
  `took ${plural(trial.walks, "guided walk")} with ${raisedText(trial)}`;

/** The pieces of `(not for Safe, Fair)`, if the walks beyond the bounds have left out a property at some size. */
export function exceptTexts({ beyondBounds }: JobResult): string[] {
  const names = firstItems(beyondBounds?.except ?? [], 3);
  return names.length === 0 ? [] : ["(not for", ...names.with(-1, `${names.at(-1)})`)];
}

/** For a violation at larger sizes: `Raft fails with MaxTerm=3; it holds at its own sizes`. */
export function violatedSizesText({ job, growth }: JobResult): string | undefined {
  const violated = violatedTrial(growth);
  const own = growth?.trials[0]?.outcome === "passed" ? "it holds at its own sizes" : "its own sizes are undecided";
  return violated && `${job.name} fails with ${raisedText(violated)}; ${own}`;
}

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
