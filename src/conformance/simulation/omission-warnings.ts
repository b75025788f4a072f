/** Warns of what a campaign has left out although the user did not exclude it. */
import type { ProtocolWarning } from "../compare/index.ts";
import type { CampaignResult } from "./campaign.ts";

export function omissionWarnings(result: CampaignResult, missing: readonly string[]): readonly ProtocolWarning[] {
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
  const validations = [result, ...result.sizes].map(({ validated }) => validated);
  // In the other cases, the validation is undecided.
  const isSampled = result.validation === "sample" && validations.some(({ events }) => events > 0);
  if (isSampled && validations.some(({ inapplicable }) => inapplicable.length > 0))
    warn(
      "validate",
      `some runs of the sample could not be validated: ${validations.flatMap(({ inapplicable }) => inapplicable)[0]!.reason}`,
      "keep the `workload` within what the model's clients can do, or extend the model",
    );
  return warnings;
}
