/** Words what `--grow` has found at larger sizes, for the verdict of the configuration or of the violation. */
import type { OptionSyntax } from "../../../base/options/index.ts";
import { groupBy } from "../../../base/support/index.ts";
import { type GrowthTrial, type JobResult, violatedTrial } from "../../../checker/driver/index.ts";
import { undecidedFacts } from "../summary/facts.ts";
import type { NextStep } from "../summary/summary.ts";
import { plural } from "../text/numbers.ts";
import { checkOfTrial, otherTrials, raisedText, reasonOf } from "../verdict/growth-checks.ts";
import { blocksOf, defaultBlockOf } from "./blocks.ts";

interface GrowthWording {
  readonly syntax?: OptionSyntax;
  /** Returns the command, or the call, that repeats a trial alone. */
  readonly ofTrial?: (trial: GrowthTrial) => string;
}

type GrowthFacts = Record<"checked" | "sampled" | "leftOut", readonly string[]> & {
  readonly next: readonly NextStep[];
};

export function growthFacts(result: JobResult, { ofTrial, syntax = "flags" }: GrowthWording): GrowthFacts {
  const { growth, job } = result;
  if (!growth) return { checked: [], sampled: [], leftOut: [], next: [] };
  const trials = otherTrials(result);
  const ofOutcome = (wanted: GrowthTrial["outcome"]) => trials.filter(({ outcome }) => outcome === wanted);
  const searched = ofOutcome("passed").filter(({ method, raised }) => method === "search" && raised.length > 0);
  const unfinished = groupBy(
    ofOutcome("unfinished").filter(({ limit }) => limit),
    (trial) => reasonOf(trial, job.model.path),
  );
  const holdsAtOwn = violatedTrial(growth) && growth.trials[0]?.outcome === "passed";
  const withoutWalks = syntax === "flags" ? '`--grow ""`' : "`grow: []`";
  return {
    checked: [
      ...(holdsAtOwn ? ["no violation before the sizes were raised"] : []),
      ...(searched.length > 0 ? [`also every state with ${searched.map(raisedText).join(", and with ")}`] : []),
    ],
    sampled: trials.flatMap((one) =>
      one.walks > 0 ? `${plural(one.walks, "random walk")} with ${raisedText(one)}` : [],
    ),
    leftOut: [
      ...[...unfinished].map(([reason, some]) => `undecided: ${some.map(progressText).join(", ")}: ${reason}`),
      ...undecidedFacts(ofOutcome("error").map((trial) => checkOfTrial(trial, result))),
    ],
    next: [
      ...ofOutcome("error").flatMap((one) =>
        ofTrial ? { text: `see the error with ${raisedText(one)}`, paste: ofTrial(one) } : [],
      ),
      ...blockAdvice(result),
      ...(result.verdict.isBeyondBounds ? [{ text: limitText(result, withoutWalks) }] : []),
    ],
  };
}

/** A `bound` may be meant as a limit of the design, such as a budget of faults. Only the user can tell. */
function limitText({ job, growth }: JobResult, withoutWalks: string): string {
  const parameters = growth!.sizes.filter(({ name }) => job.model.parameters.some((one) => one.name === name));
  const lines = parameters.map(({ name, value }) => `\`assume ${name} <= ${value}\``).join(" or ");
  const declaration = `if the size is a limit of the design, such as a budget of faults, declare it with ${lines}; `;
  return `${lines && declaration}to check only within the bounds, use ${withoutWalks}`;
}

const progressText = (trial: GrowthTrial): string =>
  trial.method === "walks"
    ? "the walks"
    : `${raisedText(trial)}${trial.states > 0 ? ` (${plural(trial.states, "state")})` : ""}`;

function blockAdvice({ growth }: JobResult): readonly NextStep[] {
  const blocks = [...blocksOf(growth!)];
  if (blocks.length === 0) return [];
  const kept = defaultBlockOf(growth!);
  const lines = [
    ...(kept ? [`${kept}  // keeps the default sizes`] : []),
    ...blocks.map(
      ([{ outcome, states }, block]) => `${block}  // ${outcome === "violated" ? "fails" : plural(states, "state")}`,
    ),
  ];
  return [{ text: "to keep checking these sizes, add to the model", paste: lines.join("\n") }];
}
