/** Warns of what a campaign has left out although the user did not exclude it. */
import type { ProtocolWarning } from "../compare/index.ts";
import type { RunTotals, ValidationMode } from "./size-runs.ts";

interface CampaignTotals extends Readonly<RunTotals> {
  readonly validation: ValidationMode | undefined;
  readonly sizes: readonly (Readonly<RunTotals> & {
    readonly set: object;
    readonly isDerived: boolean;
    readonly isUnsuited: boolean;
    readonly skipped?: string | undefined;
  })[];
}

/** Faults can keep the reads of one run from getting a result, but are very unlikely to do so for this many. */
const minReads = 100;

/** `isTimeUp` says that a campaign without a number of seeds has ended normally. */
export function omissionWarnings(
  result: CampaignTotals,
  missing: readonly string[],
  isTimeUp: boolean,
): readonly ProtocolWarning[] {
  const warnings: ProtocolWarning[] = [];
  const warn = (call: string, message: string, hint: string) =>
    warnings.push({ rule: "incomplete-simulation", call, message, hint });
  if (missing.includes("fault drift"))
    warn(
      "clockDrift",
      "the model has `fault drift`, but no clock drifts in the runs",
      "set `clockDrift` in the definition, or select a configuration without that fault",
    );
  if (result.sizes.some(({ isDerived, skipped }) => isDerived && skipped !== undefined))
    warn(
      "sizes",
      "the code could not be simulated at a larger size",
      "list the sizes that it supports in the definition's `sizes`, or set `sizes: []`",
    );
  if (result.isAnswered && result.reads >= minReads && result.readResults === 0)
    warn(
      "workload",
      "no operation that reads the `object` got a result, so the histories show nothing about its state",
      "make the code answer these operations, and the `workload` return the answer; `undefined` is an unknown outcome",
    );
  // The user has asked for this amount of work, and no code can make sure that a slow machine gets further.
  const noteTimeUp = (call: string, what: string) =>
    warnings.push({
      ...{ rule: "incomplete-simulation", severity: "note", call },
      message: `the time limit left no time ${what}`,
      hint: "raise the time limit, or give a number of seeds instead",
    });
  for (const { set, isDerived, isUnsuited, skipped, runs } of result.sizes) {
    if (isDerived || isUnsuited) continue;
    const size = `the size ${JSON.stringify(set)}`;
    if (skipped !== undefined)
      warn("sizes", `${size} was skipped: ${skipped}`, "correct or remove that entry of `sizes`");
    else if (isTimeUp && runs === 0) noteTimeUp("sizes", `for ${size}`);
  }
  const validations = [result, ...result.sizes].map(({ validated }) => validated);
  const hasEvents = validations.some(({ events }) => events > 0);
  const [dropped] = validations.flatMap(({ inapplicable }) => inapplicable);
  const hasAccepted = validations.some(({ seeds }) => seeds.length > 0);
  if (isTimeUp && !hasAccepted && !dropped && result.validation === "sample")
    noteTimeUp("validate", "to validate a run");
  // Under `all`, a dropped run leaves the validation undecided.
  if (dropped && result.validation === "sample")
    warn(
      "validate",
      `${hasAccepted ? "some runs of the sample could not" : "no run could"} be validated: ${dropped.reason}`,
      "keep the `workload` within what the model's clients can do, extend the model, or set `validate` to `none`",
    );
  if (!dropped && !hasEvents && result.isActive && hasAccepted)
    warn(
      "validate",
      "the model sees no event of the validated runs",
      "describe the code's state or messages in the model, or set `validate` to `none`",
    );
  return warnings;
}
