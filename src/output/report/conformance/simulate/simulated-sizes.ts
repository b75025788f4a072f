/** Describes the cluster sizes of a simulation, and the runs that were validated at each. */
import type { CampaignResult, ClusterSize, RunTotals } from "../../../../conformance/simulation/index.ts";

/** Formats the overrides of a size as `--set` takes them: `Servers=5, Founders=2`. */
export const sizeText = ({ set }: ClusterSize): string =>
  Object.entries(set)
    .map(([name, value]) => `${name}=${value === true ? "True" : value === false ? "False" : value}`)
    .join(", ");

/** Identifies a run: `seed 7`, or `seed 7 with Servers=5`. */
export const runName = (seed: number, size: ClusterSize | undefined): string =>
  `seed ${seed}${size ? ` with ${sizeText(size)}` : ""}`;

/** The totals of every size, starting with the definition's own, which has no `size`. */
export const totalsBySize = (
  result: CampaignResult,
): readonly { readonly size?: ClusterSize; readonly totals: Readonly<RunTotals> }[] => [
  { totals: result },
  ...result.sizes.map((size) => ({ size, totals: size })),
];

export const sumOverSizes = (result: CampaignResult, amount: (totals: Readonly<RunTotals>) => number): number =>
  totalsBySize(result).reduce((sum, { totals }) => sum + amount(totals), 0);

export const validatedRuns = (result: CampaignResult): number =>
  sumOverSizes(result, ({ validated }) => validated.seeds.length);

/** The statistics of every size, for JSON and the library. */
export const sizeStatistics = (result: CampaignResult) =>
  [{ ...result, set: {}, skipped: undefined }, ...result.sizes].map(
    ({ set, runs, steps, operations, validated, skipped }) => ({
      ...{ set, runs, steps, operations },
      validated: validated.seeds.toSorted((a, b) => a - b),
      ...(skipped === undefined ? {} : { skipped }),
    }),
  );
