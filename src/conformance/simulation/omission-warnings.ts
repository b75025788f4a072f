/** Warns of what a campaign has left out although the user did not exclude it. */
import type { ProtocolWarning } from "../compare/index.ts";
import type { RunTotals, ValidationMode } from "./size-runs.ts";

interface CampaignTotals extends Readonly<RunTotals> {
  readonly validation: ValidationMode | undefined;
  readonly sizes: readonly (Readonly<RunTotals> & {
    readonly isDerived: boolean;
    readonly skipped?: string | undefined;
  })[];
}

export function omissionWarnings(result: CampaignTotals, missing: readonly string[]): readonly ProtocolWarning[] {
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
  const hasEvents = validations.some(({ events }) => events > 0);
  const [dropped] = validations.flatMap(({ inapplicable }) => inapplicable);
  // In the other cases, a dropped run leaves the validation undecided.
  if (dropped && hasEvents && result.validation === "sample")
    warn(
      "validate",
      `some runs of the sample could not be validated: ${dropped.reason}`,
      "keep the `workload` within what the model's clients can do, or extend the model",
    );
  if (!dropped && !hasEvents && result.isActive && validations.some(({ seeds }) => seeds.length > 0))
    warn(
      "validate",
      "the model sees no event of the validated runs",
      "describe the code's state or messages in the model, or set `validate` to `none`",
    );
  return warnings;
}
